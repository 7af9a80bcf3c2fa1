// Names that other code may use, gone or changed so that calls of them break.
import type { SymbolSpan } from "../language/nodes.ts";
import { parsedAt } from "../patch/place.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { folderOf } from "../language/modules.ts";
import { codeAfter } from "./new-text.ts";
import { breaksCallers } from "./signature.ts";

/** What is not published, and Python's private modules. */
const internal = /^(?:docs?|examples?|scripts|bench(?:es|marks?)?)\/|(?:^|\/)_[^_/][^/]*\.py$/;

export const apiBroken: RedFlag = {
  id: "api-broken",
  severity: "gate",
  rule: "an exported symbol is gone, or its signature changed so that existing calls break",
  explain: "Something that other code may use is gone or has changed; all callers must follow.",
  raised(reading) {
    const { role, path, after, oldParsed, newParsed, syntax } = reading;
    if (role !== "code" || oldParsed === null || internal.test(path)) return null;
    if (after.has(path) && newParsed === null) return null;
    const symbols = symbolsAfter(reading);
    for (const old of oldParsed.symbols.filter(isPublic)) {
      const kept = symbols.filter(({ name, exported }) => exported && name === old.name);
      if (kept.length === 0) {
        if (!isReexported(old, reading)) return `${old.name} is gone`;
      } else if (kept.every((now) => breaksCallers(old, now, oldParsed.language, syntax))) {
        return `the signature of ${old.name} changed`;
      }
    }
    return null;
  },
};

const isPublic = ({ exported, name, signature }: SymbolSpan): boolean =>
  exported && !/(?:^|\.)(?:#|_(?!_\w+__$))/.test(name) && !/^private\s/.test(signature);

/** Go's symbols belong to their folder, not to their file. */
function symbolsAfter({ path, changes, after, newParsed, syntax }: Reading): readonly SymbolSpan[] {
  if (!path.endsWith(".go")) return newParsed?.symbols ?? [];
  return changes
    .filter((other) => other.path.endsWith(".go") && folderOf(other.path) === folderOf(path))
    .flatMap((other) => parsedAt(after, other.path, syntax)?.symbols ?? []);
}

/** Whether the file still offers a name that is now defined elsewhere. */
function isReexported({ name }: SymbolSpan, reading: Reading): boolean {
  const [top = ""] = name.split(".");
  if (reading.newParsed?.symbols.some((symbol) => symbol.name === top) === true) return false;
  const lists = /\bexport\s+(?:type\s+)?\{[^}]*|^from \S+ import (?:\([^)]*|.*)|\bpub use [^;]*/gm;
  return (codeAfter(reading).match(lists) ?? []).some((list) =>
    list.split(/[^\w$]+/).includes(top),
  );
}
