// Turns bytes into text and back, in the encodings that editors and shells save files in.
import { orElse } from "../kernel.ts";

type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

export const toBytes = (content: string | Uint8Array): Uint8Array =>
  typeof content === "string" ? new TextEncoder().encode(content) : content;

const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Null for bytes that are not valid UTF-8. */
export const decodeUtf8 = (bytes: Uint8Array): string | null =>
  orElse(() => strictUtf8.decode(bytes), null);

/**
 * The encoding of some bytes, and their text with its byte order mark and line endings. UTF-16 is
 * recognized by its mark or an ASCII character at its start. Windows-1252 is a guess: any bytes fit
 * it, and `encode` gives them back.
 */
export function decode(bytes: Uint8Array): { readonly encoding: Encoding; readonly text: string } {
  const start = String.fromCharCode(...bytes.subarray(0, 4));
  const as = (encoding: Encoding) => ({ encoding, text: decodeAs(encoding, bytes) });
  if (/^(?:\xff\xfe|[^\0]\0(?!\0\0))/u.test(start)) return as("utf-16le");
  if (/^(?:\xfe\xff|\0[^\0](?!\0\0))/u.test(start)) return as("utf-16be");
  const text = decodeUtf8(bytes);
  return text === null ? as("windows-1252") : { encoding: "utf-8", text };
}

/** What Windows-1252 has for the bytes 0x80 to 0x9F, where Latin-1 has control characters. */
export const windowsCharacters = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";

export function decodeAs(encoding: Encoding, bytes: Uint8Array): string {
  const text = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
  if (encoding !== "windows-1252") return text;
  // Some releases of Node decode Latin-1 under this name.
  return text.replace(/[\x80-\x9f]/gu, (char) =>
    windowsCharacters.charAt(char.charCodeAt(0) - 128),
  );
}

/** A character that Windows-1252 lacks is written in UTF-8, so that nothing is lost. */
export function encode(text: string, encoding: Encoding): Uint8Array {
  if (encoding === "utf-8") return toBytes(text);
  if (encoding === "utf-16le") return new Uint8Array(Buffer.from(text, "utf16le"));
  if (encoding === "utf-16be") return new Uint8Array(Buffer.from(text, "utf16le").swap16());
  const binary = text.replace(/[^\0-\xff]/gu, (char) => {
    const at = windowsCharacters.indexOf(char);
    return String.fromCharCode(...(at < 0 ? toBytes(char) : [128 + at]));
  });
  return new Uint8Array(Buffer.from(binary, "latin1"));
}

/** Without a byte order mark. */
export const withoutMark = (text: string): string => text.replace(/^\uFEFF/u, "");

/** The text without a byte order mark and with LF line endings, for reading only. */
export const decodeText = (content: string | Uint8Array): string =>
  withoutMark(decode(toBytes(content)).text).replace(/\r\n?/gu, "\n");
