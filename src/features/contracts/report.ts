// What people read about contracts: on the plan, and what was checked and caught.
import type { Requirement } from "../../core/brief/brief.ts";
import { no } from "../../core/kernel.ts";
import { code, exact, fenced, fitLines, flat, neutral, prose } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { CommandEvent } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { Contract } from "./model/contract.ts";
import { contractText, resultText } from "./model/parse-and-write.ts";
import { applyContractEdit } from "./run/edits.ts";
import { breachesCaughtIn, contractKey, contractsOf, hasContract } from "./run/record.ts";

const caveat = "(tested on generated inputs; other inputs may still fail)";

/** Items below a requirement. The contract is whole, because people approve it and copy it. */
export function contractItems({ contract, contractNote }: Requirement): readonly string[] {
  const block = contract && fenced(contractText(contract), 8000).replace(/^/gmu, "    ");
  return [
    ...(block ? [`Contract:\n${block}`] : []),
    ...(contractNote ? [prose(contractNote, 600)] : []),
  ];
}

export const contractTerms = ({ requirements }: Run): readonly string[] =>
  requirements.filter(hasContract).map((r) => `**${neutral(r.id, 12)}** ${contractItems(r)[0]}`);

export function contractEditRuling(run: Run, event: CommandEvent) {
  const edited = event.kind === "contractEdited" ? applyContractEdit(run, event) : null;
  return edited?.ok === false ? no(`${edited.error}.`) : edited;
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
  /** The contract's own lines, where no plan shows them. */
  readonly terms: (contract: Contract) => readonly string[];
}

const markdown: Medium = { words: neutral, code, terms: () => [] };
const terminal: Medium = {
  words: flat,
  code: (text, max) => exact(text).slice(0, max),
  terms: (contract) =>
    contractText(contract)
      .split("\n")
      .map((line) => `    ${exact(line)}`),
};

/** A block for the pull request of unit `i`, or of the whole run; none without contracts. */
export function contractsMarkdown(run: Run, i?: number): readonly string[] {
  const lines = linesOf(run, i, markdown);
  const shown = fitLines(lines, 5000, (left) => `- … and ${many(left, "more line")}`);
  return lines.length === 0 ? [] : [[`**Contracts** ${caveat}`, ...shown].join("\n")];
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

/** Each contract of unit `i`, or of the run, with its latest result. */
function linesOf(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const all = i === undefined ? run.requirements.filter(hasContract) : contractsOf(run, i);
  const held = unitsOf(run, i).flatMap((j) => run.units[j]?.contracts?.held ?? []);
  const lines = all.flatMap((one) => {
    const head = `- ${medium.words(one.id, 12)} on ${medium.code(one.contract.name, 80)}:`;
    const result = held.findLast(({ contract }) => contract === contractKey(one))?.result;
    const outcome = result ? medium.words(resultText(result), 200) : "Not verified yet.";
    return [`${head} ${outcome}`, ...medium.terms(one.contract)];
  });
  return [...lines, ...catchesLine(run, i).map((line) => `- ${line}`)];
}

/** A sentence on the answers that contracts refused and tests did not; none if there are none. */
export function catchesLine(run: Run, i?: number): readonly string[] {
  const refused = unitsOf(run, i).flatMap((j) => breachesCaughtIn(run, j)).length;
  if (refused === 0) return [];
  return [`Contracts refused ${many(refused, "answer")} that had passed the existing tests.`];
}
