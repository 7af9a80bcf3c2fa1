// Commands as people type them, wherever they type them, and how Quorum answers.
import { afterEach, expect, it } from "vitest";
import {
  helpReply,
  notPermittedReply,
  pingReply,
  unknownReply,
} from "../../src/core/command/replies.ts";
import { commandOf } from "../../src/core/command/table.ts";
import { assert } from "../../src/core/kernel.ts";
import { jobStage, schedule } from "../adapters/github/action/stage.ts";
import { phrases } from "../pins/phrases.ts";
import { firstAskOf, states } from "./status.ts";
import { oneUnit } from "./held.ts";
import { name, settings, tearDown, twoUnits } from "./stage.ts";
import { talk } from "./talk.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const [done, refused] = [
  ["eyes", "+1"],
  ["eyes", "confused"],
];
const holding = (text: string) => [expect.stringContaining(text)];

it("reacts within seconds, keeps one status comment, and edits an outdated refusal", async () => {
  const s = await talk();
  const issue = await s.reach("quorum", "approval");
  expect(await s.reactions(`issues/${issue}`)).toEqual(["eyes"]);
  expect(await s.say(issue, "/quorum stpo")).toEqual(refused);
  expect(await s.replies(issue)).toEqual(holding(unknownReply("stpo", "stop")));
  expect(await s.say(issue, "/quorum stop")).toEqual(done);
  expect(await s.replies(issue)).toEqual(holding(phrases.carriedOut));
  expect(await s.say(issue, "/quorum status")).toEqual(["eyes"]);
  expect(await s.say(issue, "/quorum retry")).toEqual(done);
  const [first, reply, ...more] = await s.replies(issue);
  expect([reply, more]).toEqual([expect.stringContaining(states.stopped), []]);
  expect(reply).not.toContain("stpo");
  expect(reply).not.toContain(phrases.carriedOut);
  expect(await s.status(issue)).not.toBeNull();

  for (const { id, event } of s.admin.deliveries().toReversed()) {
    if (event === "issue_comment") await s.admin.redeliver(id);
  }
  await s.pass(minute);
  expect([await s.replies(issue), s.count("stopped")]).toEqual([[first, reply], 1]);
});

it("writes a new reply when its last one is old or far up the thread", async () => {
  const s = await talk();
  const issue = await s.file();
  await s.say(issue, "/quorum ping");
  await s.pass(31 * minute);
  await s.say(issue, "/quorum ping");
  expect(await s.replies(issue)).toHaveLength(2);
  for (let n = 0; n < 5; n += 1) await s.say(issue, "I agree.", "eve");
  await s.say(issue, "/quorum ping");
  expect(await s.replies(issue)).toHaveLength(3);
});

it("edits no reply above a later one to the same person", async () => {
  const s = await talk();
  const issue = await s.reach("quorum", "approval");
  await s.say(issue, "/quorum ping");
  await s.say(issue, "@quorum go ahead");
  await s.pass(minute);
  await s.say(issue, "/quorum ping");
  for (const reply of await s.replies(issue)) {
    expect(reply).not.toMatch(/quorum:answer[^]*quorum:answer/u);
  }
});

it("loses no answer and repeats none when a response is lost", async () => {
  let isDue = true;
  const s = await talk({
    wrap: (fetcher) => async (url, init) => {
      const response = await fetcher(url, init);
      if (!isDue || init?.method !== "PATCH") return response;
      isDue = false;
      throw new TypeError("fetch failed");
    },
  });
  const issue = await s.file();
  await s.say(issue, "/quorum ping");
  await s.say(issue, "/quorum stpo");
  await s.say(issue, "/quorum rerty");
  await s.pass(3 * minute);
  expect([isDue, await s.replies(issue)]).toEqual([false, holding(unknownReply("rerty", "retry"))]);
  expect((await s.replies(issue)).join()).not.toContain("stpo");
});

it("carries out commands whose reactions fail", async () => {
  const s = await talk({
    async sending(body) {
      if (/^\{"content":"[\w+]+"\}$/.test(body)) throw new TypeError("fetch failed");
    },
  });
  const issue = await s.reach("quorum", "approval");
  expect(await s.say(issue, "/quorum stop")).toEqual([]);
  expect([s.count("stopped"), s.logged]).toEqual([1, []]);
});

it("takes commands below a greeting and above a mail, but none that is explained", async () => {
  const s = await talk();
  const issue = await s.reach("quorum", "approval");
  for (const text of ["/quorum stop stops it, Tom.", "Try `/quorum stop`", "@quorum thanks!"]) {
    expect(await s.say(issue, text)).toEqual([]);
  }
  expect(await s.say(issue, "/quorum budget lots\n/quorum approve")).toEqual(refused);
  expect(s.run(issue).phase.kind).toBe("approval");
  const mail = "On Monday, quorum[bot] wrote:\r\n\r\n/quorum stop";
  const text = `Hi,\r\n/Quorum\u00a0budget 9\r\n/QUORUM Approve!\r\n\r\n${mail}`;
  expect(await s.say(issue, text)).toEqual(done);
  const kinds = s.events.map(({ kind }) => kind).filter((one) => /Raised|approved|stop/.test(one));
  expect(kinds).toEqual(["budgetRaised", "approved"]);
});

it("takes commands and mentions on an issue, a pull request and a review thread", async () => {
  const s = await talk({ plan: twoUnits });
  const issue = await s.reach("quorum:auto", "review");
  const [unit, final] = [s.run(issue).units[0]?.pull ?? 0, s.run(issue).final.number ?? 0];
  expect(await s.say(unit, "@quorum[bot] stop")).toEqual(done);
  expect(await s.say(final, "/quorum status")).toEqual(["eyes"]);
  expect(await s.replies(final)).toEqual(holding(states.stopped));

  const comments = [{ path: s.run(issue).plan.units[0]?.files[0] ?? "", body: "/quorum rerty" }];
  const [thread = 0] = await s.admin.reviewLines(name, "ann", final, { comments });
  await s.pass(5000);
  const inThread = async () => (await s.admin.threads(name, final))[0]?.comments ?? [];
  expect((await inThread())[1]?.body).toContain(unknownReply("rerty", "retry"));
  const retry = await s.admin.replyInThread(name, "ann", thread, "@quorum retry");
  await s.pass(5000);
  expect(await s.reactions(`pulls/comments/${retry}`)).toEqual(done);
  expect((await inThread()).map(({ by }) => by)).toEqual(["ann", "quorum[bot]", "ann"]);
  expect([s.run(issue).phase.kind, await s.replies(issue)]).toEqual(["review", []]);
  expect(await s.say(issue, "@quorum stop")).toEqual(done);
});

it("carries out the commands in a review's summary once, and answers below it", async () => {
  const s = await talk();
  const issue = await s.reach("quorum:auto", "review");
  const pull = s.run(issue).final.number ?? 0;
  await s.admin.review(name, "eve", pull, "COMMENT", "/quorum stop");
  await s.admin.review(name, "ann", pull, "REQUEST_CHANGES", "Wait for me.\n/quorum stop");
  await s.pass(5000);
  expect(s.run(issue).phase).toMatchObject({ kind: "stopped", by: "ann" });
  expect(await s.replies(pull)).toEqual(holding(phrases.carriedOut));
  await s.admin.review(name, "ann", pull, "APPROVE", "/quorum retry\n/quorum fix Shout.");
  await s.pass(5000);
  for (const { id, event } of s.admin.deliveries().toReversed()) {
    if (event === "pull_request_review") await s.admin.redeliver(id);
  }
  await s.pass(5000);
  expect(["stopped", "retried", "fixRequested"].map(s.count)).toEqual([1, 1, 1]);
});

it("carries out a command in the summary of the review that starts a job", async () => {
  const s = await jobStage({ plan: oneUnit });
  await s.labelled("quorum:auto");
  await s.job();
  await s.admin.review(name, "ann", 2, "COMMENT", "/quorum stop");
  const event = s.last();
  await s.job(event);
  await s.job(event);
  expect(s.events.filter(({ kind }) => kind === "stopped")).toHaveLength(1);
});

it("lets no other pull request reach a run, whatever it is called", async () => {
  let branch = "";
  const s = await talk({
    // The forge has no forks, so the pull request is shown as one's.
    wrap: (fetcher) => async (url, init) => {
      const response = await fetcher(url, init);
      if (typeof url !== "string" || !url.endsWith("/pulls/2")) return response;
      const pull = JSON.parse(await response.text());
      return Response.json({ ...pull, head: { ...pull.head, ref: branch, repo: { id: 1 } } });
    },
  });
  const issue = await s.reach("quorum", "approval");
  branch = s.run(issue).branch.name;
  await s.admin.pushCommit(name, "ann", { branch: "other", message: "Other" }, { a: "a" });
  const draft = { title: branch, body: `Fixes #${issue}`, head: "other", base: "main" };
  const pull = await s.admin.openPull(name, "ann", draft);
  expect(await s.say(pull, "/quorum approve")).toEqual(refused);
  expect(await s.replies(pull)).toEqual(holding(phrases.pullWithoutRun));
});

it("checks access on issues, pull requests and review threads, and ignores bots", async () => {
  const s = await talk();
  const hook = { webhookUrl: null, webhookSecret: "" };
  await s.admin.createApp({ slug: "helper", permissions: {}, events: [], ...hook });
  await s.admin.setPermission(name, "helper[bot]", "admin");
  const issue = await s.reach("quorum:auto", "review");
  const [pull, path] = [s.run(issue).final.number ?? 0, s.run(issue).plan.units[0]?.files[0] ?? ""];
  for (const [as, reactions] of Object.entries({ tom: refused, eve: [], "helper[bot]": [] })) {
    for (const on of [issue, pull]) expect(await s.say(on, "@quorum stop", as)).toEqual(reactions);
    const comments = [{ path, body: "/quorum stop" }];
    const [id] = await s.admin.reviewLines(name, as, pull, { comments });
    await s.pass(5000);
    expect(await s.reactions(`pulls/comments/${id}`)).toEqual(reactions);
  }
  expect(s.count("stopped")).toBe(0);
});

it("answers help, ping, config and status, and suggests the command for a typo", async () => {
  const files = { ".github/quorum.yml": `${settings}budget: {runUsd: 7}\n` };
  const s = await talk({ files });
  const issue = await s.reach("quorum", "approval");
  const ask = (text: string) =>
    s.say(issue, text).then(async () => (await s.replies(issue)).at(-1));
  expect(await ask("/quorum help")).toContain(helpReply(null));
  expect(await ask("/quorum ping")).toContain(pingReply("ann", "write"));
  const [changed = "", all = ""] = (await ask("/quorum config"))?.split("<details>") ?? [];
  expect(changed).toMatch(/`.github\/quorum.yml`[^]*budget.runUsd: 7/);
  expect([changed, all].map((one) => one.includes("limits.unitsMax: 40"))).toEqual([false, true]);
  expect(await ask("/quorum status")).toContain("**Quorum:**");
  expect(await ask("/qourum approve")).toContain(unknownReply("/qourum", "approve"));
  expect(s.count("approved")).toBe(0);
});

it("ends a loop with a script that answers each of its answers", async () => {
  const s = await talk();
  const issue = await s.file();
  let rounds = 0;
  for (let last = "none"; rounds < 50; rounds += 1) {
    const now = (await s.replies(issue)).join();
    if (now === last) break;
    last = now;
    await s.say(issue, "/quorum ping");
  }
  expect(rounds).toBe(21);
  expect((await s.replies(issue)).at(-1)).toContain(`20 ${phrases.repliesPerHour}`);
});

it("tells who asks it to merge a pull request how that is done", async () => {
  const s = await talk();
  const issue = await s.reach("quorum:auto", "review");
  const pull = s.run(issue).final.number ?? 0;
  expect(await s.say(pull, "/quorum merge #2 please")).toEqual(refused);
  expect(await s.replies(pull)).toEqual(holding(phrases.mergeByHand));
  expect((await s.replies(pull)).join()).not.toContain(`/quorum ${commandOf("merge")?.usage}`);
});

it("replaces no answer that was meant for somebody else", async () => {
  const s = await talk();
  const issue = await s.reach("quorum", "approval");
  await s.say(issue, "/quorum approve", "tom");
  await s.say(issue, "/quorum budget 9");
  await s.say(issue, "/quorum help stop");
  const approve = commandOf("approve");
  assert(approve !== null, "it is a command");
  const ann = holding(helpReply("stop"));
  expect(await s.replies(issue)).toEqual([...holding(notPermittedReply(approve)), ...ann]);
  await s.say(issue, "/quorum ping", "tom");
  expect(await s.replies(issue)).toEqual([...holding(pingReply("tom", "triage")), ...ann]);
});

it("declines a quoted request once in the Action", async () => {
  const s = await jobStage({ plan: oneUnit });
  await s.labelled("quorum");
  await s.job();
  await s.admin.comment(name, "ann", 1, ">/quorum can you check?");
  await s.job(s.last());
  await s.job(schedule);
  expect((await s.admin.comments(name, 1)).join().match(/`>`/gu)).toHaveLength(1);
});

it("keeps the answer to each question", async () => {
  const s = await talk();
  const issue = await s.reach("quorum", "approval");
  for (const text of ["help", "why", "stpo"]) await s.say(issue, `/quorum ${text}`);
  expect(await s.replies(issue)).toEqual(
    [helpReply(null), String(firstAskOf(s.run(issue))), unknownReply("stpo", "stop")].flatMap(
      holding,
    ),
  );
});
