// What a maintainer must know and decide before a merge, in sentences. The pull request and the
// terminal show these notes; the calls behind them are in `full-evidence.ts`.
import { pageSentences } from "../../features/application/report.ts";
import { decisionsSection } from "../decisions/report.ts";
import { listedDecisions } from "../decisions/run/listed.ts";
import type { Fact, Text } from "../editor/model/description.ts";
import { commitsSection, leftOutNotes } from "../editor/report.ts";
import { descriptionOf } from "../editor/run.ts";
import { limitationsIn, openingOf } from "../summary/report.ts";
import { stopsWorking } from "../comparison/given-probe.ts";
import { callKey, explainsItself, type CallWithSetup } from "../comparison/pasteable-calls.ts";
import { isWorkingResult, notReached, reportsError } from "../comparison/script-output.ts";
import {
  claimLine,
  type ChangedRow,
  type Claim,
  type Finding,
  type Surprise,
} from "../election/examination.ts";
import { blockingIn, withStatus } from "../election/findings.ts";
import { smallFixLinesMax } from "../election/revision.ts";
import { digest } from "../kernel.ts";
import { standingFindings } from "../run/standing-findings.ts";
import type { Run } from "../run/state.ts";
import { isFollowUp } from "../run/unit/revision.ts";
import { winnerOf } from "../run/unit/state.ts";
import { wordsOf } from "../text/sentences.ts";
import { isNewCodeRow, objectionTo, overviewOf, pickVariedRows } from "./behaviour-changes.ts";
import { testedSentences, untestedSentences, winnersIn } from "./evidence.ts";
import {
  bulletList,
  callSentence,
  countUnfoldedWords,
  inTerminal,
  listSection,
  sentenceIn,
  statesResult,
  type Medium,
} from "./medium.ts";
import { capitalize, many } from "./numbers.ts";

/** Those of a child run name its issue, because they are about the code of that time. */
export function findingsIn(run: Run, i?: number): readonly Finding[] {
  const standing = standingFindings(run);
  return run.units.flatMap((state, j) => {
    const { child, skipped } = state;
    if (j !== (i ?? j) || (child && skipped)) return [];
    const named = (one: Finding) => ({ ...one, says: `In issue ${child?.issue}: ${one.says}` });
    return winnerOf(state)?.examined?.findings ?? standing[j]?.map(([, one]) => named(one)) ?? [];
  });
}

/** What examiners and voters found in unit `i`, or in the whole run. */
export function examinedIn(run: Run, i?: number) {
  const all = winnersIn(run, i).flatMap((won) => won.examined ?? []);
  const findings = findingsIn(run, i);
  return {
    decisions: listedDecisions(run, i),
    surprises: surprisesIn(run, i),
    rareSurprises: all.flatMap((one) => one.surprises ?? []).filter(({ isRare }) => isRare),
    tasks: tasksIn(run, i),
    faults: withStatus(findings, "corrected"),
    rare: withStatus(findings, "rare", "doubted").map((one) =>
      one.status === "doubted" ? { ...one, says: `Unconfirmed: ${one.says}` } : one,
    ),
    old: withStatus(findings, "old"),
  };
}

/** A later unit can undo what an earlier one changed, as when a decision is overruled. */
function surprisesIn(run: Run, i?: number): readonly Surprise[] {
  const undoing = run.units.flatMap((state, j) =>
    i === undefined && isFollowUp(run, j) ? (winnerOf(state)?.changed ?? []) : [],
  );
  return run.units
    .filter(({ omission }, j) => j === (i ?? j) && !omission)
    .flatMap((state) => winnerOf(state)?.examined?.surprises ?? state.child?.view?.surprises ?? [])
    .filter((one) => !one.isRare && !(run.started.backlog && one.isWithinBacklog))
    .filter((one) => !undoing.some((row) => isAbout(one, row) && row.after === one.before));
}

/** What voters did as users, unless a later unit has changed its result. */
const tasksIn = (run: Run, i?: number): readonly Claim[] =>
  winnersIn(run, i).flatMap((won, n, all) => {
    const later = all.slice(n + 1).flatMap(({ changed }) => changed);
    return (won.examined?.tasks ?? []).filter(
      (task) => !later.some((row) => isAbout(task, row) && row.after !== task.call?.result),
    );
  });

const isAbout = ({ call }: Claim, { input }: CallWithSetup): boolean =>
  call !== null && callKey(call.input) === callKey(input);

export function unfoldedWordsMax(run: Run, i?: number): number {
  if (run.started.backlog) return 700;
  const isSmall = winnersIn(run, i).reduce((sum, won) => sum + won.lines, 0) <= smallFixLinesMax;
  return isSmall && (i !== undefined || !run.units.some(({ child }) => child)) ? 200 : 350;
}

/** The calls whose results change, sorted by what that means for today's callers. */
function sortChangedCalls(run: Run, i?: number) {
  const view = overviewOf(run, i);
  const { surprises, rareSurprises, tasks, faults, rare } = examinedIn(run, i);
  const rows = (view?.changed ?? [])
    // A backlog's own calls are those that answers have changed, and its decisions say that.
    .filter(({ kind }) => !run.started.backlog || kind === "also")
    .filter((row) => ![...surprises, ...rareSurprises].some((one) => isAbout(one, row)));
  const { risky = [], asked = [] } = Object.groupBy(rows, ({ kind, today, after }) =>
    isWorkingResult(today) &&
    (stopsWorking(today, after) || (kind === "also" && !reportsError(today)))
      ? "risky"
      : "asked",
  );
  // A call with the same error as a surprise is probably a case of it, so it is counted.
  const unexplained = risky.filter(
    ({ after }) => isWorkingResult(after) || !surprises.some(({ call }) => call?.result === after),
  );
  // A rare input is no example, whether its fault is corrected or not.
  const odd = [...faults.filter(({ isRare }) => isRare), ...rare];
  const isTypical = (call: CallWithSetup) => !odd.some((one) => isAbout(one, call));
  const done = tasks.filter(({ call }) => call && isTypical(call));
  return {
    risky,
    unexplained,
    tasks: done,
    asked: asked.filter(isTypical),
    // The calls of new code are mostly edge cases, so the tasks replace them.
    added: done[0] ? [] : (view?.added ?? []).filter(isTypical),
  };
}

/** A script that cannot load on today's code shows nothing of what that code does. */
function resultToday(row: ChangedRow): string | undefined {
  const isUnloaded = row.today === notReached || /find module|module named/u.test(row.today);
  return isUnloaded || isNewCodeRow(row) ? undefined : row.today;
}

/** The description shows no script, so it leaves a call that needs one to the full evidence. */
const standsAlone = (call: CallWithSetup): boolean =>
  !call.setup?.[0] || explainsItself({ ...call, result: "" });

const factKey = (text: string): string => digest(text).slice(0, 8);

/** Rare faults or old bugs, by their cause. The first of a group has the clearest sentence. */
export function groupByCause(claims: readonly Claim[], description: Text | undefined) {
  const keyOf = (claim: Claim) => factKey(claim.says);
  const keysOf = (claim: Claim) => description?.same?.find((keys) => keys.includes(keyOf(claim)));
  const causes = Map.groupBy(claims, (claim) => keysOf(claim) ?? wordsOf(claim.says));
  return [...causes].map(([cause, group]) => {
    const keys = typeof cause === "string" ? group.map(keyOf) : cause;
    const place = (claim: Claim) => keys.indexOf(keyOf(claim));
    return { keys, claims: group.toSorted((a, b) => place(a) - place(b)) };
  });
}

/** What the editor gets. The calls that only help are limited, as each costs tokens. */
export function factsIn(run: Run, i?: number): readonly Fact[] {
  const { unexplained, tasks, asked, added } = sortChangedCalls(run, i);
  const { surprises, rare, old } = examinedIn(run, i);
  const view = overviewOf(run, i);
  const todayOf = (claim: Claim) => {
    const row = view?.changed.find((one) => isAbout(claim, one));
    return row && resultToday(row);
  };
  const stated = (kind: Fact["kind"]) => (says: string) => ({ kind, key: factKey(says), says });
  const claimed = (kind: Fact["kind"], claim: Claim, before = todayOf(claim)): Fact => {
    const { input = "", setup = [], result: after = "" } = claim.call ?? {};
    const call = { input, setup, after, ...(before !== undefined && { before }) };
    return { ...stated(kind)(claim.says), ...(claim.call && { call }) };
  };
  const compared = (kind: Fact["kind"]) => (row: ChangedRow) => {
    const [{ input, setup = [], after }, before] = [row, resultToday(row)];
    const call = { input, setup, after, ...(before !== undefined && { before }) };
    return { kind, key: factKey(input), says: "", call };
  };
  return [
    ...surprises.map((one) => claimed("change", one, one.before)),
    ...pickVariedRows(unexplained, 20).map(compared("change")),
    ...[...limitationsIn(run, i), ...(view?.choices ?? [])].map(stated("limit")),
    ...tasks.slice(0, 10).map((one, n) => claimed(n === 0 ? "example" : "task", one)),
    ...run.units.flatMap(({ child, skipped }, j) => {
      const done = j === (i ?? j) && !skipped && child?.view?.task;
      return done ? stated("task")(done) : [];
    }),
    ...rare.map((one) => claimed("rare", one)),
    ...old.map((one) => claimed("old", one, one.call?.result)),
    ...[...pickVariedRows(asked, 50), ...pickVariedRows(added, 15)].map(compared("call")),
  ];
}

/**
 * The notes on unit `i`, or on the whole run. They list the facts that the editor has not told.
 * @param beside the texts that are shown with them, and share their budget of words.
 * @param template the filled-in template above them, which may name the tests already.
 */
export function reviewNotes(
  run: Run,
  i: number | undefined,
  medium: Medium,
  beside: readonly string[],
  template = "",
) {
  const description = descriptionOf(run, i);
  const told = description?.told;
  const isUntold = (text: string): boolean => !told?.includes(factKey(text));
  const untold = (texts: readonly string[] = []) =>
    texts.filter(isUntold).map((one) => sentenceIn(medium, one));
  const [example] = sortChangedCalls(run, i).tasks;
  const before = [
    ...listSection(medium, "⚠️ Check these first", objectionsIn(run, i, medium)),
    ...listSection(
      medium,
      "What changes for callers",
      callerItems(run, i, medium, told && isUntold),
    ),
    ...(example && isUntold(example.says)
      ? [medium.section("Example", claimSentence(medium, example))]
      : []),
  ];
  const after = [
    ...listSection(
      medium,
      "Left open by the issue, and decided here",
      untold(overviewOf(run, i)?.choices),
    ),
    ...limitBlocks(run, limitationsIn(run, i).filter(isUntold), medium),
    ...listSection(medium, "Tests", [
      ...testedSentences(run, i, medium).filter((one) => !template.includes(one)),
      ...untestedSentences(run, i, medium),
      ...pageSentences(run, i, medium),
    ]),
    ...commitsSection(run, i, medium),
    ...leftOutNotes(run, i, medium),
    ...asideBlocks(run, i, description, medium),
  ];
  const wordsLeft =
    unfoldedWordsMax(run, i) - countUnfoldedWords([...beside, ...before, ...after].join("\n"));
  return [...before, ...decisionsSection(run, i, medium, wordsLeft), ...after];
}

const asidesMax = 3;

/** What an issue of a backlog finds in the code before it may come from an earlier issue. */
export const whereOldBugsAre = ({ started }: Run): string =>
  started.backlog ? "that an issue found in earlier code" : "that the base has too";

/** Only the few that the editor has kept. The patch's own faults are counted if they are more. */
function asideBlocks(
  run: Run,
  i: number | undefined,
  description: Text | undefined,
  medium: Medium,
) {
  const { rare, old } = examinedIn(run, i);
  const { told = [], kept } = description ?? {};
  const list = (all: readonly Claim[], showsFew = false) => {
    const causes = groupByCause(all, description).filter(({ keys }) =>
      keys.every((key) => !told.includes(key)),
    );
    const showsAll = !kept || (showsFew && causes.length <= asidesMax);
    const items = causes
      .filter(({ keys }) => showsAll || kept.some((key) => keys.includes(key)))
      .flatMap(({ claims: [first] }) => (first ? sentenceIn(medium, first.says) : []))
      .slice(0, asidesMax);
    const left = causes.length - items.length;
    const more = `The full evidence lists ${items[0] ? `${left} more` : "them"}.`;
    const body = [bulletList(items), left > 0 ? more : ""].join("\n\n").trim();
    return { count: causes.length, shown: items.length, body };
  };
  const [own, base] = [list(rare, true), list(old)];
  return [
    own.count > 0 && medium.folded(`${many(own.count, "rare fault")} not corrected`, own.body),
    base.shown > 0 &&
      medium.folded(`${many(base.count, "bug")} ${whereOldBugsAre(run)}`, base.body),
  ].filter((block) => block !== false);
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

/** Paragraphs for a terminal, beginning with the description. */
export function reviewNotesText(run: Run): readonly string[] {
  const opening = [openingOf(run, undefined, inTerminal)].filter((text) => text !== "");
  return [...opening, ...reviewNotes(run, undefined, inTerminal, opening)];
}

/** Corrected faults are only there, because they decide nothing any more. */
export const evidenceName = (run: Run, i?: number): string =>
  examinedIn(run, i).faults[0] ? "Corrected faults and full evidence" : "Full evidence";

const rowSentence = (medium: Medium, row: ChangedRow): string =>
  callSentence(medium, { ...row, result: row.after }, resultToday(row));

/** The call follows where it can be understood, and adds something. */
function claimSentence(medium: Medium, { says, call, before }: Claim & { before?: string }) {
  const results = [call?.result ?? "", before ?? []].flat();
  const isShown =
    call &&
    results.every((result) => explainsItself({ ...call, result })) &&
    !results.every((result) => statesResult(says, result));
  return sentenceIn(medium, says) + (isShown ? ` ${callSentence(medium, call, before)}` : "");
}

/** Quorum prints these itself, because they hold the gate. */
export function objectionsIn(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const { disputed = [], objections = [] } = overviewOf(run, i) ?? {};
  const obscure = winnersIn(run, i)
    .flatMap((won) => blockingIn(won.examined))
    .filter(({ call }) => call && !standsAlone(call));
  const readable = (line: string) => obscure.find((one) => claimLine(one) === line)?.says ?? line;
  return [
    ...disputed.map((row) => `${rowSentence(medium, row)} ${sentenceIn(medium, objectionTo(row))}`),
    ...objections.map((text) => sentenceIn(medium, capitalize(readable(text)))),
  ];
}

const [unexplainedMax, examplesMax] = [3, 2];

/**
 * The examiner's sentences come first. Quorum adds the calls that they leave out, if these now fail
 * or change unasked, so that no agent can keep such a change from the maintainer.
 * @param isUntold absent without a description.
 */
function callerItems(
  run: Run,
  i: number | undefined,
  medium: Medium,
  isUntold?: (text: string) => boolean,
) {
  const surprises = surprisesIn(run, i);
  const { risky, unexplained, tasks, asked } = sortChangedCalls(run, i);
  const isPlain = (row: ChangedRow) =>
    [row.today, row.after].every((result) => explainsItself({ ...row, result }));
  const isOpen = ({ input }: ChangedRow) => isUntold?.(input) ?? true;
  const examples = asked.filter(
    (row) =>
      !isUntold &&
      !tasks[0] &&
      isPlain(row) &&
      isWorkingResult(row.today) &&
      !reportsError(row.today),
  );
  const open = unexplained.filter(isOpen);
  const shown = pickVariedRows(open.filter(standsAlone), unexplainedMax);
  const left = isUntold && !open[0] ? 0 : risky.filter(isOpen).length - shown.length;
  const rest =
    shown[0] || !open[0]
      ? `${many(left, "more call")} of this kind`
      : `${many(left, "call")} with a new error, or a new result that the issue does not ask for`;
  return [
    ...surprises
      .filter(({ says }) => isUntold?.(says) ?? true)
      .map((one) => claimSentence(medium, one)),
    ...shown.map((row) => {
      const text = rowSentence(medium, row);
      return row.kind === "also" ? `${text} The issue does not ask for this.` : text;
    }),
    ...(left > 0 ? [`The full evidence has ${rest}.`] : []),
    ...pickVariedRows(examples, Math.max(0, examplesMax - surprises.length - shown.length)).map(
      (row) => rowSentence(medium, row),
    ),
  ];
}
