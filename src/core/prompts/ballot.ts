// The ballot on what versions do: it judges numbered results, failing cases and whole versions.
import { letterOf } from "../brief/brief.ts";
import { readFields } from "../brief/fields.ts";
import { callKey } from "../comparison/pasteable-calls.ts";
import { isWorkingResult } from "../comparison/script-output.ts";
import type { Finding, Mark, Solution, TaskOf } from "../election/election.ts";
import { no, ok, type Result } from "../kernel.ts";
import { clipAround, clipText } from "../text/clip.ts";
import { escapeInvisible } from "../text/sanitize.ts";
import { openPrompts } from "../text/templates.ts";
import { scriptsText } from "./code.ts";
import type { AgentQuestion, Section } from "./question.ts";
import { choicesText } from "./script.ts";

const prompts = openPrompts("src/core/prompts/ballot.yaml");

type NewOptions = ReadonlyMap<string, string>;

/** The same for findings that differ only in how their call is spelled. */
const twinKey = (one: Finding): string =>
  one.kind === "result"
    ? JSON.stringify([callKey(one.input), one.today, one.result, one.versions])
    : one.id;

/** The findings in the order in which they are numbered from 1: required first, no call twice. */
export function numberFindings(findings: readonly Finding[]): readonly Finding[] {
  const sorted = findings.toSorted((a, b) => Number(b.required) - Number(a.required));
  return [...Map.groupBy(sorted, twinKey).values()].flatMap((twins) => twins.slice(0, 1));
}

/** Copies the mark of each numbered finding to the repeats that `numberFindings` left out. */
export function markRepeats(marks: readonly Mark[], all: readonly Finding[]): readonly Mark[] {
  const groups = [...Map.groupBy(all, twinKey).values()];
  const twins = new Map(groups.flatMap((group) => group.map(({ id }) => [id, group] as const)));
  return marks.flatMap((mark) =>
    (twins.get(mark.finding) ?? []).map(({ id }) => ({ ...mark, finding: id })),
  );
}

/**
 * @param sections end with the versions.
 * @param ballot with its findings in numbered order.
 * @param newOptions by the id of a finding, the option of its call that the change introduces.
 */
export function askResultBallot(
  sections: readonly Section[],
  ballot: TaskOf<"review">,
  newOptions: NewOptions = new Map(),
): AgentQuestion {
  const { findings } = ballot;
  const shownSuites = ballot.suites.filter(
    ({ key, outdated }) =>
      outdated ?? findings.some((one) => one.kind === "case" && one.suite === key),
  );
  const outdated = [
    ...new Set([...ballot.suites, ...ballot.versions].flatMap((one) => one.outdated ?? [])),
  ];
  const hasCalls = findings.some(({ kind }) => kind === "result");
  const listFindings = (required: boolean): string => {
    const some = findings.filter((one) => one.required === required);
    const rows = Map.groupBy(some, (one) => (one.kind === "result" ? one.row : one.id));
    return [...rows.values()]
      .map((row) =>
        groupByCall(row)
          .map((call) => escapeInvisible(rowText(call, ballot, newOptions)))
          .join("\n(a different call, in a later script) "),
      )
      .join("\n");
  };
  // Places from different rounds could not be compared.
  const hasRivals =
    ballot.round === 0 && findings.filter(({ kind }) => kind === "version").length > 1;
  return {
    task: prompts("task"),
    form: prompts("form") + (hasRivals ? `\n${prompts("order")}` : ""),
    sections: [
      ...sections,
      ["refused earlier, whatever the unit says", ballot.refusals?.join("\n") ?? ""],
      ["what their authors say that they chose", choicesText(ballot.versions)],
      [
        "existing tests that authors rewrite",
        outdated.length > 0 ? prompts("outdated", { names: outdated.join("\n") }) : "",
      ],
      ...shownSuites.map(({ key, diff }): Section => [suiteName(key, ballot.versions), diff]),
      [
        "what the calls rely on",
        hasCalls ? scriptsText(withoutRepeatedImports(ballot.scripts)) : "",
      ],
      ["findings", listFindings(true)],
      ["unchanged", listFindings(false)],
    ],
  };
}

function suiteName(key: string, versions: readonly Solution[]): string {
  const own = versions.findIndex(({ suite }) => suite?.key === key);
  return own < 0 ? "new tests" : `new tests, written with version ${letterOf(own)}`;
}

const withoutRepeatedImports = (scripts: readonly string[]): readonly string[] =>
  scripts.map((script, i) =>
    script.replace(/^(?:import|from|require|use) .*(?<![({])$\n?/gmu, (line) =>
      scripts.slice(0, i).some((one) => one.split("\n").includes(line.trimEnd())) ? "" : line,
    ),
  );

/** A version has two results in a row only where two scripts use one label for different calls. */
function groupByCall(row: readonly Finding[]): readonly (readonly Finding[])[] {
  const keys = row.flatMap((one) => one.versions);
  if (new Set(keys).size === keys.length) return [row];
  return [...Map.groupBy(row, (one) => one.kind === "result" && one.script).values()];
}

/** A ballot is not told which versions give a result or fail a test, or how many. */
function rowText(
  row: readonly Finding[],
  { versions, findings }: TaskOf<"review">,
  newOptions: NewOptions,
): string {
  const results = row
    .flatMap((one) => (one.kind === "result" ? [one.today, one.result] : []))
    .filter((text) => text !== "");
  // Many findings get less room each; a row without today's result has more.
  const scale = row.some((one) => one.kind === "result" && one.today === "") ? 1.5 : 1;
  const chars = Math.floor(scale * Math.max(100, Math.min(400, 20_000 / findings.length)));
  const lines = row.map((one, i) => {
    const number = `[${findings.indexOf(one) + 1}]`;
    const letters = versions.flatMap(({ key }, j) =>
      one.versions.includes(key) ? letterOf(j) : [],
    );
    const who = letters.join(" ");
    const question = one.required ? ": does its text do what is asked?" : "";
    if (one.kind === "version") return `${number} version ${who} as a whole${question}`;
    const earlier = "an earlier version, so judge only whether the test is right";
    const where = who ? "some version" : earlier;
    if (one.kind === "case") {
      const error = clipText(one.error, 4 * chars);
      return `${number} the test "${one.name}" fails on ${where}:\n${error}`;
    }
    if (!one.required || (row.length === 1 && one.result === one.today))
      return (
        `${number} ${one.input} still gives ` + clipAround(one.result, [`${one.result}.`], 200)
      );
    const option = newOptions.get(one.id);
    const when = option ? `today, which ignores the new option ${option}` : "today";
    const today =
      one.today && `  ${when}: ${clipAround(one.today, results, Math.min(240, chars))}\n`;
    const head = i === 0 ? `${one.input}\n${today}` : "";
    const result = one.result === one.today ? "as today" : clipAround(one.result, results, chars);
    return `${head}  ${number} ${result}`;
  });
  return lines.join("\n");
}

const nextEntry = /\n *(?=(?:[-*] )?[[#]?\d)|; (?=\d+ [-–—] \D|\d+: )/u;
const numbers = /^(?:[-*] )?(?:[[#]?\d+\]?(?:[-–]\[?\d+\]?)?[, ]*(?:and )?)+/u;
const nothing = /^\W*(?:$|none\b|nothing\b|n\/a\b)/iu;

/** A ballot's words. Objections come last, so that they prevail over a range with their number. */
const words = ["asked", "fine", "choice", "misses", "breaks", "open"] as const;

/** @param isNewUse whether the call uses a new option, so that no caller relies on it today. */
function markOf(
  finding: Finding,
  word: (typeof words)[number],
  why: string,
  isNewUse: boolean,
): Mark {
  const mark: Mark =
    word === "choice"
      ? { finding: finding.id, verdict: "fine", why, isChoice: true }
      : { finding: finding.id, verdict: isNewUse && word === "breaks" ? "misses" : word, why };
  if (finding.kind !== "result") return mark;
  // Only a change can be asked for. Ballots that accept an unchanged result with different words
  // must not count as disagreeing.
  if (finding.result === finding.today)
    return word === "asked" ? { ...mark, verdict: "fine" } : mark;
  return mark.verdict === "fine" && isWorkingResult(finding.today) && !isNewUse
    ? { ...mark, isSideEffect: true }
    : mark;
}

/** The marks of a ballot. Fails where a required finding has none, or a number does not exist. */
export function readResultBallot(
  text: string,
  findings: readonly Finding[],
  newOptions: NewOptions = new Map(),
): Result<readonly Mark[], string> {
  const marks = new Map<string, Mark>();
  const fields = readFields(text, [...words, "order"]);
  if (fields.every(({ key }) => key === "order"))
    return no("There is no line with a verdict, such as `fine: 1 2`.");
  for (const verdict of words) {
    const values = fields.flatMap(({ key, value }) => (key === verdict ? [value] : []));
    for (const line of values.flatMap((value) => value.split(nextEntry))) {
      const list = numbers.exec(line)?.[0] ?? "";
      if (list === "" && verdict !== "asked" && verdict !== "fine" && !nothing.test(line)) {
        return no(`The line \`${verdict}:\` has to begin with the numbers of findings.`);
      }
      const why = clipText(line.slice(list.length).replace(/^(?:[–—:. ]|-(?!\d))+/u, ""), 400);
      if (verdict === "choice" && list !== "" && why === "")
        return no("The line `choice:` has to say what was chosen, because people read it.");
      for (const [, from, to = from] of list.matchAll(/(\d+)\]?(?:[-–]\[?(\d+))?/gu)) {
        if (Number(from) < 1 || Number(to) > findings.length) {
          return no(
            `The findings are numbered 1 to ${findings.length}; "${list}" goes beyond that.`,
          );
        }
        for (const one of findings.slice(Number(from) - 1, Number(to))) {
          marks.set(one.id, markOf(one, verdict, why, newOptions.has(one.id)));
        }
      }
    }
  }
  // Any acceptance takes a case out of the tests, and `asked` may mean that the test is right.
  const unclear = findings.findIndex(
    ({ id, kind }) => kind === "case" && marks.get(id)?.verdict === "asked",
  );
  if (unclear >= 0) {
    return no(
      `Finding ${unclear + 1} is a failing test. Say \`misses\` or \`breaks\` if the test is ` +
        "right, and `fine` with a reason if it is wrong.",
    );
  }
  const left = findings.flatMap(({ id, required }, i) => (required && !marks.has(id) ? i + 1 : []));
  if (left.length > 0) return no(`No verdict was given on ${left.join(" ")}.`);
  const order = fields.findLast(({ key }) => key === "order")?.value ?? "";
  for (const [i, { id }] of readOrder(order, findings).entries()) {
    marks.set(id, { finding: id, verdict: "fine", why: "", ...marks.get(id), place: i + 1 });
  }
  return ok([...marks.values()]);
}

/** An order only breaks ties, so one that lacks a version is dropped and not asked for again. */
function readOrder(text: string, findings: readonly Finding[]): readonly Finding[] {
  const named = /^[\d\s,>[\]`]*/u.exec(text)?.[0].match(/\d+/gu) ?? [];
  const wholes = findings.filter(({ kind }) => kind === "version");
  const order = [...new Set(named)].flatMap((number) => findings[Number(number) - 1] ?? []);
  const isComplete = order.length === wholes.length && order.every((one) => wholes.includes(one));
  return isComplete ? order : [];
}

/**
 * What a ballot is told that calls different results of one call asked for; null if it does not.
 * They would divide the vote, and further solutions cost far more than another reply.
 */
export function objectToRivals(marks: readonly Mark[], findings: readonly Finding[]) {
  const asked = findings
    .filter((one) => one.kind === "result")
    .filter(({ id }) => marks.some((mark) => mark.finding === id && mark.verdict === "asked"));
  const rivals = [...Map.groupBy(asked, ({ row }) => row).values()]
    .flatMap(groupByCall)
    .filter((call) => call.length > 1)
    .map((call) => call.map((one) => findings.indexOf(one) + 1).join(" and "));
  if (rivals.length === 0) return null;
  return {
    problem: prompts("rivals", { numbers: rivals.join("; ") }),
    next: prompts("nextBallot"),
  };
}
