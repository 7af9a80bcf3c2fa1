// A request holds the gate until it is met, withdrawn, or waived by an approval.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { hasBecomeReady } from "../../src/core/pull-request/state.ts";
import { planOf } from "../core/run/facts.ts";
import { phrases } from "../pins/phrases.ts";
import { mendingStage } from "./mending.ts";
import { name, tearDown, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const [pull, path] = [2, "u1/s1.txt"];
const shouted = `@@ ${path}\n<<<<<<< old\nright\n=======\nRIGHT\n>>>>>>> new`;

/** Correctors shout, refuse to whisper, fail at the impossible, and otherwise change nothing. */
function mind({ about, user }: Prompt): string | null {
  const comments = /<review comments \S+>\n([^]*?)\n<\//u.exec(user)?.[1]?.split("\n\n") ?? [];
  if (about.task.role !== "examine" || comments.length === 0) return null;
  if (comments.at(-1)?.includes("impossible")) return "ANSWER\n@@ nowhere.txt delete";
  const notes = comments
    .map(
      (one, i) =>
        `COMMENT ${i + 1}${one.includes("Whisper") ? " NOT DONE: Too quiet." : ": Seen."}`,
    )
    .join("\n");
  return comments.at(-1)?.includes("Shout")
    ? `ANSWER\n${notes}\n${shouted}`
    : `ANSWER as it is\n${notes}`;
}

async function reviewed(scene: Scene = {}, isReady = true) {
  const s = await mendingStage(scene, mind);
  await s.begin();
  await s.within(30 * minute, () =>
    isReady ? hasBecomeReady(s.run(1)) : !!s.run(1).units[0]?.pull,
  );
  await s.pass(5 * minute);
  const head = async () => (await s.pulls())[0]?.head.sha ?? "";
  const gate = async () => (await s.check(await head(), "quorum/gate"))?.conclusion;
  async function after(deed: Promise<unknown>) {
    await deed;
    await s.pass(20 * minute);
    return await gate();
  }
  return {
    ...s,
    head,
    gate,
    after,
    say: (words: string) => after(s.admin.comment(name, "ann", pull, words)),
    approve: () => after(s.admin.review(name, "ann", pull, "APPROVE", "")),
    replies: async () =>
      (await s.admin.comments(name, pull)).filter((one) => one.includes("quorum:reply")),
  };
}

it("holds the gate after a failed change, and takes only a later approval", async () => {
  const s = await reviewed();
  const head = await s.head();
  expect(await s.approve()).toBe("success");
  expect(await s.say("/quorum fix Do the impossible.")).toBe("action_required");
  expect(await s.replies()).toEqual([expect.stringMatching(/Nothing was changed[^]*approve #2/u)]);
  expect(await s.says("needs a person")).not.toContain("draft");
  expect(await s.say("/quorum retry")).toBe("action_required");
  expect([await s.approve(), await s.head()]).toEqual(["success", head]);
  expect(await s.replies()).toEqual([expect.stringContaining("approved without it")]);
  await s.says("ready for review");
});

it("lets a later request meet or take back a failed one", async () => {
  const s = await reviewed();
  await s.say("/quorum fix Do the impossible.");
  expect(await s.say("/quorum fix Never mind.")).toBe("success");
  await s.say("/quorum fix Do the impossible after all.");
  expect(await s.say("/quorum fix Shout instead.")).toBe("success");
  expect((await s.replies()).join()).not.toContain("The gate waits");
});

it("holds the gate for a command that changes nothing, but not for a question", async () => {
  const s = await reviewed();
  const comments = [{ path, body: "Why is this so?" }];
  expect(await s.after(s.admin.reviewLines(name, "ann", pull, { comments }))).toBe("success");
  expect(await s.say("/quorum fix Make it better.")).toBe("action_required");
  await s.says(phrases.requestUnmet);
  expect(await s.say("/quorum fix Make it better.")).toBe("action_required");
  expect(await s.after(s.admin.reviewLines(name, "ann", pull, { comments }))).toBe(
    "action_required",
  );
});

it("holds the gate for a change on a line that the agent only talks about", async () => {
  const s = await reviewed();
  const comments = [{ path, body: "Rename this." }];
  expect(await s.after(s.admin.reviewLines(name, "ann", pull, { comments }))).toBe(
    "action_required",
  );
});

it("does not give a withdrawn request to the next attempt", async () => {
  const s = await reviewed();
  const comments = ["Shout it.", "Do the impossible."].map((body) => ({ path, body }));
  const [, impossible = 0] = await s.admin.reviewLines(name, "ann", pull, { comments });
  await s.says("needs a person");
  await s.admin.resolveThread(name, "ann", impossible);
  expect(await s.say("/quorum status")).toBe("action_required");
  expect(await s.say("/quorum retry")).toBe("success");
});

it("does not let a stop pass a review that is not read yet", async () => {
  const s = await reviewed();
  await s.admin.reviewLines(name, "ann", pull, { comments: [{ path, body: "Shout it." }] });
  await s.within(minute, () => !!s.run(1).remarks?.gathering[0]);
  expect(await s.say("/quorum stop")).toBe("action_required");
});

it("holds the gate for the one comment that is refused, until its thread is resolved", async () => {
  const s = await reviewed();
  const comments = ["Whisper it.", "Shout it."].map((body) => ({ path, body }));
  const [head, [refused = 0]] = [
    await s.head(),
    await s.admin.reviewLines(name, "ann", pull, { comments }),
  ];
  expect(await s.after(Promise.resolve())).toBe("action_required");
  expect(await s.head()).not.toBe(head);
  const threads = await s.admin.threads(name, pull);
  expect(threads.map((one) => one.comments.at(-1)?.body.includes("The gate waits"))).toEqual([
    true,
    false,
  ]);
  await s.admin.resolveThread(name, "ann", refused);
  expect(await s.say("/quorum status")).toBe("success");
});

it("does not let a stop pass a request that is under way", async () => {
  const s = await reviewed();
  await s.admin.comment(name, "ann", pull, "/quorum fix Do the impossible.");
  await s.within(minute, () => s.run(1).phase.kind === "units");
  expect(await s.say("/quorum stop")).toBe("action_required");
  expect(await s.approve()).toBe("success");
});

it("goes back to the pushed commit when a request before the first pass is waived", async () => {
  const files = { ".github/quorum.yml": "merge: {approvals: 1}\n" };
  const s = await reviewed({ files }, false);
  const head = await s.head();
  expect(await s.say("/quorum fix Do the impossible.")).toBe("failure");
  expect([await s.approve(), await s.head()]).toEqual(["success", head]);
});

it("asks a corrector after a person has reworded the commit of a blocked unit", async () => {
  const files = { ".github/quorum.yml": "merge: {approvals: 1}\n" };
  const s = await reviewed({ files }, false);
  await s.say("/quorum fix Do the impossible.");
  const branch = (await s.pulls())[0]?.head.ref ?? "";
  const order = { branch, from: "main", force: true, message: "Say it" };
  await s.admin.pushCommit(name, "ann", order, { [path]: "right\n", "test/u1.txt": "right\n" });
  await s.say("/quorum fix Shout instead.");
  expect(s.run(1).remarks?.rounds.at(-1)?.outcome).toMatchObject({ kind: "pushed", paths: [path] });
});

it("does not take the approval that came with a request for its waiver", async () => {
  const files = { ".github/quorum.yml": "merge: {approvals: 1}\n" };
  const s = await reviewed({ files }, false);
  const branch = (await s.pulls())[0]?.head.ref ?? "";
  const order = { branch, message: "Add a note" };
  await s.after(s.admin.pushCommit(name, "ann", order, { "note.txt": "right\n" }));
  await s.admin.review(name, "ann", pull, "APPROVE", "");
  expect(await s.say("/quorum fix Shout.")).toBe("action_required");
  expect(await s.approve()).toBe("success");
});

async function blockedAmongSeveral(scene: Scene = {}) {
  const plan = planOf(unit("u1"), unit("u2", ["u1"]));
  const files = { ".github/quorum.yml": "merge: {into: base, approvals: 1}\n" };
  const s = await reviewed({ ...scene, plan, files }, false);
  expect(await s.say("/quorum fix Do the impossible.")).toBe("failure");
  return s;
}

it("goes on when a person merges a unit whose request has failed", async () => {
  const s = await blockedAmongSeveral();
  await s.after(s.admin.mergePull(name, "ann", pull, "squash"));
  expect(s.run(1).units[0]?.phase.kind).toBe("merged");
  expect(await s.replies()).toEqual([expect.stringContaining("merged first")]);
});

it("hears a waiver on the pull request of one blocked unit among several", async () => {
  const s = await blockedAmongSeveral();
  await s.approve();
  expect(s.run(1).units[0]?.phase.kind).toBe("merged");
});

it("finds the waiver for a blocked unit although its webhook is lost", async () => {
  let isSilent = false;
  const s = await blockedAmongSeveral({
    faults: { delivery: () => (isSilent ? { kind: "lost" } : null) },
  });
  isSilent = true;
  await s.approve();
  await s.pass(60 * minute);
  expect(s.run(1).units[0]?.phase.kind).toBe("merged");
});

it("does not let an approval in a stopped run waive a request that comes after it", async () => {
  const s = await reviewed();
  await s.say("/quorum stop");
  await s.approve();
  await s.after(s.admin.review(name, "ann", pull, "COMMENT", "Shout."));
  expect(await s.say("/quorum status")).toBe("action_required");
  expect(await s.approve()).not.toBe("action_required");
});

it.each([
  ["after", {}, true],
  ["before", { ".github/quorum.yml": "merge: {approvals: 1}\n" }, false],
])("asks once for a new review of a correction, %s the first pass", async (_, files, isReady) => {
  const s = await reviewed({ files }, isReady);
  const comments = ["Mind it.", "Shout it."].map((body) => ({ path, body }));
  const review = { event: "REQUEST_CHANGES", body: "", comments } as const;
  expect(await s.after(s.admin.reviewLines(name, "octo", pull, review))).toBe("action_required");
  const threads = await s.admin.threads(name, pull);
  expect(threads.map((one) => one.comments.at(-1)?.body.includes("@octo"))).toEqual([false, true]);
  expect(await s.after(s.admin.review(name, "octo", pull, "APPROVE", ""))).toBe("success");
});
