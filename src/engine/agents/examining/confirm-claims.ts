// Turns the answer of an examiner or a voter into an examination. Nothing that an agent says is
// evidence, so Quorum runs the call of each claim, and keeps only what the result confirms.
//
// Calls run on three versions of the code: `tree` is today's, `before` has the patch as the agent
// found it, and `after` also has the agent's corrections.
import { isScene } from "../../../core/comparison/harness.ts";
import { takesPictures } from "../../../core/comparison/scene.ts";
import { isSlip, matchesSteady, unsteady } from "../../../core/comparison/script-output.ts";
import { numberedFindings, type Patch } from "../../../core/election/election.ts";
import {
  bareClaim,
  distinctClaims,
  withoutClaims,
  type Claim,
  type Examination,
  type Finding,
  type Surprise,
} from "../../../core/election/examination.ts";
import { blockingIn, settleFindings, withStatus } from "../../../core/election/findings.ts";
import { allEnded } from "../../verification/sandbox.ts";
import { comparePatch, addCoverageMarkers } from "./compare-patch.ts";
import { confirmDecisions, knownDecisions } from "./confirm-decisions.ts";
import { confirmFaults, type ConfirmedFaults, type RunClaim } from "./confirm-faults.ts";
import type { ReviewSession } from "./examined-work.ts";
import {
  askForPictures,
  askForProbe,
  askForTest,
  mustProbe,
  reportFaults,
  reportIncompleteDecisions,
  reportNewFailures,
  reportUnchangedDecisions,
} from "./feedback.ts";
import type { Marks } from "./marks.ts";
import { isShown, locateCalls, runClaim } from "./probe-tool.ts";
import {
  applySubmission,
  codeAfter,
  previousExamination,
  type AppliedSubmission,
  type Submission,
} from "./submission.ts";

/**
 * @param marks the results that the agent has marked as wrong while it searched.
 * @returns the examination, and what the agent is asked to put right. Only `missingTest` needs a
 * run of the tests.
 */
export async function confirmClaims(given: Submission, session: ReviewSession, marks: Marks) {
  // 1. Run the call of every claim on the patch. No call may run before `prepareProbes`.
  const submission = applySubmission(given, session);
  const probes = probesToRepeat(submission, session);
  await prepareProbes(submission, session);
  const claims = await runClaims(submission, session);
  const sorted = sortClaims(claims, session);

  // 2. Give each fault its status. A later answer cannot take back a fault that this one leaves.
  const blockedBefore = blockingIn(previousExamination(submission, session));
  const faults = await confirmFaults(claims, blockedBefore, { ...session, ...submission });
  marks.keep(faults.left);

  // 3. A marked result that the agent has neither corrected nor listed becomes a doubt.
  const listed = [...faults.findings, ...sorted.decisions, ...sorted.surprises];
  const findings = [...faults.findings, ...(await marks.leftIn(submission.after, listed))];
  marks.noteExamined();

  // 4. Confirm the surprises. A call that shows a blocking fault cannot be one.
  const claimed = withoutClaims(sorted.surprises, withStatus(faults.left, "blocking"));
  const { surprises, outdated } = await confirmSurprises(claimed, submission, session);

  // 5. The remaining checks do not depend on each other, so they run side by side.
  const pictured = sceneWithPictures(submission, session);
  const comparedClaims = [...claims, ...callsToCompare(findings, outdated)];
  const [missingPictures, missingTest, decisions, tasks, comparison] = await allEnded([
    askForPictures(pictured, submission, session),
    askForTest(withStatus(findings, "corrected"), submission, session),
    confirmDecisions(sorted.decisions, faults, submission, session),
    confirmTasks(claims, submission, session),
    comparePatch(submission.patch, { ...session, ...submission, probes, claims: comparedClaims }),
  ]);

  // 6. Record what holds, and list what the agent must hear about the rest.
  const examination = examinationOf(
    { findings, surprises, decisions, tasks, comparison, probes, pictured, faults, sorted },
    submission,
    session,
  );
  const problems = [
    ...reportFaults(faults, [...sorted.decisions, ...surprises], session),
    ...reportIncompleteDecisions(sorted.incompleteDecisions),
    ...(await reportNewFailures(examination, probes, submission, session)),
    ...askForProbe(probes, session),
    ...reportUnchangedDecisions(decisions, session),
    ...missingPictures,
  ];
  return { examination, problems, missingTest };
}

// Running the calls.

/** An agent's latest probes are about its final code, so this many of them are compared now. */
const ownProbesMax = 6;
/** Fewer are stored, since each of those runs again after every correction. */
const storedProbesMax = 3;

/** The scripts of the previous examination, followed by the latest that this agent has run. */
function probesToRepeat(submission: Submission<Patch>, session: ReviewSession): readonly string[] {
  const earlier =
    previousExamination(submission, session)?.probes ??
    knownDecisions(session).flatMap(({ call }) => call?.script ?? []);
  const scripts = session.prober.memory.probes.map(({ script }) => script);
  // Each run of a scene starts the application and a browser, so only the latest is repeated.
  const latestScene = scripts.findLast(isScene);
  const own = scripts.filter((script) => !isScene(script) || script === latestScene);
  return [...new Set([...earlier, ...own.slice(-ownProbesMax)])];
}

/** Earlier scripts come first and so stay, which compares each correction on the same calls. */
const probesToStore = (repeated: readonly string[]) => repeated.slice(0, storedProbesMax);

/**
 * Adds the coverage markers, without which the comparison cannot tell the lines that no call has
 * reached. Then it runs all scripts side by side, only for speed: the sandbox remembers results, so
 * later steps find theirs waiting. It may be called early too, while the patch is being tested.
 */
export async function prepareProbes(submission: Submission<Patch>, session: ReviewSession) {
  const { patch, written } = submission;
  const { task, prober, tree } = session;
  const openFindings = numberedFindings(task);
  const locate = locateCalls(prober, written, openFindings);
  const calls = [...written.claims.map(locate), ...openFindings.map(({ call }) => call)];
  const scripts = new Set([
    ...calls.flatMap((call) => call?.script ?? []),
    ...(prober.harness ? probesToRepeat(submission, session) : []),
  ]);
  const after = codeAfter(tree, patch.edits);
  addCoverageMarkers(patch, session, prober);
  await allEnded(
    [...scripts].flatMap((script) => [
      prober.resultsOf(script, after, "twice"),
      prober.resultsOf(script, prober.today, "once"),
    ]),
  );
}

function runClaims({ written, after }: AppliedSubmission, session: ReviewSession) {
  const { task, prober, demands } = session;
  const numbered = numberedFindings(task);
  const locate = locateCalls(prober, written, numbered);
  return Promise.all(
    written.claims.map(async (claim): Promise<RunClaim> => ({
      ...claim,
      ...(await runClaim(claim, locate(claim), after, { prober, demands, numbered })),
    })),
  );
}

/** The claims whose calls gave a result, by kind. A decision must also name another reading. */
function sortClaims(claims: readonly RunClaim[], { prober }: ReviewSession) {
  const ofKind = (kind: RunClaim["kind"]) =>
    claims.filter((claim) => claim.kind === kind && isShown(claim, prober));
  const decisions = ofKind("decision").filter(({ others }) => others.length > 0);
  return {
    decisions,
    incompleteDecisions: claims.filter(
      (claim) => claim.kind === "decision" && !decisions.includes(claim),
    ),
    surprises: ofKind("surprise"),
    faultsOfRivals: ofKind("worse").map(bareClaim),
    /** The issue's own case. */
    example: ofKind("asked").map(bareClaim)[0],
  };
}

// Surprises, tasks and pictures. Faults and decisions have files of their own.

/**
 * A surprise is a change that today's callers may not expect, so its call must give another result
 * on today's code. An earlier surprise is `outdated` once a correction has changed its result.
 */
async function confirmSurprises(
  claimed: readonly RunClaim[],
  submission: AppliedSubmission,
  session: ReviewSession,
) {
  const { prober } = session;
  const surprises: Surprise[] = [];
  const outdated: Claim[] = [];
  for (const claim of claimed) {
    const { call, isRare } = claim;
    const today = call ? (await prober.run(call, prober.today, "once")).result : "";
    const holds = !call || (!isSlip(today) && !matchesSteady(today, call.result));
    if (holds) surprises.push({ ...bareClaim(claim), before: today, ...(isRare && { isRare }) });
  }
  for (const earlier of previousExamination(submission, session)?.surprises ?? []) {
    // An agent can withdraw only a surprise without a call, whose key is its sentence.
    if (submission.lifted.includes(earlier.says)) continue;
    // The new result goes on to the comparison as a claim, so it must be free of noise.
    const call =
      earlier.call && prober.canRun
        ? await prober.run(earlier.call, submission.after, "twice")
        : earlier.call;
    if (call?.result === earlier.call?.result) surprises.push(earlier);
    else outdated.push({ ...earlier, call });
  }
  return { surprises: distinctClaims(surprises), outdated };
}

const tasksMax = 12;

/**
 * What voters have done as users. An earlier task is dropped if its call has another result, noise
 * aside. If all of its result is noise, it stays without the call, like a new one.
 */
async function confirmTasks(
  claims: readonly RunClaim[],
  submission: AppliedSubmission,
  session: ReviewSession,
) {
  const { prober } = session;
  const earlier = await allEnded(
    (previousExamination(submission, session)?.tasks ?? []).map(async (task) => {
      if (!task.call || !prober.canRun) return [task];
      const { call } = task;
      const once = await prober.run(call, submission.after, "once");
      if (matchesSteady(once.result, call.result)) return [task];
      // Only a second run tells a new result from noise.
      const { result } = await prober.run(call, submission.after, "twice");
      if (result === unsteady) return [{ ...task, call: null }];
      return matchesSteady(call.result, result) ? [{ ...task, call: { ...call, result } }] : [];
    }),
  );
  const own = claims
    .filter(({ kind }) => kind === "task")
    .map((task) => ({ ...bareClaim(task), ...(!isShown(task, prober) && { call: null }) }));
  return distinctClaims([...earlier.flat(), ...own]).slice(0, tasksMax);
}

/** The script that takes the pull request's pictures: the latest that any agent has written. */
const sceneWithPictures = (submission: Submission, session: ReviewSession) =>
  session.prober.memory.probes.map(({ script }) => script).findLast(takesPictures) ??
  previousExamination(submission, session)?.pictured;

/**
 * The comparison shows the next voters what these calls give now. It counts the change of a `fault`
 * as one that was asked for, and the change of an `also` as one that was not.
 */
const callsToCompare = (findings: readonly Finding[], outdatedSurprises: readonly Claim[]) => [
  ...withStatus(findings, "corrected").map((claim) => ({ ...claim, kind: "fault" }) as const),
  ...[...withStatus(findings, "blocking", "rare", "old"), ...outdatedSurprises].map(
    (claim) => ({ ...claim, kind: "also" }) as const,
  ),
];

// The record.

/** The results of the steps of `confirmClaims`. */
interface Confirmed extends Pick<Examination, "decisions" | "comparison" | "probes"> {
  readonly sorted: ReturnType<typeof sortClaims>;
  readonly faults: ConfirmedFaults;
  readonly findings: readonly Finding[];
  readonly surprises: readonly Surprise[];
  readonly tasks: readonly Claim[];
  readonly pictured: string | undefined;
}

/** Empty fields are left out, since the journal stores the examination. */
function examinationOf(
  confirmed: Confirmed,
  submission: AppliedSubmission,
  session: ReviewSession,
): Examination {
  const { faults, findings, surprises, decisions, tasks, comparison, probes, pictured } = confirmed;
  const { faultsOfRivals, example } = confirmed.sorted;
  const usedPage = probes.some(isScene) || previousExamination(submission, session)?.usedPage;
  const comparedCalls = comparison.changed.length + comparison.unchanged;
  return {
    taken: submission.taken.key,
    isCorrected: submission.isCorrected,
    findings: settleFindings(findings),
    ...(surprises.length > 0 && { surprises }),
    hasUnshownFault: faults.unconfirmed.length > 0,
    ...(faults.withdrawn.length > 0 && { lifted: faults.withdrawn }),
    ...(faultsOfRivals.length > 0 && { faultsOfRivals }),
    ...(example && { example }),
    ...(tasks.length > 0 && { tasks }),
    ...(pictured && { pictured }),
    ...(usedPage && { usedPage }),
    decisions,
    probes: probesToStore(probes),
    ...(comparedCalls === 0 && mustProbe(session) && { isUncompared: true }),
    comparison,
  };
}
