// Converts stored content as git does on checkout. Filters are programs, and are never run.
import { sha1 } from "@noble/hashes/legacy.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { decodeUtf16, decodeUtf8, encodingOf, toBytes } from "../text/encoding.ts";
import type { Entry } from "../tree.ts";
import type { Attributes } from "./attributes.ts";

type Content = Entry["content"];
const [cr, lf] = [13, 10];
const utf16 = /^UTF-?16(LE|BE)?(-BOM)?$/i;

/** Applies `ident`, `eol` and `working-tree-encoding`, in git's order. */
export function converted(stored: Content, attributes: Attributes): Content {
  let content = stored;
  if (attributes.get("ident") === true && typeof content === "string") {
    content = content.replaceAll("$Id$", `$Id: ${blobId(toBytes(content))} $`);
  }
  const text = attributes.get("text") ?? attributes.get("crlf");
  if (attributes.get("eol") === "crlf" && text !== false) {
    const bytes = toBytes(content);
    if (text !== "auto" || isNormalizedText(bytes)) content = withCrlf(bytes);
  }
  const [encoding, order, mark] = utf16.exec(String(attributes.get("working-tree-encoding"))) ?? [];
  if (encoding === undefined || content.length === 0) return content;
  const bom = order === undefined || mark !== undefined ? "\uFEFF" : "";
  return toUtf16(bom + decodeUtf8(toBytes(content)), order?.toUpperCase() !== "BE");
}

/** Undoes `converted`, as `git add` does. */
export function unconverted(checkedOut: Uint8Array, attributes: Attributes): Uint8Array {
  let bytes = checkedOut;
  const [encoding, order] = utf16.exec(String(attributes.get("working-tree-encoding"))) ?? [];
  const isBigEndian = order?.toUpperCase() === "BE" || (bytes[0] === 0xfe && bytes[1] === 0xff);
  if (encoding !== undefined) bytes = toBytes(decodeUtf16(bytes, !isBigEndian));
  const text = attributes.get("text") ?? attributes.get("crlf");
  if (attributes.get("eol") === "crlf" && text !== false) {
    const withLf = bytes.filter((byte, at, all) => byte !== cr || all[at + 1] !== lf);
    if (text !== "auto" || isNormalizedText(withLf)) bytes = withLf;
  }
  if (attributes.get("ident") !== true || encodingOf(bytes) !== "utf-8") return bytes;
  const expanded = decodeUtf8(bytes);
  const collapsed = expanded.replace(/\$Id: [\da-f]{40} \$/gu, () => "$Id$");
  return collapsed === expanded ? bytes : toBytes(collapsed);
}

/** Whether git would re-encode a file in a way that `converted` does not. */
export function hasUnsupportedEncoding(attributes: Attributes): boolean {
  const name = attributes.get("working-tree-encoding");
  return typeof name === "string" && !utf16.test(name) && !/^UTF-?8$/i.test(name);
}

const blobId = (bytes: Uint8Array): string =>
  bytesToHex(
    sha1
      .create()
      .update(toBytes(`blob ${bytes.length}\0`))
      .update(bytes)
      .digest(),
  );

/** `text=auto` skips files with CR or NUL, or over one control character in 128. */
function isNormalizedText(bytes: Uint8Array): boolean {
  if (bytes.includes(0) || bytes.includes(cr)) return false;
  const usual = [8, 9, lf, 12, 27];
  const controls = bytes.filter((byte) => byte === 127 || (byte < 32 && !usual.includes(byte)));
  return controls.length * 128 <= bytes.length;
}

function withCrlf(bytes: Uint8Array): Uint8Array {
  const out = new Uint8Array(bytes.length * 2);
  let length = 0;
  for (const byte of bytes) {
    if (byte === lf && out[length - 1] !== cr) out[length++] = cr;
    out[length++] = byte;
  }
  return out.subarray(0, length);
}

function toUtf16(text: string, littleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let at = 0; at < text.length; at += 1)
    view.setUint16(at * 2, text.charCodeAt(at), littleEndian);
  return new Uint8Array(view.buffer);
}
