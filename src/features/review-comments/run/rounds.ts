// How reviews and `/quorum fix` become rounds, and the actions that read and answer them.
import type { Remark } from "../prompts.ts";
import type { Timed } from "../../../core/run/action.ts";
import type { Event, EventOf } from "../../../core/run/event.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { revised } from "../../../core/run/unit/plan.ts";
import type { RemarkEvent, Remarks, Round } from "./remarks.ts";

/** With GitHub's pace: reviews are read after 1 minute without another, or after 5 in all. */
const [quietLooks, gatherLooks] = [0.5, 2.5];
const remarksPerRound = 20;

const none: Remarks = { seen: [], gathering: [], rounds: [] };
const kinds = ["reviewsSeen", "remarksRead", "remarkAnswered"];

export const isAboutRemarks = (event: Event): event is RemarkEvent => kinds.includes(event.kind);

export function aboutRemarks(run: Run, event: RemarkEvent): Run {
  const known = run.remarks ?? none;
  if (event.kind === "remarkAnswered") {
    const round = known.rounds[event.round];
    if (round?.outcome?.kind !== event.outcome || round.replied !== event.nth) return run;
    const rounds = known.rounds.with(event.round, { ...round, replied: event.nth + 1 });
    return { ...run, remarks: { ...known, rounds } };
  }
  const { pull, at } = event;
  const fresh = event.reviews.filter((id) => !known.seen.includes(id));
  const seen = [...known.seen, ...fresh];
  const others = known.gathering.filter((one) => one.pull !== pull);
  const { reviews = [], since = at } = known.gathering.find((one) => one.pull === pull) ?? {};
  if (event.kind === "reviewsSeen") {
    if (!event.asks || fresh.length === 0) return { ...run, remarks: { ...known, seen } };
    const gathering = [...others, { pull, reviews: [...reviews, ...fresh], since, at }];
    return revised({ ...run, remarks: { ...known, seen, gathering } });
  }
  // A poll may have seen another review while these were read.
  const left = reviews.filter((id) => !event.reviews.includes(id));
  const gathering = left.length > 0 ? [...others, { pull, reviews: left, since: at, at }] : others;
  return queued({ ...run, remarks: { ...known, seen, gathering } }, pull, event.remarks);
}

function queued(run: Run, pull: number, given: readonly Remark[]): Run {
  const known = run.remarks ?? none;
  const taken = new Set(known.rounds.flatMap(({ remarks }) => remarks.map(({ key }) => key)));
  const fresh = given.filter(({ key }) => !taken.has(key));
  const added = Array.from({ length: Math.ceil(fresh.length / remarksPerRound) }, (_, i): Round => {
    const remarks = fresh.slice(i * remarksPerRound, (i + 1) * remarksPerRound);
    return { pull, remarks, replied: 0 };
  });
  return revised({ ...run, remarks: { ...known, rounds: [...known.rounds, ...added] } });
}

/** The open pull requests that `/quorum fix` can be about. */
export function fixablePulls(run: Run): readonly number[] {
  if (isOver(run) || run.phase.kind === "stopped") return [];
  const units = run.active.flatMap((i) => run.units[i]?.pull ?? []);
  const isFinal = run.started.follows && (units.length === 0 || run.review);
  return isFinal && run.final ? [run.final.pull] : units;
}

/** On the issue, it is about the run's only open pull request. */
export function fixRequested(run: Run, event: EventOf<"fixRequested">): Run {
  const { by, text, at, key = String(at) } = event;
  const [pull, ...more] = fixablePulls(run).filter((one) => one === (event.pull ?? one));
  if (pull === undefined || more.length > 0) return run;
  const commandOn = event.pull ?? run.started.issue.number;
  return queued(run, pull, [{ key: `fix ${key}`, by: by.login, text, commandOn }]);
}

export function remarkActions(run: Run): Timed[] {
  const { remarks, phase, started } = run;
  if (!remarks || phase.kind === "stopped" || phase.kind === "failed") return [];
  const { lookMs } = started.pace;
  const reads = (isOver(run) ? [] : remarks.gathering).map(({ pull, since, at }): Timed => {
    const due = Math.min(at + quietLooks * lookMs, since + gatherLooks * lookMs);
    return [{ kind: "readRemarks", pull }, Math.ceil(due)];
  });
  const replies = remarks.rounds.flatMap(({ outcome, replied, remarks: all }, round): Timed[] =>
    outcome && replied < all.length ? [[{ kind: "answerRemark", round, nth: replied }, 0]] : [],
  );
  return [...reads, ...replies];
}
