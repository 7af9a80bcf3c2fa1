// The lines of code that a change adds and removes. Moved and reformatted lines are neither.
import { languageOf } from "../../../languages/table.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { isTestPath } from "../../../core/red-flags/paths.ts";

/** A text before and after a change; "" where the file does not exist. */
interface Rewrite {
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

export interface Line {
  readonly path: string;
  /** Without spaces, quotes, commas and semicolons. */
  readonly text: string;
  /** No other line of its file reads the same, so its text identifies it. */
  readonly isUnique: boolean;
}

interface Difference {
  readonly added: readonly Line[];
  readonly removed: readonly Line[];
  readonly moved: readonly { readonly from: Line; readonly to: Line }[];
}

const withoutGrammar = /\.(?:cs|kt|swift|scala|dart|exs?|lua|vue|svelte)$/;
const notOwnCode =
  /(?:^|\/)(?:benchmarks?|dist|docs?|examples?|node_modules|third_party|vendor)\/|\.min\.js$/;
const comment = /^(?:\/[/*]|[#*](?:[\s/]|$))/;

/** Whether a file is code of the product: no test, example, documentation or vendored file. */
export const isSource = (path: string): boolean =>
  (languageOf(path) !== null || withoutGrammar.test(path)) &&
  !notOwnCode.test(path) &&
  !isTestPath(path);

/** Compares lines as multisets, in linear time. Comments and bare punctuation are left out. */
export function differenceOf(rewrites: readonly Rewrite[]): Difference {
  const sides = rewrites.map(({ path, before, after }) => {
    const [old, now] = [counted(before), counted(after)];
    return { gone: surplus(path, old, now), come: surplus(path, now, old) };
  });
  const gone = Map.groupBy(
    sides.flatMap((one) => one.gone),
    (line) => line.text,
  );
  const added: Line[] = [];
  const moved: Difference["moved"][number][] = [];
  for (const to of sides.flatMap((one) => one.come)) {
    const from = gone.get(to.text)?.pop();
    if (from) moved.push({ from, to });
    else added.push(to);
  }
  return { added, moved, removed: [...gone.values()].flat() };
}

function counted(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const line of text.split("\n")) counts.set(line, (counts.get(line) ?? 0) + 1);
  return counts;
}

/** The lines of code that `own` has more often than `other`. */
function surplus(
  path: string,
  own: ReadonlyMap<string, number>,
  other: ReadonlyMap<string, number>,
): readonly Line[] {
  const lines: Line[] = [];
  for (const [raw, count] of own) {
    const more = count - (other.get(raw) ?? 0);
    if (more <= 0 || !/\w/.test(raw) || comment.test(raw.trimStart())) continue;
    const line = { path, text: raw.replace(/[\s"'`,;]/g, ""), isUnique: count === 1 };
    for (let n = 0; n < more; n += 1) lines.push(line);
  }
  return lines;
}

/** The lines of code that edits add, counted as those of a past change are. */
export function sizeOf(edits: readonly Edit[]): number {
  const rewrites = edits.flatMap((edit) => {
    const { path } = edit;
    if (!isSource(path)) return [];
    if (edit.kind === "replace") return { path, before: edit.old, after: edit.new };
    return "text" in edit ? { path, before: "", after: edit.text } : [];
  });
  return differenceOf(rewrites).added.length;
}
