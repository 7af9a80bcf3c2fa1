// The text of a file that a person wrote, such as an issue or a probe.

/** UTF-16, UTF-32 and binary files have NULs throughout, so the first line already shows them. */
const wideCharacters = /^[^\n]*(?:\0\n|\n\0|\0.?\0)/u;

/**
 * @returns the text of UTF-8, or of UTF-16 with a byte order mark, as Windows tools write it, less
 * the NULs of a pasted log. Null for anything else, since a guessed encoding alters words silently.
 */
export function decodeTypedText(bytes: Uint8Array): string | null {
  const mark = Buffer.from(bytes.subarray(0, 2)).toString("hex");
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[mark] ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return wideCharacters.test(text) ? null : text.replaceAll("\0", "");
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}
