// Finds how a repository collects the changes for its next release, and checks a unit's entry.
import { parseDocument } from "yaml";
import { clipText } from "../../text/clip.ts";
import type { Tree } from "../../tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  readJson,
  readText,
  readToml,
  stringsOf,
} from "../../../languages/manifests.ts";
import { askForChangeset, askForFragment, askForUnreleasedEntry } from "../prompts.ts";
import { conventionWord, workflowsIn, type Changelog } from "./titles-and-scopes.ts";

const generatorFile = /^\.?(?:releaserc|release\.config\.|release-please-|versionrc|cliff\.toml)/u;
const generator = /semantic-release|release-please|standard-version|changelogen|git-cliff/u;
const handsOff =
  /(?:do not|don['’]t|never) (?:update|edit|modify|change|touch) (?:the )?\W?change/iu;

/** @param guides what contributors are told. @returns null where they write no entries. */
export function changelogIn(tree: Tree, guides: string): Changelog | null {
  if (hasFile(tree, ".changeset/config.json")) {
    const ignored = stringsOf(field(readJson(tree, ".changeset/config.json"), "ignore"));
    return { kind: "changesets", ignored };
  }
  const paths = [...tree.keys()];
  const fragments = fragmentsIn(tree, paths);
  if (fragments !== null) return fragments;
  const tools = [readText(tree, "package.json") ?? "", ...workflowsIn(tree)];
  if (paths.some((path) => generatorFile.test(path))) return null;
  if (tools.some((text) => generator.test(text)) || handsOff.test(guides)) return null;
  const path = paths.find(
    (one) => changelogFile.test(one) && unreleasedIn(readText(tree, one) ?? "") !== null,
  );
  return path === undefined ? null : { kind: "unreleased", path };
}

const changelogFile = /^(?:docs\/)?(?:change(?:log|s)|history|news)(?:\.(?:md|rst|txt))?$/iu;
const unreleased = /^(?:#{1,3} .{0,40}\bunreleased\b.*|.{0,40}\bunreleased\b.*\n[-=~^]{3,})$/imu;
const release = /^(?:#{1,3} \D{0,12}\d+\.\d|\D{0,12}\d+\.\d.*\n[-=~^]{3,}$)/mu;

/** The heading and the text of the section for the next release; null where there is none. */
function unreleasedIn(text: string) {
  const found = unreleased.exec(text);
  if (!found || release.test(text.slice(0, found.index))) return null;
  const rest = text.slice(found.index + found[0].length);
  return { heading: found[0], entries: rest.slice(0, release.exec(rest)?.index) };
}

const fragmentFolder = /^((?:[^/]+\/){0,2}(?:changelog\.d|newsfragments))\/[^/]+$/u;
const towncrierTypes = ["feature", "bugfix", "doc", "removal", "misc"];

/** Source: towncrier's documentation, "Configuration Reference". */
function fragmentsIn(tree: Tree, paths: readonly string[]): Changelog | null {
  const config = ["towncrier.toml", "pyproject.toml"]
    .map((file) => field(readToml(tree, file), "tool", "towncrier"))
    .find((one) => one !== undefined);
  const setting = (key: string) => stringsOf(field(config, key))[0];
  const named = setting("directory")?.replace(/^\.\/|\/$/gu, "");
  const folder =
    named ??
    paths.flatMap((path) => fragmentFolder.exec(path)?.[1] ?? []).find((one) => !/test/u.test(one));
  if (folder === undefined) return null;
  const declared = [
    ...entriesOf(field(config, "type")).flatMap(([, one]) =>
      stringsOf(field(one, "directory") ?? stringsOf(field(one, "name"))[0]?.toLowerCase()),
    ),
    ...entriesOf(field(config, "fragment")).map(([type]) => type),
  ].filter((one) => conventionWord.test(one));
  const names = paths.filter((path) => path.startsWith(`${folder}/`) && !/\/[._]/u.test(path));
  const like = [...names.filter((one) => !/readme|template/iu.test(one)), setting("filename")];
  return {
    kind: "fragments",
    folder,
    types: config === undefined ? [] : declared.length > 0 ? declared.slice(0, 40) : towncrierTypes,
    extension: /\.(?:md|rst|txt)$/u.exec(like[0] ?? ".rst")?.[0] ?? "",
  };
}

// A unit's changelog entry: what its author is told, and whether the entry has the right form.

export interface ExpectedEntry {
  /** Where it goes, perhaps with a word to fill in. */
  readonly path: string;
  readonly told: string;
  /** @returns null where there is no entry; otherwise what is wrong with it, or "". */
  check(after: Tree, changed: readonly string[]): string | null;
}

export interface EntryNaming {
  /** Null where the run has no issue on GitHub. */
  readonly issue: number | null;
  /** Differs between any two units, of any run: lowercase letters, digits and hyphens. */
  readonly slug: string;
  /** The unit's index in its plan. */
  readonly index: number;
}

/** @param sources the files that the unit changes. @returns null where they need no entry. */
export function expectedEntryFor(
  changelog: Changelog,
  tree: Tree,
  sources: readonly string[],
  naming: EntryNaming,
): ExpectedEntry | null {
  if (changelog.kind === "unreleased") return unreleasedEntry(changelog.path, tree);
  if (changelog.kind === "fragments") return fragmentEntry(changelog, tree, naming);
  const names = sources.flatMap((path) => packageOf(tree, path));
  const released = [...new Set(names)].filter((name) => !changelog.ignored.includes(name));
  return released.length === 0 ? null : changesetEntry(released, tree, naming);
}

const shownLinesMax = 10;

function unreleasedEntry(path: string, tree: Tree): ExpectedEntry | null {
  const text = readText(tree, path) ?? "";
  const old = unreleasedIn(text);
  if (old === null) return null;
  // An empty section shows no style, so the start of the latest release is shown with it.
  const lines = (
    /^\s*[-*+] /mu.test(old.entries)
      ? old.heading + old.entries
      : text.slice(text.indexOf(old.heading))
  )
    .trimEnd()
    .split("\n", shownLinesMax);
  const start = clipText(lines.join("\n").trimEnd(), 700);
  return {
    path,
    told: askForUnreleasedEntry(path, start),
    check(after) {
      const now = readText(after, path) ?? "";
      if (now === text) return null;
      return unreleasedLength(now) > unreleasedLength(text) ? "" : misplacedText(path);
    },
  };
}

const unreleasedLength = (text: string): number => unreleasedIn(text)?.entries.trim().length ?? 0;
const misplacedText = (path: string) => `The entry in ${path} belongs in its unreleased section.`;

/**
 * What is wrong with the entries that a change makes on this base; empty if nothing. A release may
 * have left no section for the next one.
 */
export function entryFaultOn(
  changelog: Changelog,
  base: Tree,
  after: Tree,
  changed: readonly string[],
): string {
  if (changelog.kind === "unreleased") {
    const [old = "", now = ""] = [base, after].map((tree) => readText(tree, changelog.path) ?? "");
    const isAdded = now.length <= old.length || unreleasedLength(now) > unreleasedLength(old);
    return isAdded ? "" : misplacedText(changelog.path);
  }
  // A fragment is a file of its own, which no other change can make wrong.
  if (changelog.kind === "fragments") return "";
  return changesetEntry([], base, { issue: null, slug: "", index: 0 }).check(after, changed) ?? "";
}

/** Checks each new file of a folder. */
const checkNewFiles =
  (
    tree: Tree,
    folder: string,
    fault: (name: string, text: string) => string,
  ): ExpectedEntry["check"] =>
  (after, changed) => {
    const files = changed.filter((path) => path.startsWith(`${folder}/`) && !hasFile(tree, path));
    const faults = files.map((path) => {
      const text = readText(after, path)?.trim() ?? "";
      const why = text === "" ? "is empty" : fault(path.slice(folder.length + 1), text);
      return why && `${path} ${why}.`;
    });
    return files.length === 0 ? null : faults.filter((one) => one !== "").join("\n");
  };

function fragmentEntry(
  { folder, types, extension }: Extract<Changelog, { kind: "fragments" }>,
  tree: Tree,
  { issue, slug, index }: EntryNaming,
): ExpectedEntry {
  const others = [...tree.keys()].filter((path) => path.startsWith(`${folder}/`));
  const id = issue === null ? `+${slug}` : String(issue);
  // Units that work at the same time must not create the same file.
  const count = index + others.filter((path) => path.startsWith(`${folder}/${id}.`)).length * 100;
  const ending = `${issue !== null && count > 0 ? `.${count}` : ""}${extension}`;
  const name = types.length === 0 ? `${slug}${extension}` : `${id}.TYPE${ending}`;
  const like = others.findLast((path) => !/\/[._]|readme|template/iu.test(path));
  const form = `${folder}/${name}${types.length > 0 ? ` (TYPE: ${types.join(", ")})` : ""}`;
  const sample = like ? ` Like ${like}:\n${clipText(readText(tree, like) ?? "", 300)}` : "";
  return {
    path: `${folder}/${name}`,
    told: askForFragment(form, sample),
    check: checkNewFiles(tree, folder, (given) => {
      const [own, type = "", ...rest] = given.split(".");
      const isTyped = own === id && types.includes(type) && /^(?:\d+\.)?\w*$/u.test(rest.join("."));
      return given.endsWith(extension) && (isTyped || types.length === 0)
        ? ""
        : `has the wrong name: delete it, and create ${form}`;
    }),
  };
}

/** The name of the package that holds a file. The root of a workspace is none. */
function packageOf(tree: Tree, path: string): readonly string[] {
  const parts = path.split("/");
  const manifest = parts
    .map((_, i) => [...parts.slice(0, i), "package.json"].join("/"))
    .findLast((one) => hasFile(tree, one));
  const json = readJson(tree, manifest ?? "package.json");
  const hasMembers = hasFile(tree, "pnpm-workspace.yaml") || field(json, "workspaces");
  const isRoot = manifest === "package.json" && hasMembers && field(json, "private") === true;
  return isRoot ? [] : stringsOf(field(json, "name"));
}

const bumps = new Set<unknown>(["patch", "minor", "major", "none"]);

function changesetEntry(
  packages: readonly string[],
  tree: Tree,
  { slug }: EntryNaming,
): ExpectedEntry {
  const path = `.changeset/${slug}.md`;
  const head = packages.map((name) => `${JSON.stringify(name)}: patch`).join("\n");
  const isKnown = (name: string): boolean =>
    [...tree.keys()].some(
      (one) => one.endsWith("package.json") && packageOf(tree, one)[0] === name,
    );
  return {
    path,
    told: askForChangeset(path, head),
    check: checkNewFiles(tree, ".changeset", (name, text) => {
      const [, front] = /^---\n([^]*?)\n---\s+\S/u.exec(text) ?? [];
      const document = parseDocument(front ?? "");
      const entries = document.errors.length > 0 ? [] : entriesOf(document.toJSON());
      if (!name.endsWith(".md") || entries.length === 0) {
        return `must be Markdown that begins like this, then a summary:\n---\n${head}\n---`;
      }
      const [bad] = entries.find(([key, bump]) => !isKnown(key) || !bumps.has(bump)) ?? [];
      return bad === undefined ? "" : `names no package here, or no valid bump, for ${bad}`;
    }),
  };
}
