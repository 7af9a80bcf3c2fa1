// The record of the patch with which an election ends: its edits, its votes, and what was found.
import { flaggedField } from "../red-flags/flag.ts";
import { examinedPatches, type Election, type Solution } from "./election.ts";
import {
  claimLine,
  distinctClaims,
  isSameClaim,
  type Claim,
  type Objection,
  type Vote,
} from "./examination.ts";
import { regressionFlag, unmetFlag, type Winner } from "./outcome.ts";
import { solverSamples } from "./solutions.ts";

/** The votes since the patch's last correction. */
interface FinalVote {
  readonly votes: readonly Vote[];
  /** Otherwise the patch gets a flag, and passes no gate without a person. */
  readonly isWon: boolean;
}

/** The winner that is changed; null where that is on the branch already. */
export interface Revised {
  readonly won: Winner | null;
}

const remoteMax = 10;

/** @param vote null where the patch needed none. */
export function winnerFrom(
  election: Election,
  patch: Solution,
  vote: FinalVote | null,
  { observes, revises }: { readonly observes: boolean; readonly revises?: Revised },
): Winner {
  const { key, edits, diff, lines, suite, docs, withheld, summary, stated, generation } = patch;
  const {
    changed = [],
    unchanged = 0,
    departures = [],
    unreached = [],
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
    ...reportOf(election, lost, vote !== null, revises?.won ?? null),
    ...(departures.length > 0 && { departures }),
    ...(unreached.length > 0 && { unreached }),
    ...(summary !== undefined && { summary }),
    ...(stated && { stated }),
    ...(outdated && { outdated }),
    ...(patch.notes && { notes: { code: patch.notes, tests: suite?.notes } }),
    ...(withheld !== undefined && { withheld }),
    ...(docs && { docs }),
    ...(generation && { generation }),
    ...(patch.newCases && { code: [], tests: edits, cases: patch.newCases, read: false }),
  };
}

export const hasLostVote = ({ flags }: Winner): boolean =>
  flags.includes(regressionFlag) || flags.includes(unmetFlag);

/** Those over which the patch lost a vote. An answer to a decision does not wipe them out. */
function standingObjections(patch: Solution, vote: FinalVote | null, revised: Winner | null) {
  const hadLost = revised && hasLostVote(revised);
  return [
    ...(vote?.isWon === false ? vote.votes.flatMap(({ objections }) => objections) : []),
    ...((hadLost && patch.examination?.dismissed) || []),
  ];
}

function scoreOf(election: Election, vote: FinalVote | null) {
  const samples = solverSamples(election);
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
  revised: Winner | null,
) {
  const all = examinedPatches(election).flatMap(({ examination }) => examination ?? []);
  const { decisions = [], dismissed = [], probes = [] } = all.at(-1) ?? {};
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
  const isComplete = election.samples.some(
    ({ role, round, answer }) => role === "examine" && round === 0 && answer.kind === "code",
  );
  const outvoted = without(dismissed, [...decisions, ...remote]);
  return {
    repaired: all.some(({ isCorrected }) => isCorrected),
    objections: distinctClaims([...lost, ...outvoted]).map(claimLine),
    examined: {
      isComplete,
      isVotedOn,
      faults,
      remote,
      decisions,
      probes,
      ...(open[0] && { dismissed: open }),
    },
  };
}

function authorsOf({ won }: Revised) {
  const { samples = 1, versions = 1, agreed = [], disagreed = [], caught = [] } = won ?? {};
  return { samples, versions, agreed, disagreed, caught };
}

/** What a revision starts from. Its try works out everything else again. */
export function solutionOf({ won }: Revised): Solution {
  const empty = { key: "", edits: [], diff: "", lines: 0, flags: [], warned: [] };
  if (!won) return empty;
  const { key, code: edits, tests, cases, diff, lines, summary, outdated } = won;
  const suite = { ...empty, kind: "tests", edits: tests, red: !won.read, cases } as const;
  return {
    ...empty,
    key,
    edits,
    diff,
    lines,
    ...(tests.length > 0 && { suite }),
    ...(summary !== undefined && { summary }),
    ...(outdated && { outdated }),
  };
}
