// How a repository's file is held in memory: as a text that gives back the same bytes, or as bytes.
import { decodeAs, decodeUtf8, encode, toBytes, windowsCharacters } from "./encoding.ts";

export interface FileContent {
  /** Bytes for a binary or very large file. To write it out or hash it, use `storedContent`. */
  readonly content: string | Uint8Array;
  /**
   * Set for a text that is not valid UTF-8, so keep it when you change the text. Each character
   * stands for one byte. That also preserves Shift-JIS and others, whose letters only look wrong.
   */
  readonly encoding?: "windows-1252" | undefined;
}

/** UTF-16's byte order mark, and control characters that no text has. DOS ends a file with 0x1A. */
const binaryCharacters =
  /^(?:\xff\xfe|\xfe\xff)|[\0-\x08\x0e-\x19\x1c-\x1f]|\x1a[\r\n]{0,2}[^\r\n]/u;

export function readContent(bytes: Uint8Array): FileContent {
  const utf8 = decodeUtf8(bytes);
  if (utf8 !== null) return { content: utf8 };
  const text = bytes.includes(0) ? null : decodeAs("windows-1252", bytes);
  return text === null || binaryCharacters.test(text)
    ? { content: new Uint8Array(bytes) }
    : { content: text, encoding: "windows-1252" };
}

/** What git stores. A string stands for its UTF-8. */
export const storedContent = ({ content, encoding }: FileContent): string | Uint8Array =>
  encoding && typeof content === "string" ? encode(content, encoding) : content;

export const bytesOf = (file: FileContent): Uint8Array => toBytes(storedContent(file));

/** A text of this file as a program reads it that expects UTF-8. */
export const asUtf8 = (text: string, file: FileContent | undefined): string =>
  file?.encoding ? decodeAs("utf-8", encode(text, file.encoding)) : text;

/** Whether a text's letters are stored as other bytes than before, which its lines do not show. */
export const isReencoded = (old: FileContent, now: FileContent): boolean =>
  old.encoding !== now.encoding &&
  [old, now].every(({ content }) => typeof content === "string" && /\P{ASCII}/u.test(content));

const windowsOnly = new RegExp(`[${windowsCharacters}]`, "u");

/**
 * The first character of `now` that a file in Windows-1252 cannot hold. A file without any of the
 * characters that Latin-1 lacks, such as the euro sign, may be in Latin-1, and gets none of them.
 */
export function findUnfitCharacter(old: string, now: string): string | undefined {
  const mayBeLatin1 = !windowsOnly.test(old);
  return now.match(/[^\0-\x7f\xa0-\xff]/gu)?.find((char) => mayBeLatin1 || !windowsOnly.test(char));
}
