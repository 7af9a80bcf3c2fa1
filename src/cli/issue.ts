// An issue in a Markdown file: the first heading or line is the title, the rest the body.

/** Any line ends become LF; the body's first line keeps its indentation, which may mark code. */
export function splitIssue(text: string): { readonly title: string; readonly body: string } {
  const [first = "", ...rest] = text.replace(/\r\n?/g, "\n").trimStart().split("\n");
  const body = rest.join("\n").replace(/^\s*\n/, "");
  return { title: first.replace(/^#+(?:\s+|$)/, "").trim(), body: body.trimEnd() };
}

/**
 * @returns the text of UTF-8, or of UTF-16 with a byte order mark, as Windows tools write it; null
 * for anything else, because a guessed encoding alters words silently.
 */
export function decodeIssue(bytes: Uint8Array): string | null {
  const mark = Buffer.from(bytes.subarray(0, 2)).toString("hex");
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[mark] ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes("\0") ? null : text;
  } catch (error) {
    if (error instanceof TypeError) return null;
    throw error;
  }
}
