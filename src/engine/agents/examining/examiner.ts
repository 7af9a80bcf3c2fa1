// The review by an examiner or a voter: it takes one version and corrects it. Its answer is tried,
// and then Quorum confirms what it claims.
import { letterOf } from "../../../core/brief/brief.ts";
import {
  beginsRevision,
  isVote,
  lintWarning,
  numberedFindings,
  type Review,
  type Solution,
} from "../../../core/election/election.ts";
import { claimKey, claimLine, type Examination } from "../../../core/election/examination.ts";
import { blockingIn } from "../../../core/election/findings.ts";
import { assert } from "../../../core/kernel.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import {
  examinationTexts,
  isSmallFix,
  readClaims,
  readLifted,
  usesProgram,
  type WrittenClaim,
  type WrittenClaims,
} from "../../../core/prompts/examine.ts";
import { readLimitations } from "../../../core/prompts/limitations.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { accountText } from "../../../core/summary/prompts.ts";
import { joinWithheld } from "../../../features/withheld-patches/model.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { AgentAssignment } from "../assignment.ts";
import { untriedFlag } from "../patching.ts";
import type { ReviewChecks } from "../solving/code.ts";
import { confirmClaims, prepareProbes } from "./confirm-claims.ts";
import { knownDecisions } from "./confirm-decisions.ts";
import { refuseMalformed, type CheckedAnswer, type ToolResult } from "../conversation.ts";
import type { ExaminedWork, ReviewSession } from "./examined-work.ts";
import { openMarks, type Marks } from "./marks.ts";
import { testFilesText } from "./version-diffs.ts";
import type { AgentDraft } from "../workspace.ts";

/** The draft of one version, and how its edits are tried: by a run, or by a check. */
type OpenTry = (
  version: Solution,
  index: number,
  checks: ReviewChecks,
) => AgentAssignment | Promise<AgentAssignment>;

/** One version, with the examiner's edits of it. */
interface Candidate extends AgentAssignment {
  readonly version: Solution;
  readonly draft: AgentDraft;
}

function candidateOf(version: Solution, { draft, ...assignment }: AgentAssignment): Candidate {
  assert(draft !== undefined, "a correction has a draft");
  return { ...assignment, draft, version };
}

/** What is saved with the conversation. */
interface Progress {
  /** The index of the version in the workspace. */
  taken: number;
  written: WrittenClaims;
  /** The sentences of the claims that Quorum has confirmed. */
  confirmed?: readonly string[];
  /** It has heard what Quorum could not confirm, which it does only once. */
  isTold: boolean;
  /** It has heard the part that needs no test, before its answer was tried. */
  isToldEarly?: true;
  /** It was sent back for the linter's complaints alone, before its answer was tried. */
  hasHeardLinter?: true;
}

export async function openExaminer(
  session: ReviewSession,
  openTry: OpenTry,
): Promise<AgentAssignment> {
  const { task, prober } = session;
  const progress: Progress = { taken: 0, written: { setup: [], claims: [] }, isTold: false };
  const marks = openMarks(prober);
  let hasAnotherTurn = false;
  const checks: ReviewChecks = {
    prepare: (patch) =>
      prepareProbes({ taken: current().version, patch, written: progress.written }, session),
    refuseEarly: async (patch) =>
      hasAnotherTurn ? refuseEarly(patch, current().version, { progress, marks }, session) : null,
  };
  const all = await Promise.all(
    task.versions.map(async (one, i) => candidateOf(one, await openTry(one, i, checks))),
  );
  function current(): Candidate {
    const candidate = all[progress.taken];
    assert(candidate !== undefined, "an examiner has no version");
    return candidate;
  }
  function take(text: string): ToolResult {
    const letters = all.map((_, i) => letterOf(i));
    const index = letters.indexOf(/\b[a-z]\b/iu.exec(text)?.[0].toUpperCase() ?? "");
    if (index < 0) return { text: `The versions are ${letters.join(", ")}.`, hasFailed: true };
    progress.taken = index;
    return { text: `Your workspace is version ${letterOf(index)}.`, hasFailed: false };
  }
  const probe = (text: string) => prober.probe(text, treesOf(task, current(), session));
  const scene = (text: string) => prober.scene(text, treesOf(task, current(), session));
  const drafts = all.flatMap(({ memory = {} }, i) =>
    Object.entries(memory).map(([name, part]) => [`${name} ${i}`, part] as const),
  );
  return {
    task: current().task,
    asked: current().asked,
    effort: 1,
    draft: switchingDraft(session.tree, () => current().draft),
    tree: () => current().draft.tree(),
    memory: { ...Object.fromEntries(drafts), progress, probes: prober.memory, marks: marks.memory },
    tools: {
      ...(prober.harness && { probe }),
      ...(prober.hasScenes && { scene }),
      ...(prober.harness && !beginsRevision(task) && { mark: marks.mark }),
      ...(all.length > 1 && { take }),
    },
    finish: (answer) => marks.handOver(current().finish?.(answer) ?? answer),
    async check(reply) {
      const read = readClaims(reply.body);
      for (const { kind, says, call } of read.claims)
        if (kind === "mark" && !call) marks.mark(says);
      const taken = read.take === null || all.length === 1 ? null : take(read.take);
      if (taken?.hasFailed) return refuseMalformed(taken.text);
      const isInForm = read.take !== null || read.kinds.length > 0 || formLine.test(reply.body);
      if (!isInForm && reply.mode === null && current().draft.edits().length === 0) {
        return refuseMalformed("The reply has no line of the form, not even `summary:`.");
      }
      const lifted = [...(progress.written.lifted ?? []), ...liftedClaims(reply.body, session)];
      progress.written = { ...mergeClaims(progress, read), lifted };
      hasAnotherTurn = reply.hasAnotherTurn === true;
      const checked = await current().check({ ...reply, body: read.rest });
      return withExamination(checked, current().version, { progress, marks }, session);
    },
  };
}

const knownSurprises = ({ task, shown }: Pick<ReviewSession, "task" | "shown">) =>
  (task.versions[0]?.examination ?? shown?.examined)?.surprises ?? [];

/** A finding is named by its number, and anything without a call also by its sentence. */
function liftedClaims(body: string, session: Pick<ReviewSession, "task" | "shown">) {
  const { task, shown } = session;
  const known = [
    ...knownSurprises(session),
    ...numberedFindings(task),
    ...blockingIn(shown?.examined),
  ];
  const unrun = known.flatMap(({ says, call }) => (call ? [] : says));
  const { limitations: kept } = readLimitations(body, unrun);
  const numbered = readLifted(body, task);
  return [...unrun.filter((says) => !kept.includes(says)), ...numbered.map(claimKey)];
}

/** A new setup may repair earlier calls, but must not change the helpers of those that ran. */
function mergeClaims(
  { written, confirmed = [] }: Progress,
  read: ReturnType<typeof readClaims>,
): WrittenClaims {
  const isAmong = (claims: readonly WrittenClaim[], { says, call }: WrittenClaim): boolean =>
    claims.some((one) => one.says === says || (call !== "" && one.call === call));
  const stays = (one: WrittenClaim): boolean =>
    ["fault", "old"].includes(one.kind) &&
    confirmed.includes(one.says) &&
    !isAmong(read.claims, one);
  // An agent is told that it may list a regression again, with the words that demand it.
  const surprises = read.claims.filter(({ kind }) => kind === "surprise");
  const kept = written.claims.filter((one) =>
    read.kinds.includes(one.kind) ? stays(one) : !isAmong(surprises, one),
  );
  if (read.setup.length === 0) return { ...written, claims: [...kept, ...read.claims] };
  const earlier = kept.map(({ setup = written.setup, ...claim }) =>
    confirmed.includes(claim.says) ? { ...claim, setup } : claim,
  );
  return { setup: read.setup, claims: [...earlier, ...read.claims] };
}

const formLine =
  /^[-* ]{0,4}(?:summary\b|limitations?\b|lifted:|setup:|outdated:|COMMENT \d|@@ )/imu;

/** What an examiner is told besides the issue and the diffs of the code. */
export function aboutVersions(
  session: ExaminedWork & Pick<ReviewSession, "task">,
  onlyChecks = false,
): readonly Section[] {
  const { task, hasShell } = session;
  const about = task.versions.flatMap((version, i): Section[] => {
    const { suite, flags, flagged = [], docs } = version;
    const lines = [
      // A voter gets the limitations apart, and the decisions in place of choices.
      accountText(isVote(task) ? { ...version, choices: [], limitations: [] } : version),
      suite && `tests: ${testFilesText(version)}`,
      flags.length > 0 && `red flags that a person would have to approve: ${flags.join(", ")}`,
      ...flagged.flatMap(({ id, path, text }) =>
        flags.includes(id) ? `  ${id} in ${path}: ${text}` : [],
      ),
      version.withheld && `edits that a maintainer is asked to make:\n${version.withheld}`,
      version.warned.includes(lintWarning) && "The linter has complaints.",
      ...(docs?.lacks ?? []).map((part) => `lacks documentation: ${part}`),
      ...(docs?.wrong ?? []),
    ];
    return [
      [`about ${letterOf(i)}`, lines.filter(Boolean).join("\n")],
      [`tests of ${letterOf(i)}`, suite?.diff ?? ""],
    ];
  });
  // A voter who has read why a result was chosen excuses a task that fails because of it.
  const isBlind = hasShell && usesProgram(task) && !onlyChecks;
  const overruled = session.shown?.answers?.map(({ decision }) => decision) ?? [];
  const decisions = (isBlind ? [] : knownDecisions(session))
    .map(
      (one) => (overruled.includes(one.says) ? "Overruled by a maintainer: " : "") + claimLine(one),
    )
    .join("\n");
  return [
    ...about,
    [
      isVote(task)
        ? "changes for today's callers that are called unavoidable; try to avoid those that matter"
        : "surprises that are listed already",
      knownSurprises(session).map(claimLine).join("\n"),
    ],
    ["decisions that are listed already", decisions],
  ];
}

/** One workspace serves all versions, and starts from the build of today's code. */
const switchingDraft = (first: Tree, current: () => AgentDraft): AgentDraft => ({
  first,
  memory: {},
  installsFrom: () => current().first,
  tree: () => current().tree(),
  edits: () => current().edits(),
  solution: (issue, planned) => current().solution(issue, planned),
  clear: () => current().clear(),
  dropForbidden: () => current().dropForbidden(),
  adopt: (changes) => current().adopt(changes),
  apply: (edits) => current().apply(edits),
  applyText: (text) => current().applyText(text),
  protectedPaths: () => current().protectedPaths(),
  withheld: (isWanted) => current().withheld(isWanted),
  toolUses: () => current().toolUses(),
  failuresSeen: () => current().failuresSeen(),
  noteFailures: (count) => current().noteFailures(count),
});

/** Versions are probed without their tests, so that later runs find these results and builds. */
function treesOf({ versions }: Review, { draft, version }: Candidate, { tree }: ExaminedWork) {
  const code = changesBetween(tree, draft.tree()).filter(({ path }) => !isTestPath(path, tree));
  return [
    ...versions.map((one, i) => ({
      name: letterOf(i),
      tree: treeAfterEdits(tree, one.edits),
      isOwn: one === version,
    })),
    ...(draft.edits().length > 0
      ? [{ name: "yours", tree: withChanges(tree, code), isOwn: true }]
      : []),
  ];
}

interface Notes {
  readonly progress: Progress;
  readonly marks: Marks;
}

const confirmedIn = ({ findings, decisions, surprises = [], tasks = [] }: Examination) =>
  [...findings, ...decisions, ...surprises, ...tasks].map(({ says }) => says);

/** Tells the agent what is wrong with its claims, so that it does not first wait for tests. */
async function refuseEarly(
  patch: Solution,
  taken: Solution,
  { progress, marks }: Notes,
  session: ReviewSession,
): Promise<CheckedAnswer | null> {
  if (progress.isTold || progress.isToldEarly) return null;
  const submission = { taken, patch, written: progress.written };
  const withoutTests = { ...session, runTests: null };
  const { examination, problems } = await confirmClaims(submission, withoutTests, marks);
  if (problems.length === 0) return refuseForLinter(patch, progress);
  progress.confirmed = confirmedIn(examination);
  progress.isToldEarly = true;
  return {
    answer: { ...spoilSample(untriedFlag, "its claims were not confirmed"), draft: patch.diff },
    feedback: { problem: problems.join("\n"), next: examinationTexts.nextExamination },
  };
}

/** Whoever has run the linter adds its complaints. */
function refuseForLinter(patch: Solution, progress: Progress): CheckedAnswer | null {
  const hasComplaints = [patch, patch.suite].some((one) => one?.warned.includes(lintWarning));
  if (!hasComplaints || progress.hasHeardLinter) return null;
  progress.hasHeardLinter = true;
  return { answer: { ...spoilSample(untriedFlag, "the linter complains"), draft: patch.diff } };
}

async function withExamination(
  checked: CheckedAnswer,
  taken: Solution,
  { progress, marks }: Notes,
  session: ReviewSession,
): Promise<CheckedAnswer> {
  const { answer: patch, feedback } = checked;
  if (patch.kind !== "code") {
    const { written, confirmed = [] } = progress;
    marks.memory.untried = written.claims
      .filter(({ kind, says }) => kind === "fault" && !confirmed.includes(says))
      .map(({ says }) => says);
    return checked;
  }
  const submission = { taken, patch, written: progress.written };
  const { examination, ...found } = await confirmClaims(submission, session, marks);
  const problems = [...(progress.isToldEarly ? [] : found.problems), ...found.missingTest];
  progress.confirmed = confirmedIn(examination);
  const { notes } = taken;
  const withheld = joinWithheld(taken.withheld, patch.withheld);
  const { task, hasShell, prober } = session;
  const isDeep = hasShell && !isSmallFix(task);
  const depth = isDeep && task.purpose === "compare" && prober.harness && ({ isDeep } as const);
  const answer = {
    ...patch,
    ...(withheld && { withheld }),
    ...(notes && { notes }),
    examination: { ...examination, ...depth },
  };
  if (problems.length === 0 || progress.isTold) return { ...checked, answer };
  progress.isTold = true;
  const problem = [feedback?.problem ?? [], problems].flat().join("\n");
  return { answer, feedback: { problem, next: examinationTexts.nextExamination } };
}
