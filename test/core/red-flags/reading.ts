// Changes of small trees, written as the new text of one symbol or file.
import { withSymbol, type ImportLine } from "../../../src/adapters/answer-book/format1-symbols.ts";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { voteKey } from "../../../src/core/patch/vote-key.ts";
import type { ProposedChange } from "../../../src/core/red-flags/flag.ts";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import type { Entry } from "../../../src/core/tree.ts";
import { changesOf, targetAt, treeOf } from "../patch/trees.ts";

export const syntax = await openSyntax();

export interface Asked extends Partial<Omit<ProposedChange, "before" | "changes" | "syntax">> {
  readonly files?: Readonly<Record<string, string | Entry>>;
  readonly place: string;
  readonly text: string;
  readonly imports?: readonly ImportLine[];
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

export function proposed({
  files = {},
  place,
  text,
  imports = [],
  also,
  ...more
}: Asked): ProposedChange {
  const [before, target] = [treeOf(files), targetAt(place)];
  const written = withSymbol(before, target, text, imports, syntax);
  if (!written.ok) throw new Error(written.error);
  const changes = changesOf({ [target.path]: written.value, ...also }, before);
  return { ...usual, before, changes, ...more };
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
