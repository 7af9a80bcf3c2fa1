// What a repository tells those who work on it: AGENTS.md or else Copilot's instructions, CLAUDE.md
// and CONTRIBUTING.md.
// Source: https://agents.md. A file applies to its folder and all below it, and the nearest wins.
import { foldersUpFrom, readText } from "../../languages/manifests.ts";
import { resolveLinks } from "../checkout/files.ts";
import { listFirst } from "../text/clip.ts";
import { blocksOf, sanitize } from "../text/sanitize.ts";
import { fileNameOf, selectPaths, type Tree } from "../tree.ts";
import { skillsText } from "./skills.ts";
import { openingTokens } from "./view.ts";

interface GuideSettings {
  readonly limits: { readonly contextTokensMax?: number | undefined };
  readonly shortPrompts?: boolean | undefined;
}

interface Guide {
  readonly path: string;
  /** The folder that it applies to; "" is the whole repository. */
  readonly folder: string;
  /** People's words: sanitised here, and data wherever they are shown. */
  readonly text: string;
}

const charsMaxEver = 64_000;
const importDepthMax = 5;
const listedMax = 20;

/**
 * Characters that the guides of one folder and of those above it may have together: half as much as
 * a conversation may hold, and on top of that, so that they take no room from the code.
 */
export const guideCharsMax = ({ limits }: GuideSettings): number =>
  Math.min(charsMaxEver, Math.floor(openingTokens(limits) * 1.8));

/**
 * The guides that apply to any of the paths, each under its name, the nearest first; then the names
 * of those that apply elsewhere. Empty where the repository has none.
 * @param paths files or folders.
 */
export function guidesText(tree: Tree, paths: readonly string[], charsMax: number): string {
  const { files, chainOf } = findGuides(tree);
  const shown = new Map<string, { readonly guide: Guide; readonly chars: number }>();
  for (const path of paths.length === 0 ? [""] : paths) {
    for (const one of fitChain(chainOf(path), charsMax)) {
      if (one.chars < (shown.get(one.guide.path)?.chars ?? Infinity))
        shown.set(one.guide.path, one);
    }
  }
  const depthOf = ({ folder }: Guide): number => foldersUpFrom(folder).length;
  const parts = [...shown.values()]
    .toSorted((a, b) => depthOf(b.guide) - depthOf(a.guide))
    .map(({ guide: { path, folder, text }, chars }) => {
      const scope = folder === "" ? "the whole repository" : `${folder}/`;
      const rest = chars < text.length ? `\n[the rest is in ${path}]` : "";
      return `--- ${path}, for ${scope}\n${text.slice(0, chars).toWellFormed()}${rest}`;
    });
  const applied = new Set(["", ...paths.flatMap(foldersUpFrom)]);
  const others = [...files].flatMap(([folder, names]) => (applied.has(folder) ? [] : names));
  const elsewhere = `--- for other folders, to read before you change files there: `;
  return [
    ...parts,
    ...(others.length > 0 ? [elsewhere + others.slice(0, listedMax).join(", ")] : []),
    ...skillsText(tree),
  ].join("\n\n");
}

/** What to tell people about guides that do not reach the agents whole. Escape it to show it. */
export function guideNotes(tree: Tree, config: GuideSettings): readonly string[] {
  const { files, chainOf } = findGuides(tree);
  const charsMax = guideCharsMax(config);
  const fitted = [...files.keys()].flatMap((folder) => fitChain(chainOf(folder), charsMax));
  const cut = fitted.filter(({ guide, chars }) => chars < guide.text.length);
  const unreadable = [...files.values()].flat().filter((path) => readGuide(tree, path) === null);
  const raise = charsMax < charsMaxEver ? ", or raise `limits.contextTokensMax`" : "";
  const note = (paths: readonly string[], problem: string) =>
    paths.length === 0 ? [] : [`${namesOf(paths)}: ${problem}`];
  return [
    ...note(
      cut.map(({ guide }) => guide.path),
      `not given to agents in full. The instruction files that apply to a folder may have ` +
        `${charsMax} characters together. Shorten them${raise}.`,
    ),
    ...note(unreadable, "not read, because it links to no file of this repository."),
    ...note(
      config.shortPrompts === true ? fitted.map(({ guide }) => guide.path) : [],
      "left out of the short prompts for code, because `shortPrompts` is set.",
    ),
  ];
}

function namesOf(paths: readonly string[]): string {
  const names = [...new Set(paths)].map((path) => `\`${path}\``);
  return listFirst(names, 3);
}

/** How many characters of each guide are shown. Earlier guides have their room first. */
function fitChain(chain: readonly Guide[], charsMax: number) {
  let left = charsMax;
  return chain.map((guide) => {
    const chars = Math.min(guide.text.length, left);
    left -= chars;
    return { guide, chars };
  });
}

function findGuides(tree: Tree) {
  const files = guideFiles(tree);
  const read = new Map<string, ReturnType<typeof readGuide>>();

  /** The guides of a path, the nearest first, each followed by the files that it imports. */
  function chainOf(target: string): readonly Guide[] {
    const chain: Guide[] = [];
    const whole = new Set<string>();
    const add = (path: string, folder: string, depth: number): void => {
      if (!read.has(path)) read.set(path, readGuide(tree, path));
      const found = read.get(path);
      // A link or a copy makes one text known under both names, and it is shown once.
      if (!found || found.text === "" || whole.has(found.text)) return;
      const isDigested = depth === 0 && isForPeople(path);
      if (isDigested && [...whole].some((other) => mostlyRepeats(found.text, other))) return;
      whole.add(found.text);
      const text = isDigested ? rulesForCodeIn(found.text, found.path) : found.text;
      chain.push({ path: found.path, folder, text });
      if (depth < importDepthMax) found.imports.forEach((one) => add(one, folder, depth + 1));
    };
    for (const folder of foldersUpFrom(target))
      files.get(folder)?.forEach((one) => add(one, folder, 0));
    return chain;
  }
  return { files, chainOf };
}

function mostlyRepeats(text: string, other: string): boolean {
  const known = new Set(other.split("\n"));
  return text.replace(/.+/gu, (line) => (known.has(line) ? "" : line)).length < text.length / 5;
}

/** A page of documentation may well be called claude.md, so that name must be exact. */
const guideName = /(?:^|\/)(?:agents\.md|contributing(?:\.md)?)$/iu;
const isGuide = (path: string): boolean =>
  guideName.test(path) || /(?:^|\/)CLAUDE\.md$/u.test(path);
const guidesIn = selectPaths(isGuide);
const copilotsIn = selectPaths((path) =>
  /^\.github\/(?:copilot-instructions|instructions\/.+\.instructions)\.md$/u.test(path),
);
const folderOf = (path: string): string => foldersUpFrom(path)[1] ?? "";
const nameOf = (path: string): string => fileNameOf(path).toLowerCase();
const isForPeople = (path: string): boolean => nameOf(path).startsWith("contributing");
/** Where GitHub, and Claude Code for its own file, look besides the top. */
const sideFolders = /^(?:\.github|docs|\.claude)$/iu;

/** The files by the folder that they apply to, AGENTS.md first and CONTRIBUTING last. */
function guideFiles(tree: Tree): ReadonlyMap<string, readonly string[]> {
  const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);
  const all = guidesIn(tree).toSorted(
    (a, b) => compare(nameOf(a), nameOf(b)) || a.length - b.length || compare(a, b),
  );
  const atTop = all.filter((path) => !path.includes("/")).map(nameOf);
  const files = new Map<string, string[]>();
  const seen = new Set<string>();
  for (const path of all) {
    // In a side folder, a file for agents stands in for the one at the top, if that is missing.
    const isGeneral = isForPeople(path) || !atTop.includes(nameOf(path));
    const folder = isGeneral && sideFolders.test(folderOf(path)) ? "" : folderOf(path);
    if (seen.has(path.toLowerCase()) || (isForPeople(path) && folder !== "")) continue;
    seen.add(path.toLowerCase());
    files.set(folder, [...(files.get(folder) ?? []), path]);
  }
  const top = files.get("") ?? [];
  const copilots = top.some((path) => nameOf(path) === "agents.md") ? [] : copilotsIn(tree);
  // Those for certain paths say which in their first lines.
  if (copilots[0])
    files.set("", [
      ...top.filter((one) => !isForPeople(one)),
      ...copilots.toSorted(compare),
      ...top.filter(isForPeople),
    ]);
  return files;
}

const contributingCharsMax = 4000;
const aboutCode = /\b(?:style|convention|coding|test|lint|format|typing|changelog|docstring)/iu;
const aboutProcess = new RegExp(
  "\\b(?:conduct|issues?|bugs?|questions?|features?|pull requests?|prs?|commit|fork|clon|branch|" +
    "releas|publish|licen[cs]|cla\\b|security|sponsor|donat|communit|thank|contact|help|install|" +
    "set ?up|setting up|prerequisite|getting started|contents)",
  "iu",
);

/**
 * Most of a guide for people is about forks, issues and releases, which no agent deals with. Of a
 * long one only the other sections are shown, and those that are surely about code get room first.
 */
function rulesForCodeIn(text: string, path: string): string {
  if (text.length <= contributingCharsMax / 4) return text;
  const sections = sectionsOf(text);
  const isAbout = (topic: RegExp) => (section: string) =>
    topic.test(section.split("\n", 1).join(""));
  const wanted = new Set([
    ...sections.filter(isAbout(aboutCode)),
    ...sections.filter((section) => !isAbout(aboutProcess)(section)),
  ]);
  let left = contributingCharsMax;
  const shown = new Map<string, string>();
  for (const section of wanted) {
    const end = section.length <= left ? left : section.lastIndexOf("\n", left) + 1;
    shown.set(section, section.slice(0, end));
    left -= Math.min(section.length, left);
  }
  const kept = sections
    .map((section) => shown.get(section) ?? "")
    .join("")
    .trim();
  return kept === text ? text : `${kept}\n[the rest is in ${path}]`.trim();
}

/** The text, cut before each heading of Markdown or reStructuredText. */
function sectionsOf(text: string): readonly string[] {
  const lines = blocksOf(text).flatMap(({ kind, text: block }) =>
    block.split("\n").map((line) => ({ line, isProse: kind === "prose" })),
  );
  const sections: string[] = [];
  for (const [i, { line, isProse }] of lines.entries()) {
    const isUnderlined = line.trim() !== "" && /^[-=~]{3,}$/u.test(lines[i + 1]?.line ?? "");
    const isHeading = isProse && (/^#{1,6} /u.test(line) || isUnderlined);
    sections.push(`${isHeading ? "" : (sections.pop() ?? "")}${line}\n`);
  }
  return sections;
}

/** `@notes/style.md`, as Claude Code reads it: not in code, and relative to the file. */
const imported = /`[^`\n]*`|(?<!\S)@([\w./-]+\.(?:md|mdc|txt))\b/giu;

/** Follows links. @returns null where they lead to no file. */
function readGuide(tree: Tree, name: string) {
  const path = resolveLinks(tree, name);
  const written = path === null ? null : readText(tree, path);
  if (path === null || written === null) return null;
  // What is beyond this is never shown, and sanitising it would only take time.
  const text = sanitize(written.slice(0, charsMaxEver * 4)).text.trim();
  const imports = blocksOf(text)
    .filter(({ kind }) => kind === "prose")
    .flatMap((block) => [...block.text.matchAll(imported)])
    .flatMap(([, file]) => (file === undefined ? [] : `${folderOf(path)}/${file}`));
  return { path, text, imports };
}
