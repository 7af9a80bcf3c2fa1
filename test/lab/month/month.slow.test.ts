// The first days of the month with some of its issues, and faults that the audit has to find.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { audit } from "../../../lab/month/audit/audit.ts";
import { hourMs } from "../../../lab/month/calendar.ts";
import type { Evidence } from "../../../lab/month/evidence.ts";
import { threadMarkdown } from "../../../lab/month/markdown.ts";
import { playMonth } from "../../../lab/month/month.ts";
import { stories } from "../../../lab/month/stories.ts";
import { bot, isStatus, type Post, type Thread } from "../../../lab/month/threads.ts";

/** Only the issues that the planted faults need, of one unit each. `quorum month` plays all. */
const chosen = stories
  .filter(({ title }) => /^(?:Gift|The deposit|Three|Are amounts)/u.test(title))
  .map((one) => (one.title.startsWith("Three") ? { ...one, asks: { bulkySurcharge: 30 } } : one));

async function play(): Promise<Evidence> {
  const dir = mkdtempSync(join(tmpdir(), "quorum-month-"));
  const setting = { seed: 1, dir, stories: chosen, days: 4, idleMs: hourMs / 6 };
  return await playMonth(setting).finally(() => rmSync(dir, { recursive: true, force: true }));
}

const violationsIn = (evidence: Evidence): readonly string[] =>
  Object.entries(audit(evidence).violations).flatMap(([kind, all]) =>
    all.map((one) => `${kind}: ${one}`),
  );

describe("four days in one repository", () => {
  let played: Evidence;
  beforeAll(async () => {
    played = await play();
  });

  it("lose nothing, repeat nothing, and leave no noise and no stale status", () => {
    expect(violationsIn(played)).toEqual([]);
    expect(audit(played).figures.endings).toEqual({ merged: 3, answered: 1 });
  });

  it("can be read as Markdown, with reactions and the history of the status", () => {
    const [, first] = played.threads.map(threadMarkdown);
    expect(first).toMatch(/^# Gift wrap costs more now #2\n\nclosed\n\n### bob · day 0, 14:24/u);
    expect(first).toMatch(/### bob · day \d, [\d:]+ · eyes · \+1\n/u);
    expect(first).toMatch(/Edit history[^]*waiting for approval[^]*\*\* done/u);
  });

  const inThread = (number: number, change: (thread: Thread) => Partial<Thread>): Evidence => ({
    ...played,
    threads: played.threads.map((one) =>
      one.repository === "acme/shop" && one.number === number ? { ...one, ...change(one) } : one,
    ),
  });
  const inPosts = (change: (post: Post) => Post | readonly Post[]): Evidence => ({
    ...played,
    threads: played.threads.map((one) => ({ ...one, posts: one.posts.flatMap(change) })),
  });
  const remark = (number: number, body: string): Evidence =>
    inThread(number, ({ posts, closedAt }) => {
      const post = { id: 1, by: bot, at: (closedAt ?? 0) + hourMs, revisions: [], reactions: [] };
      return { posts: [...posts, { ...post, body }] };
    });
  const isReply = ({ body }: Post): boolean => body.includes("<!-- quorum:answer ");

  const faults: Record<string, readonly [plant: () => Evidence, found: RegExp]> = {
    "an issue without a word": [
      () => inThread(2, ({ posts }) => ({ posts: posts.filter(({ by }) => by !== bot) })),
      /^lost: acme\/shop#2: it should be merged, but is left without a word/mu,
    ],
    "a command without a reaction": [
      () => inPosts((post) => ({ ...post, reactions: [] })),
      /^lost: .*approve.* was not answered/imu,
    ],
    "a question without a reply": [
      () => inPosts((post) => (isReply(post) ? [] : post)),
      /^lost: .*status.* was not answered/imu,
    ],
    "a wait of which nobody is notified": [
      () => inPosts((post) => (post.body.includes("<!-- quorum:ask ") ? [] : post)),
      /^lost: acme\/shop#2: nobody was notified of "Comment[^]*notified of the answer/mu,
    ],
    "a commit that is gone": [
      () => ({ ...played, reachable: new Set() }),
      /^lost: acme\/shop: no branch leads to a person's commit/mu,
    ],
    "code that ignores the reason of a rejection": [
      () => ({
        ...played,
        cases: played.cases.map((one) => ({
          ...one,
          files: new Map([...one.files, ["src/deposit.js", "return amount + 2;"]]),
        })),
      }),
      /^lost: .*deposit\(10\) on main returns 12, not 18/mu,
    ],
    "each comment twice": [
      () => inPosts((post) => (post.by === bot ? [post, { ...post, id: 1 }] : post)),
      /^twice: acme\/shop#2: .* written twice$/mu,
    ],
    "a second reply": [
      () => inPosts((post) => (isReply(post) ? [post, { ...post, id: 1 }] : post)),
      /^twice: .* was answered twice/mu,
    ],
    "a second pull request": [
      () => ({ ...played, threads: played.threads.flatMap((t) => (t.pull ? [t, t] : t)) }),
      /^twice: acme\/shop#3 repeats a branch\ntwice: acme\/shop#3 repeats a merge/mu,
    ],
    "a remark on an issue": [() => remark(2, "Merged!"), /^noise: acme\/shop#2: .*"Merged!"/mu],
    "a remark on a pull request": [() => remark(3, "Done!"), /^noise: acme\/shop#3: .*"Done!"/mu],
    "a reminder": [
      () =>
        inPosts((post) =>
          post.body.includes("<!-- quorum:ask ") ? [post, { ...post, body: "Well?" }] : post,
        ),
      /^noise: acme\/shop#2: nobody needed "Well\?"/mu,
    ],
    "a status that misses its last edit": [
      () =>
        inPosts((post) => {
          const revisions = post.revisions.slice(0, -1);
          return isStatus(post) ? { ...post, revisions, body: revisions.at(-1)?.body ?? "" } : post;
        }),
      /^stale: acme\/shop#2: hours after #3 was closed, the status asks for it/mu,
    ],
  };

  it.each(Object.entries(faults))("show %s to the audit", (_, [plant, found]) => {
    expect(violationsIn(plant()).join("\n")).toMatch(found);
  });
});
