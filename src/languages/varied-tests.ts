// What a language provides so that a repository's tests can be varied where they stand. A test file
// is rewritten so that its assertions only report what they see, and each test can run many times,
// with other arguments in one of its calls. Fixtures, mocks and clients thus stay as they are.
import type { Span, SyntaxNode, SyntaxTree } from "./syntax.ts";

/** A value of a test, as far as it is plain data. */
export type Term =
  | null
  | boolean
  | number
  | string
  | readonly Term[]
  | { readonly float: number }
  /** One character for each byte. */
  | { readonly bytes: string }
  | { readonly tuple: readonly Term[] }
  /** `isNamed` marks the keyword arguments of a call. */
  | { readonly fields: readonly (readonly [string, Term])[]; readonly isNamed?: true | undefined }
  /** Any other value stays as it is, and is known by its number among those of its call. */
  | { readonly kept: number; readonly member?: Member | undefined };

/** Of an enumeration. */
interface Member {
  readonly owner: string;
  readonly name: string;
  readonly names: readonly string[];
}

/** A part of a test file that reports to the runtime under its number. */
export type TestPlace = Span &
  (
    | { readonly kind: "test"; readonly title: string }
    | { readonly kind: "assertion" }
    /** An expression whose value is observed. */
    | { readonly kind: "result"; readonly isAsserted: boolean }
    /** A call whose arguments can be varied, or with no callee a literal that a mock answers. */
    | { readonly kind: "input"; readonly callee: string | null; readonly given: readonly Span[] }
  );

/** Registers a place. @returns its number. */
export type AddPlace = (place: TestPlace) => number;

/** Holds `plan.json`, `log` and the runtimes. It is outside the tree, which tests may clean. */
export const variedFolder = "/tmp/quorum-varied";

/**
 * A runtime reads a `VariedPlan`, and appends lines of JSON to the log:
 *
 * - `["begin", test, n]` before it runs variant `n` of a test.
 * - `["end", test, n, results, inputs, ms]` afterwards, with processor time. A result is `[place,
 *   text, markers, origin, printed]`, with the markers of coverage and the printed text since the
 *   last one. A failure's origin is the line that caused it, after a "!" if it ended the test. The
 *   test's own place reports "ends". An input is `[place, assertion, address, arguments,
 *   switches]`. The last are the boolean parameters that the call leaves out, each with the
 *   opposite of its default.
 * - `["crash", trace]` for an error of its own.
 *
 * Once a test with variants is over, it makes a file of that test's name in the folder `done`.
 * A test and an assertion are named `place#count`, because each may run several times.
 */
export interface VariedPlan {
  /** By test. Without any, each test runs once as it is, and reports its inputs. */
  readonly variants: Readonly<Record<string, readonly PlannedVariant[]>> | null;
  /** The places of the only tests that run. */
  readonly only?: readonly number[];
  /** For all variants of one test. */
  readonly shareMs: number;
  /** For all tests of a process without variants. They run once, since others may rely on them. */
  readonly othersMs: number;
  /** A variant that takes longer hangs. */
  readonly hangMs: number;
  /** A longer result ends in a digest. */
  readonly charsMax: number;
  /** The markers that count if a child process runs them, which shows only in their files. */
  readonly childMarkers?: readonly number[];
}

/** If its input is inside an assertion, no other assertion is evaluated. */
type PlannedVariant =
  | readonly [n: number]
  | readonly [n: number, assertion: string, address: string, given: readonly Term[]];

/** The text of a result that is no plain data, where no assertion looks at it. */
export const opaqueText = "(an object)";

export interface Variation {
  /** The name of its folder of programs, which holds the runtime. */
  readonly programs: string;
  readonly runtime: string;
  /** Shell statements that run before the test command. */
  readonly preparation: string;
  readonly lineComment: string;
  rewrite(parsed: SyntaxTree, add: AddPlace): string;
  /** The term as an expression, or keyword arguments as part of a call. */
  write(term: Term): string;
}

/** The text of a node, with each child as `render` gives it. */
export function renderChildren(
  node: SyntaxNode,
  text: string,
  render: (child: SyntaxNode) => string,
): string {
  const parts = node.children.map(
    (child, i) => text.slice(node.children[i - 1]?.end ?? node.start, child.start) + render(child),
  );
  return parts.join("") + text.slice(node.children.at(-1)?.end ?? node.start, node.end);
}

export const spanOf = ({ start, end }: Span): Span => ({ start, end });

/** Of an assertion's operands, those that are not just what the test expects. */
export function subjectsOf(
  operands: readonly SyntaxNode[],
  text: string,
  isLiteral: (node: SyntaxNode) => boolean,
): readonly SyntaxNode[] {
  const computed = operands.filter((one) => !isLiteral(one));
  const isExpected = ({ start, end }: SyntaxNode): boolean =>
    /^[\w.]{0,40}(?:expect|want|snapshot|correct|approx)/iu.test(text.slice(start, end));
  return computed.every(isExpected) ? computed : computed.filter((one) => !isExpected(one));
}

/** A long run of one piece is written as a repetition. */
export function writeString(
  text: string,
  repeat: (piece: string, count: number) => string,
): string {
  const run = /(.{1,8}?)\1{15}/su.exec(text);
  const piece = run?.[1];
  if (!run || !piece) return JSON.stringify(text);
  let count = 16;
  while (text.startsWith(piece, run.index + count * piece.length)) count += 1;
  const [before, after] = [text.slice(0, run.index), text.slice(run.index + count * piece.length)];
  return [
    before && JSON.stringify(before),
    repeat(JSON.stringify(piece), count),
    after && writeString(after, repeat),
  ]
    .filter(Boolean)
    .join(" + ");
}

export const isList = (term: Term | undefined): term is readonly Term[] => Array.isArray(term);
