// A voter: what it is shown of a patch, and how its answer becomes a vote. It corrects like an
// examiner, and approves if it leaves no ordinary fault.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isWorkingResult, reportsError } from "../../../core/comparison/script-output.ts";
import { sharedSetupText } from "../../../core/comparison/shared-setup.ts";
import {
  handoverOf,
  numberedFindings,
  type Review,
  type Solution,
  type TaskOf,
} from "../../../core/election/election.ts";
import {
  withoutClaims,
  type ChangedRow,
  type Finding,
} from "../../../core/election/examination.ts";
import { blockingIn, findingsOfVote, withStatus } from "../../../core/election/findings.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import {
  angleOf,
  askCheck,
  examinationTexts,
  findingSections,
  readClaims,
  usesProgram,
  type WrittenClaims,
} from "../../../core/prompts/examine.ts";
import { editStart, readLimitations } from "../../../core/prompts/limitations.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Tree } from "../../../core/tree.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { AgentAssignment } from "../assignment.ts";
import type { ToolResult } from "../conversation.ts";
import { approval, confirmVote, openCheckingVoter, refuseEmptyVote } from "./checking-voter.ts";
import { aboutVersions } from "./examiner.ts";
import type { ExaminedWork, ReviewSession } from "./examined-work.ts";
import {
  changedRowText,
  glanceCharsMax,
  orderedDiff,
  startOfDiff,
  testFilesText,
  versionSections,
  wholeTreeOf,
} from "./version-diffs.ts";

/** @param past what earlier elections have found in the patch. */
export function reviewOf(task: TaskOf<"vote">, past: readonly Finding[] = []): Review {
  const { findings = [], setup = "" } = task.history ?? {};
  return {
    purpose: "vote",
    versions: [task.patch],
    suites: [],
    objections: withStatus(findings, "blocking"),
    findings: [...withoutClaims(withStatus(past, "corrected"), findings), ...findings],
    setup,
    withTests: task.withTests ?? true,
  };
}

interface VoterTerms {
  readonly past?: readonly Finding[];
  /** Where an elected patch or somebody's change is corrected: why, and the whole correction. */
  readonly revision?: readonly Section[];
  /** Opens the assignment of an examiner who is shown these sections. */
  open(session: ReviewSession, sections: readonly Section[]): Promise<AgentAssignment>;
}

export async function openVoter(
  task: TaskOf<"vote">,
  work: ExaminedWork,
  terms: VoterTerms,
): Promise<AgentAssignment> {
  const { patch, history } = task;
  const [review, prober] = [reviewOf(task, terms.past), work.openProber([patch])];
  const session = { ...work, task: review, prober };
  const known = [...voterSections(task, session, terms.revision), ...findingSections(review)];
  if (task.onlyChecks) {
    const isEdited = !!history?.before && history.before.key !== patch.key;
    // With a shell, a voter can read the code around a correction.
    const isCorrectionEnough = terms.revision ?? (work.hasShell && isEdited);
    const page = work.page?.sections(review, false) ?? [];
    const sections = [...work.sections(isCorrectionEnough ? [] : [patch]), ...known, ...page];
    const asked = askCheck(sections, review, prober.harness);
    return openCheckingVoter(task, asked, { ...session, numbered: numberedFindings(review) });
  }
  if (!usesProgram(review) || !work.hasShell || !prober.harness) {
    const opened = await terms.open(session, [...work.sections([patch]), ...known]);
    const asked = { ...opened.asked, angle: angleOf({ n: task.n + 1 }) };
    return asVoter({ ...opened, asked }, task, session);
  }
  // Whoever has read the patch tries what it was written for. So the users' tasks come first.
  const diffs = versionSections([patch], work.tree).map(([, diff]): Section => [
    "the patch",
    startOfDiff(diff, glanceCharsMax),
  ]);
  const text = [...diffs, ...known]
    .flatMap(([name, body]) => (body.trim() ? `## ${name}\n${body}` : []))
    .join("\n\n");
  const done = (patch.examination?.tasks ?? []).map(({ says }) => says).join("\n");
  const opened = await terms.open(session, [
    ...work.sections([]),
    ["tasks that an earlier voter has done; choose others", done],
  ]);
  return withTasksFirst(asVoter(opened, task, session), text);
}

/** @param withheld shown once the voter has written down its tasks, or has answered without any. */
function withTasksFirst(voter: AgentAssignment, withheld: string): AgentAssignment {
  const patch = { isShown: false };
  function tasks(lines: string): ToolResult {
    if (lines.trim() === "") return { text: "Write one task a line.", hasFailed: true };
    patch.isShown = true;
    return { text: withheld, hasFailed: false };
  }
  return {
    ...voter,
    tools: { ...voter.tools, tasks },
    memory: { ...voter.memory, patch },
    async check(reply) {
      const checked = await voter.check(reply);
      if (patch.isShown || checked.malformed) return checked;
      patch.isShown = true;
      const problem = [checked.feedback?.problem ?? [], withheld].flat().join("\n\n");
      return { ...checked, feedback: { problem, next: examinationTexts.noTasks } };
    },
  };
}

/** @param opened the assignment of an examiner with the voter's review. */
function asVoter(
  opened: AgentAssignment,
  task: TaskOf<"vote">,
  session: ReviewSession,
): AgentAssignment {
  const voting = { hasAnswered: false, hasPatch: false, written: null as WrittenClaims | null };
  const code = treeAfterEdits(session.tree, task.patch.edits);
  const numbered = numberedFindings(session.task);
  return {
    ...opened,
    memory: { ...opened.memory, voting },
    async check(reply) {
      const { claims, setup, rest } = readClaims(reply.body);
      const head = rest.slice(0, editStart.exec(rest)?.index);
      const approves = approval.test(head);
      const hasEdits = head !== rest || (opened.draft?.edits().length ?? 0) > 0;
      let isBare = false;
      const isFirstWord = !voting.hasAnswered && !hasEdits;
      const hasFindings = claims.some(({ kind }) => kind !== "task");
      if (isFirstWord && !hasFindings && !approves && reply.mode !== "as it is")
        return refuseEmptyVote();
      if (isFirstWord && claims.length === 0) {
        const vote = { kind: "vote", objections: [], rare: [] } as const;
        const { marks = [] } = handoverOf(opened.finish?.(vote) ?? vote) ?? {};
        const hasDoubts = marks.length + withStatus(numbered, "doubted").length > 0;
        // Its scenes may have taken the pull request's pictures.
        isBare = !hasDoubts && !session.prober.hasScenes && !changesAccount(head, task.patch);
        if (isBare && !task.patch.suite?.isPostponed) return { answer: vote };
      }
      voting.hasAnswered = true;
      if (isBare) return opened.check({ ...reply, body: "", mode: "as it is" });
      if (claims.some(({ kind }) => kind === "fault")) voting.written = { claims, setup };
      const body = reply.body.replace(/^\W{0,4}approved?\W*$\n?/imu, (line) =>
        approves ? "" : line,
      );
      const checked = await opened.check({
        ...reply,
        body,
        mode: reply.mode ?? (body.trim() ? null : "as it is"),
      });
      const { answer } = checked;
      if (answer.kind === "code" && !approves && isUnproved(answer, session.task))
        return { ...checked, answer: spoilSample("check", "its objection did not reproduce") };
      voting.hasPatch ||= answer.kind === "code";
      if (voting.hasPatch || checked.malformed || !voting.written) return checked;
      // If its correction never passes the try, its faults go to a corrector.
      const { vote, problems } = await confirmVote(voting.written, code, {
        ...session,
        numbered,
      });
      // A claim that could not be confirmed must not end in an approval.
      const stands =
        vote.objections.length > 0 || (findingsOfVote(vote)[0] && problems.length === 0);
      return stands ? { ...checked, answer: vote } : checked;
    },
  };
}

function changesAccount(text: string, { limitations: listed = [] }: Solution): boolean {
  const { limitations } = readLimitations(text, listed);
  return limitations.join() !== listed.join() || /^\W{0,4}(?:lifted:|overrules:)/imu.test(text);
}

/** A voter who claims a fault that does not show, and does nothing else, has cast no vote. */
function isUnproved({ examination }: Solution, { objections }: Review): boolean {
  const { hasUnshownFault = false, isCorrected = false } = examination ?? {};
  return hasUnshownFault && !isCorrected && blockingIn(examination).length <= objections.length;
}

/** What a voter is told about the patch, besides its diff and its findings. */
function voterSections(
  { patch, history, ...seat }: TaskOf<"vote">,
  session: ReviewSession,
  revision?: readonly Section[],
): readonly Section[] {
  const [before, onlyChecks] = [history?.before, seat.onlyChecks === true];
  // A revision shows its whole correction, which contains the last one.
  const last = before && !revision ? correctionText(before, patch, session.tree, onlyChecks) : "";
  // The examiner's summary may be about versions that a voter does not see.
  const task = { ...session.task, versions: [{ ...patch, summary: "" }] };
  return [
    ...(revision ?? []),
    ...aboutVersions({ ...session, task }, onlyChecks).filter(
      ([title]) => !title.startsWith("tests of"),
    ),
    ...factsAbout(patch, session, onlyChecks && !revision).filter(
      ([, text]) => text !== testFilesText(patch),
    ),
    [onlyChecks ? "the correction" : "its last correction, to be checked too", last],
    [
      "limitations that earlier agents state; each may be a fault",
      patch.limitations?.join("\n") ?? "",
    ],
  ];
}

function correctionText(before: Solution, patch: Solution, base: Tree, withTests: boolean): string {
  const treeOf = (one: Solution) =>
    withTests ? wholeTreeOf(base, one) : treeAfterEdits(base, one.edits);
  return clipText(
    orderedDiff(treeOf(before), changesBetween(treeOf(before), treeOf(patch))),
    testsCharsMax,
  );
}

const [workingRowsMax, failingRowsMax, testsCharsMax] = [15, 3, 20_000];

/** The riskiest first. Calls of a new feature all fail alike today, so one stands for them. */
function selectChangedRows(changed: readonly ChangedRow[]) {
  const riskOf = ({ today, after, kind }: ChangedRow): number =>
    2 * Number(stopsWorking(today, after)) + Number(kind !== "asked");
  const rows = changed
    .filter(({ today }) => isWorkingResult(today))
    .toSorted((a, b) => riskOf(b) - riskOf(a));
  // An unknown flag gives one result for any input, which need not look like an error.
  const isUnknown = (today: string): boolean =>
    new Set(rows.flatMap((one) => (one.today === today ? one.after : []))).size > 2;
  // A result may only look like an error, so a call that newly fails always counts as working.
  const { working = [], failing = [] } = Object.groupBy(rows, ({ today, after }) =>
    (reportsError(today) || isUnknown(today)) && !stopsWorking(today, after)
      ? "failing"
      : "working",
  );
  const examples = [...Map.groupBy(failing, ({ today }) => today).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  return { working: working.slice(0, workingRowsMax), failing: examples.slice(0, failingRowsMax) };
}

/** What Quorum has measured. @param isSeen earlier voters have judged all but a correction. */
export function factsAbout(
  patch: Solution,
  { hasShell }: ExaminedWork,
  isSeen = false,
): readonly Section[] {
  const { suite, examination, outdated = suite?.outdated ?? [] } = patch;
  const { changed = [], unreached = [] } = examination?.comparison ?? {};
  const { working, failing } = selectChangedRows(changed);
  const { diff = "" } = suite ?? {};
  const isUnread = !new Set(patch.unread).isDisjointFrom(
    new Set(suite?.edits.map(({ path }) => path)),
  );
  const showsTests = !isSeen && (/^-(?!--)/mu.test(diff) || !hasShell || isUnread);
  return [
    ["its tests", showsTests ? clipText(diff, testsCharsMax) : testFilesText(patch)],
    ["existing tests that it calls outdated; only the issue can make them so", outdated.join("\n")],
    ["what the calls rely on", clipText(sharedSetupText([...working, ...failing]), 3000)],
    ["calls whose result the patch changes", working.map(changedRowText).join("\n")],
    [
      "examples of calls that fail or do nothing today, and now give something else",
      failing.map(changedRowText).join("\n"),
    ],
    ["changed lines that no probe has run", isSeen ? "" : clipText(unreached.join("\n"), 1000)],
  ];
}
