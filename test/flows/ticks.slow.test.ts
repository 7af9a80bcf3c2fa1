// Ticks on the boxes of decisions, and answers after the merge.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { gateName } from "../../src/core/run/names.ts";
import { changesNothing } from "../../src/core/decisions/model.ts";
import { tickHint } from "../../src/core/decisions/run/boxes.ts";
import { ciNotes } from "../../src/features/red-ci/report.ts";
import { replyMarker } from "../../src/core/review-comments/report.ts";
import { redCiOf } from "../../src/features/red-ci/run.ts";
import { phrases } from "../pins/phrases.ts";
import { states } from "./status.ts";
import { correctionsIn, decidingMind, toggle } from "./deciding.ts";
import { failure, mendingStage, oneUnit } from "./mending.ts";
import { name, settings, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const annsChoice = /^1\. .*\bann\b.*Upper\./mu;

async function ready(scene: Scene = {}, state = states.ready) {
  const s = await mendingStage(scene, decidingMind);
  await s.begin();
  await s.says(state);
  const newest = async () => (await s.pulls()).toSorted((a, b) => b.number - a.number)[0];
  const pull = (await newest())?.number ?? 0;
  return {
    ...s,
    pull,
    newest,
    corrections: () => correctionsIn(s.prompts),
    replies: async (on = pull) => (await s.admin.comments(name, on)).join("\n"),
    answers: async () =>
      (await s.admin.comments(name, pull))
        .filter((one) => one.includes("quorum:answer"))
        .join("\n"),
    /** Five seconds apart, and then a pause. */
    async tick(labels: string, as = "ann") {
      for (const label of labels.split(" ")) {
        await toggle(s, pull, label, as);
        await s.pass(5000);
      }
      await s.pass(3 * minute);
    },
    async choose(on: number, text: string, as = "ann") {
      await s.admin.comment(name, as, on, `/quorum choose ${text}`);
      await s.pass(3 * minute);
    },
  };
}

it("makes one correction of several ticks, says them back, and goes on describing", async () => {
  const s = await ready({ plan: twoUnits });
  await s.tick("1c 1c 1b 2b");
  for (const { id, action } of s.admin.deliveries().toReversed())
    if (action === "edited") await s.admin.redeliver(id);
  await s.pass(minute);
  expect(s.corrections()).toEqual(["Upper. Long."]);
  expect((await s.answers()).match(/\*\*\d.*/gu)).toEqual(["**1b** Upper. **2b** Long."]);
  const body = (await s.newest())?.body;
  expect(
    body?.match(/\[.\] <!-- quorum:choose \w+/gu)?.map((one) => one[1] + one.slice(-2)),
  ).toEqual([" 1a", " 1c", " 2a"]);
  expect(body).toMatch(annsChoice);
  await s.tick("1a");
  expect([s.corrections(), s.logged]).toEqual([["Upper. Long.", "Lower."], []]);
});

it("credits nobody with the tick of somebody who may not write, and asks about two", async () => {
  const s = await ready();
  await s.tick("2b", "tom");
  await s.admin.editIssue(name, "ann", s.pull, { body: `Mine.\n\n${(await s.newest())?.body}` });
  await s.admin.setPermission(name, "tom", "write");
  await s.tick("1b 1b");
  expect(await s.replies()).not.toContain("quorum:answer");
  await s.tick("1b 1c");
  expect(await s.answers()).toMatch(/\*\*1b\*\*.*\*\*1c\*\*.*\?/u);
  expect(s.corrections()).toEqual([]);
  await s.tick("1b");
  expect(s.corrections()).toEqual(["Mixed."]);
  expect((await s.newest())?.body).toMatch(/^Mine\.[^]*\[ \] <!-- quorum:choose 2b/u);
});

it("keeps a tick that its own update writes over, and whose delivery is lost", async () => {
  let race: (() => Promise<void>) | null = null;
  const s = await ready({
    faults: {
      delivery: ({ action, redelivery }) =>
        action === "edited" && !redelivery ? { kind: "lost" } : null,
    },
    wrap: (send) => async (url, init) => {
      if (typeof init?.body === "string" && init.body.includes("quorum:wrote")) {
        await race?.();
        race = null;
      }
      return await send(url, init);
    },
  });
  race = () => toggle(s, s.pull, "2b");
  await s.choose(s.pull, "1b");
  await s.pass(8 * minute);
  expect(s.corrections()).toEqual(["Upper.", "Long."]);
});

it("takes ticks from their webhooks where GitHub shows no history", async () => {
  const s = await ready({
    wrap: (send) => async (url, init) =>
      typeof init?.body === "string" && init.body.includes("userContentEdits")
        ? Response.json({ errors: [{ message: "unknown field" }] })
        : await send(url, init),
  });
  await s.tick("1b");
  expect(s.corrections()).toEqual(["Upper."]);
});

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("follows up the merge of %s on today's base, without a brief or solvers", async (_, plan) => {
  const s = await ready({ plan });
  await s.admin.mergePull(name, "ann", s.pull, "squash");
  const head = await s.admin.pushCommit(
    name,
    "ann",
    { branch: "main", message: "Add" },
    { "a.txt": "a" },
  );
  await s.admin.editIssue(name, "eve", 1, { body: "EDITED" });
  const asked = s.prompts.length;
  await s.choose(1, "1b", "tom");
  expect(s.run(1).phase.kind).toBe("done");

  await s.tick("1b");
  expect(await s.answers()).toContain(`**1b** Upper. ${phrases.followUpAnnounced}`);
  expect(s.prompts.slice(asked).map(({ about }) => about.task.role)).toEqual(["examine", "vote"]);
  expect(s.read("examine")).not.toContain("EDITED");
  expect(s.run(1).started.base.head).toBe(head);
  const second = await s.newest();
  expect(second?.body).toMatch(new RegExp(`#${s.pull}\\b.*#1\\b`, "u"));
  expect(second?.body).toMatch(annsChoice);
  expect((await s.check(second?.head.sha ?? "", gateName))?.conclusion).toBe("success");

  // It takes further answers until it is merged, and the next one knows them.
  await s.choose(1, "2b");
  await s.admin.mergePull(name, "ann", s.pull + 1, "merge");
  await s.choose(s.pull, "2b");
  expect(await s.replies()).toContain(changesNothing);
  await s.choose(1, "undo 1");
  const third = await s.newest();
  const file = `${third?.head.sha}:u1/s1.txt`;
  const text = execFileSync("git", ["-C", s.forge.repositoryDir(name), "show", file]).toString();
  expect(text.trim().split(/\s+/u)).toEqual(["right", "Upper.", "Long.", "Lower."]);
  expect([third?.number, s.logged]).toEqual([s.pull + 2, []]);
});

it("puts answers that overtake the merge and each other into one follow-up", async () => {
  const s = await ready({
    faults: {
      delivery: ({ action, redelivery }) =>
        action === "closed" && !redelivery ? { kind: "lost" } : null,
    },
  });
  await s.admin.mergePull(name, "ann", s.pull, "rebase");
  await s.admin.comment(name, "ann", s.pull, "/quorum choose 1b");
  await s.choose(s.pull, "2b");
  await s.pass(8 * minute);
  expect(s.corrections()).toEqual(["Upper.", "Long."]);
  expect(await s.newest()).toMatchObject({ number: s.pull + 1, state: "open" });
  expect(s.run(1).phase.kind).toBe("review");
});

it("follows up what it merged itself, and opens nothing if no change is needed", async () => {
  const s = await ready(
    { files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` } },
    states.done,
  );
  await s.choose(s.pull, "1: Nothing.");
  const [round] = s.run(1).remarks?.rounds ?? [];
  expect(round?.outcome?.kind).toBe("unchanged");
  expect(await s.replies()).toContain(round?.remarks.map(replyMarker)[0]);
  expect([s.run(1).phase.kind, (await s.newest())?.number]).toEqual(["done", s.pull]);
  await s.choose(1, "1b");
  // This corrector writes no test, so the gate asks for a review.
  expect((await s.newest())?.merged_at).toBeNull();
  await s.admin.review(name, "ann", s.pull + 1, "APPROVE", "");
  await s.pass(3 * minute);
  expect(await s.newest()).toMatchObject({ number: s.pull + 1, merged_at: expect.any(String) });
  expect(s.logged).toEqual([]);
});

it("closes a follow-up whose tick is taken back, and starts afresh for the next", async () => {
  const s = await ready();
  await s.admin.mergePull(name, "ann", s.pull, "merge");
  await s.tick("1b");
  await s.tick("1b");
  expect(await s.newest()).toMatchObject({ number: s.pull + 1, state: "closed" });
  await s.tick("2b");
  expect(await s.newest()).toMatchObject({ number: s.pull + 2, state: "open" });
  expect([s.corrections(), s.logged]).toEqual([["Upper.", "Long."], []]);
});

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("removes its boxes where a check takes them for open tasks: %s", async (_, plan) => {
  const workflow =
    "on: {pull_request: {types: [opened, synchronize, edited]}}\n" +
    "jobs: {checklist: {steps: [{run: x}]}}\n";
  const ci: Scene["ci"] = async () =>
    (await body()).includes("[ ]")
      ? failure("Error: open tasks")
      : { conclusion: "success", output: "" };
  const s = await mendingStage(
    { plan, ci, files: { ".github/workflows/ci.yml": workflow } },
    (prompt) =>
      prompt.user.includes("1: checklist")
        ? "ANSWER\n1: wording: It counts the empty boxes.\nboxes: remove"
        : decidingMind(prompt),
  );
  const body = async (): Promise<string> =>
    (await s.pulls()).find(({ state }) => state === "open")?.body ?? "";
  await s.begin();
  expect(await s.says(states.ready)).toContain(ciNotes(s.run(1))[0]);
  await s.admin.comment(name, "ann", 1, "/quorum choose 1b");
  await s.pass(5 * minute);
  expect(await body()).toMatch(annsChoice);
  expect((await body()).match(/.*Long\./gu)).toEqual(["   - **2b:** Long."]);
  expect(await body()).not.toContain(tickHint);
  expect(redCiOf(s.run(1)).rewordings).toMatchObject([
    { dropsBoxes: true, doneAt: expect.any(Number) },
  ]);
});
