// A job carries out labels and commands in the order in which they were made.
import { expect, it } from "vitest";
import { schedule } from "../../../../lab/simulate/schedule.ts";
import { openRequests } from "../../../../src/adapters/github/action/carry-out-commands.ts";
import type { FeedItem } from "../../../../src/adapters/github/action/read-commands-and-labels.ts";
import { makeReplyLimit } from "../../../../src/adapters/github/trigger/reply.ts";
import { defaultLabels, ignoredOutcome } from "../../../../src/adapters/github/webhook/payload.ts";
import { openKeyedLock } from "../../../../src/engine/limits/queues.ts";

const now = 1_700_000_000_000;
const unused = (): never => {
  throw new Error("Ignored items need nothing else");
};

/** @returns the keys in the order in which they were handled. */
async function handled(commentAt: number, withEvents: boolean): Promise<readonly string[]> {
  const clock = schedule(now);
  const keys: string[] = [];
  const item = (key: string, at: number): FeedItem => ({
    key,
    at,
    issue: 7,
    isComment: key === "stop",
    async outcome() {
      keys.push(key);
      return ignoredOutcome("only the order counts");
    },
  });
  const [stop, label] = [item("stop", commentAt), item("label", now - 5000)];
  const runs = {
    terms: unused,
    start: unused,
    tell: unused,
    wake: unused,
    hear: unused,
    halt: unused,
    live: unused,
  };
  const requests = openRequests({
    feed: async (wish) => ({ items: wish.withEvents ? [stop, label] : [stop], isBehind: false }),
    cursor: { since: 0, createdAt: 0, handled: {}, unsent: new Map() },
    context: {
      clock,
      labels: defaultLabels,
      turns: openKeyedLock(),
      replyLimit: makeReplyLimit(clock),
      repository: unused,
      api: unused,
      threads: unused,
      permission: unused,
      discussion: unused,
      issue: unused,
      branches: unused,
      labeller: unused,
      recentChecks: unused,
      runs: {
        ...runs,
        plansFrom: unused,
        read: unused,
        judges: unused,
        runsOf: unused,
        words: unused,
        startedBy: unused,
      },
    },
    log: { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} },
    isOver: () => false,
  });
  await requests.read(withEvents);
  await clock.run(() => requests.status() === "done", 0);
  return keys;
}

it("reads the labels before it carries out a new command", async () => {
  expect(await handled(now - 2000, false)).toEqual(["label", "stop"]);
});

it("takes a label before a command of the same second", async () => {
  expect(await handled(now - 5000, true)).toEqual(["label", "stop"]);
});
