// A correction of the final pull request leaves alone what a person has changed on it.
import { describe, expect, it } from "vitest";
import { standsAt } from "../../../lab/simulate/hub.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { pushToBase } from "../../../lab/simulate/reviewer.ts";
import { textAt, type Path } from "../../../src/core/tree.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { pushOnto } from "../../engine/pushing.ts";
import { minute, stage, type Stage } from "../../engine/stage.ts";

const branch = "quorum/7-aaaa";
const notes = "notes.md" as Path;

/** @param writes what the corrector makes of a file in each attempt; the last text is repeated. */
function correcting(writes: readonly string[], path = notes): Stage {
  return stage({
    plan: planOf(unit("u1")),
    terms: { follows: true },
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const answer = await usual.sample(action, place, call);
        if (answer.kind !== "code" || !action.unit) return answer;
        const text = writes[action.attempt - 1] ?? writes.at(-1) ?? "";
        const old = String(textAt(place.tree, path));
        return { ...answer, edits: [{ kind: "replace", path, old, new: text }] };
      },
    }),
  });
}

async function pushWhenReady(one: Stage, text: string): Promise<void> {
  await one.play(10 * minute);
  pushOnto(one, branch, { [notes]: text });
}

async function askForChange(one: Stage): Promise<void> {
  await one.play(10 * minute);
  const request = { kind: "fixRequested", text: "Shorten it." } as const;
  void one.engine().tell(one.started.run, { ...request, at: one.time.now(), by: maintainer });
  await one.play(10 * minute);
}

const textOnBranch = ({ github }: Stage, path = notes) =>
  github.commits.get(standsAt(github, branch) ?? ("" as never))?.tree.get(path)?.content;

describe("a person's line", () => {
  it("stays if it was pushed before the first gate, and the request fails", async () => {
    const one = correcting(["short\n"]);
    while (one.github.pulls.length === 0) await one.play(1000);
    pushOnto(one, branch, { [notes]: "mine\n" });
    await one.play(5 * minute);
    void one
      .engine()
      .tell(one.started.run, { kind: "retried", at: one.time.now(), by: maintainer });
    await askForChange(one);
    expect(one.run().units[0]?.manual).toBeDefined();
    expect(textOnBranch(one)).toBe("mine\n");
    expect(one.run().remarks?.rounds).toMatchObject([{ outcome: { kind: "blocked" } }]);
  });

  it("is named to the corrector, who may then move it and write beside it", async () => {
    const one = correcting(["short\n", "short\n  mine\n"]);
    await pushWhenReady(one, "mine\n");
    await askForChange(one);
    expect(one.run().units[1]?.evidence).toEqual([expect.stringContaining("notes.md (`mine`)")]);
    expect(textOnBranch(one)).toBe("short\n  mine\n");
  });

  it("does not come back once they have deleted it", async () => {
    const one = correcting(["kept\ngone\n"]);
    await pushWhenReady(one, "kept\ngone\n");
    await pushWhenReady(one, "kept\n");
    await askForChange(one);
    expect(textOnBranch(one)).toBe("kept\n");
  });

  it("is not one that their revert of a correction has restored", async () => {
    const path = "u1/s1.txt" as Path;
    const one = correcting(["short\n"], path);
    await askForChange(one);
    pushOnto(one, branch, { [path]: "right" });
    await askForChange(one);
    expect(one.run().remarks?.rounds).toHaveLength(2);
    expect(textOnBranch(one, path)).toBe("short\n");
  });

  it("is not one that their merge brought from the base branch", async () => {
    const path = "base.md" as Path;
    const one = correcting(["short\n"], path);
    await one.play(10 * minute);
    pushToBase(one, path);
    pushOnto(one, branch, { [notes]: "mine\n" }, { merges: "main" });
    await askForChange(one);
    expect(textOnBranch(one, path)).toBe("short\n");
  });
});
