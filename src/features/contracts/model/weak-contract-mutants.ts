// Chooses the mutants of a contract's function, and counts those that the contract kills.
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { ParsedText, Syntax } from "../../../core/patch/syntax-port.ts";
import type { Path } from "../../../core/tree.ts";
import { dialectOf, mutantsOf, type Mutant } from "../../../languages/mutants.ts";
import {
  childAt,
  partsOf,
  visit,
  type SyntaxNode,
  type SyntaxTree,
} from "../../../languages/syntax.ts";
import type { ContractResult, ContractStrength, SurvivingMutant } from "./contract.ts";

const mutantsMax = 24;

/**
 * Mutants of one function that still parse, of all kinds and from all over its text.
 * @returns at least one, or why there is none.
 */
export function mutantsFor(
  syntax: Syntax,
  path: Path,
  text: string,
  name: string,
): Result<readonly Mutant[], string> {
  const language = syntax.languageOf(path);
  const parsed = language && syntax.parse(language, text);
  if (!parsed) return no(`${path} is too large to be parsed.`);
  const bodies = bodiesOf(parsed, name);
  if (bodies.length === 0) return no(`${path} does not define the function ${name} itself.`);
  const all = bodies.flatMap((body) => candidatesIn(parsed, body));
  const chosen: Mutant[] = [];
  for (const mutant of interleaveMutants(all).slice(0, mutantsMax * 2)) {
    if (chosen.length === mutantsMax) break;
    const errors = syntax.parse(parsed.language, applyMutant(text, mutant))?.errors;
    if (errors && errors.length <= parsed.errors.length) chosen.push(mutant);
  }
  return chosen.length > 0 ? ok(chosen) : no(`${name} has nothing that a mutant could change.`);
}

const applyMutant = (text: string, mutant: Mutant): string =>
  text.slice(0, mutant.start) + mutant.text + text.slice(mutant.end);

/** The outermost bodies in the declarations of that name; with overloads there are several. */
function bodiesOf({ root, symbols, text }: SyntaxTree, name: string): readonly SyntaxNode[] {
  const spans = symbols.filter((one) => one.name === name && one.kind !== "type");
  const bodies: SyntaxNode[] = [];
  visit(root, (node) => {
    const [body, own] = [childAt(node, "body"), childAt(node, "name")];
    const isNamed = spans.length === 0 && own && text.slice(own.start, own.end) === name;
    const isIn = spans.some(({ start, end }) => start <= node.start && node.end <= end);
    if (body && (isIn || isNamed)) bodies.push(body);
    return !body || !(isIn || isNamed);
  });
  return bodies;
}

/**
 * Types and thrown errors are not mutated: no caller sees a type, and no contract reads a message.
 */
const isUnobservable = ({ type }: SyntaxNode): boolean =>
  /^(?:type|type_annotation|type_arguments|throw_statement|raise_statement)$/u.test(type);

function candidatesIn(parsed: ParsedText, body: SyntaxNode): readonly Mutant[] {
  const { nothing } = dialectOf(parsed.language);
  const [idle, returned]: [SyntaxNode[], SyntaxNode[]] = [[], []];
  // The body of an arrow function may be its value.
  if (!/block|body/u.test(body.type)) returned.push(body);
  visit(body, (node) => {
    if (isUnobservable(node)) idle.push(node);
    if (node.type === "return_statement") returned.push(...partsOf(node).slice(0, 1));
  });
  const before = ({ start, end }: Mutant) => parsed.text.slice(start, end);
  const isWithin = (one: Mutant, { start, end }: SyntaxNode) =>
    start <= one.start && one.end <= end;
  return [
    ...mutantsOf({ ...parsed, root: body }),
    ...returned.map(({ start, end }) => ({ kind: "return value", start, end, text: nothing })),
  ].filter((one) => before(one) !== one.text && !idle.some((node) => isWithin(one, node)));
}

/** Orders mutants so that any prefix has all kinds, and places from all over the function. */
function interleaveMutants(mutants: readonly Mutant[]): readonly Mutant[] {
  const goldenRatio = 0.618_034;
  const ranked = [...Map.groupBy(mutants, ({ kind }) => kind).values()].flatMap((same) =>
    same
      .map((mutant, index) => ({ mutant, place: (index * goldenRatio) % 1 }))
      .toSorted((a, b) => a.place - b.place)
      .map(({ mutant }, rank) => ({ mutant, share: rank / same.length })),
  );
  return ranked.toSorted((a, b) => a.share - b.share).map(({ mutant }) => mutant);
}

/** A mutant is killed only by a counter-example. One that did not run counts for nothing. */
export function strengthOf(
  path: Path,
  text: string,
  results: readonly { readonly mutant: Mutant; readonly result: ContractResult | null }[],
): ContractStrength {
  const killed = results.filter(({ result }) => result?.kind === "counter-example").length;
  const survivors = results
    .flatMap(({ mutant, result }) => (result?.kind === "holds" ? [mutant] : []))
    .toSorted((a, b) => a.start - b.start)
    .map((mutant) => survivorOf(path, text, mutant));
  const total = killed + survivors.length;
  if (total > 0) return { kind: "measured", killed, total, survivors };
  return { kind: "not measured", because: "No mutant could be run within the time limit." };
}

function survivorOf(path: Path, text: string, mutant: Mutant): SurvivingMutant {
  const above = text.slice(0, mutant.start).split("\n");
  const [left = "", right = ""] = [above.at(-1), text.slice(mutant.end).split("\n", 1)[0]];
  const start = left.length > 60 ? `…${left.slice(-60)}` : left;
  const end = right.length > 40 ? `${right.slice(0, 40)}…` : right;
  const shown = (part: string): string => {
    const line = part.replace(/\s+/gu, " ");
    const middle = line.length > 80 ? `${line.slice(0, 79)}…` : line;
    return (start + middle + end).trim().toWellFormed();
  };
  const before = shown(text.slice(mutant.start, mutant.end));
  return { path, line: above.length, before, after: shown(mutant.text) };
}
