// No status is false: it agrees with the pull requests, and asks for nothing that is done.
import { hourMs } from "../calendar.ts";
import type { Case, Evidence } from "../evidence.ts";
import { isStatus, needsIn, numbersIn, stateIn, type PullThread } from "../threads.ts";
import { excerpt, nameOf, threadsOf } from "./reading.ts";

/** A lost webhook and a downtime during working hours fit into this. */
const graceMs = 3 * hourMs;

export const stale = (evidence: Evidence): readonly string[] =>
  evidence.cases.flatMap((one) => {
    const name = nameOf(threadsOf(evidence, one).issue);
    return [...atTheEnd(evidence, one), ...outlived(evidence, one)].map((it) => `${name}: ${it}`);
  });

const when = (holds: boolean, fault: string): readonly string[] => (holds ? [fault] : []);

/** After a day on which nothing happened. */
function atTheEnd(evidence: Evidence, one: Case): readonly string[] {
  const { issue, pulls, status } = threadsOf(evidence, one);
  const [state, needs] = [stateIn(status), needsIn(status)];
  const open = pulls.filter(({ closedAt }) => closedAt === null);
  const isMerged = pulls.some(({ pull }) => pull.isMerged && !pull.base.startsWith("quorum/"));
  const isPending = ({ pull }: PullThread): boolean =>
    pull.checks.some(({ result }) => ["queued", "in_progress"].includes(result));
  return [
    ...when(state === "working", "the status says that Quorum is working"),
    ...when(state === "done" && needs !== "", `the status is done, but asks ${excerpt(needs)}`),
    ...when(state === "done" && open.length > 0, "the status is done, but a pull request is open"),
    ...when(
      state === "done" && pulls.length > 0 && !isMerged && !/closed/u.test(status),
      "the status is done, but nothing was merged",
    ),
    ...when(
      isMerged && issue.closedAt !== null && state !== "done",
      `the issue is fixed, but the status is ${state}`,
    ),
    ...pulls.filter(isPending).map(({ number }) => `a check on #${number} never ends`),
  ];
}

/** At any time: a status that still asks for something on a pull request that is closed. */
function outlived(evidence: Evidence, one: Case): readonly string[] {
  const { issue, pulls } = threadsOf(evidence, one);
  return issue.posts.filter(isStatus).flatMap(({ revisions }) =>
    pulls.flatMap(({ number, closedAt }) => {
      const later = (closedAt ?? Infinity) + graceMs;
      const asks = needsIn(revisions.findLast(({ at }) => at <= later)?.body ?? "");
      const isAsked = asks.split(/(?<=[.:])\s/u).some((sentence) => {
        return (
          /^(?:- )?(?:Review|Merge|Approve|Satisfy)/u.test(sentence) &&
          numbersIn(sentence).includes(number)
        );
      });
      return when(
        closedAt !== null && isAsked,
        `hours after #${number} was closed, the status asks for it`,
      );
    }),
  );
}
