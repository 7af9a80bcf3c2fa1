// The summary that a local run prints when it ends, and the approvals that its units wait for.
import { shellWord } from "../languages/manifests.ts";
import { pictureBlocks } from "../features/application/report.ts";
import { partsText } from "../features/child-runs/report.ts";
import { contractsText } from "../features/contracts/report.ts";
import { overruleHint } from "../core/decisions/report.ts";
import { generatedText } from "../features/generated-files/report.ts";
import { copiedText } from "../features/third-party-files/report.ts";
import { rearrangementLines } from "../features/layout/report.ts";
import { packageNamesOf } from "../features/new-packages/report.ts";
import { awaitedPackages } from "../features/new-packages/run.ts";
import { projectText, workflowOf, workflowPath } from "../features/new-project/report.ts";
import { proofsText } from "../features/proofs/report.ts";
import { coverageText } from "../features/specification/report.ts";
import { withheldText } from "../features/withheld-patches/report.ts";
import type { Question } from "../core/brief/brief.ts";
import { shortSha, unreachable, type Sha } from "../core/kernel.ts";
import { awaitedChildDoubts, gatheredDoubts } from "../core/pull-request/doubts.ts";
import { needsPerson } from "../core/pull-request/gate.ts";
import { branchOf, verdictOf } from "../core/pull-request/record.ts";
import { flagMeanings } from "../core/pull-request/report.ts";
import { finalNumberOf, isFinalMerged } from "../core/pull-request/state.ts";
import { currentDeliveryOf } from "../core/run/delivery.ts";
import { branchStartOf, draftBranch, runBranch, type RunId } from "../core/run/names.ts";
import { allQuestions, questionOf } from "../core/run/question.ts";
import { awaitsProjectApproval, projectNames, type Run } from "../core/run/state.ts";
import { draftsOf, questionText, remedyOf } from "../core/report/blocked.ts";
import {
  blockingBudget,
  doubledBudgetText,
  interruptedCost,
  usageText,
} from "../core/report/budget.ts";
import { whyInapplicable } from "../core/report/command-replies.ts";
import { draftText, pushedText, undeliveredText } from "../core/report/delivery.ts";
import { protectedText } from "../core/report/diffs.ts";
import { doubtsText } from "../core/report/doubts.ts";
import { fullEvidence } from "../core/report/full-evidence.ts";
import { headlineOf, statusLine, waitsBelow } from "../core/report/headline.ts";
import { exact, fenced, flat, prose, visible } from "../core/report/markdown.ts";
import { inTerminal } from "../core/report/medium.ts";
import { capitalize, many } from "../core/report/numbers.ts";
import { evidenceName, reviewNotesText } from "../core/report/review-notes.ts";
import { unitWait } from "../core/report/waits.ts";

export interface LocalRunPlace {
  /** The user's checkout, and the bare repository that was worked on. */
  readonly repo: string;
  readonly git: string;
  readonly journal: string;
  /** What `QUORUM_SEED` must be for the same draws. */
  readonly seed: string;
  /** The run's folder, and whether `--keep` named it: then the same command resumes it. */
  readonly folder: string;
  readonly kept: boolean;
  /** The open question, which may be that of a child run. */
  readonly question?: Question | null;
  /** The reviews that are needed, including those of child runs. */
  readonly reviews?: readonly AwaitedReview[];
  /** The child runs that are not over, which have drafts of their own. */
  readonly children?: readonly Run[];
}

const unitsMax = 10;

/**
 * The outcome, the cause of any block, what Quorum did, and what the person can do
 * in this terminal. Text of models and repositories comes without control characters.
 */
export function endingText(run: Run, place: LocalRunPlace): string {
  const { folder } = place;
  const notes = [
    ...protectedText(run),
    ...reviewNotesText(run),
    ...rearrangementLines(run, inTerminal),
    ...withheldText(run),
    ...generatedText(run),
    ...copiedText(run),
    ...contractsText(run),
    ...proofsText(run),
    ...coverageText(run, folder),
    ...partsText(run),
  ];
  const reviews = place.reviews ?? awaitedReviewsOf(run, () => null);
  const isDone = run.phase.kind === "done";
  const state = localStateOf(run, reviews);
  const doubts = isDone ? "" : doubtsText(gatheredDoubts(run));
  const steps = [
    ...outcomeText(run, reviews),
    ...(doubts === "" ? [] : [`The merged units will need your review at the end:\n${doubts}`]),
    ...resultParagraphs(run, place),
    ...draftsOf(run).map(({ id, name }) => `Best draft of ${name}: ${draftFile(folder, id)}`),
    ...approvalParagraphs(run, place, reviews),
    ...nextSteps(run, place),
    ["Your checkout was not changed.", ...fetchParagraphs(run, place)].join(" "),
    ...(workflowOf(run) ? [`To add CI, commit ${workflowFile(folder)} as ${workflowPath}`] : []),
  ];
  // A run without a result has no evidence, so only its journal tells more.
  const hasEvidence = notes.length > 0;
  return [
    `Quorum: ${statusLine(run, state)}\n${usageText(run.spend)}${interruptedCost(run.spend)}`,
    ...(hasEvidence
      ? [joinNotes([...notes, `${evidenceName(run)}: ${evidenceFile(folder)}`])]
      : []),
    steps.join(state === "done" && !run.noChange ? "\n" : "\n\n"),
    replayText(place),
  ].join("\n\n");
}

/** Notes of one line follow each other without a blank line. */
const joinNotes = (notes: readonly string[]): string =>
  notes
    .map((note, i) => (i > 0 && `${notes[i - 1]}${note}`.includes("\n") ? `\n${note}` : note))
    .join("\n");

const replayText = ({ journal, seed }: LocalRunPlace): string =>
  `To replay the run: npm run quorum -- replay --journal ${shellWord(journal)}\n` +
  `To repeat it with the same seed: QUORUM_SEED=${shellWord(seed)} and the same command`;

export const evidenceFile = (folder: string): string => `${folder}/evidence.md`;

/**
 * All that the ending leaves out, as Markdown.
 * @param asInvoked writes Quorum's commands as the person calls them.
 */
export const evidenceDocument = (
  run: Run,
  place: LocalRunPlace,
  asInvoked: (text: string) => string,
): string =>
  [
    `# ${prose(run.started.issue.title)}`,
    ...pictureBlocks(run),
    fullEvidence(run, undefined, Infinity),
    `## The run\n\n${fenced(asInvoked(replayText(place)), Infinity)}\n`,
  ].join("\n\n");

type ResultPlace = Pick<LocalRunPlace, "repo" | "git" | "children">;

/** What a run that is interrupted leaves; empty before its first solution. */
export const interruptedText = (run: Run, place: ResultPlace): string =>
  [...resultParagraphs(run, place), ...fetchParagraphs(run, place)].join("\n\n");

/** Where the results are that have not passed the gate, and which evidence they have. */
function resultParagraphs(run: Run, { children = [] }: ResultPlace): readonly string[] {
  const undelivered = undeliveredText(run);
  return [
    ...[run, ...children].flatMap((one) => {
      const draft = currentDeliveryOf(one);
      return draft ? draftText(one, draft) : [];
    }),
    ...pushedUnits(run).flatMap((i) => pushedText(run, i, branchOf(run, i))),
    ...(undelivered === null ? [] : [sentence(undelivered, 900)]),
  ];
}

const pushedUnits = ({ active, units }: Run): readonly number[] =>
  active.filter((i) => units[i]?.branch).slice(0, unitsMax);

/** Where a local run writes a best answer that is on no branch. */
export const draftFile = (folder: string, unit: string): string => `${folder}/draft-${unit}.diff`;

/** Where a local run writes all changed calls. */
export const changesFile = (folder: string): string => `${folder}/changes.txt`;

/** Where a local run writes the CI workflow of a new project. */
export const workflowFile = (folder: string): string => `${folder}/test.yml`;

/** How to read a change in the copy that a local run works on. */
export const diffHint = ({ range }: AwaitedReview, git: string): string =>
  `To read the change: git -C ${shellWord(git)} diff ${range}`;

const keepFlag = ({ kept, folder }: LocalRunPlace): string =>
  kept ? "" : ` --keep ${shellWord(folder)}`;

function approvalParagraphs(
  run: Run,
  place: LocalRunPlace,
  reviews: readonly AwaitedReview[],
): readonly string[] {
  const again = `run the same command with${keepFlag(place)}`;
  if (awaitsProjectApproval(run)) {
    return [
      projectText(run),
      `To approve: ${again} --approve ${projectNames(run).join()}\n` +
        `For another brief: ${again} --reject 'your reason'`,
    ];
  }
  return reviews.map(
    (one) => `${one.text}\n${diffHint(one, place.git)}\nTo approve: ${again} --approve ${one.name}`,
  );
}

function nextSteps(run: Run, place: LocalRunPlace): readonly string[] {
  const keep = keepFlag(place);
  if (run.phase.kind === "done") return overruleHint(run, keep);
  const question = place.question ?? questionOf(run)?.question;
  if (question) {
    const letter = question.options.length > 0 ? " --choose A (or another letter), or" : "";
    return [
      questionText(question),
      `To answer: run the same command with${keep}${letter} --choose 'your own words'`,
      ...allQuestions(run)
        .slice(1, unitsMax)
        .map((one) => `${questionText(one.question)}\nTo answer it: --choose '${one.id} ANSWER'`),
    ];
  }
  const names = packageNamesOf(awaitedPackages(run));
  if (names.length > 0) {
    return [
      "A model chose each name, so check it in the registry. Then run the same command " +
        `with${keep} --approve ${names.join()} or --reject ${names[0]}`,
    ];
  }
  if (run.phase.kind === "failed") return [whatNext(run, place)];
  const limit = blockingBudget(run);
  if (limit) {
    const flags = `${keep} --budget ${shellWord(doubledBudgetText(run, limit))}`;
    return [
      `Finished work is kept. To continue with a higher total: run the same command with${flags}`,
    ];
  }
  if (whyInapplicable(run, "retried") !== null) return [];
  return [
    whatNext(run, place),
    `To retry in this run: run the same command${keep && ` with${keep}`}`,
  ];
}

/** Ends with one full stop, whether the text has one or not. */
const sentence = (text: string, max: number): string => `${flat(text, max).replace(/\.$/, "")}.`;

/**
 * The outcome, or one paragraph for each cause that blocks the run.
 * @param reviews their units are left out, because the request for each gives its cause.
 */
export function outcomeText(run: Run, reviews: readonly AwaitedReview[] = []): readonly string[] {
  const { phase } = run;
  switch (phase.kind) {
    case "done":
      if (run.noChange)
        return [`${capitalize(headlineOf(run).doing)}.`, visible(run.noChange.reply)];
      if (reviews.length > 0) return [`The change is on the branch ${resultBranchOf(run)}.`];
      return [`The change is verified and ready to merge from the branch ${resultBranchOf(run)}.`];
    case "failed":
      return [`The run failed: ${sentence(phase.because, 1200)}`];
    case "blocked":
      return [`The run is blocked: ${sentence(phase.cause, 900)}`];
    case "stopped":
      return [`The run is stopped: ${sentence(phase.cause, 900)}`];
    case "units": {
      const others = run.active.filter(
        (i) => !reviews.some(({ name }) => name === run.plan.units[i]?.id),
      );
      const still = others.slice(0, unitsMax).map((i) => unitParagraph(run, i));
      const left = others.length - still.length;
      return left > 0 ? [...still, `… and ${many(left, "more unit")}.`] : still;
    }
    case "approval":
    case "waiting":
    case "briefing":
    case "checking":
    case "closing":
    case "review":
      return [`${capitalize(headlineOf(run).doing)}.`];
    default:
      return unreachable(phase);
  }
}

function unitParagraph(run: Run, i: number): string {
  const unit = run.plan.units[i];
  const name = `${unit?.id ?? ""} “${flat(unit?.title ?? "", 80)}”`;
  const below = (waitsBelow(run, i) ?? []).map(({ because }) => `  ${sentence(because, 500)}`);
  return [`${name} ${sentence(unitWait(run, i).words, 900)}`, ...below].join("\n");
}

/** What Quorum did about it, and what helps. */
function whatNext(run: Run, place: LocalRunPlace): string {
  const { merged, spend } = run;
  const kept = merged === 0 ? "merged nothing" : `kept ${many(merged, "merged unit")}`;
  const again = place.kept
    ? "then run the same command with a new folder for --keep: it starts from your last commit."
    : "then run the same command again: it starts over from your last commit.";
  if (run.phase.kind === "failed" && run.baseTests.kind === "unusable") {
    const found = run.baseTests.wasAnswersOnly
      ? "found that the issue needs a change"
      : run.baseTests.withoutCode
        ? "found no program to start"
        : "began while the tests ran";
    const paid =
      spend.calls === run.features.setupAgent?.spend?.calls
        ? "paid only for the setup agent"
        : found;
    const calls = spend.calls === 0 ? "made no model calls" : paid;
    return `Quorum ${calls} and ${kept}. Fix the cause, ${again}`;
  }
  if (run.phase.kind === "failed") {
    return `Quorum ${kept}. This is a bug in Quorum: please report it with the replay output.`;
  }
  if (run.phase.kind === "blocked" && run.phase.isBug)
    return "All work so far is kept. Please report the bug. A later version can resume this run.";
  const blocked = run.phase.kind === "units" ? run.active : [];
  const remedies = new Set(blocked.flatMap((i) => remedyOf(run, i) ?? []));
  const anew = `If you change the issue or the settings, ${again}`;
  if (remedies.size > 0) return `Quorum ${kept}. ${[...remedies].join(" ")}\n${anew}`;
  return `Quorum ${kept} and stopped. Fix the cause, ${place.kept ? "then retry." : again}`;
}

/**
 * The commands that fetch the result. A refspec with a star must name whole refs, or git silently
 * fetches nothing.
 */
function fetchParagraphs(run: Run, { repo, git, children = [] }: ResultPlace): readonly string[] {
  const drafts = [run, ...children]
    .filter(currentDeliveryOf)
    .map((one) => draftBranch(one.started));
  // The run's draft has its merged units too.
  const merged = run.merged > 0 && !currentDeliveryOf(run) ? [resultBranchOf(run)] : [];
  const branches = [...merged, ...drafts, ...pushedUnits(run).map((i) => branchOf(run, i))];
  if (branches.length === 0 && !run.active.some((i) => run.units[i]?.child)) return [];
  const all = `refs/heads/${branchStartOf(run.started.config)}*`;
  const intoBase = run.started.config.merge.into === "base" && run.merged > 0;
  const base = intoBase ? ` ${run.branch.name}:${resultBranchOf(run)}` : "";
  const commands = [
    `fetch ${shellWord(git)} '${all}:${all}'${base}`,
    ...branches.map((branch) => `diff HEAD...${branch}`),
    ...branches.map((branch) => `merge ${branch}`),
  ];
  const lines = commands.map((command) => `  git -C ${shellWord(repo)} ${command}`);
  return [["To fetch the changes:", ...lines].join("\n")];
}

/** The branch that holds the run's work once it is fetched. */
const resultBranchOf = (run: Run): string => runBranch(run.started);

export interface AwaitedReview {
  /** `u3`, or `u3.u2` for a unit of the child run of u3. */
  readonly name: string;
  readonly pull: number;
  readonly head: Sha;
  /** The commit that it is built on. */
  readonly onto: Sha;
  /** The commits to compare, for `git diff`. */
  readonly range: string;
  /** The unit and every reason why it needs a person. */
  readonly text: string;
  /** Stays the same only if Quorum rebases the same elected edits, and the reasons stay too. */
  readonly subject: string;
}

/** What `--approve` takes for the review of a finished run. */
export const finalReviewName = "all";

/** One review covers all gathered doubts. If they are about one unit, it goes by that name. */
function finalReviewOf(run: Run): readonly AwaitedReview[] {
  const { started, branch } = run;
  const pull = finalNumberOf(run);
  const doubts = gatheredDoubts(run);
  if (!doubts[0] || !pull || isFinalMerged(run) || branch.head === null) return [];
  const name = doubts.length === 1 ? doubts[0].unit : finalReviewName;
  const range = `${shortSha(started.base.head)}..${shortSha(branch.head)}`;
  const text = `Before you merge it, the change needs your review:\n${doubtsText(doubts)}`;
  return [
    { name, pull, head: branch.head, onto: started.base.head, range, text, subject: branch.head },
  ];
}

/** The approving reviews that a local run, its units and those of its child runs need. */
export function awaitedReviewsOf(
  run: Run,
  read: (id: RunId) => Run | null,
  prefix = "",
): readonly AwaitedReview[] {
  if (run.phase.kind === "done" && !run.started.parent) return finalReviewOf(run);
  if (run.phase.kind !== "units") return [];
  return run.active.flatMap((i) => {
    const [unit, state] = [run.plan.units[i], run.units[i]];
    if (!unit || !state) return [];
    const { phase, pull, attempt, manual } = state;
    const name = prefix + unit.id;
    const child = phase.kind === "child" && state.child?.run ? read(state.child.run) : null;
    if (child) return awaitedReviewsOf(child, read, `${name}.`);
    if (phase.kind !== "elected" || phase.push === null || pull === null) return [];
    const reasons = verdictOf(run, i)
      .conditions.filter(needsPerson)
      .map(({ detail }) => detail);
    if (reasons.length === 0 || unitWait(run, i).on !== "person") return [];
    const { head, onto } = phase.push;
    const text = [
      `${name} “${flat(unit.title, 80)}”: ${flat(reasons.join("; "), 4000)}`,
      ...flagMeanings([...(phase.won?.flags ?? []), ...(manual?.flags ?? [])], state, exact),
      ...[doubtsText(awaitedChildDoubts(run, i))].filter(Boolean),
    ].join("\n");
    const subject = JSON.stringify([
      pull,
      attempt,
      manual ? head : (phase.won?.key ?? head),
      reasons,
    ]);
    return [
      { name, pull, head, onto, range: `${shortSha(onto)}..${shortSha(head)}`, text, subject },
    ];
  });
}

/** A local run has no final gate, so one that is done may still wait for its review. */
export const localStateOf = (run: Run, reviews: readonly AwaitedReview[]) =>
  run.phase.kind === "done" && reviews.length > 0 ? "needs a person" : headlineOf(run).state;
