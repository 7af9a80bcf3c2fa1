// The files that a checkout of a tree has. Tests see these; edits and commits use the stored ones.
import { createHash } from "node:crypto";
import { listFirst } from "../text/clip.ts";
import { decodeAs, encode, toBytes, withoutMark } from "../text/encoding.ts";
import { bytesOf, storedContent } from "../text/file-content.ts";
import { isUndecodable, type Entry, type Tree } from "../tree.ts";
import { conversionsIn, type Attributes } from "./git-patterns.ts";

type Files = ReadonlyMap<string, Entry>;

/** Linux follows no more links than this in one path. */
const hopsMax = 40;

/** Converts files one at a time. Links that lead outside are left out. */
export function* checkOutFiles(tree: Tree): Generator<readonly [string, Entry]> {
  const all = withSubmodules(tree);
  for (const [path, entry] of filesOf(tree, "")) {
    if (entry.mode !== "120000" || !leadsOutside(all, path)) yield [path, entry];
  }
}

function* filesOf(tree: Tree, folder: string): Generator<readonly [string, Entry]> {
  const attributesOf = conversionsIn(tree);
  for (const [path, entry] of tree) {
    const { mode, submodule, lfs } = entry;
    const isFile = mode === "100644" || mode === "100755";
    const content = isFile
      ? (lfs ?? convertForCheckout(entry, attributesOf(path)))
      : storedContent(entry);
    yield [folder + path, { mode, content }];
    if (submodule) yield* filesOf(submodule, `${folder}${path}/`);
  }
}

/** The stored entries of a tree and of its available submodules. */
export function withSubmodules(tree: Tree): Files {
  const all = new Map<string, Entry>(tree);
  for (const [folder, { submodule }] of all) {
    for (const [path, entry] of submodule ?? []) all.set(`${folder}/${path}`, entry);
  }
  return all;
}

export const leadsOutside = (files: Files, link: string): boolean =>
  resolveLinks(files, link) === null;

/**
 * Resolves a path as the kernel would: `a/../b` can leave the tree if `a` is a link too.
 * @returns null where it leaves the tree. There may be no file at the path that is returned.
 */
export function resolveLinks(files: Files, link: string): string | null {
  const left = link.split("/");
  const at: string[] = [];
  for (let hops = 0; left.length > 0 && hops <= hopsMax;) {
    const part = left.shift() ?? "";
    if (part === ".." && at.pop() === undefined) return null;
    if (/^\.{0,2}$/.test(part)) continue;
    const entry = files.get([...at, part].join("/"));
    if (entry?.mode !== "120000") {
      at.push(part);
      continue;
    }
    if (typeof entry.content !== "string" || /^\/|^$/.test(entry.content)) return null;
    const parts = entry.content.split("/");
    // No real target has this many parts, and resolving them would take quadratic time.
    if (at.length + left.length + parts.length > 256) return null;
    left.unshift(...parts);
    hops += 1;
  }
  return at.join("/");
}

// Converts stored content as git does on checkout. Filters are programs, and are never run.

type Content = Entry["content"];
const [cr, lf] = [13, 10];
const utf16 = /^UTF-?16(LE|BE)?(-BOM)?$/i;

/** Applies `ident`, `eol` and `working-tree-encoding`, in git's order. */
function convertForCheckout(entry: Entry, attributes: Attributes): Content {
  let content = storedContent(entry);
  if (attributes.get("ident") === true && typeof entry.content === "string") {
    const expanded = entry.content.replaceAll("$Id$", `$Id: ${blobId(bytesOf(entry))} $`);
    content = storedContent({ ...entry, content: expanded });
  }
  const text = attributes.get("text") ?? attributes.get("crlf");
  if (attributes.get("eol") === "crlf" && text !== false) {
    const bytes = toBytes(content);
    if (text !== "auto" || isNormalizedText(bytes)) content = withCrlf(bytes);
  }
  const [encoding, order, mark] = utf16.exec(String(attributes.get("working-tree-encoding"))) ?? [];
  if (encoding === undefined || content.length === 0) return content;
  const bom = order === undefined || mark !== undefined ? "\uFEFF" : "";
  const unmarked = withoutMark(decodeAs("utf-8", toBytes(content)));
  return encode(bom + unmarked, order?.toUpperCase() === "BE" ? "utf-16be" : "utf-16le");
}

/** Undoes `convertForCheckout`, as `git add` does. */
export function convertForCommit(checkedOut: Uint8Array, attributes: Attributes): Uint8Array {
  let bytes = checkedOut;
  const [encoding, order] = utf16.exec(String(attributes.get("working-tree-encoding"))) ?? [];
  const isBigEndian = order?.toUpperCase() === "BE" || (bytes[0] === 0xfe && bytes[1] === 0xff);
  if (encoding !== undefined) {
    bytes = toBytes(withoutMark(decodeAs(isBigEndian ? "utf-16be" : "utf-16le", bytes)));
  }
  const text = attributes.get("text") ?? attributes.get("crlf");
  if (attributes.get("eol") === "crlf" && text !== false) {
    const withLf = bytes.filter((byte, at, all) => byte !== cr || all[at + 1] !== lf);
    if (text !== "auto" || isNormalizedText(withLf)) bytes = withLf;
  }
  if (attributes.get("ident") !== true) return bytes;
  const expanded = decodeAs("windows-1252", bytes);
  const collapsed = expanded.replace(/\$Id: [\da-f]{40} \$/gu, () => "$Id$");
  return collapsed === expanded ? bytes : encode(collapsed, "windows-1252");
}

/** Whether git would re-encode a file in a way that `convertForCheckout` does not. */
function hasUnsupportedEncoding(attributes: Attributes): boolean {
  const name = attributes.get("working-tree-encoding");
  return typeof name === "string" && !utf16.test(name) && !/^UTF-?8$/i.test(name);
}

const blobId = (bytes: Uint8Array): string =>
  createHash("sha1").update(`blob ${bytes.length}\0`).update(bytes).digest("hex");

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

const pointer =
  /^version https:\/\/git-lfs\.github\.com\/spec\/v1\s+oid sha256:([\da-f]{64})\s+size (\d+)\s*$/;

/**
 * Git LFS stores a small pointer in place of a large file.
 * @returns the SHA-256 and the size in bytes of that file; null if the entry is no pointer.
 */
export function lfsPointer({ content }: Entry): { id: string; size: number } | null {
  const [, id, size] = (typeof content === "string" && pointer.exec(content)) || [];
  return id === undefined ? null : { id, size: Number(size) };
}

const namesMax = 3;

/**
 * What tests will miss in the sandbox although a full checkout has it, and what helps: one message
 * for each kind. The messages contain file names, so escape them before showing them.
 */
export function cautionsOf(tree: Tree): readonly string[] {
  const [files, attributesOf] = [withSubmodules(tree), conversionsIn(tree)];
  const caution = (
    problem: string,
    fix: string,
    applies: (entry: Entry, path: string) => boolean,
  ) => {
    const paths = [...files].flatMap(([path, entry]) => (applies(entry, path) ? path : []));
    const names = listFirst(paths, namesMax);
    return paths.length === 0 ? [] : [`${problem}: ${names}. If tests need them, ${fix}.`];
  };
  return [
    ...caution(
      "Git LFS files that are not downloaded or exceed the size limit are pointers in the sandbox",
      "use `quorum run` after `git lfs pull`",
      (entry) => !entry.lfs && lfsPointer(entry) !== null,
    ),
    ...caution(
      "Symbolic links that point outside the repository are missing in the sandbox",
      "commit their targets instead",
      ({ mode }, path) => mode === "120000" && leadsOutside(files, path),
    ),
    ...caution(
      "File names that are not UTF-8 differ in the sandbox",
      "rename them with `git mv`",
      (_, path) => isUndecodable(path),
    ),
    ...caution(
      "Files with a working-tree-encoding other than UTF-16 are UTF-8 in the sandbox",
      "convert them with `iconv` in the `setup:` command",
      (_, path) => hasUnsupportedEncoding(attributesOf(path)),
    ),
  ];
}
