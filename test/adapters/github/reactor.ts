// The handler of webhooks before a repository and runs in memory.
import { clientOf } from "../../../lab/simulate/action/issues.ts";
import { makeReplyLimit } from "../../../src/adapters/github/trigger/reply.ts";
import { makeWebhookHandler } from "../../../src/adapters/github/webhook/handle.ts";
import { defaultLabels, type IssueNow } from "../../../src/adapters/github/webhook/payload.ts";
import type { AccessLevel } from "../../../src/core/command/table.ts";
import { openKeyedLock } from "../../../src/engine/limits/queues.ts";
import { OutsideError, type Repository } from "../../../src/engine/ports.ts";
import { fakeRepository } from "./memory.ts";
import { fakeRuns, silence, standingClock } from "./world.ts";

export interface Given {
  /** The sender's permission, or how GitHub fails to say. */
  readonly level?: AccessLevel | OutsideError;
  readonly repository?: Partial<Repository>;
  /** The issue as GitHub shows it when it is looked at. */
  readonly issue?: IssueNow | null;
}

const levels: Readonly<Record<string, AccessLevel>> = { stranger: "read", triager: "triage" };

const unused = (): never => {
  throw new Error("not expected here");
};

export function reactor({ level = "write", repository: more = {}, issue = null }: Given = {}) {
  const runs = fakeRuns();
  const repository = fakeRepository(more);
  const clock = standingClock();
  /** What the log says came of each webhook that was not ignored. */
  const results: unknown[] = [];
  const reactions: string[] = [];
  const kept: Promise<void>[] = [];
  const react = makeWebhookHandler({
    context: {
      runs,
      clock,
      turns: openKeyedLock(),
      replyLimit: makeReplyLimit(clock),
      labels: defaultLabels,
      repository: () => repository,
      threads: () => ({
        read: () => Promise.resolve([]),
        react: async ({ id }, reaction) => void reactions.push(`${id} ${reaction}`),
        writeInThread: unused,
        branchOf: () => Promise.resolve(null),
        closing: () => Promise.resolve([]),
        descriptions: () => Promise.resolve([]),
        linkedPulls: unused,
        ownPulls: () => Promise.resolve([]),
      }),
      permission: (_ref, { login }) =>
        level instanceof OutsideError
          ? Promise.reject(level)
          : Promise.resolve(levels[login] ?? level),
      recentChecks: () => Promise.resolve([]),
      discussion: () => Promise.resolve([]),
      api: () =>
        clientOf({ "/issues/{issue_number}/dependencies/blocked_by": () => [] }, async (read) =>
          read(),
        ).api,
      branches: unused,
      labeller: unused,
      issue: () => Promise.resolve(issue),
    },
    log: { ...silence, info: (fields) => void results.push(fields["result"]) },
    gates: { pull: unused, mergeGroup: unused, sweep: unused },
    checks: { follow: unused },
    ownChecks: unused,
    suite: unused,
    own: () => ({ appId: 77, login: "quorum[bot]" }),
    learn: () => undefined,
    keep: (_, effect) => void kept.push(effect),
    settings: async () => "settings unchanged",
    installation: () => undefined,
  });
  const hear = (name: string, payload: object) => react({ delivery: "d", name, payload });
  const said = () => [...repository.comments.values()];
  return { runs, repository, clock, hear, results, reactions, kept, said };
}
