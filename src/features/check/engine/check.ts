// Checks a change: runs it beside its base, and says what is different for callers.
import { probeDoesNotRun, stopsWorking } from "../../../core/comparison/given-probe.ts";
import { callKey } from "../../../core/comparison/pasteable-calls.ts";
import { switchesOf } from "../../../core/config/settings.ts";
import { isOnlyForPeople } from "../../../core/context/documents.ts";
import { hasNoCallers } from "../../../core/context/vendored-files.ts";
import { firstOfEach } from "../../../core/kernel.ts";
import { voteKey } from "../../../core/patch/vote-key.ts";
import { flagChange } from "../../../core/red-flags/raise.ts";
import { redFlags } from "../../../core/red-flags/table.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { isSameEntry, textAt, withChanges, type Change, type Path } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { findOtherSuites, suitesTouchedBy } from "../../../core/verify/other-suites.ts";
import { packagesDayOf } from "../../../engine/verification/find-tests.ts";
import { wordSet } from "../../../languages/red-flags.ts";
import { supportAt } from "../../../languages/table.ts";
import {
  emptyResult,
  needsAttention,
  type CheckFlag,
  type CheckResult,
  type WrittenProbe,
} from "../model.ts";
import {
  openCheckContext,
  sortChanges,
  type CheckContext,
  type CheckedChange,
  type CheckMeans,
} from "./context.ts";
import { judgeGivenProbe, observeGivenProbe, type ObservedProbe } from "./given-probe.ts";
import type { CheckRuling, Judge, Judged, SeenDifference } from "./observe.ts";
import { repeatProbes } from "./probes.ts";
import { comparePublicNames } from "./public-names.ts";
import { findSuitesOnce, probeWithoutSetup } from "./quick-probe.ts";
import {
  buildFindings,
  exemptNewOptions,
  failsNow,
  judgeByRule,
} from "./regressions-and-causes.ts";
import { firstTestsOf, installChange } from "./suites.ts";
import { testChange, untested, type TestedChange } from "./tests.ts";
import { unvariedTests, varyTests } from "./varied-tests.ts";

const clipNames = (all: readonly string[]) => all.slice(0, 200).map((name) => clipText(name, 200));

/**
 * Throws OutsideError where the model or the sandbox fails.
 * @param judge holds the election, where there is a model.
 */
export async function checkChange(
  change: CheckedChange,
  means: CheckMeans,
  judge?: Judge,
): Promise<CheckResult> {
  const start = { ...emptyResult, flags: findFlags(change, means) };
  const refuse = (because: string): CheckResult => ({ ...start, verdict: "unjudged", because });
  if (needsNoRun(change)) {
    return { ...start, notes: ["No code and no test has changed, so nothing was run."] };
  }

  const bare = change.isQuick && !means.agent ? await probeWithoutSetup(change, means) : null;
  if (bare) return { ...start, ...(await judgeChange(bare.context, untested, bare.given, judge)) };
  means.onStep?.("installing and testing the base");
  const suites = await findSuitesOnce(change, means);
  const context = openCheckContext(change, means, suites);
  const day = packagesDayOf(context.base.terms.project.recipe);
  if (day)
    context.notes.push(`The tests fail with today's packages, and ran with those of ${day}.`);
  if (suites.base === null && suites.head !== null) {
    context.notes.push("The tests run only with the change, so none counts as broken.");
  } else if (suites.head === null) {
    const side = suites.base ? "with the change's own command" : "on the base";
    const because = `The tests do not run ${side}: ${suites.problem}`;
    if (means.agent === null && !change.givenProbe) return refuse(because);
    (suites.base ? context.doubts : context.notes).push(because);
  }

  means.onStep?.("testing the change");
  const lack = await installChange(context);
  if (lack !== null) context.doubts.push(lack);
  // It runs first, so that its author need not wait to learn of a mistake in it.
  const given = change.givenProbe && (await observeGivenProbe(change.givenProbe, context));
  if (given?.failure) return { ...refuse(probeDoesNotRun), probeFailure: given.failure };
  const tested = context.isProbeOnly ? untested : await testChange(context, firstTestsOf(change));
  if (lack !== null && tested.broken.length > 0) {
    const because = `Tests such as ${tested.broken[0]} fail, perhaps only for lack of a package.`;
    return { ...refuse(because), notes: [clipText(lack, 1000)] };
  }
  return { ...start, ...(await judgeChange(context, tested, given, judge)) };
}

/** Whoever asks for all tests or gives a probe knows better what a file is read by. */
function needsNoRun(change: CheckedChange): boolean {
  const { tests, others } = sortChanges(change);
  const isInert = ({ path }: Change) =>
    path.startsWith(".github/") || isOnlyForPeople(path, change.head);
  return !change.runsAllTests && !change.givenProbe && tests.length === 0 && others.every(isInert);
}

async function judgeChange(
  context: CheckContext,
  tested: TestedChange,
  given?: ObservedProbe,
  judge?: Judge,
): Promise<Omit<CheckResult, "flags">> {
  const { findings, comparedCalls, probes, unvaried, claims } = tested.breaksBuild
    ? { findings: [], comparedCalls: 0, probes: [], unvaried: null, claims: null }
    : await compareCalls(context, given, judge);
  if (context.issue && !claims?.faults)
    context.notes.push("No agent held the change against its issue.");
  const hasFault = context.settings.pulls?.failOnFaults && claims?.faults?.[0];
  const hasRegression =
    tested.broken.length > 0 || !!hasFault || findings[0]?.kind === "regression";
  const { suites } = context;
  const hasTests = suites.head ? !suites.head.findings.test.isBuildOnly : suites.problem === null;
  const doubt =
    context.doubts.join(" ") || findDoubt(context, { comparedCalls, hasTests, unvaried, given });
  const first = context.hunks.find(({ path }) => context.head.tree.has(path)) ?? context.hunks[0];
  if (hasRegression) context.notes.push(...context.doubts);
  return {
    verdict: hasRegression ? "regression" : doubt ? "unjudged" : "passed",
    because: hasRegression || !doubt ? null : clipText(doubt, 1500),
    findings,
    ...claims,
    brokenTests: clipNames(tested.broken),
    idleTests: clipNames(tested.idle),
    ...(tested.proving.length > 0 && { provingTests: clipNames(tested.proving) }),
    coverage: tested.breaksBuild ? null : context.coverage.sum(),
    comparedCalls,
    ...(comparedCalls > 0 && { probes }),
    ...(given && { probedRows: given.rows }),
    ...(context.isProbeOnly && { isProbeOnly: true }),
    ...(context.crashes.length > 0 && { crashes: context.crashes.map(redactShapes) }),
    ...(first && { firstChange: { path: first.path, line: first.line } }),
    notes: [...new Set(context.notes)].map((note) => clipText(note, 1000)),
  };
}

async function compareCalls(context: CheckContext, given?: ObservedProbe, judge?: Judge) {
  // A probe alone needs the public names only to judge a failure.
  const needsNames =
    !context.isProbeOnly || given?.seen.some((one) => stopsWorking(one.before, one.after));
  const { gone, reachable } = needsNames
    ? await comparePublicNames(context)
    : { gone: [], reachable: null };
  // The change's tests show which new failures it intends.
  const needsTests = context.changes.tests.length > 0 && given?.seen.some(failsNow);
  const varied =
    context.isProbeOnly && !needsTests ? unvariedTests : await varyTests(context, reachable);
  const lost = context.isProbeOnly ? [] : gone;
  const observed = [{ calls: 0, seen: lost }, varied, ...(await repeatProbes(context))];
  if (given)
    observed.unshift({ ...given, seen: judgeGivenProbe(given, { ...varied, reachable }, context) });
  const known = selectDistinct(observed.flatMap((one) => one.seen));
  const unjudged: Judged = { calls: 0, seen: known, rulings: [] };
  const judged = judge && context.changes.product[0] ? await judge(context, known) : unjudged;
  const { calls: probed, seen, rulings: cast, ...claims } = judged;
  if (seen.length > 0) context.onStep?.("judging the differences and finding their causes");
  const voted = exemptNewOptions(cast, seen, context);
  const rest = judgeByRule(seen).filter((_, i) => !voted.some(({ about }) => about.includes(i)));
  const rulings = [...voted, ...rest];
  const isFault = ({ kind, reason }: CheckRuling) =>
    kind === "difference" && claims.faults?.some(({ says }) => says === reason);
  return {
    findings: await buildFindings(
      seen,
      rulings.filter((one) => !isFault(one)),
      context,
    ),
    probes: probesBehind(seen, rulings, gone),
    unvaried: varied.lack,
    comparedCalls: observed.reduce((sum, { calls }) => sum + calls, probed),
    claims,
  };
}

/** Each call once: new failures first, and short calls before long ones. */
export function selectDistinct(seen: readonly SeenDifference[]): readonly SeenDifference[] {
  const keyOf = ({ call, before, after }: SeenDifference) =>
    JSON.stringify([callKey(call), before, after]);
  return firstOfEach(seen, keyOf).toSorted(
    (a, b) => Number(failsNow(b)) - Number(failsNow(a)) || a.call.length - b.call.length,
  );
}

/** The red flags that matter in anybody's change. The others are rules for Quorum's own agents. */
const shownFlags = wordSet([
  "secret named-secret invisible markers breakpoint placeholder stub test-weakened loosened",
  "forgiving mocked-subject test-exit test-unreachable test-detected",
]);

export function findFlags(
  change: CheckedChange,
  { syntax }: CheckMeans,
  outdated: readonly string[] = [],
): readonly CheckFlag[] {
  const { movedBase: base, ...sorted } = sortChanges(change);
  // A moved file has no new lines but its edits, and deletes no test.
  const isEdit = ({ path, entry }: Change) => !isSameEntry(base.get(path), entry ?? undefined);
  const [tests, others] = [sorted.tests.filter(isEdit), sorted.others.filter(isEdit)];
  const off = redFlags
    .filter(({ id }) => !shownFlags.has(id))
    .map(({ id }) => [id, "off"] as const);
  const terms = {
    syntax,
    task: change.description,
    words: change.description,
    outdated,
    patchLinesMax: Infinity,
    switches: { ...switchesOf(change.settings), ...Object.fromEntries(off) },
  };
  const raised = [
    ...flagChange({ ...terms, role: "code", before: base, changes: others }),
    ...flagChange({ ...terms, role: "tests", before: withChanges(base, others), changes: tests }),
  ];
  return raised.flatMap(({ lines, sentences }) =>
    lines.slice(0, 5).map(({ id, path, line, isOld, text }) => {
      // Without a line to quote, the flag's own sentence is shown.
      const said = clipText(redactShapes(sentences.get(path) ?? ""), 300);
      return { id, path, line: (!isOld && line) || null, text: line ? text : said };
    }),
  );
}
const probesMax = 6;

function probesBehind(
  seen: readonly SeenDifference[],
  rulings: readonly CheckRuling[],
  gone: readonly SeenDifference[],
): readonly WrittenProbe[] {
  const probes = rulings
    .filter(needsAttention)
    .flatMap(({ about }) => about.flatMap((index) => seen[index] ?? []))
    // Public names are compared again in every check.
    .filter((one) => !gone.includes(one))
    .map(({ probe }) => probe);
  return [...new Set(probes)]
    .slice(0, probesMax)
    .map(({ harness, script }) => ({ language: harness.language, script }));
}

// Why a change without a regression still cannot pass: none of its behaviour was compared.

interface Evidence {
  readonly comparedCalls: number;
  readonly hasTests: boolean;
  /** Why the varied tests compared nothing. */
  readonly unvaried: string | null;
  readonly given: { mayReach(path: Path): boolean } | undefined;
}

/** Of a file in which no statement can be marked. It may still pass values on. */
function holdsOnlyTypes(path: Path, { base, head }: CheckContext): boolean {
  const passesValues = /^(?:export (?:\*|\{|default)|import ["'])/mu;
  return (
    /\.[cm]?tsx?$/u.test(path) &&
    head.tree.has(path) &&
    ![base, head].some(({ tree }) => passesValues.test(textAt(tree, path) ?? ""))
  );
}

function findUnrunTests(context: CheckContext, changed: readonly Path[]): string | null {
  const { suites, head, project, isProbeOnly } = context;
  if (!suites.head || isProbeOnly) return null;
  const others = findOtherSuites(head.tree, project.folder ?? "", suites.head.trial);
  const examples = suitesTouchedBy(changed, others).map(({ example }) => example);
  return examples.length === 0
    ? null
    : "The change touches another language, whose tests did not run, such as " +
        `${shortList(examples)}. Set \`test:\` or --test to a command that runs them too.`;
}

/** @returns the cause and what would help; null if a pass means enough. */
function findDoubt(context: CheckContext, evidence: Evidence): string | null {
  const { agent, base, head, changes, syntax, compared, coverage, updated } = context;
  const unchanged = voteKey(base.tree, [], syntax);
  const edited = (evidence.hasTests ? changes.source : changes.product)
    .filter(
      (one) =>
        !hasNoCallers(one.path, head.tree) && voteKey(base.tree, [one], syntax) !== unchanged,
    )
    .map(({ path }) => path);
  const foreign = edited.find(
    (path) => base.tree.has(path) && !supportAt(path)?.variation && !evidence.given?.mayReach(path),
  );
  const hasProbes = agent !== null || evidence.given !== undefined;
  if (context.isProbeOnly && evidence.comparedCalls === 0) {
    return "No row of the probe had a result on both sides for which a changed line ran.";
  }
  if (foreign && context.isProbeOnly) return `The probe compared no call into ${foreign}.`;
  if (foreign && !agent) {
    return evidence.given
      ? `No test broke, but the probe compared no call into ${foreign}.`
      : `No test broke, but only a model or a probe can compare calls into ${foreign}.`;
  }
  const unrun = findUnrunTests(context, [...edited, ...changes.tests.map(({ path }) => path)]);
  if (unrun) return unrun;
  if (evidence.comparedCalls > 0) return null;

  const readers = [...compared.lines.keys()].filter(
    (path) => !changes.source.some((one) => one.path === path),
  );
  const areTypes = !coverage.holdsCode && edited.every((path) => holdsOnlyTypes(path, context));
  if (updated.length === 0 && readers.length === 0 && (edited.length === 0 || areTypes))
    return null;
  const help = hasProbes
    ? ""
    : " A test or a probe that reaches the change would help, or a model.";
  return `No test broke, but no behaviour of the change was compared. ${causeOf()}${help}`;

  function causeOf(): string {
    if (updated.length > 0 && edited.length === 0) {
      const users = shortList([...new Set(updated.flatMap((one) => one.users))]);
      return `It updates ${shortList(updated.map(({ name }) => name))}, which ${users} uses.`;
    }
    const moved = new Set(changes.moves.values());
    if (edited.length > 0 && edited.every((path) => !head.tree.has(path) && !moved.has(path))) {
      return "It only deletes code.";
    }
    if (
      edited.length > 0 &&
      edited.every((path) => !base.tree.has(path) && !changes.moves.has(path))
    ) {
      return "It only adds files, whose code the base cannot run.";
    }
    if (hasProbes) return "No probe had a result on both sides for which a changed line ran.";
    return evidence.unvaried ?? "Only a model or a probe can compare calls in its language.";
  }
}
