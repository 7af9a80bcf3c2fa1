// Changes of small trees, written as the new text of one symbol or file.
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { parsedAt } from "../../../src/core/patch/syntax-port.ts";
import { voteKey } from "../../../src/core/patch/vote-key.ts";
import type { ProposedChange } from "../../../src/core/red-flags/flag.ts";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import { textAt, type Entry, type Tree } from "../../../src/core/tree.ts";
import { changesOf, pathAt, treeOf } from "../patch/trees.ts";

export const syntax = await openSyntax();

export interface Asked extends Partial<Omit<ProposedChange, "before" | "changes" | "syntax">> {
  readonly files?: Readonly<Record<string, string | Entry>>;
  /** A file, a symbol such as `src/a.ts#C.m`, or `src/a.ts+g` for a new one. */
  readonly place: string;
  readonly text: string;
  /** Lines that are put at the top of the file. */
  readonly imports?: readonly string[];
  /** Other files of the same change; null deletes one. */
  readonly also?: Readonly<Record<string, string | null>>;
}

const usual = {
  role: "code",
  syntax,
  task: "do it",
  words: "",
  outdated: [],
  patchLinesMax: 400,
  switches: {},
} as const;

/** The file's new content. A symbol's text is indented like the one that it replaces. */
function contentAfter(before: Tree, file: string, place: string, text: string): string {
  const [old, bare] = [textAt(before, pathAt(file)) ?? "", text.replace(/\n+$/u, "")];
  if (place === file) return bare === "" || /[^\n]$/u.test(old) ? bare : `${bare}\n`;
  if (place[file.length] === "+") return `${old}\n${bare}\n`;
  const symbols = parsedAt(before, pathAt(file), syntax)?.symbols;
  const span = symbols?.find(({ name }) => name === place.slice(file.length + 1));
  if (!span) throw new Error(`There is no symbol ${place}.`);
  const head = old.slice(0, span.start);
  const margin = /^\s/u.test(bare) ? "" : (/(?<=\n)[ \t]*$/u.exec(head)?.[0] ?? "");
  return head + bare.trim().replaceAll("\n", `\n${margin}`) + old.slice(span.end);
}

export function proposed({
  files = {},
  place,
  text,
  imports = [],
  also,
  ...more
}: Asked): ProposedChange {
  const before = treeOf(files);
  const [file = ""] = place.split(/[#+]/u);
  const content = [...imports, contentAfter(before, file, place, text)].join("\n");
  return { ...usual, before, changes: changesOf({ [file]: content, ...also }, before), ...more };
}

/** The ids of all flags raised. */
export const flagsOf = (asked: Asked): readonly string[] =>
  flagChange(proposed(asked)).map(({ id }) => id);

export function keyOf(asked: Asked): string {
  const { before, changes } = proposed(asked);
  return voteKey(before, changes, syntax);
}

export type Files = Readonly<Record<string, string>>;

/** Each flag that writing or deleting whole files raises, as `id severity`. */
export function judge(
  files: Files,
  written: Readonly<Record<string, string | null>>,
  more: Partial<ProposedChange> = {},
): readonly string[] {
  const before = treeOf(files);
  const flags = flagChange({ ...usual, before, changes: changesOf(written, before), ...more });
  return flags.map(({ id, severity }) => `${id} ${severity}`);
}
