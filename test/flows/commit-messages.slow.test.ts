// Commit messages follow the repository's rules, and their refusal never costs code or a commit.
import { afterEach, expect, it } from "vitest";
import { findRepository } from "../../lab/forge/admin.ts";
import type { CiJob } from "../../lab/forge/forge.ts";
import { readCommit } from "../../lab/forge/objects.ts";
import { assert } from "../../src/core/kernel.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { phrases } from "../pins/phrases.ts";
import { failure, mendingStage } from "./mending.ts";
import { reviewing } from "./reviewing.ts";
import { name, tearDown } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

type Stage = Awaited<ReturnType<typeof mendingStage>>;

async function messageOfHead(s: Stage): Promise<string | undefined> {
  const repository = findRepository(s.forge.world, name);
  assert(repository !== null, "the stage has its repository");
  return (await readCommit(repository.dir, (await s.pulls())[0]?.head.sha ?? ""))?.message;
}

const ruleOn = (messagePattern: string) => ({
  policy: { rulesets: [{ branches: "all", messagePattern } as const] },
});

it.each(["#\\d+", "^(feat|fix): ", "^\\[#\\d+\\] "])(
  "meets the ruleset's pattern %s",
  async (pattern) => {
    const s = await mendingStage(ruleOn(pattern));
    await s.begin();
    expect(await s.says("ready for review")).not.toContain("can block");
    expect(await messageOfHead(s)).toMatch(new RegExp(pattern, "u"));
  },
);

it("warns of a pattern that it cannot meet, and names the remedy at the push", async () => {
  const s = await mendingStage(ruleOn("^SHOP-\\d+"));
  await s.begin();
  expect(await s.says(phrases.ticketWanted)).toContain(phrases.noMessageAccepted);
});

const redAtFirst = (output: string, heads: string[] = []) => ({
  heads,
  async ci({ sha }: CiJob) {
    if (!heads.includes(sha)) heads.push(sha);
    return sha === heads[0] ? failure(output) : ({ conclusion: "success", output: "" } as const);
  },
});

it("corrects no code for a refused message, and goes on when a person rewords it", async () => {
  const { ci } = redAtFirst("✖   references may not be empty [references-empty]");
  const s = await mendingStage({ ci }, ({ about: { task } }) =>
    task.role === "message" ? "ANSWER\n1: commit message: Name the issue." : null,
  );
  await s.begin();
  await s.says("reword them");
  const [{ length }, [pull]] = [s.prompts, await s.pulls()];
  const order = { branch: pull?.head.ref ?? "", from: "main", force: true, message: "Do it (#1)" };
  await s.admin.pushCommit(name, "ann", order, {
    "u1/s1.txt": "right\n",
    "test/u1.txt": "right\n",
  });
  await s.says("ready for review");
  expect([await messageOfHead(s), s.prompts.length]).toEqual([
    expect.stringMatching(/^Do it/u),
    length,
  ]);
});

it("pushes nothing and asks no solver where the corrector finds nothing to change", async () => {
  const { ci, heads } = redAtFirst("Error: the house rules are broken");
  const s = await mendingStage({ ci }, ({ about: { task } }) =>
    task.role === "examine" && task.purpose === "repair" ? "ANSWER as it is" : null,
  );
  await s.begin();
  await s.says("found nothing to change");
  const solved = s.events.filter((one) => one.kind === "answered" && one.sample.role === "code");
  expect([heads.length, solved.some((one) => "attempt" in one && one.attempt > 1)]).toEqual([
    1,
    false,
  ]);
});

it("keeps its verdict on a ready pull request whose files a push leaves as they are", async () => {
  const r = await reviewing();
  const verified = r.passed.length;
  const pushed = await r.push(r.branch, {});
  await r.s.within(30 * minute, async () => (await r.gate()) === "success");
  expect([await r.head(), r.passed.length]).toEqual([pushed, verified]);
  expect(await r.status()).not.toContain("Manual commits");
});

it("says which commit it describes after a person's push", async () => {
  const r = await reviewing();
  const described = (await r.head()).slice(0, 12);
  await r.push(r.branch, { "mine.txt": "right" });
  await r.s.within(30 * minute, async () => (await r.gate()) === "action_required");
  expect((await r.s.pulls())[0]?.body).toMatch(
    new RegExp(`describes commit ${described}[^]*By hand`, "u"),
  );
});

it("does not take the same files on a newer base for the same change", async () => {
  const r = await reviewing({}, "pulls: {update: never}\n");
  await r.push("main", { "fix.txt": "right" });
  const order = { branch: r.branch, from: "main", force: true, message: "Squash" };
  const files = { "u1/s1.txt": "right", "test/u1.txt": "right", "fix.txt": null };
  const pushed = await r.admin.pushCommit(name, "ann", order, files);
  await r.s.pass(30 * minute);
  expect(r.s.run(r.issue).branch.foreign).toEqual([pushed]);
  expect(await r.gate()).not.toBe("success");
});

it("verifies and vouches for a person's rebase that adds nothing of theirs", async () => {
  const r = await reviewing({}, "pulls: {update: never}\n");
  const own = winnerOf(r.s.run(r.issue).units[0])?.key ?? "";
  await r.push("main", { "fix.txt": "right" });
  const order = { branch: r.branch, from: "main", force: true, message: "Rebase" };
  const files = { "u1/s1.txt": own, "test/u1.txt": "right" };
  const pushed = await r.admin.pushCommit(name, "ann", order, files);
  await r.s.within(30 * minute, async () => (await r.gate()) === "success");
  expect([
    await r.head(),
    r.passed.some((tree) => [...tree.keys()].join().includes("fix.txt")),
  ]).toEqual([pushed, true]);
});

it("solves nothing again for red CI on a ready pull request that no edit can cure", async () => {
  const { ci } = redAtFirst("", ["none"]);
  let isRed = false;
  const s = await mendingStage(
    { ci: async (job) => (isRed ? failure("Error: the house rules are broken") : await ci(job)) },
    ({ about: { task } }) =>
      task.role === "examine" && task.purpose === "repair" ? "ANSWER as it is" : null,
  );
  await s.begin();
  await s.says("ready for review");
  const { length } = s.prompts;
  isRed = true;
  await s.admin.pushCommit(
    name,
    "ann",
    { branch: (await s.pulls())[0]?.head.ref ?? "", message: "Again" },
    {},
  );
  await s.says("found nothing to change");
  expect(s.prompts.slice(length).filter(({ about }) => about.task.role === "code")).toEqual([]);
  expect(await messageOfHead(s)).toMatch(/^Again/u);
});
