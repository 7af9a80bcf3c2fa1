// A maintainer reviews, comments and ticks in one visit. Each is acknowledged and answered.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { gateName } from "../../src/core/run/names.ts";
import { flagsText } from "../../src/core/review-comments/prompts.ts";
import { planOf } from "../core/run/facts.ts";
import { decidingMind, toggle } from "./deciding.ts";
import { created, mendingStage } from "./mending.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const path = "u1/s1.txt";
const notes = "COMMENT 1: Done.\nCOMMENT 2: Done.\nCOMMENT 3: Done.";

async function ready(answer: string, scene: Scene = {}) {
  const mind = (prompt: Prompt): string | null => {
    const { task } = prompt.about;
    if (task.role === "message") return "ANSWER\nchange: Add a line.";
    return task.role === "examine" && task.purpose === "review" ? answer : decidingMind(prompt);
  };
  const s = await mendingStage(scene, mind);
  await s.begin();
  await s.within(10 * minute, () => s.events.some(({ kind }) => kind === "gatePosted"));
  await s.pass(minute);
  const asked = s.prompts.length;
  return {
    ...s,
    roles: () => s.prompts.slice(asked).map(({ about }) => about.task.role),
    replies: async () => (await s.admin.comments(name, 2)).join("\n"),
    gate: async () => (await s.check((await s.pulls())[0]?.head.sha ?? "", gateName))?.conclusion,
    comment: async (as: string) =>
      (await s.admin.reviewLines(name, as, 2, { comments: [{ path, body: "Be right." }] }))[0] ?? 0,
  };
}

const refusing = (route: RegExp, status: number): Scene => ({
  wrap: (send) => async (url, init) =>
    typeof url === "string" && route.test(url)
      ? Response.json({ message: "Refused" }, { status })
      : await send(url, init),
});

it.each([
  ["the final pull request", {}],
  [
    "a unit whose merge is held",
    {
      policy: { rulesets: [{ branches: ["main"], pullRequest: { approvals: 1 } }] },
      files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
    },
  ],
])(
  "acknowledges a writer's review of %s, and holds the gate until its answer",
  async (_, scene) => {
    const s = await ready(`ANSWER as it is\n${notes}`, scene);
    const outsiders = await s.comment("eve");
    await s.pass(20_000);
    expect([await s.gate(), await s.reactions(`pulls/comments/${outsiders}`)]).toEqual([
      "success",
      [],
    ]);

    const own = await s.comment("ann");
    await s.admin.review(name, "ann", 2, "COMMENT", "Keep it short.");
    await s.pass(20_000);
    expect([await s.gate(), await s.reactions(`pulls/comments/${own}`), s.roles()]).toEqual([
      null,
      ["eyes"],
      [],
    ]);
    expect(await s.replies()).toMatch(/<!-- quorum:heard .*\n+@ann /u);

    for (const { id, action } of s.admin.deliveries().toReversed())
      if (action === "submitted") await s.admin.redeliver(id);
    await s.pass(5 * minute);
    expect([await s.gate(), s.roles()]).toEqual(["success", ["examine"]]);
    expect((await s.replies()).match(/quorum:heard|Done/gu)).toEqual(["quorum:heard", "Done"]);
  },
);

it("passes the gate again for a withdrawn comment, though reactions are refused", async () => {
  const s = await ready("", refusing(/pulls\/comments\/\d+\/reactions/u, 403));
  const thread = await s.comment("ann");
  await s.pass(20_000);
  expect(await s.gate()).toBeNull();
  await s.admin.resolveThread(name, "ann", thread);
  await s.pass(3 * minute);
  expect([await s.gate(), s.roles(), s.run(1).phase.kind]).toEqual(["success", [], "review"]);
  expect([...s.run(1).retries]).toEqual([]);
});

it("votes where the corrector changes nothing and gives no reason", async () => {
  const s = await ready("ANSWER as it is");
  await s.comment("ann");
  await s.pass(3 * minute);
  expect(s.roles()).toContain("vote");
});

it("gives a tick, a review and a comment to one corrector, and records both answers", async () => {
  const edit = `@@ ${path} append\n\`\`\`\nmore\n\`\`\``;
  const s = await ready(`ANSWER\n${notes}\nCOMMENT 3 DECIDES 2: Long, up to a line.\n${edit}`);
  await toggle(s, 2, "1b");
  await s.admin.review(name, "octo", 2, "COMMENT", "Do 2b, but only up to a line.");
  await s.pass(20_000);
  await s.admin.comment(name, "ann", 2, "@quorum please add a line");
  await s.pass(5 * minute);

  const working = s.roles().filter((role) => role !== "vote");
  expect(working).toEqual(["message", "examine"]);
  for (const role of ["examine", "vote"] as const)
    expect(s.read(role)).toContain("2a: Short.\n2b: Long.");
  expect((await s.pulls())[0]?.body).toMatch(/\bann .*Upper\.[^]*\bocto .*Long, up to a line\./u);
  expect(await s.replies()).toMatch(
    /quorum:reply .*\n+@ann .*\*\*1b\*\* Upper\.\n\nDone\.\n\n.*\b[\da-f]{12}\b/u,
  );
  expect(await s.replies()).toContain("**2** Long, up to a line.");
  expect([await s.gate(), s.logged]).toEqual(["success", []]);
});

it("shows the next corrector a red flag, with its file", async () => {
  const plan = planOf({ ...unit("u1"), files: [path, "Makefile"] });
  const s = await ready(`ANSWER as it is\n${notes}\n${created("Makefile", "all:")}`, { plan });
  await s.admin.review(name, "ann", 2, "COMMENT", "Add a Makefile.");
  await s.pass(3 * minute);
  await s.admin.review(name, "ann", 2, "COMMENT", "Fix that flag.");
  await s.pass(3 * minute);
  const flag = flagsText([{ flags: ["build-file"], warned: [] }]);
  expect(s.read("examine")).toContain(`${flag}\n  Makefile`);
});
