// Finds the uses of a capability under the names that a file's imports give it. An import alone
// does nothing, so what counts is the full name of each thing that the code then uses.
import type { Binding } from "../../languages/red-flags.ts";
import { visit, type Span } from "../../languages/syntax.ts";
import { flagRulesOf } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { matchesIn, type Match } from "./changed-code.ts";

/** A name with its members, such as `os.path.join` or `Command::new`. */
const chain = String.raw`[\w$]+(?:\s*(?:\.|::)\s*[\w$]+)*`;
const chains = new RegExp(String.raw`(?<![\w$.]|::|->)${chain}`, "g");
const chainAtStart = new RegExp(`^${chain}`);

const importsIn = memoizeWeakly(({ root, text, language }: ParsedText) => {
  const { bindingsOf } = flagRulesOf(language);
  const found: (Binding & Span)[] = [];
  visit(root, (node) => {
    const bindings = bindingsOf?.(node, text) ?? [];
    found.push(...bindings.map((one) => ({ ...one, start: node.start, end: node.end })));
    return bindingsOf !== undefined && bindings.length === 0;
  });
  return { all: found, byName: Map.groupBy(found, ({ name }) => name) };
});

/** What a chain stands for, by each import that binds its first name. */
export function fullNamesOf(written: string, parsed: ParsedText): readonly string[] {
  const bare = written.replace(/\s+/g, "");
  const [first = ""] = bare.split(/[.:]/);
  const bindings = importsIn(parsed).byName.get(first) ?? [];
  return bindings.map(({ full }) => full + bare.slice(first.length));
}

const isInImport = ({ start }: Span, parsed: ParsedText): boolean =>
  importsIn(parsed).all.some((one) => one.start <= start && start < one.end);

/** The chains that start with an imported name, or with one that a star may have brought. */
const importedUsesIn = memoizeWeakly((parsed: ParsedText) => {
  const { all, byName } = importsIn(parsed);
  return (all[0] ? matchesIn(parsed, chains) : []).flatMap((use) => {
    const bound = fullNamesOf(use.word, parsed);
    const stars = bound[0] ? [] : (byName.get("*") ?? []);
    const names = [...bound, ...stars.map(({ full }) => full.replace("*", () => use.word))];
    return names[0] && !isInImport(use, parsed) ? names.map((word) => ({ ...use, word })) : [];
  });
});

/** Each with the part of its full name that shows the capability, if it were called. */
function showing<T extends Match>(uses: readonly T[], shows: RegExp, parsed: ParsedText): T[] {
  const { harmless } = flagRulesOf(parsed.language);
  return uses.flatMap((use) => {
    const word = harmless?.test(use.word) ? undefined : `${use.word}(`.match(shows)?.[0];
    return word === undefined ? [] : { ...use, word };
  });
}

/** Where the code matches a capability's pattern, as it is written or by its imports. */
export function usesOfSink(parsed: ParsedText, shows: RegExp): readonly Match[] {
  const { harmless } = flagRulesOf(parsed.language);
  const written = matchesIn(parsed, shows).filter((match) => {
    const name = chainAtStart.exec(parsed.text.slice(match.start))?.[0] ?? "";
    const full = fullNamesOf(name, parsed);
    const isHarmless = (full[0] ? full : [name]).every((one) => harmless?.test(one));
    return !isHarmless && !isInImport(match, parsed);
  });
  const imported = showing(importedUsesIn(parsed), shows, parsed);
  return [...written, ...imported].toSorted((a, b) => a.start - b.start);
}

/** The imports that bring a capability, each with the name under which other files can take it. */
export const importsOfSink = (parsed: ParsedText, shows: RegExp) =>
  showing(
    importsIn(parsed).all.map((one) => ({ ...one, word: one.full })),
    shows,
    parsed,
  );
