// The record of the patch with which an election ends: its edits, its votes, and what was found.
import { distinctSentences } from "../text/sentences.ts";
import { flaggedField } from "../red-flags/flag.ts";
import { examinedPatches, type Election, type Solution } from "./election.ts";
import {
  claimLine,
  distinctClaims,
  isSameClaim,
  type Claim,
  type Decision,
  type Objection,
  type Vote,
} from "./examination.ts";
import { hasLostVote, regressionFlag, unmetFlag, type Winner } from "./outcome.ts";
import type { Revision } from "./revision.ts";
import { isLeftOut, solverSamples } from "./solutions.ts";

/** The votes since the patch's last correction. */
interface FinalVote {
  readonly votes: readonly Vote[];
  /** Otherwise the patch gets a flag, and passes no gate without a person. */
  readonly isWon: boolean;
}

export interface WinnerRules {
  /** Whether a sandbox runs calls and tests. */
  readonly observes: boolean;
  /** Present where an elected patch is changed. */
  readonly revises?: Revision;
  /** The decisions that people have seen. They keep their numbers. */
  readonly listed?: readonly Decision[];
}

const remoteMax = 10;

/** @param vote null where the patch needed none. */
export function winnerFrom(
  election: Election,
  patch: Solution,
  vote: FinalVote | null,
  rules: WinnerRules,
): Winner {
  const { observes, revises } = rules;
  const { key, edits, diff, lines, suite, docs, withheld, summary, stated, generation } = patch;
  const {
    changed = [],
    unchanged = 0,
    departures = [],
    unreached = [],
    reachedPercent,
  } = patch.examination?.comparison ?? {};
  const lost = standingObjections(patch, vote, revises?.won ?? null);
  const doubts = lost.map(({ isRegression }) => (isRegression ? regressionFlag : unmetFlag));
  const isChecked = patch.typesOnly ?? patch.proves !== undefined;
  // Without a sandbox, CI is what runs the tests.
  const isShown = suite ? suite.red || !observes : changed.some(({ kind }) => kind === "asked");
  // Some languages keep tests in the files of the code.
  const outdated = suite?.outdated ?? patch.outdated;
  return {
    key,
    code: edits,
    diff,
    lines,
    tests: suite?.edits ?? [],
    cases: suite?.cases ?? [],
    changed,
    unchanged,
    departs: departures.length > 0,
    read: !isChecked && !isShown,
    flags: [...new Set([...patch.flags, ...(suite?.flags ?? []), ...doubts])],
    warned: [...new Set([...patch.warned, ...(suite?.warned ?? [])])],
    ...flaggedField(patch.flagged, suite?.flagged),
    ...scoreOf(election, vote),
    ...(revises && authorsOf(revises)),
    ...reportOf(election, lost, vote !== null, rules),
    ...(departures.length > 0 && { departures }),
    ...(unreached.length > 0 && { unreached }),
    ...(reachedPercent !== undefined && { reachedPercent }),
    ...(summary !== undefined && { summary }),
    ...(stated && { stated }),
    ...(patch.lifted && { lifted: patch.lifted }),
    ...(suite?.skipped?.[0] && { skipped: suite.skipped }),
    ...limitationsOf(patch, vote?.votes ?? []),
    ...(outdated && { outdated }),
    ...(patch.notes && { notes: { code: patch.notes, tests: suite?.notes } }),
    ...(withheld !== undefined && { withheld }),
    ...(docs && { docs }),
    ...(generation && { generation }),
    ...(patch.newCases && { code: [], tests: edits, cases: patch.newCases, read: false }),
  };
}

/** Those of the patch's authors, and then those of its voters. */
export function limitationsOf(
  patch: Solution,
  votes: FinalVote["votes"],
): Pick<Winner, "limitations"> {
  const noted = votes.flatMap((one) => one.limitations ?? []);
  const limitations = distinctSentences([...(patch.limitations ?? []), ...noted]);
  return limitations.length > 0 ? { limitations } : {};
}

/** Those over which the patch lost a vote. An answer to a decision does not wipe them out. */
function standingObjections(patch: Solution, vote: FinalVote | null, revised: Winner | null) {
  const hadLost = revised && hasLostVote(revised);
  return [
    ...(vote?.isWon === false ? vote.votes.flatMap(({ objections }) => objections) : []),
    ...((hadLost && patch.examination?.dismissed) || []),
  ];
}

function scoreOf(election: Election, vote: FinalVote | null) {
  const samples = solverSamples(election).filter((one) => !isLeftOut(one));
  const solutions = samples.flatMap(({ answer, model }) =>
    answer.kind === "code" ? { key: answer.key, model } : [],
  );
  const worse = examinedPatches(election)[0]?.examination?.comparison.worse ?? [];
  const { agreed = [], disagreed = [] } = Object.groupBy(solutions, ({ key }) =>
    worse.some((one) => one.key === key) ? "disagreed" : "agreed",
  );
  const runnerUp = vote?.votes.filter(({ objections }) => objections.length > 0).length ?? 0;
  return {
    votes: (vote?.votes ?? solutions).length - runnerUp,
    runnerUp,
    samples: samples.length,
    versions: new Set(solutions.map(({ key }) => key)).size,
    agreed: agreed.map(({ model }) => model),
    disagreed: disagreed.map(({ model }) => model),
    caught: [...new Set(worse.map(({ line }) => line))],
  };
}

/** @param lost the objections over which the patch lost its vote. */
function reportOf(
  election: Election,
  lost: readonly Objection[],
  isVotedOn: boolean,
  rules: WinnerRules,
) {
  const revised = rules.revises?.won;
  // Without an examination, nobody has run their calls on this patch.
  const unchecked = (rules.listed ?? []).map((one): Decision => ({
    ...one,
    call: null,
    isOutdated: true,
  }));
  const all = examinedPatches(election).flatMap(({ examination }) => examination ?? []);
  const { decisions = unchecked, dismissed = [], probes = [], surprises } = all.at(-1) ?? {};
  const { overruled } = all.at(-1) ?? {};
  const reports = [...(revised?.examined ? [revised.examined] : []), ...all];
  const faults = distinctClaims(reports.flatMap((one) => one.faults).toReversed()).toReversed();
  const noted = election.samples
    .toSorted((a, b) => a.round - b.round || a.n - b.n)
    .flatMap(({ answer }) => (answer.kind === "vote" ? answer.remote : []));
  const without = (claims: readonly Claim[], shown: readonly Claim[]) =>
    distinctClaims(claims).filter((one) => !shown.some((other) => isSameClaim(one, other)));
  // No corrector may fold a regression away as remote.
  const regressions = dismissed.filter(({ isRegression }) => isRegression);
  const open = distinctClaims([...lost, ...dismissed]);
  const listed = [...reports.flatMap((one) => one.remote), ...noted];
  const remote = without(listed, [...faults, ...decisions, ...lost, ...regressions]).slice(
    0,
    remoteMax,
  );
  const isComplete =
    revised?.examined?.isComplete ??
    election.samples.some(
      ({ role, round, answer }) => role === "examine" && round === 0 && answer.kind === "code",
    );
  const outvoted = without(dismissed, [...decisions, ...remote]);
  return {
    repaired: revised?.repaired === true || all.some(({ isCorrected }) => isCorrected),
    objections: distinctClaims([...lost, ...outvoted]).map(claimLine),
    examined: {
      isComplete,
      isVotedOn,
      faults,
      remote,
      decisions,
      probes,
      ...(overruled && { overruled }),
      ...(surprises && { surprises }),
      ...(open[0] && { dismissed: open }),
    },
  };
}

function authorsOf({ won }: Revision) {
  const { samples = 1, versions = 1, agreed = [], disagreed = [], caught = [] } = won ?? {};
  return { samples, versions, agreed, disagreed, caught };
}
