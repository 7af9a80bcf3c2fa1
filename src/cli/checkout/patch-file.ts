// Applies a patch file in a bare copy. Each file's part is put into git's own form, under the path
// that it means, because git would guess the path and drop miscounted lines.
import { git, gitBytes, splitFields } from "../../adapters/git/git.ts";
import { readLimited } from "../../adapters/read-limited.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { decode } from "../../core/text/encoding.ts";
import { parseStoredPath } from "../../core/tree.ts";
import { causeOf } from "../../engine/log.ts";
import { ifLasting } from "../../engine/ports.ts";
import {
  sideOf,
  splitPatch,
  type FilePatch,
  type Hunk,
} from "../../features/vote/model/patch-text.ts";

const patchBytesMax = 32 * 1024 * 1024;

/** Files may have any encoding, so each character of a text here stands for one byte. */
const bytesOf = (text: string): Buffer => Buffer.from(text, "latin1");
const readable = (text: string): string => bytesOf(text).toString();

function readText(file: string): Result<string, string> {
  try {
    const bytes = readLimited(file, patchBytesMax);
    const { text } = decode(bytes);
    const isMarked = text.startsWith("\uFEFF") && !text.slice(0, 10).includes("\0");
    if (isMarked) return ok(Buffer.from(text.slice(1)).toString("latin1"));
    return bytes.subarray(0, 10).includes(0)
      ? no("it is compressed, or in an unknown encoding. Save it as UTF-8 text")
      : ok(bytes.toString("latin1"));
  } catch (error) {
    return no(causeOf(error));
  }
}

/** A patch that was read, and conflicts with the base, is left out like such a branch. */
interface Failure {
  readonly because: string;
  readonly isRead: boolean;
}

const unread = (because: string): Failure => ({ because, isRead: false });

/** What a wrong code page makes of UTF-8, as in a pipe of Windows PowerShell. */
const garbled = /[\uFFFDÃ]|â€|ΓÇ|[├┬][^─]/u;

/** @returns the id of the tree, and the files whose content it lacks. Fails with the cause. */
export async function applyPatchFile(dir: string, base: string, file: string) {
  const text = readText(file);
  if (!text.ok) return no(unread(text.error));
  const diffs = withoutMessages(text.value);
  const patch = splitPatch(diffs);
  if (!patch.ok) return no(unread(readable(patch.error)));
  const { files, lacks, isGitsOwn } = patch.value;
  await git(dir, ["read-tree", base]);
  const listed = await gitBytes(dir, ["ls-files", "-z"], {});
  const paths = new Set(splitFields(listed.toString("latin1")));
  const placeNew = placingOf(files, paths);
  const isApplied = isGitsOwn && (await tryApply(dir, diffs, [])) === null;
  for (const one of isApplied ? [] : files) {
    const found = findPath(one, paths);
    if (found === undefined && !isNew(one))
      return no(unread(`the base has no file ${readable(one.from)}`));
    const to = found === undefined || isMoved(one) ? placeNew(one) : found;
    if (parseStoredPath(readable(to)) === null)
      return no(unread(`it has the invalid path ${readable(to)}`));
    const kind = found === undefined ? "new" : one.kind;
    const problem = await applyFile(dir, { ...one, from: found ?? to, to, kind });
    if (problem !== null) return no(problem);
    paths.add(to);
  }
  return ok({ id: await git(dir, ["write-tree"]), lacks: lacks.map(readable) });
}

const isMoved = ({ kind }: FilePatch): boolean => kind === "rename" || kind === "copy";
const isNew = ({ kind, hunks }: FilePatch): boolean =>
  kind === "new" || (hunks.length === 1 && hunks[0]?.start === 0);

/** Longest first. */
const endsOf = (name: string): readonly string[] =>
  name.split("/").map((_, i, parts) => parts.slice(i).join("/"));
const commonEnds = (a: string, b: string) => endsOf(a).filter((one) => `/${b}`.endsWith(`/${one}`));

/** The existing file that is meant. A name is shortened only where its start cannot be meant. */
function findPath(file: FilePatch, paths: ReadonlySet<string>): string | undefined {
  if (file.kind === "new") return undefined;
  const { from, to } = isMoved(file) ? { ...file, to: file.from } : file;
  const outside = [to, from].filter((one) => /^(?:\.\.|\w:)?\//u.test(one));
  const shorter = [
    ...commonEnds(from, to).slice(0, 1),
    ...(isNew(file) ? [] : outside.flatMap(endsOf)),
  ];
  const names = [to, from, ...shorter, to.replace(/^[ab]\//u, "")];
  const found = names.find((one) => paths.has(one));
  if (found !== undefined || isNew(file) || !file.hunks[0]) return found;
  // It may have been made in a folder below the top.
  const below = [...paths].filter((path) => [to, from].some((one) => path.endsWith(`/${one}`)));
  return below.length === 1 ? below[0] : undefined;
}

/** A new file's name starts in the same folder as those of the existing ones. */
function placingOf(files: readonly FilePatch[], paths: ReadonlySet<string>) {
  const starts = files.flatMap((one) => {
    const [path = "", name] = [findPath(one, paths), isMoved(one) ? one.from : one.to];
    const [end] = commonEnds(path, name);
    return end ? { written: name.slice(0, -end.length), meant: path.slice(0, -end.length) } : [];
  });
  return (file: FilePatch): string => {
    const start = starts.find(({ written }) => file.to.startsWith(written));
    if (start) return start.meant + file.to.slice(start.written.length);
    const [, folder = ""] = /^(.*\/)?/su.exec(file.to) ?? [];
    if (isMoved(file) || [...paths].some((one) => one.startsWith(folder))) return file.to;
    return (commonEnds(file.from, file.to)[0] ?? file.to).replace(/^(?:new|after|modified)\//u, "");
  };
}

/** @returns git's reason if it changed nothing. */
async function tryApply(dir: string, text: string, options: readonly string[]) {
  const args = ["apply", "--cached", "--whitespace=nowarn", ...options];
  return await git(dir, args, { input: bytesOf(text) }).then(
    () => null,
    ifLasting(({ message }) => /(?:error|fatal): (.*)/u.exec(message)?.[1] ?? ""),
  );
}

const leniencies = [[], ["--unidiff-zero"], ["--ignore-whitespace", "-C1"]];

async function applyFile(dir: string, file: FilePatch): Promise<Failure | null> {
  const change = `its change of ${readable(file.to)}`;
  const { from, kind, hunks } = file;
  if (kind === "deleted" && !hunks[0]) {
    const input = bytesOf(`0 ${"0".repeat(40)}\t${from}\0`);
    return await git(dir, ["update-index", "-z", "--index-info"], { input }).then(() => null);
  }
  const read = await gitBytes(dir, ["cat-file", "--batch"], { input: bytesOf(`:0:${from}\n`) });
  const body = hunksText(hunks, read.toString("latin1").split("\n").slice(1, -1));
  if (body === null)
    return unread(`${change} has a hunk without line numbers that fits no place, or several`);
  const text = [...headerOf(file), ...body, ""].join("\n");
  // Git would put a hunk without any context at the end of the file.
  const hasContext = body.some((line) => line[0] === " ") && hunks[0]?.start !== null;
  let said = "";
  for (const options of leniencies.slice(hasContext ? 0 : 1)) {
    const problem = await tryApply(dir, text, options);
    if (problem === null) return null;
    said ||= problem;
  }
  if (garbled.test(readable(text))) {
    return unread(`${change} has garbled characters. Make it with \`git diff --output=FILE\``);
  }
  const advice = "If it was made on another commit, name that with --base";
  return {
    because: `${change} does not apply (${said}). ${advice}`,
    isRead: /patch failed|already exists/u.test(said),
  };
}

const octal = (byte: string): string => `\\${byte.codePointAt(0)?.toString(8).padStart(3, "0")}`;
const quote = (name: string): string => `"${name.replace(/[^\w./-]/gu, octal)}"`;

function headerOf(file: FilePatch): readonly string[] {
  const { from, to, kind, gitLines, hunks } = file;
  const [old, now] = [quote(`a/${from}`), quote(`b/${to}`)];
  return [
    `diff --git ${old} ${now}`,
    ...(isMoved(file) ? [`${kind} from ${quote(from)}`, `${kind} to ${quote(to)}`] : []),
    ...((kind === "new" || kind === "deleted") && !gitLines[0]
      ? [`${kind} file mode 100644`]
      : gitLines),
    ...(hunks[0]
      ? [
          `--- ${kind === "new" ? "/dev/null" : old}`,
          `+++ ${kind === "deleted" ? "/dev/null" : now}`,
        ]
      : []),
  ];
}

/** With right numbers and the file's line ends. Null if a hunk has no certain place. */
function hunksText(hunks: readonly Hunk[], file: readonly string[]): readonly string[] | null {
  const ends = new Set(file.slice(0, -1).map((line) => (line.endsWith("\r") ? "\r" : "")));
  const [end] = ends.size === 1 ? ends : [];
  const texts: (readonly string[])[] = [];
  let [reached, growth] = [0, 0];
  for (const hunk of hunks) {
    const [old, now] = [sideOf(hunk.lines, "-"), sideOf(hunk.lines, "+")];
    const start = hunk.start ?? findStart(hunk, file, reached);
    if (start === null) return null;
    const isConverted = end !== undefined && old.some((one) => one.endsWith("\r")) !== (end !== "");
    const lines = hunk.lines.map((line, i, all) =>
      isConverted && all[i + 1]?.[0] !== "\\" ? line.replace(/\r?$/u, end) : line,
    );
    // An empty side is numbered by the line before it.
    const newStart = Math.max(0, start + growth + Number(!old[0]) - Number(!now[0]));
    texts.push([`@@ -${start},${old.length} +${newStart},${now.length} @@`], lines);
    [reached, growth] = [start, growth + now.length - old.length];
  }
  return texts.flat();
}

function findStart({ lines, below }: Hunk, file: readonly string[], from: number): number | null {
  const old = sideOf(lines, "-").map((line) => line.slice(1).trimEnd());
  let anchor = -1;
  for (const text of below) {
    const after = Math.max(from, anchor + 1);
    anchor = file.findIndex((line, i) => i >= after && line.trim() === text);
    if (anchor < 0) break;
  }
  if (old.length === 0) return below[0] ? anchor + 1 || null : Math.max(0, file.length - 1);
  const [first, second] = [...file.keys()]
    .slice(Math.max(from, anchor))
    .filter((i) => old.every((line, n) => file[i + n]?.trimEnd() === line));
  return first !== undefined && (second === undefined || anchor >= 0) ? first + 1 : null;
}

// Takes the patches out of mails and logs, whose messages may quote a diff that is not meant.

const commitStart = /^(?=(?:From|commit) [\da-f]{40})/mu;
/** Git's summary of the files follows it, which tells it from a line of a message or a hunk. */
const messageEnd = /^---\r?\n(?= \S.* \| )/mu;

/** Each character of the text stands for a byte. */
const withoutMessages = (text: string): string =>
  text
    .split(commitStart)
    .map((part) => {
      const first = /^(?:From:?|commit) .*\n/u.exec(part)?.[0];
      if (first === undefined) return part;
      const whole = decoded(part);
      // A log indents its messages.
      const start = whole.search(first.startsWith("commit") ? /^diff /mu : messageEnd);
      return start < 0 ? whole : first + whole.slice(start);
    })
    .join("");

function decoded(mail: string): string {
  const end = mail.search(/\n\r?\n/u) + 1;
  const [headers, body] = [mail.slice(0, end), mail.slice(end)];
  const encoding = /^Content-Transfer-Encoding: *(\S+)/imu.exec(headers)?.[1]?.toLowerCase();
  if (encoding === "base64") return headers + Buffer.from(body, "base64").toString("latin1");
  if (encoding !== "quoted-printable") return mail;
  const byteOf = (_: string, hex?: string) => Buffer.from(hex ?? "", "hex").toString("latin1");
  return headers + body.replace(/=(?:\r?\n|([\dA-F]{2}))/gu, byteOf);
}
