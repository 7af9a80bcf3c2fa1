// What people read about contracts: on the plan, and what was checked, caught and not seen.
import type { Requirement } from "../../core/brief/brief.ts";
import {
  code,
  exact,
  fenced,
  fitLines,
  flat,
  folded,
  neutral,
  prose,
} from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import type { ContractStrength } from "./model/contract.ts";
import { contractText, resultText } from "./model/parse-and-write.ts";
import { catchesOf, contractKey, contractsOf, hasContract } from "./run/record.ts";

/** A contract that detects a smaller share of its mutants is called weak. */
const strengthMin = 0.7;
const survivorsMax = 8;
const caveat = "(tested on generated inputs; other inputs may still fail)";

/** Items below a requirement. The contract is whole, because people approve it and copy it. */
export function contractItems({ contract, contractNote }: Requirement): readonly string[] {
  const block = contract && fenced(contractText(contract), 8000).replace(/^/gmu, "    ");
  return [
    ...(block ? [`Contract:\n${block}`] : []),
    ...(contractNote ? [prose(contractNote, 600)] : []),
  ];
}

/** How to edit the contracts of a plan; nothing where it has none. */
export function contractHint({ requirements }: Run): readonly string[] {
  const first = requirements.find(hasContract);
  if (!first) return [];
  const command = `/quorum contract ${neutral(first.id, 12)}`;
  return [
    "The approval freezes the contracts, and code that breaks one is refused. To change one " +
      `first, comment \`${command}\` with the new text below it, or \`${command} remove\`.`,
  ];
}

/** How untrusted words and code are shown. */
interface Medium {
  readonly words: (text: string, max: number) => string;
  readonly code: (text: string, max: number) => string;
}

const markdown: Medium = { words: neutral, code };
const terminal: Medium = { words: flat, code: (text, max) => exact(text).slice(0, max) };

/** A block for the pull request of unit `i`, or of the whole run; none without contracts. */
export function contractsMarkdown(run: Run, i?: number): readonly string[] {
  const lines = linesOf(run, i, markdown);
  const missed = fitLines(survivorLines(run, i), 3000, (left) => `- … and ${left} more`);
  const shown = fitLines(lines, 5000, (left) => `- … and ${many(left, "more line")}`);
  const title = `**Contracts** ${caveat}`;
  const summary = "Changes that weak contracts do not notice; some may be harmless";
  return [
    ...(lines.length === 0 ? [] : [[title, ...shown].join("\n")]),
    ...(missed.length === 0 ? [] : [folded(summary, missed.join("\n"))]),
  ];
}

/** The same for a terminal, which shows no brief and so also names those that were left out. */
export function contractsText(run: Run): readonly string[] {
  const gone = run.requirements.flatMap(({ id, contract, contractNote }) =>
    contractNote && !contract ? `- ${flat(id, 12)}: ${flat(contractNote, 600)}` : [],
  );
  const lines = [...linesOf(run, undefined, terminal), ...gone];
  return lines.length === 0 ? [] : [[`Contracts ${caveat}:`, ...lines].join("\n")];
}

const unitsOf = (run: Run, i?: number): readonly number[] =>
  i === undefined ? run.units.map((_, j) => j) : [i];

/** Each contract of unit `i`, or of the run, with its latest result and measured strength. */
function resultsOf(run: Run, i?: number) {
  const all = i === undefined ? run.requirements.filter(hasContract) : contractsOf(run, i);
  const held = unitsOf(run, i).flatMap((j) => run.units[j]?.contracts?.held ?? []);
  return all.map((one) => {
    const results = held.filter(({ contract }) => contract === contractKey(one));
    const strength = results.findLast((result) => result.strength)?.strength;
    return { one, result: results.at(-1)?.result, strength };
  });
}

function linesOf(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const lines = resultsOf(run, i).map(({ one, result, strength }) => {
    const head = `- ${medium.words(one.id, 12)} on ${medium.code(one.contract.name, 80)}:`;
    if (!result) return `${head} Not verified yet.`;
    const measured = strength ? ` ${strengthText(strength, medium)}` : "";
    return `${head} ${medium.words(resultText(result), 200)}${measured}`;
  });
  return [...lines, ...catchesLine(run, unitsOf(run, i)).map((line) => `- ${line}`)];
}

function strengthText(strength: ContractStrength, medium: Medium): string {
  if (strength.kind === "not measured") {
    return `Its strength was not measured. ${medium.words(strength.because, 300)}`;
  }
  const { killed, total } = strength;
  if (killed === 0) return `It detects none of ${many(total, "mutant")}, so it shows little.`;
  const share = `${killed} of ${many(total, "mutant")} (${Math.floor((100 * killed) / total)}%)`;
  return killed / total >= strengthMin ? `It detects ${share}.` : `Weak: it detects only ${share}.`;
}

/** The mutants that weak contracts miss. They are not listed for a contract that detects none. */
function survivorLines(run: Run, i?: number): readonly string[] {
  return resultsOf(run, i).flatMap(({ one, strength }) => {
    if (!strength || strength.kind === "not measured") return [];
    const { killed, total, survivors } = strength;
    if (killed === 0 || killed / total >= strengthMin) return [];
    const lines = survivors.slice(0, survivorsMax).map(({ path, line, before, after }) => {
      return `${code(`${path}:${line}`, 160)}: ${code(before, 200)} → ${code(after, 200)}`;
    });
    const left = survivors.length - survivorsMax;
    return [...lines, ...(left > 0 ? [`… and ${left} more`] : [])].map(
      (line) => `- ${neutral(one.id, 12)}, ${line}`,
    );
  });
}

/** A sentence on the answers that contracts refused and tests did not; none if there are none. */
export function catchesLine(run: Run, units?: readonly number[]): readonly string[] {
  const { refused, retested, onlyByContract } = catchesOf(run, units);
  if (refused === 0) return [];
  const first = `Contracts refused ${many(refused, "answer")} that had passed the existing tests.`;
  if (retested === 0) return [first];
  const some = retested < refused ? `Of the ${retested} that were also run with` : "With";
  return [`${first} ${some} the new tests, ${onlyByContract} would still have passed.`];
}
