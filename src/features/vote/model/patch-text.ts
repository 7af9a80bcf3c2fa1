// Splits a patch into its files and hunks, as git, diff, shells, editors and agents write it.
// Of the 25 forms in our test, `git apply` and `git mailinfo` read 8, and the package `diff` 16.
import { no, ok, type Result } from "../../../core/kernel.ts";

export interface Hunk {
  /** Its first line in the old file; null if it does not say. */
  readonly start: number | null;
  /** Lines above it, outermost first, which agents give instead. */
  readonly below: readonly string[];
  readonly counts: "right" | "wrong" | "cut off";
  readonly lines: readonly string[];
}

export interface FilePatch {
  /** As they are written, less git's `a/` and `b/`. */
  readonly from: string;
  readonly to: string;
  readonly kind: "edit" | "new" | "deleted" | "rename" | "copy";
  /** Git's lines on modes and objects, and its binary data. */
  readonly gitLines: readonly string[];
  readonly hunks: readonly Hunk[];
}

interface PatchText {
  readonly files: readonly FilePatch[];
  /** Files that it names without their content. */
  readonly lacks: readonly string[];
  /** Git wrote it, in a form that it cannot misread. */
  readonly isGitsOwn: boolean;
}

const colour = /[^\P{Cc}\s]\[[\d;]*[mK]/gu;
const firstHeader = /^.{0,12}?(?:diff --git|\+\+\+|\*\*\* \w+ File:) [^\n]*/mu;

/** A header shows what was done to the whole text, and so is no part of the files. */
function plainLines(given: string): readonly string[] {
  const header = firstHeader.exec(given)?.[0] ?? "";
  const text = header.includes("\u001b") ? given.replace(colour, "") : given;
  const indent = /^[ \t]*/u.exec(header)?.[0] ?? "";
  return text
    .split(header.endsWith("\r") ? /\r?\n/u : "\n")
    .map((line) => (line.startsWith(indent) ? line.slice(indent.length) : line));
}

const agentHeader = /^\*\*\* (Add|Update|Delete) File: (.+)/u;
const withoutContent = /^Binary files .+ and (?!\/dev\/null)(?:b\/)?(.+) differ$/u;
const startsHunk = (line: string): boolean => line.startsWith("@@ ");
const strayHunk = "a hunk has no lines `---` and `+++` above it that name its file";
const lostMark = (line = ""): string =>
  `this line of a hunk was wrapped, or has lost its mark: ${line.slice(0, 80)}`;

/** An agent's patch that says where it ends holds no remarks. */
function findUnmarked(lines: readonly string[]): string | undefined {
  const own = lines
    .join("\n")
    .split(/^\*{3} End Patch/mu)
    .slice(0, -1);
  return own
    .flatMap((one) => /^\*{3} \w+ File: [^]*/mu.exec(one)?.[0].split("\n") ?? [])
    .find((line) => /^(?![ +\\-]|@@|\*{3} )./u.test(line));
}

/** Fails with the cause. Each character of the text stands for a byte. */
export function splitPatch(text: string): Result<PatchText, string> {
  const lines = plainLines(text);
  const unmarked = findUnmarked(lines);
  if (unmarked) return no(lostMark(unmarked));
  const sections: string[][] = [];
  let isInGitHeader = false;
  for (const [i, line] of lines.entries()) {
    const isGit = line.startsWith("diff --git ");
    const namesFiles =
      line.startsWith("--- ") && /^\+{3} .*\s+@@/u.test(lines.slice(i + 1, i + 4).join("\n"));
    if (isGit || agentHeader.test(line) || (namesFiles && !isInGitHeader)) sections.push([]);
    isInGitHeader = isGit || (isInGitHeader && !line.startsWith("@@"));
    if (!sections[0] && startsHunk(line)) return no(strayHunk);
    sections.at(-1)?.push(line);
  }
  const files: FilePatch[] = [];
  for (const section of sections) {
    const file = readSection(section);
    if (!file.ok) return file;
    const isEmpty = !file.value.hunks[0] && section.some((line) => withoutContent.test(line));
    if (!isEmpty) files.push(file.value);
  }
  const isFromGit = lines.some((line) => /^index \w+\.\./u.test(line));
  const lacks = lines.flatMap((line) => {
    const onlyOnOneSide = isFromGit ? null : /^Only in .*: (?!\.git$)(.+)/u.exec(line);
    return (withoutContent.exec(line) ?? onlyOnOneSide)?.[1] ?? [];
  });
  const hunks = files.flatMap((one) => one.hunks);
  if (isFromGit && hunks.at(-1)?.counts === "cut off") lacks.push("the rest of its last hunk");
  const isGitsOwn =
    !firstHeader.exec(text)?.[0].endsWith("\r") &&
    sections.every(([first = ""]) => /^diff --git a\/[^\\]* b\//u.test(first)) &&
    files.every(({ kind, from, to }) => from === to || kind === "rename" || kind === "copy") &&
    hunks.every((one) => one.counts === "right" && (one.start === 0 || sideOf(one.lines, "-")[0]));
  if (files[0] || lacks[0] || text.trim() === "") return ok({ files, lacks, isGitsOwn });
  return no("it holds no unified diff. Make one with `git diff` or `diff -u`");
}

/** What follows the last hunk of a file in a chat, a mail or a log. */
const afterHunks =
  /^(?:```|~~~|\*\*\* End|(?:From|commit) [\da-f]{40}|diff |Index: |<\/(?:patch|diff)>|EOF$)/u;

function readSection(all: readonly string[]): Result<FilePatch, string> {
  const isSignature = (i: number) => /^-- ?$/u.test(all[i] ?? "") && /^\w/u.test(all[i + 1] ?? "");
  const end = all.findIndex((line, i) => i > 0 && (afterHunks.test(line) || isSignature(i)));
  if (end > 0 && all.slice(end).some(startsHunk)) return no(strayHunk);
  const lines = end < 0 ? all : all.slice(0, end);
  const isAgents = agentHeader.test(lines[0] ?? "");
  const groups: string[][] = [[]];
  for (const line of lines) {
    if (line.startsWith("@@")) groups.push([]);
    else if (isAgents && !groups[1] && /^[ +-]/u.test(line)) groups.push(["@@"]);
    groups.at(-1)?.push(line);
  }
  const [header = [], ...bodies] = groups;
  const hunks: Hunk[] = [];
  for (const body of bodies) {
    const hunk = readHunk(body);
    if (!hunk.ok) return hunk;
    const outer = hunks.at(-1)?.lines.length === 0 ? (hunks.pop()?.below ?? []) : [];
    hunks.push({ ...hunk.value, below: [...outer, ...hunk.value.below] });
  }
  return ok({
    ...(isAgents ? readAgentHeader(header) : readHeader(header, hunks)),
    hunks: hunks.filter((one) => one.lines[0]),
  });
}

/** The lines of one side, with their marks. */
export const sideOf = (lines: readonly string[], mark: "+" | "-"): readonly string[] =>
  lines.filter((line) => line[0] === " " || line[0] === mark);

/** Agents often miscount, so the counts end a hunk only where no further edit follows. */
function readHunk([header = "", ...rest]: readonly string[]): Result<Hunk, string> {
  const [, start, olds = "1", news = "1"] =
    /^@@ -(\d+)(?:,(\d+))? \+\d+(?:,(\d+))?/u.exec(header) ?? [];
  const end = [...rest, "end"].findIndex((line) => /^[^ +\\\r-]/u.test(line));
  // Editors strip the space that marks an empty line.
  const marked = rest.slice(0, end).map((line) => (/^\r?$/u.test(line) ? ` ${line}` : line));
  let [oldLeft, newLeft] = [Number(olds), Number(news)];
  const met =
    1 +
    marked.findIndex(([mark]) => {
      oldLeft -= Number(mark === " " || mark === "-");
      newLeft -= Number(mark === " " || mark === "+");
      return oldLeft === 0 && newLeft === 0 && start !== undefined;
    });
  const length = met + Number(marked[met]?.[0] === "\\");
  // After an empty line, a dash and a word begin a list of remarks.
  const isExact = met > 0 && /^\s*$|^\n+- \w/u.test(rest.slice(length, end).join("\n"));
  // Remarks follow a hunk that has all its lines, or an empty line. They do not fill its count.
  const isOpen = rest[end - 1] !== "" && (start === undefined || oldLeft + newLeft > 0);
  const fillsCount = start !== undefined && rest.findLastIndex(Boolean) + 1 - end === newLeft;
  const goesOn = end < rest.length && (isOpen || (fillsCount && oldLeft !== newLeft));
  if (!isExact && (goesOn || rest.slice(end).some((line) => /^[+-]/u.test(line))))
    return no(lostMark(rest[end]));
  const lines = marked.slice(0, isExact ? length : rest.slice(0, end).findLastIndex(Boolean) + 1);
  const isCutOff = oldLeft + newLeft > 0 && oldLeft !== newLeft && lines.at(-1)?.[0] !== " ";
  return ok({
    start: start === undefined ? null : Number(start),
    below: [header.replace(/^@@(?:.*@@)?/u, "").trim()].filter(Boolean),
    counts: isExact ? "right" : isCutOff ? "cut off" : "wrong",
    lines,
  });
}

type Header = Omit<FilePatch, "hunks">;

const valueIn = (lines: readonly string[], start: string): string | undefined =>
  lines.find((line) => line.startsWith(start))?.slice(start.length);

function readAgentHeader(lines: readonly string[]): Header {
  const [, verb, name = ""] = agentHeader.exec(lines[0] ?? "") ?? [];
  const moved = valueIn(lines, "*** Move to: ");
  const kind = verb === "Add" ? "new" : verb === "Delete" ? "deleted" : moved ? "rename" : "edit";
  return { from: readName(name), to: readName(moved ?? name), kind, gitLines: [] };
}

const missing = /^(?:[ab]?\/dev\/null|nul)(?:\s|$)|\t\(nonexistent/u;
/** `diff -N` gives it to a missing file, and a reproducible build to every file. */
const earliestTime = /\s(?:19(?:70-01-01|69-12-31)|(?:Jan +1|Dec 31) \S+ 19(?:70|69))/u;
const afterName =
  /(?:\t| (?:\d{4}[-/]\d\d[-/]\d\d|\w{3} \w{3} +\d+) \d\d:| \((?:revision|working) ).*/u;

function readHeader(lines: readonly string[], hunks: readonly Hunk[]): Header {
  const binary = lines.indexOf("GIT binary patch");
  const gitLines = [
    ...lines.filter((line) => /^(?:old|new|new file|deleted file) mode \d+$/u.test(line)),
    ...(binary < 0 ? [] : [...lines.slice(binary - 1), ""]),
  ];
  for (const kind of ["rename", "copy"] as const) {
    const [from, to] = [valueIn(lines, `${kind} from `), valueIn(lines, `${kind} to `)];
    if (from && to) return { from: readName(from), to: readName(to), kind, gitLines };
  }
  const [old = "", now = ""] = [valueIn(lines, "--- "), valueIn(lines, "+++ ")];
  const isMissing = (name: string, mark: "+" | "-"): boolean =>
    missing.test(name) ||
    (earliestTime.test(name) && !hunks.some((one) => sideOf(one.lines, mark)[0]));
  const isNew = isMissing(old, "-") || valueIn(lines, "new file") !== undefined;
  const isDeleted = isMissing(now, "+") || valueIn(lines, "deleted file") !== undefined;
  // Both names in git's first line have equally many spaces.
  const words = valueIn(lines, "diff --git ")?.split(" ") ?? [];
  const halves = [words.slice(0, words.length / 2), words.slice(words.length / 2)];
  const names = [old, now].map((one, i) => {
    const name = readName(one);
    return name === "" || missing.test(name) ? readName(halves[i]?.join(" ") ?? "") : name;
  });
  const hasPrefixes =
    names[0]?.[0] !== names[1]?.[0] && names.every((one) => /^[abciow12]\/|^$/u.test(one));
  const [from = "", to = ""] = names.map((one) => (hasPrefixes ? one.slice(2) : one));
  const kind = isNew ? "new" : isDeleted ? "deleted" : "edit";
  return { from: from || to, to: to || from, kind, gitLines };
}

function readName(written: string): string {
  const quoted = /^"((?:\\.|[^"\\])*)"/u.exec(written)?.[1];
  const name =
    quoted?.replace(/\\([0-7]{3}|.)/gu, (_, one: string) =>
      one[1] ? String.fromCodePoint(Number.parseInt(one, 8)) : ({ t: "\t", n: "\n" }[one] ?? one),
    ) ?? written.replace(afterName, "").trim();
  return name.replaceAll("\\", "/").replace(/(?<=^|\/)\.\//gu, "");
}
