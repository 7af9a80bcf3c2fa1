// A maintainer's own words on the forge: each is carried out, answered, or declined with a reason.
import { afterEach, expect, it } from "vitest";
import { refusedMark } from "../../src/adapters/github/trigger/reply.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { headlineSentence } from "../../src/core/report/headline.ts";
import { openPrompts } from "../../src/core/text/templates.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { heldReply, resultTexts } from "../../src/core/messages/report.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { keys } from "../keys.ts";
import { phrases } from "../pins/phrases.ts";
import { fileBacklog } from "./backlog.ts";
import { mendingStage } from "./mending.ts";
import { name, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const sectionOf = (text: string, title: string): string =>
  new RegExp(`<${title} \\S+>\\n([^]*?)\\n</`, "u").exec(text)?.[1] ?? "";

const readings = {
  Shout: "change: Write it in capitals.",
  Why: "reply: Because @octo said so.",
  Alice: "nothing",
  tomorrow: "nothing",
  "fine by me": "wish: approve",
  "Hold off": "wish: stop",
  release: "wish: stop",
  "two units": "replan: Use two units.",
  "Keep the case": "choose: 1a",
  second: "choose: 9b",
  capitals: "choose: 1b",
};

const decision = "ANSWER as it is\ndecision: It is in lower case.\nor: It is in capitals.";

const passedOn = { of: "code", says: "" };

function mind({ about, user, turns }: Prompt): string | null {
  if (about.task.role === "message") {
    const comment = sectionOf(user, "comment");
    if (comment.includes("outage")) throw new OutsideError("it is down", { outcome: "none" });
    if (comment.includes("Why") && !turns?.length) return "READ u1/s1.txt";
    return `ANSWER\n${Object.entries(readings).find(([word]) => comment.includes(word))?.[1]}`;
  }
  return about.task.role === "examine" && sectionOf(user, "review comments")
    ? "ANSWER\nCOMMENT 1: Shouted.\n@@ u1/s1.txt append\n```\nRIGHT\n```"
    : about.task.role === "examine"
      ? decision
      : null;
}

async function thread(phase: "approval" | "review", scene: Scene = {}) {
  const s = await mendingStage(scene, mind);
  const reach = (kind: string) => s.within(60 * minute, () => s.run(1).phase.kind === kind);
  await s.begin(phase === "approval" ? "quorum" : "quorum:auto");
  await reach(phase);
  await s.pass(minute);
  const replies = async (on: number) =>
    (await s.admin.comments(name, on)).filter((one) =>
      /^<!-- quorum:(?:read|answer|edit|reply) /u.test(one),
    );
  /** @returns what Quorum wrote there in the next minutes. */
  async function after(on: number, act: () => Promise<unknown>): Promise<string> {
    const before = await replies(on);
    await act();
    await s.pass(4 * minute);
    return (await replies(on)).filter((one) => !before.includes(one)).join("\n");
  }
  return {
    ...s,
    reach,
    after,
    say: (on: number, text: string, as = "ann") =>
      after(on, () => s.admin.comment(name, as, on, text)),
    last: () => s.run(1).messages?.at(-1),
    outcomes: () => (s.run(1).remarks?.rounds ?? []).map(({ outcome }) => outcome?.kind),
  };
}

it("gives solvers what was written before and beside the approval", async () => {
  const s = await thread("approval");
  expect(await s.say(1, "One more thing: Shout.")).toMatch(/@ann .*Write it in capitals\./u);
  expect(await s.say(1, "/quorum approve\nBut never -0.")).toContain("<!-- quorum:read ");
  expect(s.last()?.reading?.demand).toEqual(passedOn);
  await s.reach("review");
  const first = s.prompts.find(({ about }) => about.task.role === "code")?.user ?? "";
  expect(sectionOf(first, "issue")).toMatch(/One more thing: Shout\.[^]*But never -0\./u);
  expect(s.outcomes()).toEqual([]);
});

it("approves nothing for words, but plans anew, stops and resumes", async () => {
  const s = await thread("approval");
  for (const text of ["looks good, go ahead", "LGTM", "That is fine by me", "@quorum merge it"]) {
    expect(await s.say(1, text)).toContain("`/quorum approve`");
    expect(s.last()?.reading).toEqual({ wish: text.includes("merge") ? "merge" : "approve" });
  }
  expect(await s.say(1, "Make it two units")).toContain("Use two units.");
  expect(s.run(1)).toMatchObject({ phase: { kind: "approval" }, briefing: { attempt: 2 } });
  expect(await s.say(1, "/quorum Hold off for a while")).toContain(resultTexts.stopped);
  const calls = s.prompts.length;
  expect(await s.say(1, "/quorum Shout it")).toContain(heldReply(s.run(1)));
  expect(s.prompts).toHaveLength(calls);
  expect(await s.say(1, "/quorum please continue")).toContain("Write it in capitals.");
  expect(s.run(1).phase.kind).toBe("approval");
});

it("answers a question from the code, and starts no work for talk or strangers", async () => {
  const s = await thread("review");
  const calls = s.prompts.length;
  expect(await s.say(2, "@quorum Shout", "eve")).toBe("");
  expect(await s.say(2, "@ann should it Shout?", "octo")).toBe("");
  expect(await s.say(2, "One day it could Shout.")).toBe("");
  for (const text of ["@octo can you Shout?", "Thanks!", "LGTM"])
    expect(await s.say(2, text)).toBe("");
  expect(s.prompts).toHaveLength(calls);
  expect(await s.say(2, "I will look tomorrow")).toBe("");
  expect(await s.say(2, "/quorum Why this word?")).toContain("Because @&#8203;octo said so.");
  expect(s.prompts.at(-1)?.turns?.[0]?.feedback).toContain("right");
  expect(await s.say(2, "Gibberish")).toContain("`/quorum fix`");
  expect(s.last()?.reading).toEqual({ failure: expect.any(String) });
  for (const text of ["9b", "Take the second"])
    expect(await s.say(2, text)).toMatch(/decision 9\b.* 1\b/u);
  expect(await s.say(2, "@quorum merge this please")).toContain("`/quorum why`");
  expect(s.last()?.reading).toEqual({ wish: "merge" });
  expect(s.outcomes()).toEqual([]);
});

it.each([
  [2, "@quorum please Shout as @eve said"],
  [1, "/quorum please Shout as @eve said"],
  [2, "/quorum fix what @eve found above"],
  [2, "> It is too quiet.\n\n/quorum Shout it"],
])("on #%d, gives the corrector %j with the other's words apart", async (on, text) => {
  const s = await thread("review");
  await s.say(on, "It is too quiet.", "eve");
  await s.say(on, text);
  expect(s.outcomes()).toEqual(["pushed"]);
  expect(sectionOf(s.read("examine"), "what the comments point at")).toContain(
    "> It is too quiet.",
  );
  expect(s.read("examine").split("too quiet")).toHaveLength(2);
});

it("keeps a demand until there is a pull request, whose gate waits for it", async () => {
  const s = await thread("approval", { plan: twoUnits });
  expect(await s.say(1, "/quorum fix Shout")).toContain("`/quorum approve`");
  expect(s.last()?.route).toBe("solvers");
  await s.say(1, "/quorum approve");
  await s.reach("review");
  await s.pass(10 * minute);
  expect(s.outcomes()).toEqual(["pushed"]);
  const [last = "", before = ""] = s.run(1).branch.heads;
  const gates = s.events.flatMap((one) => (one.kind === "finalGatePosted" ? one.gate : []));
  expect(gates).not.toContainEqual({ head: before, standing: "passed" });
  expect((await s.check(last, "quorum/gate"))?.status).toBe("completed");
});

it("takes back a passed gate while it works on a demand", async () => {
  const s = await thread("review");
  const head = s.run(1).branch.head ?? "";
  expect(await s.say(2, "@quorum Shout")).toMatch(
    /@ann .*in capitals\.[^]*quorum:reply [^]*> .*ann: Write it in capitals\.\s+Shouted\./u,
  );
  expect((await s.check(head, "quorum/gate"))?.conclusion).not.toBe("success");
});

it.each(["1b", "I prefer capitals"])("takes %j as the answer to a decision", async (text) => {
  const s = await thread("review");
  expect(await s.say(2, text)).toMatch(/1b.*It is in capitals/u);
  expect(s.outcomes()).toEqual(["pushed"]);
});

it("replies to a mention that begins with fix", async () => {
  const s = await thread("review");
  expect(await s.say(2, "@quorum fix the case")).toMatch(/fix\W+the case[^]*Shouted\./iu);
});

it("passes a request on as it is when the model fails, and blocks nothing", async () => {
  const s = await thread("review");
  expect(await s.say(2, "@quorum survive an outage")).toContain("it is down");
  expect(s.last()?.reading?.demand).toEqual(passedOn);
  expect(s.outcomes()).toEqual(["pushed"]);
  expect(s.run(1).retries.size).toBe(0);
});

it("reads the new words of an edited comment, and declines its new command", async () => {
  const s = await thread("approval");
  const id = await s.admin.comment(name, "ann", 1, "Thanks");
  const edit = (as: string, text: string) =>
    s.after(1, () => s.admin.editComment(name, as, id, text));
  expect(await edit("ann", "Shout")).toContain("Write it in capitals.");
  expect(await edit("ann", "Shout\n/quorum approve")).toContain(phrases.editedCommand);
  expect(s.run(1).messages).toHaveLength(1);
  expect(s.run(1).phase.kind).toBe("approval");
});

it("follows a writer's edit of the issue, and not a stranger's", async () => {
  const s = await thread("review");
  const edit = (as: string, body: string) =>
    s.after(1, () => s.admin.editIssue(name, as, 1, { body }));
  expect(await edit("ann", "Do it right.\nShout.")).toContain("<!-- quorum:read ");
  expect(s.last()?.source).toBe("issueEdit");
  expect(s.run(1).briefing.unreadEdit ?? null).toBeNull();
  expect(await edit("eve", "Do it right.\nShout.\nEVIL")).toBe("");
  await edit("ann", "Do it right.\nShout more.\nEVIL");
  expect(s.run(1).briefing.unreadEdit).toBe("late");
  await s.says(planningNotes(s.run(1)).join());
  expect(s.outcomes()).toEqual(["pushed", "pushed"]);
  expect(s.read("examine")).toContain("- Shout.\n+ Shout more.");
  expect(s.prompts.filter(({ user }) => user.includes("EVIL"))).toEqual([]);
});

it("says what to do without a run, and about a comment that is too long", async () => {
  const s = await thread("approval");
  const other = await s.admin.createIssue(name, "ann", { title: "Other", body: "Later." });
  expect(await s.say(other, "Shout")).toBe("");
  expect(await s.say(other, "/quorum please take this")).toContain("`/quorum run`");
  expect(await s.say(1, `@quorum ${"Shout ".repeat(2000)}`)).toContain(" 8000 ");
});

it("does not comment on an edit of the issue that asks for nothing", async () => {
  const s = await thread("review");
  const body = "Do it right.\nI am away tomorrow.";
  expect(await s.after(1, () => s.admin.editIssue(name, "ann", 1, { body }))).toBe("");
  expect(s.run(1).messages).toMatchObject([{ answered: "read" }]);
});

it("does not answer the confirmation of a decision with a refusal", async () => {
  const s = await thread("review");
  expect(await s.say(2, "Keep the case.")).toContain(`@ann ${resultTexts.kept}`);
});

it("declines a request that is all quotation, unless it quotes somebody", async () => {
  const s = await thread("review");
  const calls = s.prompts.length;
  expect(await s.say(2, ">@quorum can you check?", "eve")).toBe("");
  for (const text of [">@quorum can you check?", "> /quorum stop"])
    expect(await s.say(2, text)).toContain("`>`");
  await s.say(2, "Well. @quorum **Shout**", "eve");
  expect(await s.say(2, "> @quorum Shout")).toBe("");
  const comments = [{ path: "u1/s1.txt", body: ">@quorum Why?" }];
  await s.after(2, () => s.admin.reviewLines(name, "ann", 2, { comments }));
  expect((await s.admin.threads(name, 2))[0]?.comments[1]?.body).toContain("`>`");
  expect([s.prompts.length, s.run(1).phase.kind]).toEqual([calls, "review"]);
});

it.each([
  [", but Shout", "review"],
  [" aber Shout", "review"],
  [" once the release is out", "stopped"],
  [" but only after the release", "stopped"],
  [" and hold it pending the release", "stopped"],
  [" after the release. @octo please tag it", "stopped"],
  [" but mind the outage", "stopped"],
])("reads `/quorum approve%s` before any work, and reaches %s", async (words, phase) => {
  const s = await thread("approval");
  await s.say(1, `/quorum approve${words}`);
  await s.reach(phase);
  const read = s.prompts.find(({ about }) => about.task.role === "message");
  expect(`${read?.system}${read?.user}`).toContain(
    openPrompts("src/core/messages/prompts.yaml")("approval"),
  );
  expect(s.prompts.some(({ about }) => about.task.role === "code")).toBe(phase === "review");
});

it.each(["@quorum", "/quorum"])(
  "takes %s reject as the command only while a plan waits",
  async (call) => {
    const s = await thread("approval");
    await s.say(1, `${call} reject old names`);
    const first = s.admin.deliveries().filter(({ event }) => event === "issue_comment");
    expect(s.run(1).briefing.attempt).toBe(2);
    await s.say(1, "/quorum approve");
    for (const { id } of first) await s.admin.redeliver(id);
    await s.say(1, `${call} reject negative numbers`);
    expect(s.run(1).messages).toMatchObject([{ text: `${call} reject negative numbers` }]);
  },
);

it.each([
  [["Alice, I disagree"], []],
  [["Shout", "Alice, I disagree", "Also, Shout"], [["Shout", "Also, Shout"]]],
  [["Also, mind the outage"], [["Also, mind the outage"]]],
  [["Well, Hold off"], [["Well, Hold off"]]],
])("of the review %j, gives the corrector %j", async (bodies, rounds) => {
  const s = await thread("review");
  const comments = bodies.map((body) => ({ path: "u1/s1.txt", body }));
  expect(await s.after(2, () => s.admin.reviewLines(name, "ann", 2, { comments }))).toBe("");
  await s.pass(6 * minute);
  const given = s.run(1).remarks?.rounds.map(({ remarks }) => remarks.map(({ text }) => text));
  expect([given, s.run(1).phase.kind]).toEqual([rounds, "review"]);
  const answered = (await s.admin.threads(name, 2)).filter((one) => one.comments.length > 1);
  expect(answered).toHaveLength(rounds.flat().length);
});

it("gives solvers no words that may be for a colleague when the model fails", async () => {
  const s = await thread("approval");
  expect(await s.say(1, "Bob, I disagree on the outage")).toContain("`/quorum fix`");
  expect(s.run(1).messages?.map(({ route }) => route)).toEqual([undefined]);
});

it.each([
  ["closeIssue", 1],
  ["closePull", 2],
] as const)("leaves a parting comment unanswered that arrives after %s", async (close, on) => {
  const s = await thread("review", {
    faults: {
      delivery: ({ event, redelivery }) =>
        event === "issue_comment" && !redelivery ? { kind: "lost" } : null,
    },
  });
  const replies = await s.after(on, async () => {
    await s.admin.comment(name, "ann", on, "We will solve this another way.");
    await s.admin[close](name, "ann", on);
    await s.reach("stopped");
    await s.within(60 * minute, () => s.run(1).messages?.length === 1);
  });
  expect(replies).toBe("");
});

it("tells a maintainer that a command in backticks does nothing", async () => {
  const s = await thread("approval");
  const calls = s.prompts.length;
  expect(await s.say(1, "`/quorum approve`", "eve")).toBe("");
  for (const text of ["`/quorum approve`", "```sh\r\n/quorum approve\r\n```"])
    expect(await s.say(1, text)).toContain(phrases.commandAsCode);
  await s.say(1, "/quorum approve :x:");
  expect([s.run(1).phase.kind, s.prompts.length]).toEqual(["approval", calls]);
  await s.say(1, "/quorum approve :+1:");
  await s.reach("review");
});

it.each([
  ["ann", "Do it.\n\n/quorum run", [], 1],
  ["ann", "@quorum please do it.", [], 1],
  ["ann", "@quorum please do it.", ["quorum"], 0],
  ["ann", "Try `/quorum run` later.", [], 0],
  ["eve", "/quorum run", [], 0],
])("answers %s's new issue %j with the labels %j %d times", async (as, body, labels, times) => {
  const s = await mendingStage({}, mind);
  await s.admin.createIssue(name, as, { title: "Do it", body, labels });
  await s.pass(minute);
  const all = await s.admin.comments(name, 1);
  expect(all.filter((one) => one.includes("<!-- quorum:description "))).toHaveLength(times);
  expect(s.prompts.length > 0).toBe(labels.length > 0);
});

it("stays out of a talk that another bot interrupts", async () => {
  const s = await thread("review");
  const noHook = { webhookUrl: null, webhookSecret: "" };
  await s.admin.createApp({ slug: "ci", permissions: {}, events: [], keys, ...noHook });
  await s.admin.setPermission(name, "ci[bot]", "write");
  await s.say(2, "@ann should it Shout?", "octo");
  await s.say(2, "Coverage is 90%.", "ci[bot]");
  expect([await s.say(2, "Yes, it should Shout."), s.outcomes()]).toEqual(["", []]);
});

it.each([
  ["COMMENT", "/quorum please stop working on this", resultTexts.stopped],
  ["APPROVE", "@quorum merge it", "merge"],
  ["COMMENT", "`/quorum stop`", phrases.commandAsCode],
  ["COMMENT", "/quorum stpo", "`/quorum stop`"],
] as const)("pays no agent for the review %s %j", async (event, text, reply) => {
  const s = await thread("review");
  const calls = s.prompts.length;
  expect(await s.after(2, () => s.admin.review(name, "ann", 2, event, text))).toContain(reply);
  expect([s.prompts.length, s.outcomes()]).toEqual([calls, []]);
  expect(await s.pulls()).toMatchObject([{ state: "open" }]);
});

it("declines a command that an edit corrects in a review thread", async () => {
  const s = await thread("review");
  const comments = [{ path: "u1/s1.txt", body: "/quorum budget ten" }];
  const [id = 0] = await s.admin.reviewLines(name, "ann", 2, { comments });
  await s.pass(minute);
  const edit = () => s.admin.editInThread(name, "ann", id, "/quorum budget 100");
  expect(await s.after(2, edit)).toContain(phrases.editedCommand);
});

it("names no time for a poll that is never due", async () => {
  const s = await thread("review");
  await s.after(2, () => s.admin.closePull(name, "ann", 2));
  const reply = await s.say(1, "/quorum why");
  expect(s.run(1).phase).toMatchObject({ kind: "stopped", closedPull: 2 });
  expect(reply).toContain(headlineSentence(s.run(1), 600));
  expect(reply).not.toContain("NaN");
});

it("declines the approval of an issue that got a blocker, unless it began anyway", async () => {
  const s = await thread("approval");
  await (await fileBacklog(s.forge, ["ann"])).block(1, 2);
  expect(await s.say(1, "/quorum approve")).toMatch(new RegExp(`${refusedMark}\n.* #2\\b`, "u"));
  expect(s.run(1).phase.kind).toBe("approval");
  await s.say(1, "/quorum stop\n/quorum run");
  expect(s.run(1).phase.kind).toBe("waiting");
  await s.say(1, "/quorum run anyway");
  await s.say(1, "/quorum approve");
  await s.reach("review");
});

it.each([
  ["Parser", "Printer", 2],
  ["Handle case", "Handle case", undefined],
])("reads the tasks %j and %j by their issues' titles", async (first, second, parts) => {
  const s = await mendingStage({}, mind);
  for (const title of ["Write a parser", "Write a printer"])
    await s.admin.createIssue(name, "ann", { title, body: "Do it." });
  const body = `- [ ] ${first} #1\n- [ ] ${second} #2`;
  await s.admin.createIssue(name, "ann", { title: "All", body, labels: ["quorum"] });
  await s.pass(minute);
  expect(s.run(3).started.backlog?.issues.length).toBe(parts);
});
