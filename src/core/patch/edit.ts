// One edit of one file, and splices of a text. An answer is a list of edits, applied in order.
import { hash } from "node:crypto";
import type { Span } from "../../languages/syntax.ts";
import { bytesOf, storedContent } from "../text/file-content.ts";
import type { Entry, Mode, Path } from "../tree.ts";

export type Edit =
  | { readonly kind: "replace"; readonly path: Path; readonly old: string; readonly new: string }
  | { readonly kind: "create"; readonly path: Path; readonly text: string }
  | { readonly kind: "append"; readonly path: Path; readonly text: string }
  /** A move is a copy followed by the deletion of its source, so each edit writes one path. */
  | { readonly kind: "copy"; readonly path: Path; readonly from: Path }
  | { readonly kind: "delete"; readonly path: Path }
  | { readonly kind: "mode"; readonly path: Path; readonly mode: "100644" | "100755" }
  | Put;

/** A whole entry, byte for byte: a binary file, a link, or a text with other line endings. */
interface Put {
  readonly kind: "put";
  readonly path: Path;
  readonly mode: Mode;
  readonly content: string | { readonly base64: string };
  /** The hash of the content that is replaced, so that nobody else's change is overwritten. */
  readonly over: string | null;
}

/** What commands and generators may add to an answer's edits, which are stored in the journal. */
export const editCharsMax = 2_000_000;
/** Vendored and minified files have room of their own, so that they never crowd out an edit. */
export const vendoredCharsMax = 3_000_000;

export const hashContent = (entry: Entry | undefined): string | null =>
  entry ? hash("sha256", bytesOf(entry)) : null;

export function putEntry(path: Path, old: Entry | undefined, now: Entry): Edit {
  const stored = storedContent(now);
  const content =
    typeof stored === "string" ? stored : { base64: Buffer.from(stored).toString("base64") };
  return { kind: "put", path, mode: now.mode, content, over: hashContent(old) };
}

/** Replaces a stretch of a text. */
interface Splice extends Span {
  readonly text: string;
}

/** The text with the given line ending. */
const withEnding = (text: string, ending: "\n" | "\r\n"): string =>
  ending === "\n" ? text : text.replace(/\r?\n/g, ending);

/** The text with every splice made; they must not overlap, those at one place keep their order. */
export function applySplices(
  text: string,
  splices: readonly Splice[],
  ending: "\n" | "\r\n",
): string {
  let out = "";
  let at = 0;
  for (const splice of splices.toSorted((a, b) => a.start - b.start)) {
    out += text.slice(at, splice.start) + withEnding(splice.text, ending);
    at = splice.end;
  }
  return out + text.slice(at);
}
