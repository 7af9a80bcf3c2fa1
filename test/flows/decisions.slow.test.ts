// Decisions on the forge: a pull request lists them, and `/quorum choose` overrules them.
import { afterEach, expect, it } from "vitest";
import { readCommit } from "../../lab/forge/objects.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { gateName } from "../../src/core/run/names.ts";
import { disputedDecisions } from "../../src/core/decisions/run/listed.ts";
import { phrases } from "../pins/phrases.ts";
import { expectRefused, inPhase, isReady, needsPerson, shown } from "./held.ts";
import { mendingStage, oneUnit } from "./mending.ts";
import { edit } from "./scripted.ts";
import { alwaysVoting, name, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const [says, other] = ["The word is in lower case.", "It is in capitals."];

/** @param isDisputed the first voter objects to the decision, and the corrector lets it stand. */
async function decided(scene: Scene, isDisputed = false) {
  const listing = `ANSWER as it is\ndecision: ${says}\nor: ${other}\nquote: Do it right`;
  // One voter calls it a fault, and the next a decision.
  const votes = isDisputed ? [`ANSWER\nfault: ${says}`, listing] : [];
  function mind({ about: { task, unit }, turns = [] }: Prompt): string | null {
    if (task.role === "vote") return turns[0] ? "ANSWER as it is" : (votes.shift() ?? null);
    if (task.role !== "examine") return null;
    if (task.purpose === "revise") return `ANSWER\n${edit("u1/s1.txt", "right", "RIGHT")}`;
    return unit?.id === "u1" && !isDisputed ? listing : null;
  }
  const s = await mendingStage(scene, mind);
  await s.begin();
  const pull = async () => (await s.pulls()).find(({ base }) => base.ref === "main");
  return {
    ...s,
    pull,
    gate: async () => s.check((await pull())?.head.sha ?? "", gateName),
    async choose(text: string, as = "ann"): Promise<string> {
      const number = (await pull())?.number ?? 0;
      await s.admin.comment(name, as, number, `/quorum choose ${text}`);
      await s.pass(3 * minute);
      return (await s.admin.comments(name, number)).join("\n");
    },
  };
}

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("changes the pull request of %s and its description, without a solver", async (_, plan) => {
  const s = await decided({ plan });
  await shown(s, 1, isReady);
  const [before, asked] = [await s.pull(), s.prompts.length];
  expect(before?.body).toContain(`1. ${says}`);
  expect(before?.body).toContain(`**1b:** ${other}`);
  expect(before?.body).toContain("`/quorum choose 1b`");
  await s.choose("1b", "eve");
  expectRefused(s, await s.choose("2b"));
  expect(s.run(1).commands).toMatchObject([{ refusal: expect.stringMatching(/\b2\b/u) }]);
  expect(s.prompts).toHaveLength(asked);

  await s.choose("1b");
  const { body, head } = (await s.pull()) ?? {};
  expect(head?.sha).not.toBe(before?.head.sha);
  expect(body).toMatch(new RegExp(`^1\\. .+${says.slice(0, -1)}.*\\bann\\b.*${other}`, "mu"));
  expect(body).toContain("Fixes #1");
  const commit = await readCommit(s.forge.repositoryDir(name), head?.sha ?? "");
  expect(commit?.message).toContain(phrases.overrulingCommit);
  const roles = s.prompts.slice(asked).map(({ about }) => about.task.role);
  expect(roles).toEqual(["examine", "vote"]);
  expect(s.read("vote")).toContain(other);
  expect(s.read("vote")).toContain(`Overruled by a maintainer: ${says.slice(0, -1)}`);
  expect([(await s.gate())?.conclusion, s.logged]).toEqual(["success", []]);
});

const intoBase = { files: { ".github/quorum.yml": `${alwaysVoting}merge: {into: base}\n` } };

it("merges a decision into the base branch if nobody disputes it", async () => {
  const s = await decided(intoBase);
  await shown(s, 1, inPhase("done"));
  expect(await s.pull()).toMatchObject({ state: "closed", body: expect.stringContaining(says) });
});

it.each(["overrules", "approves"])("holds a disputed one until a person %s it", async (act) => {
  const s = await decided(intoBase, true);
  const { run, status } = await shown(s, 1, needsPerson);
  expect(disputedDecisions(run, 0)).toMatchObject([{ says }]);
  expect(status).toContain(says.slice(0, -1));
  await s.pass(3 * minute);
  const body = expect.stringContaining(phrases.decisionDisputed);
  expect(await s.pull()).toMatchObject({ merged_at: null, body });
  if (act === "overrules") await s.choose("1b");
  else await s.admin.review(name, "ann", 2, "APPROVE", "");
  await shown(s, 1, inPhase("done"));
  expect(/^1\. .*\bann\b/mu.test((await s.pull())?.body ?? "")).toBe(act === "overrules");
});
