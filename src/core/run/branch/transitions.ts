// How events about the run branch change the run. Stored events call that branch `line`.
import { awaitsCi, readingOf } from "../../gate/confirm.ts";
import type { Sha } from "../../kernel.ts";
import { missedOnBranch } from "./measures.ts";
import { movedBy, movedTo } from "./state.ts";
import { blocked } from "../control.ts";
import type { EventOf } from "../event.ts";
import type { Run } from "../state.ts";
import { openUnits, revised, withUnit } from "../unit/plan.ts";

export function lineOpened(run: Run, { at: openedAt, head }: EventOf<"lineOpened">): Run {
  return openUnits(revised({ ...run, branch: { ...movedTo(run.branch, head), openedAt } }));
}

export function lineMoved(run: Run, head: Sha | null): Run {
  if (head === null) {
    const lost = { ...run, branch: { ...run.branch, lost: true } };
    return blocked(withoutPulls(lost), `the branch ${run.branch.name} is gone; ${remedy(run)}`);
  }
  return head === run.branch.head ? run : revised({ ...run, branch: movedBy(run.branch, head) });
}

const remedy = ({ started, single }: Run): string =>
  single || started.config.merge.into === "base"
    ? "create it again, then `/quorum retry`"
    : "`/quorum retry` creates it again";

/** With its base, a pull request is closed: it is looked for and reopened once the base is back. */
const withoutPulls = (run: Run): Run =>
  run.active.reduce((after, i) => withUnit(after, i, (s) => ({ ...s, pull: null })), run);

/** CI on the line: red, or silent for too long, it asks a person; the same again tells nobody. */
export function lineLooked(run: Run, event: EventOf<"lineLooked">): Run {
  const { at, head, ci, because } = event;
  const before = run.branchCi?.head === head ? run.branchCi : null;
  const since = before?.since ?? at;
  const seen = { ...run, branchCi: { at, since, head, ...readingOf(event) } };
  const place = `the line at ${head.slice(0, 12)}`;
  if (ci === "red") return blocked(seen, `CI is red on ${place}: ${because}`);
  if (awaitsCi(event) && at - since > run.started.config.limits.ciMinutes * 60_000) {
    return blocked(seen, `CI did not report on ${place} in time: ${because}`);
  }
  return before?.ci === ci && before.because === because ? seen : revised(seen);
}

/**
 * The finished line was measured; bars that it misses are a person's to weigh. An older head, or
 * the same once more, tells nothing: what a person let pass stays passed.
 */
export function lineMeasured(run: Run, { head, found }: EventOf<"lineMeasured">): Run {
  if (head !== run.branch.head || head === run.branchMeasured?.head) return run;
  const after = revised({ ...run, branchMeasured: { head, found, passedBy: null } });
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the finished line at ${head.slice(0, 12)}`;
  return blocked(after, `a bar is missed on ${place}: ${missed.join("; ")}`);
}

export function finalOpened(run: Run, { pull, draft }: EventOf<"finalOpened">): Run {
  const after = revised({ ...run, final: { pull, draft } });
  return draft ? after : { ...after, phase: { kind: "done" } };
}
