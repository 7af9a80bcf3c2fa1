// The text of a file that a person wrote, such as an issue or a probe.
import { decode } from "../core/text/encoding.ts";

/** UTF-32 and binary files have NULs throughout, so the first line already shows them. */
const wideCharacters = /^[^\n]*(?:\0\n|\n\0|\0.?\0)/u;

/**
 * @returns the text of UTF-8, or of UTF-16 with a byte order mark, as Windows tools write it, less
 * the NULs of a pasted log. Null for anything else, since a guessed encoding alters words silently.
 */
export function decodeTypedText(bytes: Uint8Array): string | null {
  const { encoding, text } = decode(bytes);
  const isCertain = encoding === "utf-8" || text.startsWith("\uFEFF");
  return isCertain && !wideCharacters.test(text) ? text.replace(/^\uFEFF|\0/gu, "") : null;
}
