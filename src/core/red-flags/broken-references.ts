// Names that other code may use, gone or changed so that calls of them break.
import { folderOf } from "../../languages/modules.ts";
import type { SymbolSpan } from "../../languages/syntax.ts";
import { anyOf } from "../../languages/red-flags.ts";
import { patternsOf, supportAt } from "../../languages/table.ts";
import { parsedAt } from "../patch/place.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { codeAfter } from "./changed-code.ts";
import { breaksCallers } from "./signature.ts";

/** Paths that are not published. */
export const internal = anyOf([
  /^(?:docs?|examples?|scripts|bench(?:es|marks?)?)\//,
  ...patternsOf("privatePaths"),
]);
const reexports = anyOf(patternsOf("reexports"), "gm");

export const apiBroken: RedFlag = {
  id: "api-broken",
  severity: "gate",
  minimum: "off",
  rule: "an exported symbol is gone, or its signature changed so that existing calls break",
  explain: "Something that other code may use is gone or has changed; all callers must follow.",
  raised(reading) {
    const { role, path, after, oldParsed, newParsed, syntax } = reading;
    if (role !== "code" || oldParsed === null || internal.test(path)) return null;
    if (after.has(path) && newParsed === null) return null;
    if (reading.unreleased?.includes(path)) return null;
    const symbols = symbolsAfter(reading);
    for (const old of offeredBy(path, oldParsed.symbols)) {
      const kept = symbols.filter(({ name, exported }) => exported && name === old.name);
      const oldOffset = Math.max(
        old.start,
        oldParsed.text.indexOf(old.name.split(".").at(-1) ?? "", old.start),
      );
      if (kept.length === 0) {
        if (!isReexported(old, reading)) return { said: `${old.name} is gone`, oldOffset };
      } else if (kept.every((now) => breaksCallers(old, now, oldParsed.language, syntax))) {
        return { said: `the signature of ${old.name} changed`, oldOffset };
      }
    }
    return null;
  },
};

export const isPublic = ({ exported, name, signature }: SymbolSpan): boolean =>
  exported && !/(?:^|\.)(?:#|_(?!_\w+__$))/.test(name) && !/^private\s/.test(signature);

/** The symbols of a file that other files can use. */
function offeredBy(path: string, symbols: readonly SymbolSpan[]): readonly SymbolSpan[] {
  const types = supportAt(path)?.redFlags.keepsClassesLocal?.test(path)
    ? symbols.filter(({ kind }) => kind === "class")
    : [];
  const isLocal = (one: SymbolSpan): boolean =>
    types.some((type) => one === type || one.name.startsWith(`${type.name}.`));
  return symbols.filter((one) => isPublic(one) && !isLocal(one));
}

/** The file's symbols, or those of its folder where the folder exports them. */
function symbolsAfter({ path, changes, after, newParsed, syntax }: Reading): readonly SymbolSpan[] {
  const support = supportAt(path);
  if (!support?.redFlags.exportsByFolder) return newParsed?.symbols ?? [];
  return changes
    .filter((other) => supportAt(other.path) === support && folderOf(other.path) === folderOf(path))
    .flatMap((other) => parsedAt(after, other.path, syntax)?.symbols ?? []);
}

/** Whether the file still offers a name that is now defined elsewhere. */
function isReexported({ name }: SymbolSpan, reading: Reading): boolean {
  const [top = ""] = name.split(".");
  if (reading.newParsed?.symbols.some((symbol) => symbol.name === top) === true) return false;
  return (codeAfter(reading).match(reexports) ?? []).some((list) =>
    list.split(/[^\w$]+/).includes(top),
  );
}
