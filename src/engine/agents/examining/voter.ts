// A voter: what it is shown of a patch, and how its answer becomes a vote. It searches and corrects
// like an examiner, and approves if it finds nothing.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isWorkingResult, reportsError } from "../../../core/comparison/script-output.ts";
import { sharedSetupText } from "../../../core/comparison/shared-setup.ts";
import {
  handoverOf,
  leadsOf,
  type Review,
  type Solution,
  type TaskOf,
} from "../../../core/election/election.ts";
import {
  withoutClaims,
  type ChangedRow,
  type Claim,
  type Decision,
  type Fault,
  type Objection,
  type Vote,
} from "../../../core/election/examination.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { asVoteQuestion, readClaims, type WrittenClaims } from "../../../core/prompts/examine.ts";
import { editStart, readLimitations } from "../../../core/prompts/limitations.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Tree } from "../../../core/tree.ts";
import { changesBetween } from "../../tree/merge.ts";
import { allEnded } from "../../verification/sandbox.ts";
import type { AgentAssignment } from "../assignment.ts";
import type { Reviewing } from "./confirm-claims.ts";
import { confirmObjection } from "./confirm-faults.ts";
import { refuseMalformed } from "../conversation.ts";
import { aboutVersions } from "./examiner.ts";
import type { ExaminedWork } from "./examined-work.ts";
import { isShown, locateCalls, runClaim, unconfirmedText, type Prober } from "./probe-tool.ts";
import { changedRowText, orderedDiff, testFilesText, wholeTreeOf } from "./version-diffs.ts";

/** Not `approve: no`. */
export const approval =
  /^\W{0,4}(?:I )?approved?\b(?![* ]*[:?][* ]*(?:no|none|false)\b(?! fault| obj))/imu;

/** @param earlier the faults that were corrected before this election. */
export function reviewOf(
  task: TaskOf<"vote">,
  isNarrow: boolean,
  earlier: readonly Fault[] = [],
): Review {
  const { faults = [], objections = [], remote = [], setup = "" } = task.history ?? {};
  const corrected = [...withoutClaims(earlier, faults), ...faults];
  return {
    purpose: isNarrow ? "voteOnCorrection" : "vote",
    versions: [task.patch],
    suites: [],
    objections,
    remote,
    setup,
    past: { corrected, dismissed: [] },
    withTests: task.withTests ?? true,
  };
}

/** @param opened the assignment of an examiner with the voter's review. */
export function asVoter(
  opened: AgentAssignment,
  task: TaskOf<"vote">,
  reviewing: Reviewing,
): AgentAssignment {
  const voting = { hasAnswered: false, hasPatch: false, written: null as WrittenClaims | null };
  const code = treeAfterEdits(reviewing.tree, task.patch.edits);
  return {
    ...opened,
    asked: asVoteQuestion(opened.asked, reviewing.task.purpose === "vote" ? task : null),
    editsLittle: reviewing.task.purpose === "voteOnCorrection",
    memory: { ...opened.memory, voting },
    async check(reply) {
      const { claims, setup, rest } = readClaims(reply.body);
      const head = rest.slice(0, editStart.exec(rest)?.index);
      const approves = approval.test(head);
      const hasEdits = head !== rest || (opened.draft?.edits().length ?? 0) > 0;
      let isBare = false;
      if (!voting.hasAnswered && !hasEdits && claims.length === 0) {
        if (!approves && reply.mode !== "as it is")
          return refuseMalformed("The reply has neither a line `approve` nor a line `fault:`.");
        const vote = { kind: "vote", objections: [], remote: [] } as const;
        const { marks = [] } = handoverOf(opened.finish?.(vote) ?? vote) ?? {};
        const hasMarks = [...marks, ...leadsOf(reviewing.task)].some(({ isMarked }) => isMarked);
        isBare = !hasMarks && !changesAccount(head, task.patch);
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
      if (answer.kind === "code" && !approves && isUnproved(answer, task))
        return { ...checked, answer: spoilSample("check", "its objection did not reproduce") };
      voting.hasPatch ||= answer.kind === "code";
      if (voting.hasPatch || checked.malformed || !voting.written) return checked;
      // If its correction never passes the try, the next voter gets the fault as a lead.
      const { vote } = await confirmVote(voting.written, { ...reviewing, code });
      return vote.objections.length + vote.remote.length > 0
        ? { ...checked, answer: vote }
        : checked;
    },
  };
}

function changesAccount(text: string, { limitations: listed = [] }: Solution): boolean {
  const { limitations } = readLimitations(text, listed);
  return limitations.join() !== listed.join() || /^\W{0,4}(?:lifted:|overrules:)/imu.test(text);
}

/** A voter who claims a fault that does not show, and does nothing else, has cast no vote. */
function isUnproved({ examination }: Solution, { history }: TaskOf<"vote">): boolean {
  const { hasUnshownFault = false, isCorrected = false, dismissed = [] } = examination ?? {};
  return hasUnshownFault && !isCorrected && dismissed.length <= (history?.objections.length ?? 0);
}

/**
 * What a voter is told besides the issue and the patch. It hears what earlier agents have noticed,
 * but not what they made of it.
 * @param showsCorrection false where a larger correction is shown, which contains the last one.
 */
export function voterSections(
  { patch, history }: TaskOf<"vote">,
  reviewing: ExaminedWork & Pick<Reviewing, "task">,
  showsCorrection: boolean,
): readonly Section[] {
  const { tree, task } = reviewing;
  const { before = null } = history ?? {};
  const isNarrow = task.purpose === "voteOnCorrection";
  const changes = before && showsCorrection ? correctionText(before, patch, tree, isNarrow) : "";
  return [
    ...aboutVersions(reviewing).filter(([title]) => !title.startsWith("tests of")),
    ...factsAbout(patch, reviewing, isNarrow && showsCorrection).filter(
      ([, text]) => text !== testFilesText(patch),
    ),
    [isNarrow ? "the correction" : "its last correction, to be checked too", changes],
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
  const showsTests = !isSeen && (/^-(?!--)/mu.test(diff) || !hasShell);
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

interface Voting extends Pick<ExaminedWork, "tree" | "demands"> {
  readonly prober: Prober;
  /** The patch without its tests. */
  readonly code: Tree;
  /** The voter has seen what its calls give. */
  readonly isTold?: boolean;
}

/** The vote on a patch that stays as it is. An objection counts only if Quorum can reproduce it. */
export async function confirmVote(written: WrittenClaims, voting: Voting) {
  const { prober, code, isTold } = voting;
  const locate = locateCalls(prober, written);
  const [objections, remote, problems]: [Objection[], Claim[], string[]] = [[], [], []];
  const [decisions, accepted]: [Decision[], NonNullable<Vote["accepted"]>[number][]] = [[], []];
  // The loop below needs these one after another, so they all start now.
  await allEnded(
    written.claims.flatMap((one) => {
      const [call, trees] = [locate(one), one.kind === "fault" ? [code, voting.tree] : [code]];
      return call ? trees.map((tree) => prober.run(call, tree)) : [];
    }),
  );
  for (const one of written.claims) {
    const claim = await runClaim(one, locate(one), code, voting);
    const { kind, others, isRare } = one;
    if (kind === "fault") {
      const { objection, problem } = await confirmObjection(claim, one.should, voting, isTold);
      if (isRare && !objection.isRegression)
        remote.push(...(isShown(claim, prober) ? [claim] : []));
      else if (problem === null) objections.push(objection);
      else problems.push(`${unconfirmedText(claim)}\n  ${problem}`);
    } else if (kind === "asked" || kind === "harmless") accepted.push({ ...claim, kind });
    else if (!isShown(claim, prober)) continue;
    else if (kind === "remote") remote.push(claim);
    else if (kind === "decision" && others[0])
      decisions.push({ ...claim, others, isDisputed: false });
  }
  const more = { ...(decisions[0] && { decisions }), ...(accepted[0] && { accepted }) };
  return { vote: { kind: "vote", objections, remote, ...more } as const, problems };
}
