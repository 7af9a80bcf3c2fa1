// A run that needs a person says so in one new comment, on the forge.
import { describe, expect, it, onTestFinished } from "vitest";
import { unit, type Problem } from "../../lab/simulate/plans.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import { planOf } from "../core/run/facts.ts";
import { childPart, inner } from "../features/child-runs/parted.ts";
import { phrases } from "../pins/phrases.ts";
import { planning, threeFruits } from "./planning.ts";
import { readyMark } from "./reader.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

const question = "kind: question\nquestion: Fresh or dried?\noption: fresh\noption: dried";

async function labelled(scene: Scene & Pick<Problem, "troubles">) {
  onTestFinished(tearDown);
  const s = await virtualStage(scene);
  const issue = await s.forge.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.forge.admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.pass(10 * minute);
  const notices = async (on = issue) =>
    (await s.comments(on)).map(({ body }) => body).filter((body) => body.includes("quorum:ask"));
  return { ...s, number: issue, notices };
}

describe("a run that needs a person", () => {
  it("writes one new comment for each question, which mentions who started it", async () => {
    const s = await planning(({ user }) =>
      /Fresh or dried\?\n.*: fresh/u.test(user) ? threeFruits : question,
    );
    const link = `/octo/hello/issues/1#issuecomment-${(await s.status(s.number))?.id})`;
    const [asked = ""] = await s.notices();
    expect(asked).toMatch(/^@ann .*Fresh or dried\?\n- \*\*A\*\* fresh[^]*`\/quorum choose A`/mu);
    expect(asked).toContain(link);
    await s.say("/quorum choose A");
    for (const text of ["stop", "retry", "drop u3", "approve"]) await s.say(`/quorum ${text}`);
    await s.finalText();
    expect(await s.notices()).toEqual([
      asked,
      expect.stringMatching(/@ann .* 3 units\b.*`\/quorum approve`/u),
      expect.stringMatching(`${readyMark}\n@ann .*#4\\b`),
    ]);
    expect((await s.shown()).split("\n\n")[1]).not.toContain("$");
  });

  it("writes it once although GitHub's answer is lost", async () => {
    let losses = 0;
    const s = await planning(undefined, {
      wrap: (send) => async (url, init) => {
        const response = await send(url, init);
        const isNotice = typeof init?.body === "string" && init.body.includes("quorum:ask");
        if (isNotice && (losses += 1) === 1) throw new TypeError("fetch failed");
        return response;
      },
    });
    await s.pass(5 * minute);
    expect(s.events.filter(({ kind }) => kind === "actionFailed")).toHaveLength(1);
    expect([losses, (await s.notices()).length]).toEqual([1, 1]);
    expect(s.now().status.published?.revision).toBe(s.now().status.revision);
  });

  it("asks again when the same cause blocks it again", async () => {
    const s = await labelled({
      files: { ".github/quorum.yml": `${settings}budget: {runTokens: 30}\n` },
    });
    expect(await s.notices()).toEqual([expect.stringContaining("`/quorum budget 60 tokens`")]);
    await s.forge.admin.comment(name, "ann", s.number, "/quorum budget 31 tokens");
    await s.pass(10 * minute);
    expect(await s.notices()).toHaveLength(2);
  });

  it("asks the question of a child run once, on the top issue", async () => {
    const plan = planOf(unit("u1"), childPart("u2", ["u1"]));
    const troubles = { [inner.units[0]?.title ?? ""]: "too hard" } as const;
    const s = await labelled({ plan, inner, troubles });
    const [child = 0] = await s.subIssues(s.number);
    expect(await s.notices()).toEqual([expect.stringContaining(` ${child}: u1 `)]);
    expect(blockedUnits(s.run(child))).toMatchObject([{ unit: 0 }]);
    expect(await s.notices(child)).toEqual([]);
  });

  it("adds none to a status comment that begins with the cause", async () => {
    const s = await labelled({ bare: true, files: { "README.md": "hello\n" } });
    expect((await s.comments(s.number)).map(({ body }) => body)).toEqual([
      expect.stringContaining(phrases.nothingVerifies),
    ]);
  });
});
