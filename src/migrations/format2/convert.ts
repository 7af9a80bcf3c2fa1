// Reads a journal of format 2, which records no outcomes, by deciding its elections again.
//
// Do not change this folder: it copies the election under which those journals were written. What
// it imports is shared with today's runs, so a change there can also change what they mean.
import { dutyOf } from "../../features/whole-program/run/closing-units.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import { journalFormat } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { haltUnit, startRebrief } from "../../core/run/unit/attempts.ts";
import { unitContext } from "../../core/run/unit/terms.ts";
import { withUnit } from "../../core/run/unit/plan.ts";
import { electionPhaseOf, winnerOf, type UnitPhase } from "../../core/run/unit/state.ts";
import { decideBrief } from "./briefs.ts";
import { isMidBatch, noteAwaited } from "./decide.ts";
import { countElection, switchesOf } from "./rules.ts";

/** Today's transition for one event. */
type Route = (run: Run, event: Event) => Run;

/** The run after an event of format 2, and after the outcome that this event brought about. */
export function readFormat2(run: Run, event: Event, route: Route): Run {
  if (event.kind === "formatRaised") return upgradeToFormat3(run);
  const entered = route(withoutOutdatedSolutions(run, event, route), withTypedCause(event));
  const decided = impliedOutcome(run, event, entered);
  if (!decided) return entered;
  const after = route(entered, decided);
  if (decided.of === "brief") return after;
  return rebriefIfLarge(entered, keepUnjudged(entered, after, decided.unit), decided.unit);
}

/**
 * The event that format 3 would have recorded after this one.
 * @param run the run with the event, whose election is still open.
 */
export function impliedOutcome(before: Run, event: Event, run: Run): EventOf<"decided"> | null {
  const { vote } = run.started.config;
  const stamp = { kind: "decided", at: event.at } as const;
  if ((event.kind !== "answered" && event.kind !== "observed") || event.unit === null) {
    const isNews = run.briefing !== before.briefing || before.phase.kind !== "briefing";
    if (run.phase.kind !== "briefing" || !isNews) return null;
    const { attempt, election } = run.briefing;
    const outcome = decideBrief(election, vote);
    return outcome.kind === "open" ? null : { ...stamp, unit: null, attempt, of: "brief", outcome };
  }
  const { unit, attempt } = event;
  const [was, phase] = [before, run].map(({ units }) => electionPhaseOf(units[unit]));
  const planned = run.plan.units[unit];
  if (!was || !phase || !planned || was.election === phase.election) return null;
  if (phase.kind === "briefing") {
    const outcome = decideBrief(phase.election, vote);
    return outcome.kind === "open" ? null : { ...stamp, unit, attempt, of: "brief", outcome };
  }
  const entry = event.kind === "answered" ? event.sample : event.observation;
  if (!dutyOf(run, planned) && isMidBatch(was.election, entry, phase.election)) return null;
  const { outcome, count } = countElection(run, unit, planned, phase.election);
  if (outcome.kind !== "open") return { ...stamp, unit, attempt, of: "code", outcome, count };
  noteAwaited(phase.election, outcome);
  return null;
}

/** The samples with which the next election began, after a person had answered the question. */
function keepUnjudged(before: Run, run: Run, unit: number): Run {
  const [ended, phase] = [electionPhaseOf(before.units[unit])?.election, run.units[unit]?.phase];
  if (!ended || phase?.kind !== "blocked" || !phase.unjudged) return run;
  const samples = ended.samples.filter(({ role }) => ["code", "tests", "script"].includes(role));
  const unjudged = { ...phase.unjudged, election: { ...ended, samples } };
  return withUnit(run, unit, (state) => ({ ...state, phase: { ...phase, unjudged } }));
}

function rebriefIfLarge(before: Run, run: Run, unit: number): Run {
  if (switchesOf(run).keepsLarge) return run;
  const state = run.units[unit];
  const won = winnerOf(state);
  if (!state || !won?.flags.includes("large") || won.samples === 0) return run;
  const cause = `it changes ${won.lines} lines, too many for one unit`;
  const was = before.units[unit]?.phase;
  const next = startRebrief(state, cause, unitContext(run, unit));
  const held = was?.kind === "blocked" ? haltUnit(next, was.cause, was.paused?.budget) : next;
  return { ...run, units: run.units.with(unit, held) };
}

/** Until `chosen` had the field `keepsSolutions`, every answer was followed by new solutions. */
function withoutOutdatedSolutions(run: Run, event: Event, route: Route): Run {
  if (event.kind !== "chosen" || event.unit === null || "keepsSolutions" in event) return run;
  const phase = run.units[event.unit]?.phase;
  if (phase?.kind !== "blocked" || route(run, event).units[event.unit]?.phase === phase) return run;
  const { unjudged: _unjudged, ...rest } = phase;
  return withUnit(run, event.unit, (state) => ({ ...state, phase: rest }));
}

/**
 * Earlier releases stored these causes only in words. The words below are theirs, and must stay
 * when today's messages change.
 */
function withTypedCause(event: Event): Event {
  if (event.kind === "failed" && event.because.startsWith("a new run was started in its place")) {
    return { ...event, isReplaced: true };
  }
  if (event.kind !== "childSeen" || !event.view.needs) return event;
  const waits = event.view.needs.waits.map((wait) =>
    /^in issue \d+: stopped by /u.test(wait.because) ? { ...wait, isStopped: true as const } : wait,
  );
  return { ...event, view: { ...event.view, needs: { ...event.view.needs, waits } } };
}

/** What is elected stays, and open elections go on under the current rules. */
function upgradeToFormat3(run: Run): Run {
  const {
    keepsLarge: _large,
    settlesByBallot: _settles,
    judgesByIssue,
    putsFaultsFirst,
    ...started
  } = switchesOf(run);
  const units = run.units.map((state, i) => {
    const hasSameRules =
      (judgesByIssue && putsFaultsFirst) || run.plan.units[i]?.duty?.kind === "conformance";
    return hasSameRules ? state : { ...state, phase: withoutLaterJudgments(state.phase) };
  });
  return { ...run, started: { ...started, format: journalFormat }, units };
}

/**
 * Under other rules, later rounds of ballots are about other findings, and tests are corrected for
 * another winner. Those samples would be taken for answers to questions that they never saw.
 */
function withoutLaterJudgments(phase: UnitPhase): UnitPhase {
  if (phase.kind === "blocked" && phase.paused) {
    return {
      ...phase,
      paused: { ...phase.paused, phase: withoutLaterJudgments(phase.paused.phase) },
    };
  }
  if (phase.kind !== "voting") return phase;
  const samples = phase.election.samples.filter(
    ({ role, round }) => role !== "amend" && (role !== "review" || round === 0),
  );
  return { ...phase, election: { ...phase.election, samples } };
}
