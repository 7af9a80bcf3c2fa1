// Reads settings and manifests in the encodings that editors save them in, and bytes as Base64.
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { orElse } from "../kernel.ts";
import type { Entry } from "../tree.ts";

/** A pure web standard that the core's type library lacks. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };
declare const btoa: (binary: string) => string;
declare const atob: (base64: string) => string;

export const toBytes = (content: Entry["content"]): Uint8Array =>
  typeof content === "string" ? utf8ToBytes(content) : content;

/** UTF-16 is detected as in YAML 1.2, section 5.2. Windows-1252 is a guess: any bytes fit it. */
export function encodingOf(content: Entry["content"]) {
  const [first, second] = toBytes(content.slice(0, 2));
  if (first === 0 || (first === 0xfe && second === 0xff)) return "utf-16be";
  if (second === 0 || (first === 0xff && second === 0xfe)) return "utf-16le";
  if (typeof content === "string") return "utf-8";
  const strict = new TextDecoder("utf-8", { fatal: true });
  return orElse(() => strict.decode(content), null) === null ? "windows-1252" : "utf-8";
}

/** The text without a byte order mark and with LF line endings. Never write it back. */
export const decodeText = (content: Entry["content"]): string =>
  new TextDecoder(encodingOf(content)).decode(toBytes(content)).replace(/\r\n?/g, "\n");

/** Keeps line endings. */
export const decodeUtf8 = (bytes: Uint8Array): string => new TextDecoder("utf-8").decode(bytes);

export function toBase64(bytes: Uint8Array): string {
  let binary = "";
  for (let at = 0; at < bytes.length; at += 8192) {
    binary += String.fromCharCode(...bytes.subarray(at, at + 8192));
  }
  return btoa(binary);
}

export function fromBase64(text: string): Uint8Array {
  const binary = atob(text);
  return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
}

/** Keeps line endings, and drops a byte order mark. */
export const decodeUtf16 = (bytes: Uint8Array, isLittleEndian: boolean): string =>
  new TextDecoder(isLittleEndian ? "utf-16le" : "utf-16be").decode(bytes);
