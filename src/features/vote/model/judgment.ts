// From solutions to judged behaviour: scripts are written once, every version is observed once, and
// every finding is put to ballots once.
import { issueText } from "../../../core/brief/issue.ts";
import { isWorkingResult } from "../../../core/comparison/script-output.ts";
import {
  isRefused,
  judgeFindings,
  type RuledFinding,
  type Ruling,
} from "../../../core/election/ballot-verdicts.ts";
import { markPrevailingResults } from "./classes-and-ties.ts";
import {
  awaitTasks,
  distinctPatches,
  findingsOf,
  hasRun,
  observationOf,
  todayKey,
  type BlockedElection,
  type Election,
  type Finding,
  type ObservationTask,
  type OpenElection,
  type Patch,
  type ResultFinding,
  type Solution,
  type Suite,
} from "../../../core/election/election.ts";
import { collectAnswers, panelOf } from "../../../core/election/samples.ts";

export interface Panels {
  /** Whether each author of code writes tests too. */
  readonly withTests?: boolean;
  /** 0 where nothing can be run. */
  readonly scripts: number;
  /** Null: one ballot, and a panel where something is contested. */
  readonly ballots: number | null;
  /** Fixed rules stand in for the ballots, so no result prevails because they prefer it. */
  readonly isJudgedByRule?: boolean;
  /** One ballot may accept the changed calls that it spells out. */
  readonly issue?: Parameters<typeof issueText>[0];
}

export interface Judgment {
  readonly kind: "examined";
  readonly suites: readonly Suite[];
  readonly scripts: readonly string[];
  readonly ruled: readonly RuledFinding[];
  readonly rulings: ReadonlyMap<string, Ruling>;
  /** Rounds of ballots so far. */
  readonly rounds: number;
}

export const emptyExamination: Judgment = {
  kind: "examined",
  suites: [],
  scripts: [],
  ruled: [],
  rulings: new Map(),
  rounds: 0,
};

/** The ruling on a finding that was put to no ballot. */
const unopposed: Ruling = { verdict: "fine", objections: 0, why: "", unread: true };

/** What is left to run: everything on a new version, and later solutions' suites on a known one. */
function pendingObservations(
  election: Election,
  versions: readonly Patch[],
  { scripts, suites }: Pick<Judgment, "scripts" | "suites">,
  { withTests }: Panels,
): readonly ObservationTask[] {
  return [null, ...versions].flatMap((version): ObservationTask[] => {
    const known = observationOf(election, version?.key ?? todayKey);
    if (!known) return [{ version, scripts, suites: version ? suites : [] }];
    const left = version && withTests ? suites.filter(({ key }) => !hasRun(known, key)) : [];
    return left.length > 0 ? [{ version, scripts: [], suites: left, isKnown: true }] : [];
  });
}

/** Whether a case fails, versions differ from each other, or a ballot has objected. */
function isContested(all: readonly Finding[], before: Judgment): boolean {
  const rows = all.flatMap((one) => (one.kind === "result" ? [one.row] : []));
  return (
    all.some(({ kind }) => kind === "case") ||
    new Set(rows).size < rows.length ||
    before.ruled.some(({ objections }) => objections > 0)
  );
}

/** The size of the panel on these findings; null where a first ballot may decide alone. */
function panelFor(all: readonly Finding[], before: Judgment, panels: Panels): number | null {
  const { ballots, issue } = panels;
  const changed = all
    .filter((one) => one.kind === "result")
    .filter(({ today, result }) => isWorkingResult(today) && result !== today);
  if (changed.length > 0) {
    // No setting lets one ballot accept that a call which returned now fails.
    const isFailing = changed.some(({ result }) => !isWorkingResult(result));
    if (isFailing) return panelOf(ballots === 1 ? null : ballots);
    const squeeze = (text: string): string => text.replace(/\s/gu, "").replaceAll("'", '"');
    const words = squeeze(issue ? issueText(issue) : "");
    const isExample = ({ script, input }: ResultFinding): boolean =>
      script === 0 && words.includes(squeeze(input));
    if (!changed.every(isExample)) return panelOf(ballots);
  }
  return isContested(all, before) ? panelOf(ballots) : ballots;
}

/** @param solutions those that were examined `before`, and new ones. */
export function examineSolutions(
  election: Election,
  solutions: readonly Solution[],
  before: Judgment,
  panels: Panels,
): OpenElection | BlockedElection | Judgment {
  if (solutions.length === 0) return before;
  const versions = distinctPatches(solutions);
  const scripting = { role: "script", versions, isAlone: panels.scripts === 1 } as const;
  const written = collectAnswers(election, "script", scripting, 0, panels.scripts);
  if (written.tasks.length > 0) return awaitTasks(written.tasks);
  const brought = [...before.suites, ...solutions.flatMap(({ suite }) => suite ?? [])];
  const suites = panels.withTests ? distinctPatches(brought) : [];
  const scripts = written.answers.map(({ text }) => text);
  const observing = pendingObservations(election, versions, { scripts, suites }, panels);
  if (observing.length > 0) return awaitTasks([], observing);

  const all = findingsOf(election, versions, false);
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
    const task = { role: "review", versions: shown, suites, scripts, findings } as const;
    const panel = panelFor(all, before, panels);
    const refusals = [...new Set(before.ruled.filter(isRefused).map(({ why }) => why))];
    const result = judgeFindings(election, { ...task, refusals }, rounds, panel);
    if (result.kind !== "ruled") return result;
    [rulings, rounds] = [new Map([...rulings, ...result.rulings]), rounds + 1];
  }
  const judged = all.map((one) => ({
    ...one,
    ...(rulings.get(one.id) ?? unopposed),
  }));
  const ruled = panels.isJudgedByRule ? judged : markPrevailingResults(judged);
  return { kind: "examined", suites, scripts, ruled, rulings, rounds };
}

/** A version that ballots have read is not shown again only because a later test fails on it. */
function versionsToRead(versions: readonly Patch[], findings: readonly Finding[]) {
  const named = (some: readonly Finding[]) =>
    versions.filter(({ key }) => some.some((one) => one.versions.includes(key)));
  const unread = named(findings.filter(({ kind }) => kind !== "case"));
  return unread.length > 0 ? unread : named(findings);
}
