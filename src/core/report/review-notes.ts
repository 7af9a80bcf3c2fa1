// What a maintainer must know and decide before a merge, in sentences. The pull request and the
// terminal show these notes; the calls behind them are in `full-evidence.ts`.
import { decisionsSection } from "../../features/decisions/report.ts";
import { listedDecisions } from "../../features/decisions/run/listed.ts";
import { commitsSection } from "../../features/editor/report.ts";
import { limitationsIn, overviewText, summaryText } from "../../features/summary/report.ts";
import { stopsWorking } from "../comparison/given-probe.ts";
import { callKey, explainsItself } from "../comparison/pasteable-calls.ts";
import { isWorkingResult, reportsError } from "../comparison/script-output.ts";
import type { ChangedRow, Claim, Fault, Surprise } from "../election/examination.ts";
import { smallFixLinesMax } from "../election/revision.ts";
import { isFollowUp } from "../run/unit/revision.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { distinctSentences, isToldIn, repeatsEarlier } from "../text/sentences.ts";
import {
  isNewCodeRow,
  objectionTo,
  overviewOf,
  pickVariedRows,
  type Overview,
} from "./behaviour-changes.ts";
import {
  bulletList,
  callSentence,
  countUnfoldedWords,
  inTerminal,
  listSection,
  sentenceIn,
  statesResult,
  unfoldedPart,
  type Medium,
} from "./medium.ts";
import { capitalize, many } from "./numbers.ts";
import { testedSentences, untestedSentences, winnersIn } from "./tested.ts";

/** What examiners and voters found in unit `i`, or in the whole run. */
export function examinedIn(run: Run, i?: number) {
  const all = winnersIn(run, i).flatMap((won) => won.examined ?? []);
  return {
    decisions: listedDecisions(run, i),
    surprises: surprisesIn(run, i),
    faults: all.flatMap((one) => one.faults),
    remote: all.flatMap((one) => one.remote),
  };
}

/** A later unit can undo what an earlier one changed, as when a decision is overruled. */
export function surprisesIn(run: Run, i?: number): readonly Surprise[] {
  const undoing = run.units.flatMap((state, j) =>
    i === undefined && isFollowUp(run, j) ? (winnerOf(state)?.changed ?? []) : [],
  );
  return run.units
    .filter(({ omission }, j) => j === (i ?? j) && !omission)
    .flatMap((state) => winnerOf(state)?.examined?.surprises ?? state.child?.view?.surprises ?? [])
    .filter((one) => !(run.started.backlog && one.isWithinBacklog))
    .filter((one) => !undoing.some((row) => isAbout(one, row) && row.after === one.before));
}

const isAbout = ({ call }: Claim, { input }: ChangedRow): boolean =>
  call !== null && callKey(call.input) === callKey(input);

export const unfoldedWordsMax = (run: Run, i?: number): number =>
  winnersIn(run, i).reduce((sum, won) => sum + won.lines, 0) > smallFixLinesMax ? 400 : 200;

/**
 * The notes on unit `i`, or on the whole run.
 * @param beside the texts that are shown with them, and share their budget of words.
 */
export function reviewNotes(
  run: Run,
  i: number | undefined,
  medium: Medium,
  beside: { readonly summary: string; readonly others: readonly string[] },
) {
  // An overview tells the points that its author knew. Whatever it leaves out is listed.
  const told = overviewText(run, i) ? unfoldedPart(beside.summary) : "";
  const [view, found] = [overviewOf(run, i), examinedIn(run, i)];
  const limits = limitationsIn(run, i).filter((text) => !isToldIn(told, text));
  const { stated = [], repeated = [] } = Object.groupBy(limits, (text, n) =>
    repeatsEarlier(text, [...told.split("\n"), ...limits.slice(0, n)]) ? "repeated" : "stated",
  );
  const sentences = (texts: readonly string[] = []) => texts.map((one) => sentenceIn(medium, one));
  // A backlog's own calls are those that answers have changed, and its decisions say that already.
  const changed = (view?.changed ?? []).filter(
    ({ kind }) => !run.started.backlog || kind === "also",
  );
  const before = [
    ...listSection(medium, "⚠️ Check these first", view ? objectionItems(view, medium) : []),
    ...listSection(medium, "What changes for callers", callerItems(changed, found, medium, told)),
    ...commitsSection(run, i, medium),
  ];
  const after = [
    ...listSection(medium, "Left open by the issue, and decided here", sentences(view?.choices)),
    ...limitBlocks(run, stated, medium),
    ...listSection(medium, "Tests", [
      ...testedSentences(run, i, medium),
      ...untestedSentences(run, i, medium),
    ]),
    ...foldedList(medium, ["fault", "corrected along the way"], faultItems(found.faults, medium)),
    ...foldedList(
      medium,
      ["rare fault", "not corrected"],
      sentences(distinctSentences(found.remote.map(({ says }) => says))),
    ),
    ...foldedList(medium, ["more remark", "on these limits"], sentences(repeated)),
  ];
  const wordsLeft =
    unfoldedWordsMax(run, i) -
    countUnfoldedWords([beside.summary, ...beside.others, ...before, ...after].join("\n"));
  return [...before, ...decisionsSection(run, i, medium, wordsLeft), ...after];
}

/** A backlog names the issue of each limit, and folds all but the first of an issue. */
function limitBlocks({ started, units }: Run, limits: readonly string[], medium: Medium) {
  const issues = limits.map(
    (text) =>
      started.backlog &&
      units.find(({ child }) => child?.view?.limitations?.includes(text))?.child?.issue,
  );
  const { shown = [], rest = [] } = Object.groupBy(
    limits.map((text, n) => (issues[n] ? `(#${issues[n]}) ` : "") + sentenceIn(medium, text)),
    (_, n) => (issues[n] && issues.indexOf(issues[n]) < n ? "rest" : "shown"),
  );
  const more = rest[0] ? [medium.folded(many(rest.length, "more limit"), bulletList(rest))] : [];
  return [...listSection(medium, "Limits", shown), ...more];
}

/** Paragraphs for a terminal, beginning with the summary. */
export function reviewNotesText(run: Run): readonly string[] {
  const summary = summaryText(run);
  return [...summary, ...reviewNotes(run, undefined, inTerminal, { summary: "", others: summary })];
}

const foldedList = (medium: Medium, [noun, rest]: [string, string], items: readonly string[]) =>
  items[0] ? [medium.folded(`${many(items.length, noun)} ${rest}`, bulletList(items, 1500))] : [];

const rowSentence = (medium: Medium, row: ChangedRow): string =>
  callSentence(medium, { ...row, result: row.after }, isNewCodeRow(row) ? undefined : row.today);

const objectionItems = ({ disputed, objections }: Overview, medium: Medium): readonly string[] => [
  ...disputed.map((row) => `${rowSentence(medium, row)} ${sentenceIn(medium, objectionTo(row))}`),
  ...objections.map((text) => sentenceIn(medium, capitalize(text))),
];

/** Whether a row of a table ends with the two results that Quorum saw. */
function isInTable(markdown: string, { call, before }: Surprise): boolean {
  const bare = (text: string): string => text.replace(/[\s`'"\\]/gu, "");
  const end = call && bare(`|${before}|${call.result}|`);
  return end !== null && markdown.split("\n").some((line) => bare(line).endsWith(end));
}

const [unexplainedMax, examplesMax] = [3, 2];

/**
 * The examiner's sentences come first. Quorum adds the calls that they leave out, if these now fail
 * or change unasked, so that no agent can keep such a change from the maintainer.
 */
function callerItems(
  changed: readonly ChangedRow[],
  found: ReturnType<typeof examinedIn>,
  medium: Medium,
  told: string,
) {
  const { surprises, decisions, remote } = found;
  const isPlain = (row: ChangedRow) =>
    [row.today, row.after].every((result) => explainsItself({ ...row, result }));
  const rows = changed.filter(
    (row) => isWorkingResult(row.today) && !surprises.some((one) => isAbout(one, row)),
  );
  const { risky = [], asked = [] } = Object.groupBy(rows, ({ kind, today, after }) =>
    stopsWorking(today, after) || (kind === "also" && !reportsError(today)) ? "risky" : "asked",
  );
  // A call with the same error as a surprise is probably a case of it, so it is counted.
  const unexplained = risky.filter(
    ({ after }) => isWorkingResult(after) || !surprises.some(({ call }) => call?.result === after),
  );
  const examples = asked.filter((row) => !told && isPlain(row) && !reportsError(row.today));
  const shown = pickVariedRows(unexplained, unexplainedMax);
  const left = risky.length - shown.length;
  const claims = [...decisions.filter((one) => !one.isOutdated), ...remote];
  return [
    ...surprises
      .filter((one) => !isToldIn(told, one.says) && !isInTable(told, one))
      .map(({ says, call, before }) => {
        const isShown =
          call &&
          [call.result, before].every((result) => explainsItself({ ...call, result })) &&
          ![call.result, before].every((result) => statesResult(says, result));
        return sentenceIn(medium, says) + (isShown ? ` ${callSentence(medium, call, before)}` : "");
      }),
    ...shown.map((row) => {
      const claim = isPlain(row) ? undefined : claims.find((one) => isAbout(one, row));
      const text = claim ? sentenceIn(medium, claim.says) : rowSentence(medium, row);
      return row.kind === "also" ? `${text} The issue does not ask for this.` : text;
    }),
    ...(left > 0 ? [`The full evidence has ${many(left, "more call")} of this kind.`] : []),
    ...pickVariedRows(examples, Math.max(0, examplesMax - surprises.length - shown.length)).map(
      (row) => rowSentence(medium, row),
    ),
  ];
}

function faultItems(faults: readonly Fault[], medium: Medium): readonly string[] {
  const items = faults.flatMap(({ says, isObjection, isRepeated }) => {
    if (isRepeated) return [];
    const text = sentenceIn(medium, says);
    return isObjection ? `An agent had found: “${text}”` : text;
  });
  return distinctSentences(items);
}
