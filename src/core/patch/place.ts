// The parsed text of a file, and stretches of it.
import { languageOf } from "../../languages/table.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { ParsedText, Syntax } from "./syntax.ts";

/** A stretch of a text, offsets in UTF-16 code units. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** The text at a path, parsed; null when no grammar fits, it is no text, or it cannot be parsed. */
export function parsedAt(tree: Tree, path: Path, syntax: Syntax): ParsedText | null {
  const language = languageOf(path);
  const text = textAt(tree, path);
  return language === null || text === null ? null : syntax.parse(language, text);
}
