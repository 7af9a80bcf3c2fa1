// The code that a variant of a test stands for, so that a person can paste it into that test.
import { lineAt } from "../../tree.ts";
import { setupFor } from "../pasteable-calls.ts";
import { dedent } from "../../../languages/scripts.ts";
import { partsOf, type Span, type SyntaxNode } from "../../../languages/syntax.ts";
import type { Term, Variation } from "../../../languages/varied-tests.ts";
import { placeOfName, type Input, type Result } from "./results.ts";
import { contains, type Place, type RewrittenTests, type Variant } from "./suite.ts";
import { fieldsOf, isData, isNamed, keyOf, withFields, type Arguments } from "./terms.ts";

/** Other text for the arguments of a call. */
type Edit = Place & { readonly text: string; readonly isVaried: boolean };

/**
 * The expression whose result differs, with the statements of its test that it needs.
 * @param inputs those of the test as it is.
 */
export function describeVariant(
  tests: RewrittenTests,
  variant: Variant,
  inputs: readonly Input[],
  result: Pick<Result, "place" | "key">,
): { readonly setup: string; readonly call: string } {
  const { places, variation, timeZone } = tests;
  const [test, observed] = [
    places.get(placeOfName(variant.test)),
    places.get(Math.abs(result.place)),
  ];
  if (!test || !observed) return { setup: "", call: "" };
  const varied = places.get(variant.input?.place ?? 0);
  // A result inside a helper, or the test's own end, says less than the call that leads to it.
  const isVague = observed.kind === "test" || !contains(test, observed);
  const shown = isVague && varied ? varied : observed;
  const edits = editsOf(tests, variant, inputs, result.key).filter(
    (one) => one.isVaried || contains(shown, one),
  );
  const call = editedText(shown, edits);
  const isVaried = (one: Place): boolean => varied !== undefined && contains(one, varied);
  const assertions = [...places.values()].filter(({ kind }) => kind === "assertion");
  const statements = (contains(test, shown) ? statementsBefore(test.file.root, shown, test) : [])
    .map(({ start, end }) => ({ ...test, start, end }))
    .filter((one) => isVaried(one) || !assertions.some((other) => contains(one, other)))
    .map((one) => ({ text: editedText(one, edits), isVaried: isVaried(one) }));
  const used = [call, ...statements.flatMap((one) => (one.isVaried ? one.text : []))];
  const needed = setupFor(`use(${used.join(", ")})`, statements.map(({ text }) => text).join("\n"));
  const isHidden = varied && !isVaried(shown) && used.length === 1;
  const comments = [
    `Based on the test at ${lineOf(test)}${timeZone ? `, with TZ=${timeZone}` : ""}`,
    ...(isHidden
      ? [`At ${lineOf(varied)}: ${editedText(varied, edits).replace(/\s+/gu, " ")}`]
      : []),
  ];
  const setup = [
    ...comments.map((one) => `${variation.lineComment} ${one}`),
    ...statements.flatMap((one) => (one.isVaried || needed.includes(one.text) ? one.text : [])),
  ];
  return { setup: setup.join("\n"), call };
}

const lineOf = ({ path, file, start }: Place): string => `${path}:${lineAt(file.text, start)}`;

/** The statements that run before an expression in its test. */
function statementsBefore(node: SyntaxNode, at: Span, test: Span): readonly SyntaxNode[] {
  const next = node.children.find(({ start, end }) => start <= at.start && at.start < end);
  if (!next) return [];
  const isBlock = /^(?:statement_)?block$/u.test(node.type) && node.start >= test.start;
  const earlier = isBlock ? partsOf(node).filter(({ end }) => end <= next.start) : [];
  return [...earlier, ...statementsBefore(next, at, test)];
}

/** The varied arguments, and the values of the others in the same turn of a loop over cases. */
function editsOf(
  { places, variation }: RewrittenTests,
  { input }: Variant,
  inputs: readonly Input[],
  resultKey: string,
) {
  const turn = `#${(input?.address ?? resultKey).split("#").at(-1)}`;
  return inputs
    .filter((one) => one.assertion === (input ?? one).assertion && one.address.endsWith(turn))
    .flatMap((one): readonly Edit[] => {
      const place = places.get(one.place);
      const spans = place?.kind === "input" ? place.given : [];
      const [first, last] = [spans[0], spans.at(-1)];
      if (!place || !first || !last) return [];
      const isVaried = one.address === input?.address;
      const written = spans.map(({ start, end }) => place.file.text.slice(start, end));
      const text = argumentsText(isVaried ? input.given : one.given, one.given, written, variation);
      const isSame = !isVaried && text === written.join(", ");
      return isSame ? [] : [{ ...place, start: first.start, end: last.end, text, isVaried }];
    });
}

const oneByOne = (given: Arguments): Arguments =>
  given.flatMap((term): readonly Term[] =>
    isNamed(term) ? (fieldsOf(term) ?? []).map((field) => withFields(term, [field])) : [term],
  );

/** An argument that stays keeps its text, unless that is only the name of a short value. */
function argumentsText(
  given: Arguments,
  before: Arguments,
  written: readonly string[],
  { write }: Variation,
): string {
  const keys = oneByOne(before).map(keyOf);
  const texts = oneByOne(given).map((term) => {
    const own = keys.length === written.length ? written[keys.indexOf(keyOf(term))] : undefined;
    const isName = /^(?:\w+=)?[\w$.[\]]+$/u.test(own ?? "");
    const isShort = isData(term) && keyOf(term).length < 200;
    return own === undefined || (isName && isShort) ? write(term) : own;
  });
  return texts.join(", ");
}

/** Of edits inside each other, the varied one counts, or else the inner one. */
function editedText(place: Place, all: readonly Edit[]): string {
  const { text } = place.file;
  const own = all.filter((one) => contains(place, one));
  const yieldsTo = (one: Edit, other: Edit): boolean =>
    other !== one && (contains(one, other) || (other.isVaried && contains(other, one)));
  const edited = own
    .filter((one) => one.isVaried || !own.some((other) => yieldsTo(one, other)))
    .toSorted((a, b) => b.start - a.start)
    .reduce(
      (code, one) =>
        code.slice(0, one.start - place.start) + one.text + code.slice(one.end - place.start),
      text.slice(place.start, place.end),
    );
  const line = text.slice(text.lastIndexOf("\n", place.start) + 1, place.start);
  return dedent(line.slice(0, line.length - line.trimStart().length) + edited);
}
