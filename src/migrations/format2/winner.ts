// The behaviour and the tests of a winner in format 2, and the question where there was none.
import type { Question } from "../../core/brief/brief.ts";
import { setupFor } from "../../core/comparison/pasteable-calls.ts";
import type {
  Answer,
  AnswerOf,
  Breach,
  Patch,
  BlockedElection,
} from "../../core/election/election.ts";
import type { Behaviour, ChangedRow, OpenResult } from "../../core/election/outcome.ts";
import { clipAround, clipText } from "../../core/text/clip.ts";
import type { Examination } from "./examine.ts";
import {
  isRefused,
  notReached,
  unsteady,
  type ResultFinding,
  type RuledFinding,
} from "./findings.ts";
import { resultsIn, type Candidate } from "./ranking.ts";
import { blockElection, lintWarning, observationOf, type Election } from "./record.ts";
import { awaitTasks, collectAnswers, type OpenElection } from "./samples.ts";

/** What ballots noticed in a version, or between it and its rivals, that the issue leaves open. */
export function noticedChoices(
  { findings }: Candidate,
  ruled: readonly RuledFinding[],
): readonly string[] {
  const noticed = ruled.filter((one) => one.kind === "case" || findings.includes(one));
  const lineOf = (one: RuledFinding, why: string): string => {
    if (one.kind === "version") return why;
    if (one.kind === "result") return findingLine({ ...one, why });
    const who = findings.includes(one) ? "another solution passes" : "another solution fails";
    return `${who} the test "${one.name}", and this one does not: ${why}`;
  };
  return [...Map.groupBy(noticed, ({ choice }) => choice)].flatMap(([why, [first]]) =>
    why && first ? lineOf(first, why) : [],
  );
}

/**
 * What a version changes for callers.
 * @param ruled the findings on all versions.
 * @param scripts by the numbers in findings, so the first is the set-up of the brief's examples.
 */
export function behaviourOf(
  { findings }: Candidate,
  ruled: readonly RuledFinding[],
  scripts: readonly string[],
): Behaviour {
  const results = resultsIn(findings);
  const changed = results.filter(({ result, today }) => result !== today);
  const shown = new Set<RuledFinding>(changed);
  const caught = ruled.filter((one) => isRefused(one) && !findings.includes(one));
  const reasons = Map.groupBy(caught, (one) => one.why || one.id);
  const callOf = ({ input, script }: ResultFinding) => {
    const setup = setupFor(input, scripts[script] ?? "");
    return { input, ...(setup.length > 0 && { setup }) };
  };
  const accepted = resultsIn(ruled).filter((one) => one.objections === 0 && !one.unread);
  const open = results.flatMap((own): OpenResult[] => {
    const others = accepted.filter((one) => one.row === own.row && isOtherChoice(one, own));
    // Keeping today's result is no decision that a maintainer has to check.
    if (others.length === 0 || own.objections > 0 || own.result === own.today) return [];
    return [{ ...callOf(own), chosen: own.result, others: others.map(({ result }) => result) }];
  });
  return {
    changed: changed.map((one) => {
      const why = one.objections > 0 ? one.why : "";
      return { ...callOf(one), today: one.today, after: one.result, kind: kindOf(one), why };
    }),
    unchanged: results.length - changed.length,
    caught: [...reasons.values()].flatMap((same) => same.slice(0, 1)).map(findingLine),
    objections: findings.filter((one) => one.objections > 0 && !shown.has(one)).map(findingLine),
    ...(open.length > 0 && { open }),
  };
}

/** Any two authors word an error differently, which is no choice that callers notice. */
function isOtherChoice({ result }: ResultFinding, own: ResultFinding): boolean {
  const gist = (text: string): string => /^throws [\w.]+|^panics/u.exec(text)?.[0] ?? text;
  return ![unsteady, notReached].includes(result) && gist(result) !== gist(own.result);
}

function kindOf(one: RuledFinding): ChangedRow["kind"] {
  if (isRefused(one)) return "refused";
  if (one.objections > 0) return "doubted";
  return one.verdict === "asked" ? "asked" : "also";
}

/**
 * The tests that are merged with a winner; null where the unit has none. They are one author's, so
 * that they read as one piece, corrected to drop wrong cases and to add the inputs that some
 * version got wrong.
 * @param mayNotFit whether tests may rely on names that only their author's code has.
 */
export function suiteFor(
  election: Election,
  winner: Candidate,
  { suites, ruled }: Examination,
  mayNotFit: boolean,
): OpenElection | BlockedElection | AnswerOf<"tests"> | null {
  const runs = observationOf(election, winner.patch.key)?.suites ?? [];
  // Tests that were written with the code fit it best, so they win where they are as good.
  const own = winner.patch.suite?.key;
  // A winner that passes the existing tests gives no reason to rewrite them, whatever a rival says.
  const ranked = suites
    .filter(({ outdated }) => !outdated || winner.patch.outdated)
    .map((suite) => ({
      suite,
      wrong: winner.findings.filter((one) => one.kind === "case" && one.suite === suite.key),
      passed: runs.find((run) => run.suite === suite.key)?.passed ?? [],
    }))
    .toSorted(
      (a, b) =>
        Number(b.suite.red) - Number(a.suite.red) ||
        a.wrong.length - b.wrong.length ||
        a.suite.flags.length - b.suite.flags.length ||
        Number(a.suite.warned.includes(lintWarning)) -
          Number(b.suite.warned.includes(lintWarning)) ||
        Number(b.suite.key === own) - Number(a.suite.key === own) ||
        b.passed.length - a.passed.length,
    );
  // Tests that do not even load on the winner would have to be written anew.
  const fitting = mayNotFit ? ranked.filter((one) => !one.wrong[0] || one.passed[0]) : [];
  const best = fitting[0] ?? ranked[0];
  if (!best) return null;
  const { wrong, passed } = best;
  // Failing on today's code, cases may have had other names, or none.
  const suite = { ...best.suite, cases: passed };
  // The brief's own examples (script 0) are what the authors tested already.
  const refused = resultsIn(ruled).filter((one) => isRefused(one) && one.script > 0);
  const keep = resultsIn(winner.findings)
    .filter((one) => !isRefused(one) && refused.some(({ row }) => row === one.row))
    .filter(({ result }) => result !== unsteady && result !== notReached);
  if (wrong.length === 0 && keep.length === 0) return suite;
  const corrected = collectAnswers(election, "tests", "amend", 0, 1);
  if (corrected.tasks.length > 0) return awaitTasks(corrected.tasks);
  const cause = `wrong test cases could not be taken out: ${corrected.cause}`;
  const passing = [best, ...fitting].find((one) => one.wrong.length === 0);
  const uncorrected = passing && { ...passing.suite, cases: passing.passed };
  return corrected.answers[0] ?? uncorrected ?? blockElection(cause, winner.patch.diff);
}

/** A finding in one line, such as "`f(0)` gives 1: the issue asks for an error". */
export function findingLine(finding: RuledFinding): string {
  const why = finding.why === "" ? "" : `: ${clipText(finding.why, 300)}`;
  switch (finding.kind) {
    case "result":
      return (
        `\`${finding.input}\` gives ` +
        `\`${clipAround(finding.result, [finding.today], 160)}\`${why}`
      );
    case "case":
      return `the new test "${finding.name}" fails${why}`;
    case "version":
      return `the ballots object to the change${why}`;
  }
}

/** What each author's version gives in a row unless it was refused, and the results to choose. */
export function resultsOn(finding: ResultFinding, candidates: readonly Candidate[]) {
  const given = candidates.flatMap(({ findings, authors }) =>
    resultsIn(findings)
      .filter((one) => one.row === finding.row && !isRefused(one))
      .flatMap(({ result }) => Array.from({ length: authors }, () => result)),
  );
  const known =
    [notReached, unsteady].includes(finding.today) || finding.today.startsWith("does not compile")
      ? []
      : [finding.today];
  return { given, results: [...new Set([...given, ...known])] };
}

/**
 * The question about a finding; its options are the results that nobody refused.
 * @param scripts by the numbers in findings.
 */
export function questionOn(
  finding: RuledFinding,
  candidates: readonly Candidate[],
  scripts: readonly string[],
): Question {
  const why = finding.why === "" ? "" : ` One ballot says: ${clipText(finding.why, 300)}`;
  if (finding.kind === "version") {
    return { text: `What should be different in the draft?${why}`, options: [] };
  }
  if (finding.kind === "case") {
    const error = clipText(finding.error.replace(/\s+/gu, " "), 200);
    const text = `Is the test "${finding.name}" right? The code fails it with: ${error}.${why}`;
    return { text, options: ["The test is right", "The code is right"] };
  }
  const { given, results } = resultsOn(finding, candidates);
  const options = results.map((result) => {
    const votes = `${given.filter((one) => one === result).length} of ${given.length} agents`;
    const note = result === finding.today ? `as today; ${votes}` : votes;
    return `${clipAround(result, results, 200)} (${note})`;
  });
  const setup = setupFor(finding.input, scripts[finding.script] ?? "");
  return {
    text: `What should \`${finding.input}\` give?${why}`,
    options,
    ...(setup.length > 0 && { setup }),
  };
}

const breachCause = ({ requirement, ran }: Breach): string =>
  `the contract of ${requirement} ${ran ? "does not hold" : "could not be run"}`;

/**
 * The question for an election in which no version is viable; null if no contract is to blame.
 * @param areOut whether versions that meet the contracts were refused for their behaviour.
 */
export function contractQuestion(
  answers: readonly Answer[],
  cause: string,
  areOut: boolean,
): Question | null {
  const last = answers.flatMap((one) => ("breaches" in one && one.breaches?.slice(-1)) || []);
  const [most = []] = [...Map.groupBy(last, breachCause).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  const direct = last.find((one) => breachCause(one) === cause);
  const breach = direct ?? (areOut && 2 * most.length > answers.length ? most[0] : undefined);
  if (!breach) return null;
  const { requirement, problem, ran } = breach;
  const unmet = direct ? "No answer meets it" : "The answers that meet it fail other checks";
  const what = ran ? `${unmet}. Counter-example:` : "It could not be run:";
  const text =
    `Is the contract of ${requirement} right? ${what} ${clipText(problem, 520)} ` +
    "To correct it, answer with the whole new contract; any other words keep it.";
  const options = ["Keep the contract and fix the code", "Remove the contract"];
  return { text, options, contract: requirement };
}

/** The lines that raised flags in the code and its tests, at most 20 for each flag. */
export function flaggedField(code: Patch["flagged"] = [], tests: Patch["flagged"] = []) {
  const unique = new Map([...code, ...tests].map((one) => [JSON.stringify(one), one]));
  const byFlag = Map.groupBy(unique.values(), ({ id }) => id);
  const flagged = [...byFlag.values()].flatMap((same) => same.slice(0, 20));
  return flagged.length === 0 ? {} : { flagged };
}
