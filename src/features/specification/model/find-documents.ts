// Finds the documents that an issue points to, or says why they cannot be used.
import { similarPaths } from "../../../core/context/parts.ts";
import { no, ok, orElse, type Result } from "../../../core/kernel.ts";
import { toBytes } from "../../../core/text/encoding.ts";
import { visibleBlocks } from "../../../core/text/sanitize.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { sectionsIn } from "./cut-into-sections.ts";
import type { Specification } from "./section.ts";

const bytesMax = 5 * 1024 * 1024;
const sectionsMax = 20_000;

/** Null where the pointers turn out to be none. An error is a sentence without a full stop. */
export function specificationIn(
  tree: Tree,
  pointers: readonly SpecPointer[],
  sectionCharsMax: number,
): Result<Specification | null, string> {
  const found = pointers.map((pointer) => filesOf(tree, pointer));
  const missing = pointers.find(({ isRequired }, i) => isRequired && found[i]?.length === 0);
  if (missing) {
    const nearest = similarPaths(missing.path, tree.keys()).slice(0, 3).join(", ");
    return no(
      `the specification ${missing.path} is not in the repository` +
        `${nearest && ` (nearest: ${nearest})`}. Commit it, or correct the path in the issue`,
    );
  }
  const paths = [...new Set(found.flat())];
  if (paths.length === 0) return ok(null);
  const name = `the specification ${paths[0]}${paths.length > 1 ? " with its other files" : ""}`;
  const advice = "Point to the part that this issue needs";
  const bytes = paths.reduce((sum, path) => sum + toBytes(tree.get(path)?.content ?? "").length, 0);
  if (bytes > bytesMax) {
    return no(`${name} has ${bytes} bytes, and Quorum reads at most 5 MB (${bytesMax}). ${advice}`);
  }
  const sections = sectionsIn(tree, paths, sectionCharsMax);
  if (sections.length > sectionsMax) {
    return no(`${name} has more than ${sectionsMax} sections. ${advice}`);
  }
  const byPath = Map.groupBy(sections, ({ path }) => path);
  for (const path of paths) {
    const fault = faultOf(tree, path, byPath.get(path)?.[0]?.text ?? "");
    if (fault)
      return no(`the specification ${path} is ${fault}. Use a Markdown or plain text file`);
  }
  return sections.length === 0 ? no(`${name} is empty`) : ok({ paths, sections });
}

function faultOf(tree: Tree, path: Path, start: string): string | null {
  if (tree.get(path)?.mode === "120000") return "a symbolic link";
  if (start.startsWith("version https://git-lfs.")) return "stored in Git LFS";
  return !isDocument(path) || start.includes("\0") ? "not text" : null;
}

/** The exact path, else the only one that ends so, whatever its case; a folder's documents. */
function filesOf(tree: Tree, { path, isLink }: SpecPointer): readonly Path[] {
  const all = [...tree.keys()];
  const parts = path.split("/");
  // A branch name may contain slashes.
  const names = isLink ? parts.slice(1).map((_, i) => parts.slice(i + 1).join("/")) : [path];
  for (const name of names) {
    const exact = all.filter((one) =>
      name.endsWith("/") ? one.startsWith(name) && isDocument(one) : one === name,
    );
    if (exact.length > 0) return exact.toSorted();
  }
  const loose = (one: string): string => `/${one.normalize().toLowerCase()}`;
  const alike = all.filter((one) => loose(one).endsWith(loose(path)));
  return alike.length === 1 ? alike : [];
}

// Where an issue points to its specification. A mere mention of a document is no pointer.

export interface SpecPointer {
  /** A file or folder. From a link to GitHub, it still starts with the branch. */
  readonly path: string;
  readonly isLink: boolean;
  /** The issue calls it the specification, so the run cannot do without it. */
  readonly isRequired: boolean;
}

const isDocument = (path: string): boolean =>
  /[^/]\.(?:md|mdx|mkd|markdown|txt|text|rst|adoc)$/iu.test(path);

const noun = String.raw`spec(?:ification)?s?(?: files?| documents?)?`;
const label = new RegExp(String.raw`^[-#*_ ]*${noun}[*_]*(?::[*_]*|\s*$)(.*)`, "iu");
const declared = new RegExp(
  String.raw`\b${noun} (?:is|are|lives)(?: in| at)?(?: the file)?$`,
  "iu",
);
const called = new RegExp(String.raw`\b(?:${noun}|specified)(?: in| at| by)?$`, "iu");
const followed =
  /\b(?:implement(?:s|ing|ation of)?|de(?:scrib|fin)ed (?:in|by)|according to|follow(?:s|ing)?)$/iu;
const written = /\b(?:an?|add|create|edit|fix|update|write|(?:document|mention) .* in)(?: the)?$/iu;
const specWord = /\b(?:specs?|specifi(?:cations?|es|ed)|rfc ?\d*)\b/iu;
const building =
  /\bimplement\b|(?:^|[.:] |please )(?:(?:build|create|develop|write) (?:an?|the)\b)/imu;
const wanting = /\b(?:need|want|would like) an? [^.]{0,80}\bimplement/iu;
const program =
  /\b(?:implement\w*|library|package|crate|program|tool|cli|server|parser|interpreter)\b/iu;
const editing = /\b(?:edit|fix|typos?|update|translate|rewrite|clarify|unclear|wrong|outdated)\b/iu;
const standardFile = /(?:^|\/)(?:readme|change|contributing|licen[cs]e|cmake|requirements.*txt)/iu;

/**
 * @param repository its name: a link into another repository counts only after the label.
 * @param isEmpty the repository has no code, so a request for a program needs no particular words.
 */
export function pointersIn(
  texts: readonly string[],
  repository: string,
  isEmpty: boolean,
): readonly SpecPointer[] {
  const text = texts
    .flatMap(visibleBlocks)
    .flatMap((block) => (block.kind === "prose" && block.text.trim() ? [block.text] : []))
    .join("\n\n");
  const labelled = labelledPointersIn(text.split("\n").filter((line) => line.trim() !== ""));
  if (labelled) return labelled;
  const builds = building.test(text) || wanting.test(text);
  const startsProject = isEmpty && program.test(text);
  return text.split(/(?<=[.!?])\s|\n\n|\n(?=[-*] )/u).flatMap((sentence) =>
    namesIn(sentence).flatMap(({ at, of, path, isLink }) => {
      if (!isDocument(path) || (isLink && of !== repository.toLowerCase())) return [];
      const before = sentence
        .slice(Math.max(0, at - 80), at)
        .replace(/\W+/gu, " ")
        .trim();
      // What is "specified in" a text file is often data, such as a list of versions.
      const isData =
        path.endsWith(".txt") && !specWord.test(sentence.replace(/specifie[sd]/giu, ""));
      if (isData && !startsProject && !followed.test(before)) return [];
      const isRequired = declared.test(before) || (builds && called.test(before));
      const isCued = followed.test(before) || specWord.test(sentence);
      const isSource = (builds && isCued) || (startsProject && !editing.test(sentence));
      const isLikely = isSource && !written.test(before) && !standardFile.test(path);
      if (!isRequired && !isLikely) return [];
      const isNamed = followed.test(before) && specWord.test(path);
      return [{ path, isLink, isRequired: isRequired || isNamed }];
    }),
  );
}

/** What follows `Specification:` on its line or in the list below; null without such a label. */
function labelledPointersIn(lines: readonly string[]): readonly SpecPointer[] | null {
  const values = lines.flatMap((line, i) => {
    const value = label.exec(line)?.[1]?.trim();
    if (value !== "") return value ?? [];
    const end = lines.findIndex((one, j) => j > i + 1 && !/^ *(?:[-*+]|\d+\.) /u.test(one));
    // Under a heading, the list may be the specification itself and only mention a file.
    return lines
      .slice(i + 1, end < 0 ? undefined : end)
      .map((one) => one.replace(/^ *(?:[-*+]|\d+\.) +/u, "").replace(/^see /iu, ""))
      .filter((one) => isPointed(namesIn(one)[0]?.path ?? ""));
  });
  if (values.some((value) => /^none\.?$/iu.test(value))) return [];
  const pointers = values
    .flatMap(namesIn)
    .flatMap(({ path, isLink }) =>
      isPointed(path) ? [{ path, isLink, isRequired: !isLink }] : [],
    );
  return pointers.length > 0 ? pointers : null;
}

const isPointed = (path: string): boolean =>
  isDocument(path) || /\w\/$|\.(?:pdf|docx?)$/iu.test(path);

const name =
  /\[[^\][]*\]\(<?([^()<>]+)>?\)|`([^`\n]+)`|["“]([^"“”\n]+)["”]|[^\s,;()<>[\]*'"`“”]+/gu;
const gitHubLink = /^https?:\/\/[^/]+\/[^/]+\/([^/]+)\/(blob|tree|raw)\/(.+)/u;

/** Every word, link target and quoted name, read as a path. Links to other sites are left out. */
const namesIn = (text: string) =>
  [...text.matchAll(name)].flatMap((match) => {
    const word = (match[1] ?? match[2] ?? match[3] ?? match[0]).slice(0, 600);
    const target = word.replace(/[#?].*|(?::\d+)?[.:!]*$/u, "");
    const [, of, view, rest] = gitHubLink.exec(target) ?? [];
    if (of === undefined && target.includes("://")) return [];
    const path = unescapePath(rest ?? target)
      .replaceAll("\\", "/")
      .replace(/^(?:\.{0,2}\/)+/u, "");
    const whole = view === "tree" && !isPointed(path) ? `${path}/` : path;
    return [{ at: match.index, of: of?.toLowerCase(), path: whole, isLink: of !== undefined }];
  });

function unescapePath(path: string): string {
  return orElse(() => decodeURIComponent(path.replaceAll("\\_", "_")), path);
}
