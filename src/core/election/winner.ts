// The record of the patch with which an election ends: its edits, its votes, and what was found.
import { definedFields } from "../kernel.ts";
import { flaggedField } from "../red-flags/flag.ts";
import { examinedPatches, type Election } from "./election.ts";
import { claimLine, type Decision } from "./examination.ts";
import { blockingIn, settleFindings, withStatus } from "./findings.ts";
import { regressionFlag, unmetFlag, unreadFlag, unsettledFlag, type Winner } from "./outcome.ts";
import type { Revision } from "./revision.ts";
import { isLeftOut, solverSamples } from "./solutions.ts";
import { votersLacking, type ExaminedPatch, type Poll } from "./when-the-vote-ends.ts";

export interface WinnerRules {
  /** Whether a sandbox runs calls and tests. */
  readonly observes: boolean;
  /** Present where an elected patch is changed. */
  readonly revises?: Revision;
  /** The decisions that people have seen. They keep their numbers. */
  readonly listed?: readonly Decision[];
}

/** @param found without votes where the patch needed none. */
export function winnerFrom(
  election: Election,
  found: ExaminedPatch | Poll,
  rules: WinnerRules,
): Winner {
  const [{ observes, revises }, { patch, findings }] = [rules, found];
  const objections = withStatus(findings, "blocking", "excused");
  const poll = "approvals" in found ? found : null;
  const { key, edits, diff, lines, suite, docs, withheld, summary, stated, generation } = patch;
  const {
    changed = [],
    unchanged = 0,
    departures = [],
    unreached = [],
    reachedPercent,
  } = patch.examination?.comparison ?? {};
  const { unread = [], breaks, mendsBreak } = patch;
  const doubts = [
    ...objections.map(({ isRegression }) => (isRegression ? regressionFlag : unmetFlag)),
    ...(poll && votersLacking(poll) > 0 ? [unsettledFlag] : []),
    ...(unread.length > 0 ? [unreadFlag] : []),
  ];
  const isChecked = patch.proves !== undefined;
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
    ...flaggedField(patch.flagged, suite?.flagged, unread.map(asUnreadLine)),
    ...(unread.length > 0 && { unread }),
    ...scoreOf(election, poll),
    ...(revises && authorsOf(revises)),
    ...reportOf(election, found, poll !== null, rules),
    ...(departures.length > 0 && { departures }),
    ...(unreached.length > 0 && { unreached }),
    ...definedFields({ reachedPercent, summary, stated, lifted: patch.lifted }),
    ...(suite?.skipped?.[0] && { skipped: suite.skipped }),
    ...(patch.limitations?.[0] && { limitations: patch.limitations }),
    ...(outdated && { outdated }),
    ...(patch.notes && { notes: { code: patch.notes, tests: suite?.notes } }),
    ...definedFields({ withheld, docs, generation, breaks, mendsBreak }),
    ...(patch.newCases && { code: [], tests: edits, cases: patch.newCases, read: false }),
  };
}

const asUnreadLine = (path: string) => ({ id: unreadFlag, path, text: "" });

function scoreOf(election: Election, poll: Poll | null) {
  const samples = solverSamples(election).filter((one) => !isLeftOut(one));
  const solutions = samples.flatMap(({ answer, model }) =>
    answer.kind === "code" ? { key: answer.key, model } : [],
  );
  const worse = examinedPatches(election)[0]?.examination?.comparison.worse ?? [];
  const { agreed = [], disagreed = [] } = Object.groupBy(solutions, ({ key }) =>
    worse.some((one) => one.key === key) ? "disagreed" : "agreed",
  );
  return {
    votes: poll?.approvals ?? solutions.length,
    runnerUp: poll?.against ?? 0,
    samples: samples.length,
    versions: new Set(solutions.map(({ key }) => key)).size,
    agreed: agreed.map(({ model }) => model),
    disagreed: disagreed.map(({ model }) => model),
    caught: [...new Set(worse.map(({ line }) => line))],
  };
}

function reportOf(
  election: Election,
  found: ExaminedPatch,
  isVotedOn: boolean,
  rules: WinnerRules,
) {
  const { patch } = found;
  const findings = settleFindings(found.findings);
  const revised = rules.revises?.won;
  // Without an examination, nobody has run their calls on this patch.
  const unchecked = (rules.listed ?? []).map((one): Decision => ({
    ...one,
    call: null,
    isOutdated: true,
  }));
  const all = examinedPatches(election).flatMap(({ examination }) => examination ?? []);
  const {
    decisions = unchecked,
    probes = [],
    surprises,
    overruled,
    tasks,
    pictured = revised?.examined?.pictured,
    usedPage = revised?.examined?.usedPage,
  } = patch.examination ?? {};
  const isComplete =
    revised?.examined?.isComplete ??
    election.samples.some(
      ({ role, round, answer }) => role === "examine" && round === 0 && answer.kind === "code",
    );
  return {
    repaired: revised?.repaired === true || all.some(({ isCorrected }) => isCorrected),
    objections: blockingIn({ findings }).map(claimLine),
    examined: {
      isComplete,
      isVotedOn,
      findings,
      decisions,
      probes,
      ...definedFields({ overruled, surprises, tasks, pictured, usedPage }),
    },
  };
}

function authorsOf({ won }: Revision) {
  const { samples = 1, versions = 1, agreed = [], disagreed = [], caught = [] } = won ?? {};
  return { samples, versions, agreed, disagreed, caught };
}
