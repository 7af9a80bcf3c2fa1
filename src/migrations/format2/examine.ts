// From solutions to judged behaviour, as format 2 went about it.
import type { Example } from "../../core/brief/brief.ts";
import type { BlockedElection, Patch, Solution, Suite } from "../../core/election/election.ts";
import type { Departure } from "../../core/election/outcome.ts";
import {
  findingsOf,
  judgeFindings,
  notReached,
  unsteady,
  type Finding,
  type ResultFinding,
  type RuledFinding,
  type Ruling,
} from "./findings.ts";
import { distinctPatches, markPrevailingResults } from "./ranking.ts";
import { blockElection, hasRun, observationOf, todayKey, type Election } from "./record.ts";
import {
  awaitTasks,
  collectAnswers,
  panelOf,
  type CollectedAnswers,
  type OpenElection,
} from "./samples.ts";

export interface Panels {
  /** Agents who write only tests; 0 where the unit has none, or its solutions bring them. */
  readonly testAuthors: number;
  /** Whether each author of code writes tests too. */
  readonly withTests?: boolean;
  /** 0 where nothing can be run. */
  readonly scripts: number;
  /** Null: one ballot, and a panel where something is contested. */
  readonly ballots: number | null;
  /** Whether a sandbox runs scripts and tests. */
  readonly observes: boolean;
  /** Whether the unit has a requirement that can only be read. */
  readonly read: boolean;
  /** Whether all of its code is new in a plan of modules. */
  readonly isNew?: boolean;
  /** Whether results that the ballots prefer may prevail without more votes. */
  readonly settlesByBallot?: boolean;
  /** Those of the unit's requirements. */
  readonly examples?: readonly Example[];
  /** A switch, see rules.ts. */
  readonly judgesByIssue?: boolean;
  /** One ballot may accept the changed calls that the issue spells out. */
  readonly issueText: string;
}

export interface Examination {
  readonly kind: "examined";
  readonly suites: readonly Suite[];
  readonly scripts: readonly string[];
  readonly ruled: readonly RuledFinding[];
  readonly rulings: ReadonlyMap<string, Ruling>;
  /** Rounds of ballots so far. */
  readonly rounds: number;
}

export const emptyExamination: Examination = {
  kind: "examined",
  suites: [],
  scripts: [],
  ruled: [],
  rulings: new Map(),
  rounds: 0,
};

/** The ruling on a finding that was put to no ballot. */
const unopposed: Ruling = { verdict: "fine", objections: 0, why: "", unread: true };

/** The samples of the unit's test authors. */
export const suitesOf = (election: Election, { testAuthors }: Panels): CollectedAnswers<"tests"> =>
  collectAnswers(election, "tests", "tests", 0, testAuthors);

/** The suites that solutions brought. While they bring none, one agent is asked for tests alone. */
function broughtSuites(
  election: Election,
  solutions: readonly Solution[],
  before: Examination,
): CollectedAnswers<"tests"> {
  const answers = distinctPatches([
    ...before.suites,
    ...solutions.flatMap(({ suite }) => suite ?? []),
  ]);
  if (answers.length > 0) return { answers, tasks: [], cause: "" };
  return collectAnswers(election, "tests", "tests", 0, 1);
}

/** The versions that are new, or on which the suites of later solutions have not run. */
function pendingObservations(
  election: Election,
  versions: readonly Patch[],
  suites: readonly Suite[],
  { withTests }: Panels,
): readonly string[] {
  return [todayKey, ...versions.map(({ key }) => key)].filter((of) => {
    const known = observationOf(election, of);
    return (
      !known || (of !== todayKey && withTests && suites.some(({ key }) => !hasRun(known, key)))
    );
  });
}

/** An election is decided from its start, so a batch must not see what later ones brought. */
const laterSuites = ({ samples }: Election, known: readonly Suite[]): readonly string[] =>
  samples
    .flatMap(({ answer }) => (answer.kind === "code" && answer.suite ? [answer.suite.key] : []))
    .filter((key) => !known.some((one) => one.key === key));

/** Whether a case fails, versions differ from each other or the brief, or a ballot has objected. */
function isContested(
  all: readonly Finding[],
  before: Examination,
  { examples = [] }: Panels,
): boolean {
  const rows = all.flatMap((one) => (one.kind === "result" ? [one.row] : []));
  return (
    all.some(({ kind }) => kind === "case") ||
    new Set(rows).size < rows.length ||
    departuresOf(all, examples).length > 0 ||
    before.ruled.some(({ objections }) => objections > 0)
  );
}

const isWorkingResult = (result: string): boolean =>
  !/^(?:throws|panics|does not compile|HTTP 5\d\d\b)/u.test(result) &&
  ![unsteady, notReached, "did not end in time", "crashed the process"].includes(result);

/** The size of the panel on these findings; null where a first ballot may decide alone. */
function panelFor(all: readonly Finding[], before: Examination, panels: Panels): number | null {
  const { ballots, issueText, judgesByIssue } = panels;
  const changed = all
    .filter((one) => one.kind === "result")
    .filter(({ today, result }) => isWorkingResult(today) && result !== today);
  if (judgesByIssue && changed.length > 0) {
    // No setting lets one ballot accept that a call which returned now fails.
    const isFailing = changed.some(({ result }) => !isWorkingResult(result));
    if (isFailing) return panelOf(ballots === 1 ? null : ballots);
    const squeeze = (text: string): string => text.replace(/\s/gu, "").replaceAll("'", '"');
    const words = squeeze(issueText);
    const isExample = ({ script, input }: ResultFinding): boolean =>
      script === 0 && words.includes(squeeze(input));
    if (!changed.every(isExample)) return panelOf(ballots);
  }
  return isContested(all, before, panels) ? panelOf(ballots) : ballots;
}

/** @param solutions those that were examined `before`, and new ones. */
export function examineSolutions(
  election: Election,
  solutions: readonly Solution[],
  before: Examination,
  panels: Panels,
): OpenElection | BlockedElection | Examination {
  if (solutions.length === 0) return before;
  const versions = distinctPatches(solutions);
  const tests = panels.withTests
    ? broughtSuites(election, solutions, before)
    : suitesOf(election, panels);
  const written = collectAnswers(election, "script", "script", 0, panels.scripts);
  const tasks = [...tests.tasks, ...written.tasks];
  if (tasks.length > 0) return awaitTasks(tasks);
  const suites = tests.answers;
  if (suites.length === 0 && (panels.testAuthors > 0 || panels.withTests)) {
    return blockElection(`no agent wrote usable tests: ${tests.cause}`, versions[0]?.diff);
  }
  const scripts = written.answers.map(({ text }) => text);
  const observing = panels.observes ? pendingObservations(election, versions, suites, panels) : [];
  if (observing.length > 0) return awaitTasks([], observing);

  // An author alone never decides that an existing test is outdated.
  const rewritesTests = [...suites, ...versions].some(({ outdated }) => outdated);
  const all = findingsOf(
    election,
    versions,
    panels.read || rewritesTests,
    laterSuites(election, suites),
  );
  const fresh = all.filter(({ id }) => !before.rulings.has(id));
  // A result that seemed the only right one is judged again beside a rival: both may do.
  const rivalled = (one: Finding): boolean =>
    one.kind === "result" &&
    before.rulings.get(one.id)?.verdict === "asked" &&
    fresh.some((other) => other.kind === "result" && other.row === one.row);
  const findings = all.filter((one) => fresh.includes(one) || rivalled(one));
  let { rulings, rounds } = before;
  // Once a ballot has objected to something that no script shows, later versions are read as well.
  const unseen = before.ruled.some(({ kind, objections }) => kind === "version" && objections > 0);
  if (findings.some(({ required }) => required || unseen)) {
    const shown = versionsToRead(versions, findings);
    const usual = panelFor(all, before, panels);
    const panel = rewritesTests ? panelOf(usual) : usual;
    const result = judgeFindings(election, { versions: shown, findings }, rounds, panel);
    if (result.kind !== "ruled") return result;
    [rulings, rounds] = [new Map([...rulings, ...result.rulings]), rounds + 1];
  }
  const judged = all.map((one) => ({
    ...one,
    ...(chosenRulingOf(one, election) ?? rulings.get(one.id) ?? unopposed),
  }));
  const compared = panels.isNew ? judged.map((one) => equateAcceptedRivals(one, judged)) : judged;
  const ruled = panels.settlesByBallot ? markPrevailingResults(compared) : compared;
  return { kind: "examined", suites, scripts, ruled, rulings, rounds };
}

/** The ruling on a result in a row that a person has decided. */
function chosenRulingOf(one: Finding, { chosen }: Election): Ruling | null {
  if (one.kind !== "result" || chosen?.[one.row] === undefined) return null;
  if (one.result !== chosen[one.row])
    return { verdict: "misses", objections: 1, why: `a maintainer chose ${chosen[one.row]}` };
  return { verdict: one.result === one.today ? "fine" : "asked", objections: 0, why: "" };
}

/** A version that ballots have read is not shown again only because a later test fails on it. */
function versionsToRead(versions: readonly Patch[], findings: readonly Finding[]) {
  const named = (some: readonly Finding[]) =>
    versions.filter(({ key }) => some.some((one) => one.versions.includes(key)));
  const unread = named(findings.filter(({ kind }) => kind !== "case"));
  return unread.length > 0 ? unread : named(findings);
}

/** New code differs in what nothing prescribes: results that are both accepted are equally good. */
function equateAcceptedRivals(one: RuledFinding, all: readonly RuledFinding[]): RuledFinding {
  if (one.kind !== "result" || one.verdict !== "asked") return one;
  const row = all.filter((other) => other.kind === "result" && other.row === one.row);
  const accepted = row.filter(({ verdict }) => verdict === "asked" || verdict === "fine");
  return accepted.length > 1 ? { ...one, verdict: "fine" } : one;
}

/** The examples that results contradict, however either is spelled. The first result counts. */
export function departuresOf(
  findings: readonly (Finding & { readonly objections?: number })[],
  examples: readonly Example[],
): Departure[] {
  // Inside strings every character counts; outside, layout and the kind of brackets do not.
  const plain = (text: string): string =>
    text.replace(/(["'])((?:\\.|(?!\1)[^\\])*)\1|[\s,()[\]{}]/gu, "$2").replaceAll("\\", "");
  const results = findings.filter((one) => one.kind === "result");
  return examples.flatMap(({ call, expected }) => {
    const row = results.find((one) => one.script === 0 && plain(one.input) === plain(call));
    if (!row) return [];
    const { today, result, objections = 0 } = row;
    const wanted = expected === "" ? today : expected;
    const [got, said] = [plain(result), plain(wanted)];
    if (wanted === unsteady || got === said || (said.startsWith("throws") && got.startsWith(said)))
      return [];
    return [{ call, today, result, expected, ...(objections > 0 && { isDoubted: true }) }];
  });
}
