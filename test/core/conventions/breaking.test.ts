// Which changes break their users, and how titles and commits tell release tools.
import { describe, expect, it } from "vitest";
import { wordingsOf } from "../../../src/core/conventions/model/message-rules.ts";
import { usualForm } from "../../../src/core/conventions/model/titles-and-scopes.ts";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { Path } from "../../../src/core/tree.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import {
  ask,
  coding,
  right,
  source,
  swap,
  workplace,
  type Scene,
} from "../../engine/agents/workplace.ts";
import { treeOf } from "../patch/trees.ts";
import * as story from "../report/story.ts";

const conventional = (run: Run, more: object = {}): Run => ({
  ...run,
  started: { ...run.started, conventions: { titles: usualForm, ...more } },
});

describe("a patch", () => {
  const library = { "package.json": `{ "name": "money", "main": "${source}" }` };
  const fix = swap(right);

  async function breakOf(reply: string, scene: Scene = {}, more: Partial<Workplace> = {}) {
    const place = workplace({ files: library, ...scene });
    const asked = { ...place, run: conventional(place.run), ...more };
    const { answer } = await ask(asked, coding, `ANSWER anew\n${reply}`);
    return answer.kind === "code" ? (answer.breaks ?? null) : answer;
  }

  it.each([
    ["needs a further argument", swap("n round(x, digits)", "n round(x)"), "signature of round"],
    ["renames a function", swap("n toInteger(x)", "n round(x)"), "round is gone"],
    ["is said to, in words that would act", `breaks: Closes #1.\n${fix}`, "Closes # 1"],
    ["is said to", `breaks: Halves now go away from zero.\n${fix}`, "away from zero"],
  ])("breaks its users if it %s", async (_, reply, says) => {
    expect(await breakOf(reply)).toMatchObject({ says: expect.stringContaining(says) });
  });

  it.each([
    ["fixes a result", fix],
    ["adds an optional argument", swap("n round(x, digits = 0)", "n round(x)")],
    ["is said not to", `breaks: no\n${fix}`],
  ])("breaks nobody if it %s", async (_, reply) => {
    expect(await breakOf(reply)).toBeNull();
  });

  const renames = swap("n toInteger(x)", "n round(x)");

  it("breaks its users also where the red flag is off", async () => {
    const config = { redFlags: { "api-broken": "off" } } as const;
    expect(await breakOf(renames, { config })).toMatchObject({ paths: [source] });
  });

  it("breaks nobody by changing what an earlier unit has added", async () => {
    const base = treeOf({ ...library, [source]: "export const digits = 2;\n" });
    expect(await breakOf(renames, {}, { base })).toBeNull();
  });
});

describe("a breaking change", () => {
  const run = conventional(story.told(story.inReview));
  const breaks = { says: "keyOf is gone", paths: ["src/key.js"] };

  function elected(more: Partial<Winner>, before?: Partial<Winner>, of = run): Run {
    const units = of.units.map((state, i) => {
      if (i > 0 || state.phase.kind !== "elected" || !state.phase.won) return state;
      const won = { ...state.phase.won, ...more };
      const pushedWon = before ? { ...state.phase.won, diff: "another", ...before } : won;
      return { ...state, pushedWon, phase: { ...state.phase, won } };
    });
    return { ...of, units };
  }
  const isMarked = (text: string): boolean => /^\w+(?:\(\S+\))?!: /u.test(text);
  const marks = (one: Run) =>
    [unitPull(one, 0).title, finalPull(one).title, commitMessage(one, 0)].map(isMarked);

  it("is marked in each title and in its commit, and no other change is", () => {
    expect(marks(elected({ breaks }))).toEqual([true, true, true]);
    expect(commitMessage(elected({ breaks }), 0)).toContain(
      "\n\nBREAKING CHANGE: keyOf is gone\n\n",
    );
    expect(marks(run)).toEqual([false, false, false]);
    expect(commitMessage(run, 0)).not.toContain("BREAKING");
  });

  it("keeps its mark behind the number of its issue", () => {
    const numbered = elected({ breaks }, undefined, conventional(run, { issueMark: "(#N)" }));
    expect(finalPull(numbered).title).toMatch(/^feat\(#7\)!: /u);
  });

  it("is marked if the issue's title is", () => {
    const issue = { ...run.started.issue, title: "feat(api)!: drop keys" };
    expect(isMarked(finalPull({ ...run, started: { ...run.started, issue } }).title)).toBe(true);
  });

  it("marks only the commit that makes it", () => {
    const step = (path: string) => ({ subject: "Drop it", body: "", paths: [path as Path] });
    const messages = [
      commitMessage(elected({ breaks }), 0, step("src/key.js")),
      commitMessage(elected({ breaks }), 0, step("src/other.js")),
      commitMessage(elected({ breaks }, {}), 0),
      commitMessage(elected({ breaks }, { breaks }), 0),
    ];
    expect(messages.map(isMarked)).toEqual([true, false, true, false]);
  });

  it("offers a linter that refuses the mark the footer alone", () => {
    const rest = "drop it\n\nBREAKING CHANGE: It is gone.\n\nQuorum-Run: 1";
    expect(wordingsOf(`feat!: ${rest}`, "feat!: drop it", [])[1]).toBe(`feat: ${rest}`);
  });
});
