// Every command on the local GitHub: with the right permission, with a lower one, and misspelt.
import { afterEach, expect, it } from "vitest";
import { alreadyRunning } from "../../src/adapters/github/trigger/refusal-texts.ts";
import { notPermittedReply } from "../../src/core/command/replies.ts";
import { commands } from "../../src/core/command/table.ts";
import { whyInapplicable } from "../../src/core/report/command-replies.ts";
import { headlineSentence } from "../../src/core/report/headline.ts";
import { phrases } from "../pins/phrases.ts";
import { inPhase, phase, shown } from "./held.ts";
import { name, tearDown } from "./stage.ts";
import { talk } from "./talk.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const malformed: Readonly<Record<string, string>> = {
  run: "run fast",
  approve: "aprove",
  reject: "rejct",
  drop: "drop",
  merge: "merge u1",
  split: "split",
  reorder: "reorder",
  contract: "contract R1\nfunction: a.js",
  choose: "choose",
  check: "check u1",
  vote: "vote #1",
  fix: "fix",
  status: "status u1",
  why: "why u1",
  stop: "stop u1",
  retry: "retry 2",
  budget: "budget lots",
  config: "config 2",
  ping: "ping 2",
  help: "help a b",
};

async function waiting() {
  const s = await talk();
  return { s, issue: await s.reach("quorum", "approval") };
}

it("misspelt or misused, says so and what is meant, and does nothing", async () => {
  expect(Object.keys(malformed)).toEqual(commands.map((one) => one.verb));
  const { s, issue } = await waiting();
  const before = s.run(issue);
  for (const [verb, text] of Object.entries(malformed)) {
    const said = await s.command("ann", issue, `/quorum ${text}`);
    expect([verb, said]).toEqual([verb, expect.stringContaining(`/quorum ${verb}`)]);
    const isRefused = [phrases.commandUnknown, phrases.commandMisused].some((one) =>
      said.includes(one),
    );
    expect([verb, isRefused]).toEqual([verb, true]);
  }
  expect(s.run(issue).phase).toEqual(before.phase);
});

it("by somebody who may only triage, is done where triage is enough", async () => {
  const { s, issue } = await waiting();
  for (const command of commands) {
    const { verb, needs } = command;
    const said = await s.command("tom", issue, `/quorum ${verb}`);
    const refused = said.includes(notPermittedReply(command));
    expect([verb, refused]).toEqual([verb, needs === "write"]);
  }
  expect(phase(s, issue)).toBe("approval");
});

it("by somebody who may only read, is not answered", async () => {
  const { s, issue } = await waiting();
  const { admin } = s.forge;
  for (const { verb } of commands) await admin.comment(name, "eve", issue, `/quorum ${verb}`);
  const asked = () =>
    admin.requests().filter((one) => one.path.endsWith("/collaborators/eve/permission"));
  // The start of the run has asked once, because she wrote the issue.
  await s.within(minute, () => asked().length === commands.length + 1);
  await s.command("ann", issue, "/quorum help");
  const ours = (await s.comments(issue)).filter((one) => one.user.login === "quorum[bot]");
  expect(ours.filter(({ body }) => !body.includes("quorum:ask"))).toHaveLength(2);
  expect(phase(s, issue)).toBe("approval");
});

it("run, approve, reject, stop and retry lead a run from state to state", async () => {
  const { s, issue } = await waiting();
  const say = (text: string) => s.command("ann", issue, `/quorum ${text}`);
  const first = s.run(issue).started.run;
  await s.forge.admin.comment(name, "ann", issue, "/quorum run");
  await s.within(minute, async () =>
    (await s.comments(issue)).some((one) => one.body.includes(alreadyRunning(first))),
  );
  expect(await say("retry")).toBe(whyInapplicable(s.run(issue), "retried"));
  expect(await say("reject")).toMatch(/^Done/);
  await shown(s, issue, inPhase("stopped"));
  expect(s.count("rejected")).toBe(1);
  expect(await say("approve")).toBe(whyInapplicable(s.run(issue), "approved"));
  expect(await say("retry")).toMatch(/^Done/);
  await s.reaches(issue, "approval");
  expect(await say("stop")).toMatch(/^Done/);
  expect(await say("stop")).toBe(whyInapplicable(s.run(issue), "stopped"));
  expect(await say("status")).toContain(headlineSentence(s.run(issue), 1200));
  expect(phase(s, issue)).toBe("stopped");
  expect(await say("why")).toContain("`/quorum retry`");
  expect(await say("retry")).toMatch(/^Done/);
  await s.told(issue, "/quorum approve");
  expect(await say("approve")).toMatch(/^Done/);
  await s.reaches(issue, "review");
  await s.forge.admin.mergePull(name, "ann", s.run(issue).final.number ?? 0);
  await shown(s, issue, inPhase("done"));
  expect(await say("stop")).toBe(whyInapplicable(s.run(issue), "stopped"));
  expect(await say("status")).toContain(headlineSentence(s.run(issue), 1200));
  await s.forge.admin.reopenIssue(name, "ann", issue);
  expect(await say("run")).toMatch(/^Done/);
  expect(s.run(issue).started.run).not.toBe(first);
});
