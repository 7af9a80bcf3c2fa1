// The App votes among pull requests: who may ask, which take part, and what is shown and pushed.
import { afterEach, expect, it } from "vitest";
import { notPermittedReply } from "../../src/core/command/replies.ts";
import { commandOf } from "../../src/core/command/table.ts";
import { editsBetween } from "../../src/core/patch/between.ts";
import { headlineSentence } from "../../src/core/report/headline.ts";
import type { Poll, Voter } from "../../src/features/vote/engine/poll.ts";
import { undecided, type HeldVote } from "../../src/features/vote/model/result.ts";
import { voteComment } from "../../src/features/vote/report/comment.ts";
import { withFiles } from "../../src/languages/supervisor.ts";
import { phrases } from "../pins/phrases.ts";
import { checking, propose } from "./checking.ts";
import { name, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

/** The first candidate wins, and gets the tests of the last. */
function elect({ entrants }: Poll, flags: readonly string[]): HeldVote {
  const [winner = "", ...losers] = entrants.map((one) => one.name);
  const edits = editsBetween(new Map(), withFiles(new Map(), { "more.test.js": "more\n" }));
  const result = {
    ...undecided(""),
    verdict: "elected",
    winner,
    because: null,
    candidates: [
      { name: winner, standing: "winner", reasons: [], flags },
      ...losers.map((one) => ({ name: one, standing: "refused", reasons: [], flags: [] }) as const),
    ],
    rows: [
      {
        setup: [],
        call: "round(-1.5)",
        today: "-1",
        results: entrants.map((_, i) => ({ text: i === 0 ? "-2" : "@octo | x", isWrong: i > 0 })),
      },
    ],
    offer: { on: winner, repairs: [], testsOf: losers.slice(-1), diff: "+more" },
  } as const;
  return { result, commits: [{ message: "Add tests", edits }] };
}

async function open({ isEndless = false, flag = "", files = {} } = {}) {
  const { scene, jobs } = checking();
  const polls: Poll[] = [];
  const voter: Voter = {
    async vote(poll, { sandbox }) {
      polls.push(poll);
      if (isEndless) await sandbox.run({ tree: new Map(), command: "", limitMs: 1 });
      return elect(poll, flag ? [flag] : []);
    },
  };
  const agents = { ...scene.agents, ...voter };
  const s = await virtualStage({ ...scene, agents, files: { ...scene.files, ...files } });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "ann", { title: "Halves", body: "Round them up." });
  const attempt = (branch: string, body = `Fixes #${issue}`) =>
    propose(admin, branch, { branch, body });
  return {
    ...s,
    admin,
    issue,
    polls,
    jobs,
    attempt,
    reports: async () =>
      (await admin.comments(name, issue)).filter((one) => one.includes("<!-- quorum:status")),
    async say(text: string, as = "ann", number = issue) {
      const id = await admin.comment(name, as, number, text);
      await s.pass(minute);
      return await s.answer(number, id);
    },
  };
}

it("compares the pull requests that would close an issue, in one comment", async () => {
  const s = await open();
  const a = await s.attempt("a");
  expect(await s.say("/quorum vote")).toMatch(/2 to 10.*\b1\b/u);
  const b = await s.attempt("b");
  await s.attempt("c", "Something else");
  await s.admin.pushDirectory(name, { later: "x" }, "Later");
  const vote = commandOf("vote");
  expect(await s.say("/quorum vote", "tom")).toBe(vote && notPermittedReply(vote));
  expect(await s.say("/quorum vote", "ann", a.pull)).toContain(phrases.voteNeedsIssue);
  expect(await s.say(`/quorum vote #${a.pull} #${s.issue}`)).toContain(phrases.voteNeedsOpenPull);
  expect(await s.say(`/quorum vote #${a.pull}`)).toContain("2 to 10");
  expect(s.polls).toEqual([]);

  expect(await s.say("/quorum vote")).toBe("Done");
  for (const { id } of s.admin.deliveries().toReversed()) await s.admin.redeliver(id);
  await s.pass(10 * minute);
  const entrants = s.polls.flatMap((one) => one.entrants);
  expect(entrants.map((one) => one.name)).toEqual([`#${a.pull}`, `#${b.pull}`]);
  expect(entrants.map((one) => "tree" in one && [...one.tree.keys()].join())).toEqual([
    expect.stringContaining("later"),
    expect.stringContaining("later"),
  ]);
  const [report = "", ...others] = await s.reports();
  expect(report).toContain(`**Quorum:** #${a.pull} `);
  expect(report).toContain("| `round(-1.5)` | `-1` | `-2` | ❌ <code>&#x40;octo &#x7c; x</code> |");
  const offered = await s.head(/`(quorum\/\S+)`/u.exec(report)?.[1] ?? "");
  expect(await s.files(offered ?? "")).toEqual(
    expect.arrayContaining(["later", "more.test.js", "verdict"]),
  );
  expect((await s.pulls()).map(({ state }) => state)).toEqual(["open", "open", "open"]);
  expect([others, s.engine.live(), s.logged]).toEqual([[], [], []]);
});

it("gives a fork the base's packages, and pushes none of its code", async () => {
  const s = await open();
  const own = await s.attempt("a");
  const fork = await s.admin.openForkPull(name, "eve", "Mine", { verdict: "fork" });
  await s.admin.comment(name, "ann", s.issue, `See #${own.pull}.`);
  await s.say(`/quorum vote #${own.pull}, #${fork}`);
  await s.pass(minute);
  expect(JSON.stringify(s.polls[0]?.issue)).not.toMatch(/Tidy up|\/quorum/u);
  expect(s.polls[0]?.entrants.map(({ isForeign }) => isForeign)).toEqual([false, true]);
  const [report] = await s.reports();
  expect(report).toContain("```diff\n+more");
  expect(report).not.toMatch(/`quorum\/\S+`/u);
});

it.each([
  ["capability", "secrets.DEPLOY_TOKEN", false],
  ["capability", "github.sha", true],
  ["large", "secrets.DEPLOY_TOKEN", true],
])("an offer with the flag %s, where CI uses %s, is pushed: %s", async (flag, used, isPushed) => {
  const workflow = `on: push\nenv:\n  VALUE: \${{ ${used} }}\njobs: {}\n`;
  const s = await open({ flag, files: { ".github/workflows/deploy.yml": workflow } });
  await s.attempt("a");
  await s.attempt("b");
  await s.say("/quorum vote");
  await s.pass(minute);
  const [report = ""] = await s.reports();
  expect(/`quorum\/\S+`/u.test(report)).toBe(isPushed);
  expect(report.includes("```diff\n+more")).toBe(!isPushed);
});

it("ends with a stop, another vote or its issue, and holds up no run", async () => {
  const s = await open({ isEndless: true });
  await s.attempt("a");
  await s.attempt("b");
  await s.say("/quorum vote");
  await s.pass(20 * minute);
  expect([s.jobs.running, s.logged]).toEqual([1, []]);
  const [doing] = s.engine.live().map((run) => headlineSentence(run, 1200));
  expect(await s.say("/quorum status")).toContain(doing);
  await s.say("/quorum stop");
  const stopped = s.engine.live().find(({ phase }) => phase.kind === "stopped");
  expect([s.jobs.running, await s.reports()]).toEqual([0, [expect.any(String)]]);
  expect((await s.reports())[0]).toContain(stopped && voteComment(stopped, null));
  await s.say("/quorum vote");
  expect([s.jobs.running, s.engine.live().length]).toEqual([1, 1]);
  expect(await s.say("/quorum run anyway")).toBe("Done");
  expect([s.jobs.running, s.engine.live().length]).toEqual([1, 2]);
  await s.say("/quorum stop");
  expect(s.engine.live().map(({ phase }) => phase.kind)).toEqual(["stopped", "stopped"]);
  await s.say("/quorum vote");
  await s.admin.closeIssue(name, "ann", s.issue);
  await s.pass(minute);
  expect(s.jobs.running).toBe(0);
});
