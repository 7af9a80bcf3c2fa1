// Repeated helpers and dead code in what a run wrote, found by syntax and references alone.
import { using } from "../../../core/context/index.ts";
import { seenAt, type Place, type Sources } from "../../../core/context/look.ts";
import type { Leftover } from "../../../core/election/election.ts";
import { childAt, visit, type SyntaxNode } from "../../../languages/syntax.ts";
import { formWithoutParameterNames } from "../../../core/patch/canonical.ts";
import { parsedAt } from "../../../core/patch/place.ts";
import { protectedPath } from "../../../core/red-flags/paths.ts";
import { textAt, type Path, type Tree } from "../../../core/tree.ts";
import { publicSymbols, sourcePaths } from "./code.ts";

/** Shorter bodies are equal by chance. */
const bodyCharsMin = 20;
/** Names that a runtime uses. */
const implicit = /^(?:main|init|default|_|__\w+__)$/u;

/** Top-level declarations only: methods may be called through an interface. */
export function leftoversIn(
  sources: Sources,
  base: Tree,
  entry: readonly string[],
): readonly Leftover[] {
  const { tree } = sources;
  const written = sourcePaths(tree)
    .filter((path) => !protectedPath(path) && textAt(tree, path) !== textAt(base, path))
    .flatMap((path) => seenAt(path, sources) ?? [])
    .flatMap((seen) => {
      const old = seenAt(seen.path, { ...sources, tree: base })?.skim.symbols ?? [];
      return seen.skim.symbols
        .filter(({ name }) => /^[\w$]+$/u.test(name) && !old.some((one) => one.name === name))
        .map((symbol) => ({ seen, symbol }));
    });
  const offered = new Set(publicSymbols(entry, sources).map(refOf));
  const internal = written.filter((one) => !offered.has(refOf(one)));
  const repeated = [...Map.groupBy(written, (one) => keyOf(one, sources))]
    .filter(([key, same]) => key !== null && same.length > 1)
    .filter(([, same]) => same.some((one) => !offered.has(refOf(one))))
    .map(([, same]): Leftover => ({ kind: "repeated", refs: same.map(refOf) }));
  return [...repeated, ...internal.flatMap((one) => unused(one, sources))];
}

const refOf = ({ seen, symbol }: Place): string => `${seen.path}#${symbol.name}`;

/** The canonical form of a function, without its own name and those of its parameters. */
function keyOf({ seen, symbol }: Place, { tree, syntax }: Sources): string | null {
  if (symbol.kind !== "function" && symbol.kind !== "variable") return null;
  const parsed = parsedAt(tree, seen.path, syntax);
  if (parsed === null) return null;
  const functions: SyntaxNode[] = [];
  visit(parsed.root, (node) => {
    if (node.end <= symbol.start || node.start >= symbol.end) return false;
    const body = node.start >= symbol.start ? childAt(node, "body") : undefined;
    if (!body) return true;
    if (body.end - body.start >= bodyCharsMin && node.end >= symbol.end - 1) functions.push(node);
    return false;
  });
  if (functions.length === 0) return null;
  const form = formWithoutParameterNames(functions, parsed);
  return form.replaceAll(JSON.stringify(symbol.name), "self");
}

function unused(place: Place, sources: Sources): readonly Leftover[] {
  const { seen, symbol } = place;
  // A decorator may register what it decorates.
  const isDecorated = /^[ \t]*@/mu.test(seen.text.slice(symbol.start, symbol.end));
  if (implicit.test(symbol.name) || isDecorated || /\bdefault\b/u.test(symbol.signature)) return [];
  const rest = seen.text.slice(0, symbol.start) + seen.text.slice(symbol.end);
  if (rest.split(/[^\w$]+/u).includes(symbol.name)) return [];
  const hasOwn = (path: Path): boolean =>
    seenAt(path, sources)?.skim.symbols.some(
      ({ name, kind }) => name === symbol.name && kind === "function",
    ) === true && !symbol.exported;
  const users = using(sources.index, symbol.name).filter(
    (path) => path !== seen.path && !hasOwn(path),
  );
  if (users.some((path) => !sources.isTest(path))) return [];
  return [{ kind: users.length > 0 ? "tested" : "unused", refs: [refOf(place)] }];
}

const meanings = {
  repeated: "The same function",
  unused: "Never used",
  tested: "Used only by tests",
} as const;

export const leftoverText = ({ kind, refs }: Leftover): string =>
  `${meanings[kind]}: ${refs.join(", ")}`;

/** What only tests use stays, because removing a test needs a person. */
export const isRemovable = ({ kind }: Leftover): boolean => kind !== "tested";
