// What a person needs to unblock a run: the question that decides, the best drafts, and a remedy
// for red CI. A draft here is always the diff of a best answer. The pull request that a halted run
// opens with such diffs is its delivery (`run/delivery.ts`).
import { fixablePulls } from "../review-comments/run/rounds.ts";
import { letterOf, setupHeading, type OpenQuestion, type Question } from "../brief/brief.ts";
import { isAmendment, isSingle, problemOf, type FinalProblem } from "../pull-request/state.ts";
import { heldBackResults, undeliveredEarlyAnswer } from "../run/delivery.ts";
import { allQuestions } from "../run/question.ts";
import type { Evidence } from "../run/result-evidence.ts";
import type { Run } from "../run/state.ts";
import { clipText } from "../text/clip.ts";
import { unpushedPlace } from "./diffs.ts";
import { code, exact, fenced, fitLines, flat, folded, neutral, prose } from "./markdown.ts";
import { withheldFlag } from "../election/solutions.ts";

const setupCharsMax = 800;

/** How a question is answered on GitHub. */
export const chooseAsk = ({ options }: Question): string =>
  options.length === 0
    ? "Comment `/quorum choose` followed by your answer."
    : "Comment `/quorum choose` with a letter, as in `/quorum choose A`, or with your own words.";

/** What is wrong with a letter that names no option, and what would do. */
export function noSuchOptionText({ options }: Question): string {
  if (options.length === 0) return "the question has no options; answer in your own words";
  const letters = options.map((_, i) => letterOf(i)).join(", ");
  return `there is no such option; answer with ${letters} or your own words`;
}

/** The open questions of the run and its descendants, each as a block of Markdown. */
export function questionMarkdown(run: Run): readonly string[] {
  const open = allQuestions(run);
  const needsIds = open.length > 1 || open[0]?.issue !== run.started.issue.number;
  const [first, ...others] = open.map((one) => questionBlock(run, one, needsIds));
  if (first === undefined) return [];
  return [first, ...fitLines(others, 4000, () => "More questions follow once these are answered.")];
}

/** @param needsIds whether to add the command with the question's id. */
export function questionBlock(run: Run, open: OpenQuestion, needsIds: boolean): string {
  const { id, issue, unit, question } = open;
  const { text, options, setup } = question;
  const own = unit === null || isSingle(run) ? "" : neutral(run.plan.units[unit]?.id ?? "", 12);
  const about = issue === run.started.issue.number ? own : `#${issue}`;
  const lines = options.map((one, i) => `- **${letterOf(i)}** ${optionMarkdown(one)}`);
  return [
    `**Question${about && ` about ${about}`}:** ${prose(text, 800)}`,
    ...(setup ? [setupHeading, fenced(setup.join("\n"), setupCharsMax)] : []),
    ...fitLines(lines, 3000),
    ...(needsIds ? [`\nComment ${code(`/quorum choose ${id}`, 60)} followed by your answer.`] : []),
  ].join("\n");
}

/**
 * An option that is a call's result is code: two may differ in white space alone. Only journals of
 * formats 2 and 3 have such options. Their count of agents stays in the text, because a person's
 * choice quotes the whole option.
 */
function optionMarkdown(text: string): string {
  const votes = / \((?:as today; )?\d+ of \d+ agents\)$/u.exec(text);
  return votes ? `${code(text.slice(0, votes.index), 300)}${votes[0]}` : prose(text, 400);
}

/** A question with its options for a terminal. */
export function questionText({ text, options, setup }: Question): string {
  const statements = clipText(setup?.join("\n") ?? "", setupCharsMax).split("\n");
  return [
    `Question: ${flat(text, 1200)}`,
    ...(setup ? [setupHeading, ...statements.map((line) => `    ${exact(line)}`)] : []),
    ...options.map((one, i) => `  ${letterOf(i)}  ${exact(one)}`),
  ].join("\n");
}

/** Whether a pull request has the unit's best result: the run's delivery, or the unit's own. */
function isDelivered({ delivery, units }: Run, i: number): boolean {
  if (delivery?.standing === "open" && delivery.parts.some(({ unit }) => unit === i)) return true;
  return typeof units[i]?.pull === "number";
}

/** The flag that refused the draft of a blocked unit. No branch has what a flag refuses. */
function refusalOf({ units }: Run, i: number): string | undefined {
  const phase = units[i]?.phase;
  return phase?.kind === "blocked" && phase.draft ? phase.refusedBy : undefined;
}

/** A draft that is on no branch, with the words that introduce it. */
interface LabelledDraft {
  /** Names its file. */
  readonly id: string;
  /** What it solves. */
  readonly name: string;
  readonly standing: string;
  readonly diff: string;
}

/** The draft that a unit was blocked with, or else one from its unfinished election. */
function draftOfUnit(run: Run, i: number): string | null {
  const own = run.units[i]?.phase;
  if (own?.kind === "blocked" && own.draft) return own.draft;
  // A unit that its budget blocks keeps its election in `paused`.
  const phase = own?.kind === "blocked" ? own.paused?.phase : own;
  // A result that may be pushed reaches people through the delivery instead.
  const isHeldBack =
    phase?.kind === "voting" && heldBackResults(run).some(({ unit }) => unit === i);
  if (!isHeldBack) return null;
  const failedTries = phase.election.samples
    .toSorted((a, b) => a.n - b.n)
    .flatMap(({ answer }) => (answer.kind === "spoiled" && answer.lastTry && answer.draft) || []);
  return failedTries[0] ?? null;
}

/** The best answer of each halted unit whose result is on no branch, or else of the whole issue. */
export function draftsOf(run: Run): readonly LabelledDraft[] {
  const ofUnits = run.active.flatMap((i) => {
    const diff = isDelivered(run, i) && !refusalOf(run, i) ? null : draftOfUnit(run, i);
    const id = run.plan.units[i]?.id ?? "";
    return diff ? [{ id, name: id, standing: "not elected", diff }] : [];
  });
  const early = ofUnits.length === 0 ? undeliveredEarlyAnswer(run) : null;
  if (early === null) return ofUnits;
  const standing = early.solution ? "not tested" : "not tested; a red flag or a limit refuses it";
  return [{ id: "issue", name: "the issue", standing, diff: early.diff }];
}

/**
 * The drafts as folded blocks.
 * @param charsMax for each draft where the run has their addresses, and otherwise for all.
 */
export function draftFolds(run: Run, charsMax: number): readonly string[] {
  const drafts = draftsOf(run);
  const share = run.shown ? charsMax : Math.floor((charsMax * 0.9) / Math.min(drafts.length, 3));
  const folds = drafts.map(({ id, name, standing, diff }) => {
    const url = run.shown?.unpushed?.get(id)?.url;
    const rest = url ? `Not all is shown here. Read it ${unpushedPlace(url)}.\n\n` : "";
    const title = `Best draft of ${neutral(name, 12)} (${standing})`;
    return folded(title, rest + fenced(diff, url ? Math.min(share, 6000) : share, "diff"));
  });
  const rest = (left: number) => `Drafts that do not fit here: ${left}.`;
  return run.shown ? folds : fitLines(folds, charsMax, rest);
}

/**
 * What can help a blocked unit, by how far its best result has come. Each is a sentence that the
 * words for a retry may follow. Null where the cause lies outside the answers.
 */
export function remedyOf(run: Run, i: number): string | null {
  const state = run.units[i];
  if (state?.phase.kind !== "blocked" || state.phase.paused) return null;
  if (state.phase.isCiLate) return "Find out on its pull request why the checks do not finish.";
  const flag = refusalOf(run, i);
  if (flag === withheldFlag)
    return "Its best draft is the whole change, untested. If you agree, apply it with `git apply`.";
  if (flag !== undefined)
    return (
      `The red flag ${code(flag)} refused its best draft, so no test ran on that. If the flag is ` +
      "wrong about it, apply the draft with `git apply`. Otherwise say in the issue what to do."
    );
  const evidence = state.best?.evidence ?? (state.phase.draft === null ? null : "unknown");
  // The remedy for an elected result is about the winner. All others send the person to a delivered
  // draft, and there is none for a unit that has a pull request or changes the final one.
  if (evidence === "elected") return remedies.elected;
  if (state.pull !== null || isAmendment(run, i)) return null;
  return evidence && remedies[evidence];
}

const remedies: Readonly<Record<Evidence | "unknown", string | null>> = {
  verified: null,
  elected:
    "The sandbox could not judge the winner, so run your tests on it yourself. If they need " +
    "more time, raise `limits.testSeconds` for a new run.",
  tried:
    "A solution exists, but the agents could not confirm it. Review it, and use it if it is right.",
  refuted: "If the failure is real, fix it in the draft. If it is not, use the draft as it is.",
  refused:
    "Every answer failed a check, and the check itself may be wrong, so run your tests on the " +
    "draft. If they pass, use it, and correct `test:` or `setup:` for later runs.",
  untried: null,
  unknown:
    "Compare the cause with its best draft. If a red flag or a check is wrong about it, " +
    "apply the draft yourself.",
};

// Why a unit is blocked, and what helps where CI or the final pull request is the cause.

/**
 * Smooths a cause for people. Journals store causes and agents read them, so they are reworded only
 * here. Each step names the function whose words it matches: change the two together.
 */
export const readableCause = (cause: string): string =>
  cause
    // `blockUnsolved` continues its sentence with one that begins with a capital.
    .replace(/(?<=answers failed because )The(?:re)? /u, (word) => word.toLowerCase())
    // `handleRedFinalCi` lists the failed checks, which the lines below it name again.
    .replace(/(?<=CI is red on #\d+ at \w+: ).*\n/u, "")
    // `failedCheckText` writes "lint: failure ...", which becomes "lint failed: ...".
    .replace(/(?<=\S): failure (?=\S)/gu, " failed: ");

/** A blocked unit's words and ask; null where the usual ones say enough. */
export function ciBlockOf(run: Run, i: number, cause: string) {
  const problem = problemOf(run);
  if (problem && isAmendment(run, i)) {
    return {
      words:
        `is blocked: ${problem.because}, ` +
        `and the agents found no fix (${readableCause(cause)})`,
      ask:
        `${problemRemedy(run, problem.kind)}; Quorum then continues by itself. ` +
        "Or say what to change with `/quorum fix`.",
    };
  }
  const phase = run.units[i]?.phase;
  const isRed = phase?.kind === "blocked" && phase.failedInCi;
  if (!isRed || !fixablePulls(run).some((pull) => pull === run.units[i]?.pull)) return null;
  return {
    words: `is blocked: ${readableCause(cause)}`,
    ask:
      "If the change is at fault, say how with `/quorum fix`. " +
      "Otherwise comment `/quorum retry` when CI works again.",
  };
}

/** What a person can do about a fault of the pull request, without a full stop. */
export function problemRemedy({ branch, started }: Run, kind: FinalProblem["kind"]): string {
  const own = code(branch.name, 120);
  return {
    ci: `Push a fix to ${own} or run CI again`,
    sandbox: `Push a fix to ${own}`,
    base: `Merge ${code(started.base.branch, 120)} into ${own}`,
  }[kind];
}
