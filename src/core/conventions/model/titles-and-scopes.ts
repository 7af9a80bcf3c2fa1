// How a repository wants contributions to look, which is found once and stored in the run's first
// event, and how titles are put into its form.
import { z } from "zod";
import { isDocument } from "../../context/documents.ts";
import { isTestPath } from "../../red-flags/test-and-protected-paths.ts";
import { clipText } from "../../text/clip.ts";
import type { Tree } from "../../tree.ts";
import {
  field,
  isWorkflowFile,
  readJson,
  readText,
  readYaml,
  stringsOf,
} from "../../../languages/manifests.ts";

/** A type, scope or area. It goes into titles and file names as it is. */
export const conventionWord = /^\w[\w./-]{0,39}$/u;
export const templateCharsMax = 12_000;

const words = z.array(z.string().regex(conventionWord)).max(100).readonly();
const account = z.string().regex(/^[\w.[\]-]{1,100} <[\w+.[\]-]{1,130}@[\w.-]{1,200}>$/u);
const path = z.string().max(400);

const titles = z.object({
  /** `conventional`: `type(scope): subject`. `area`: `area: subject`. */
  form: z.enum(["conventional", "area"]),
  /** The allowed types, as the repository spells them; empty if any is allowed. */
  types: words,
  /** The known scopes or areas, the most frequent first. */
  scopes: words,
  /**
   * What a title gets if none of `scopes` fits. With `known` (a habit) and `listed` (a linter's
   * rule) it gets no scope. With `always` it gets the name of a folder or file.
   */
  scoping: z.enum(["known", "listed", "always"]),
  capitalized: z.boolean(),
  /** commitlint refuses any capital at the start, even that of a name. */
  refusesCapitals: z.literal(true).optional(),
  lengthMax: z.int().min(30).max(120),
});

const changelog = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("changesets"), ignored: z.array(z.string()).readonly() }),
  /** Files named `ISSUE.TYPE` with an extension; without types, files of any name. */
  z.object({ kind: z.literal("fragments"), folder: path, types: words, extension: path }),
  z.object({ kind: z.literal("unreleased"), path }),
]);

const marksAtStart = ["[#N] ", "#N: ", "#N ", "gh-N: ", "GH-N: "] as const;
/** How a title names its issue: as its scope, at its end, or at its start. */
const issueMarks = ["(#N)", " (#N)", ...marksAtStart] as const;
type IssueMark = (typeof issueMarks)[number];

/** An absent field asks for nothing. */
export const conventionsShape = z.object({
  titles: titles.optional(),
  /** A workflow may paste titles or commit messages into a script. Absent counts as true. */
  pastesTitles: z.boolean().optional(),
  issueMark: z.enum(issueMarks).optional(),
  /** `Name <address>` of who started the run. */
  coAuthor: account.optional(),
  /** `Name <address>` of the account that authors the commits. */
  signOff: account.optional(),
  /** Pull request templates without their comments; several only from a folder of them. */
  templates: z
    .array(z.object({ name: path, text: z.string().max(templateCharsMax) }))
    .readonly()
    .optional(),
  changelog: changelog.optional(),
  /** Units bring doc comments and README sections, and their examples are run. */
  docs: z.literal(true).optional(),
  /** The run's issue number is not one of GitHub's. */
  local: z.literal(true).optional(),
});

export type Conventions = Readonly<z.output<typeof conventionsShape>>;
type TitleForm = z.output<typeof titles>;
export type Changelog = z.output<typeof changelog>;

/** A commit of the base branch. */
export interface PastCommit {
  readonly message: string;
  /** The author's name. */
  readonly author: string;
  readonly isMerge: boolean;
}

/** How many of the latest commits are read. */
export const historyMax = 100;

// The form of a repository's titles, from its commitlint rules and its latest commits.

const standardTypes = "build chore ci docs feat fix perf refactor revert style test".split(" ");
const prefixedTitle = /^([\w./-]+)(?:\(([^)]*)\))?!?: +(\S.*)$/u;
/** Fewer commits show no habit. */
export const commitsMin = 3;
const recentMax = 50;

/** The recent commits by people. Bots, merges and releases have forms of their own. */
export const commitsByPeople = (history: readonly PastCommit[]): readonly PastCommit[] =>
  history
    .filter(({ isMerge, author }) => !isMerge && !/\[bot\]$|\bbot$/iu.test(author))
    .filter(({ message }) => !/^(?:Revert "|Merge |Initial commit|v?\d+\.\d+\S*$)/u.test(message))
    .slice(0, recentMax);

/** The type, scope and subject of a title in the form of Conventional Commits. */
function conventionalParts(title: string, types: readonly string[] = []) {
  const [, type = "", scope = "", subject = ""] = prefixedTitle.exec(title) ?? [];
  const isKnown = standardTypes.includes(type.toLowerCase()) || types.includes(type);
  return isKnown ? { type, scope, subject } : null;
}

/** @param chosen by the settings. @returns null where titles are plain sentences. */
export function titleFormOf(
  tree: Tree,
  history: readonly PastCommit[],
  chosen?: TitleForm["form"] | "plain",
): TitleForm | null {
  const titles = commitsByPeople(history).map(({ message }) =>
    (message.split(/\r?\n/u, 1)[0] ?? "").replace(
      /^(?:\[#\d+\]|#\d+:?|gh-\d+:) | \(#\d+\)$/giu,
      "",
    ),
  );
  const isMost = (count: number) => count >= commitsMin && count * 2 > titles.length;
  const lint = commitlintIn(tree);
  const typed = titles.flatMap((title) => conventionalParts(title, lint?.types) ?? []);
  const areas = titles.flatMap((title) => {
    const [, scope = "", , subject = ""] = prefixedTitle.exec(title) ?? [];
    return scope === "" || conventionalParts(title) ? [] : [{ type: "", scope, subject }];
  });
  const isTyped = lint !== null || isMost(typed.length) || checksTitles(tree);
  const form = chosen ?? (isTyped ? "conventional" : isMost(areas.length) ? "area" : "plain");
  if (form === "plain") return null;
  const parts = form === "area" ? areas : typed;
  const mostly = (is: (one: (typeof parts)[number]) => boolean, share = 0.5): boolean =>
    parts.filter(is).length > parts.length * share;
  const longest = Math.max(72, ...titles.map(({ length }) => length));
  const habit: TitleForm = {
    form,
    types: mostly(({ type }) => /^[A-Z]/u.test(type)) ? standardTypes.map(capitalize) : [],
    scopes: byFrequency(parts.flatMap(({ scope }) => scope.split(/, ?/u))),
    scoping: form === "area" || mostly(({ scope }) => scope !== "", 0.9) ? "always" : "known",
    capitalized: mostly(({ subject }) => /^[A-Z][a-z]/u.test(subject)),
    lengthMax: Math.min(100, longest),
  };
  return form === "conventional" ? { ...habit, ...lint } : habit;
}

/** A number at the end does not count: GitHub puts that of the pull request there. */
function issueMarkOf(title: string): IssueMark | undefined {
  if (/^\w+\(#\d+\)!?:/u.test(title)) return "(#N)";
  return marksAtStart.find((mark) => title.replace(/\d+/u, "N").startsWith(mark));
}

/** The way in which most recent commits name their issue, if they do. */
export function usualIssueMark(history: readonly PastCommit[]): IssueMark | undefined {
  const marks = commitsByPeople(history).map(({ message }) => issueMarkOf(message));
  return issueMarks.find((mark) => {
    const count = marks.filter((one) => one === mark).length;
    return count >= commitsMin && count * 2 > marks.length;
  });
}

/** @param reference such as `#7` or `SHOP-7`. */
export function withIssueMark(title: string, mark: IssueMark, reference: string): string {
  const text = mark.replace(/#?N/u, (found) => (found === "N" ? reference.slice(1) : reference));
  if (mark === "(#N)") return title.replace(/^(\w+)(?:\([^)]*\))?(?=!?: )/u, `$1${text}`);
  return mark === " (#N)" ? title + text : text + title;
}

/** The form for a rule that wants a type, in a repository that shows no habit. */
export const usualForm: TitleForm = {
  form: "conventional",
  types: [],
  scopes: [],
  scoping: "known",
  capitalized: false,
  lengthMax: 72,
};

const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const byFrequency = (all: readonly string[]): readonly string[] =>
  [...Map.groupBy(usableWords(all), (one) => one)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([one]) => one);

const usableWords = (all: readonly string[]) =>
  all.filter((one) => conventionWord.test(one)).slice(0, 100);

/** The texts of the repository's workflows. */
export const workflowsIn = (tree: Tree): readonly string[] =>
  [...tree.keys()].filter(isWorkflowFile).map((path) => readText(tree, path) ?? "");

const checksTitles = (tree: Tree): boolean =>
  workflowsIn(tree).some((text) => /^[ -]*uses: *\S*action-semantic-pull-request@/mu.test(text));

export const isCommitlintFile = (path: string): boolean =>
  /^(?:\.(?:config|github)\/)?(?:\.?commitlintrc(?:\.\w+)?|commitlint\.config\.\w+)$/u.test(path);

/** Its action, its command and its hook all have the name. */
const runsCommitlint = (tree: Tree): boolean =>
  [...workflowsIn(tree), readText(tree, ".pre-commit-config.yaml") ?? ""].some((text) =>
    /^[^#\n]*commitlint/mu.test(text),
  );

/** A configuration that is a program is not run: only its literal rules are read. */
function readCommitlint(tree: Tree) {
  const path = [...tree.keys()].find(isCommitlintFile);
  const isProgram = path !== undefined && /\.[cm]?[jt]s$/u.test(path);
  const data = path ? readYaml(tree, path) : field(readJson(tree, "package.json"), "commitlint");
  const text = (isProgram ? readText(tree, path) : JSON.stringify(data)) ?? "";
  const rule = (name: string, when = "always"): string | undefined =>
    new RegExp(
      String.raw`${name}["']\s*:\s*\[\s*(?:2|[\w.]+Error)\s*,\s*["']${when}["']\s*,?\s*([^\]]*)`,
      "u",
    ).exec(text)?.[1];
  return { text, rule };
}

/** Whether commitlint wants each commit to name an issue. */
export const wantsReferences = (tree: Tree): boolean =>
  readCommitlint(tree).rule("references-empty", "never") !== undefined;

function commitlintIn(tree: Tree): Partial<TitleForm> | null {
  const { text, rule } = readCommitlint(tree);
  const listed = (name: string): readonly string[] =>
    usableWords(stringsOf(rule(name)?.match(/(?<=["'])[^"',\s]+(?=["'])/gu)));
  const [types, scopes] = [listed("type-enum"), listed("scope-enum")];
  // A team's shared rules are not installed here, and nearly all build on the conventional ones.
  const isConventional =
    text === "" ? runsCommitlint(tree) : /\bextends\b(?!.*gitmoji)/u.test(text);
  if (types.length === 0 && !isConventional) return null;
  const capitalized = listed("subject-case").join() === "sentence-case";
  const length = Number.parseInt(rule("header-max-length") ?? "", 10);
  const usual = text.includes("config-angular") ? 72 : 100;
  return {
    types,
    ...(rule("scope-empty", "never") !== undefined && { scoping: "always" }),
    ...(scopes.length > 0 && { scopes, scoping: "listed" }),
    ...(!/subject-case["']\s*:\s*\[\s*0/u.test(text) && {
      capitalized,
      ...(!capitalized && { refusesCapitals: true }),
    }),
    lengthMax: Math.max(30, Math.min(120, length || usual)),
  };
}

// Puts a title into the repository's form.

/** What is known of a change. */
export interface ChangeDescription {
  /** Its own title first, then those that it is part of. */
  readonly titles: readonly string[];
  /** What it changes besides tests: `path` or `path#symbol`. */
  readonly refs: readonly string[];
  /** It adds to the public interface. */
  readonly adds: boolean;
  /** What it breaks for users; safe for a commit message already. */
  readonly breaks?: string | undefined;
}

export const hasBreakMark = (title: string): boolean => /^\w+(?:\([^)]*\))?!: /u.test(title);

export type ChangeType = "feat" | "fix" | "docs" | "perf" | "refactor" | "test";

/** How issue templates begin a title: `[Bug]: `, `Feature request: `. */
const tag = /^\W*?(?:\[([\w ]{3,16})\]:?|(bug(?: report)?|feature(?: request)?|enhancement):) +/iu;

const openings: readonly (readonly [ChangeType, RegExp])[] = [
  ["fix", /^(?:fix|bug|correct|prevent|avoid|stop|repair|restore)/iu],
  ["perf", /^(?:perf|speed up|optimi[sz]e)\b/iu],
  ["refactor", /^(?:refactor|extract|simplify|deduplicate|clean ?up)\b/iu],
  ["feat", /^(?:feat|enhancement|(?:add|support|implement|introduce|allow|expose|create)\b)/iu],
];

/** By its files, then by how its titles begin, then by its interface; otherwise a fix. */
export function changeTypeOf({ titles, refs, adds }: ChangeDescription): ChangeType {
  if (refs.length > 0 && refs.every((ref) => isDocument(pathOf(ref)))) return "docs";
  if (refs[0] ? refs.every(isTestFile) : /\btests?\b/iu.test(titles[0] ?? "")) return "test";
  // A person's own prefix says more than an agent's verb.
  const stated = titles.map((one) => conventionalParts(one)?.type ?? tagOf(one));
  const typeIn = (text: string) => openings.find(([, opening]) => opening.test(text))?.[0] ?? [];
  return [...stated, ...titles].flatMap(typeIn)[0] ?? (adds ? "feat" : "fix");
}

const isTestFile = (ref: string): boolean => isTestPath(pathOf(ref));
const tagOf = (title: string): string => tag.exec(title)?.slice(1).join("") ?? "";
const pathOf = (ref: string): string => ref.replace(/#.*$| \d+-\d+$/u, "");

/**
 * @param subject safe for a title already.
 * @param suffix is kept at the end, within the length.
 */
export function formatTitle(
  form: TitleForm,
  subject: string,
  change: ChangeDescription,
  suffix = "",
): string {
  const given = conventionalParts(subject, form.types);
  const scope = scopeOf(form, change.refs, given?.scope ?? "");
  // Neither files nor verbs tell these types, so the author's word counts.
  const stated = /^(?:build|chore|ci|style)$/u.exec(given?.type ?? "")?.[0];
  const type = nearestAllowedType(stated ?? changeTypeOf(change), form.types);
  const typed = (scope ? `${type}(${scope})` : type) + (change.breaks ? "!" : "");
  const prefix = form.form === "area" ? scope || "all" : typed;
  const bare = (given?.subject ?? subject).replace(tag, "").replace(/\.+$/u, "");
  const own = bare.startsWith(`${scope}: `) ? bare.slice(scope.length + 2) : bare;
  // `fix: fix the parser` says it twice.
  const words = /^fix\b/iu.test(prefix) ? own.replace(/^fix(?:es)? (?=\S+ )/iu, "") : own;
  const room = Math.max(10, form.lengthMax - prefix.length - 2 - suffix.length);
  return `${prefix}: ${clipText(applyCase(words, form), room)}${suffix}`;
}

/** Names such as `URL` and `withBase` stay as they are, unless a linter would refuse that. */
function applyCase(text: string, { capitalized, refusesCapitals }: TitleForm): string {
  if (refusesCapitals) return text.replace(/^\p{Lu}+/u, (start) => start.toLowerCase());
  if (!/^[A-Za-z][a-z]*(?:[ ,-]|$)/u.test(text)) return text;
  return capitalized ? capitalize(text) : text.charAt(0).toLowerCase() + text.slice(1);
}

/** The nearest of the allowed types. */
function nearestAllowedType(type: string, allowed: readonly string[]): string {
  const like = (start: string) => allowed.find((one) => one.toLowerCase().includes(start));
  return like(type.slice(0, 3)) ?? like("chore") ?? allowed[0] ?? type;
}

/** A scope that names something of every changed source file, the most specific first. */
function scopeOf({ scopes, scoping }: TitleForm, refs: readonly string[], given: string): string {
  if (scopes.includes(given)) return given;
  const code = refs.filter((ref) => !isDocument(pathOf(ref)));
  const [first = [], ...rest] = (code.length > 0 ? code : refs).map(namesOf);
  const shared = first.filter(
    (name) => conventionWord.test(name) && rest.every((one) => one.includes(name)),
  );
  const known = shared.flatMap(
    (name) => scopes.find((one) => one.toLowerCase() === name.toLowerCase()) ?? [],
  );
  if (known[0] !== undefined || scoping !== "always") return known[0] ?? "";
  const folders = shared.filter((name) =>
    pathOf(refs[0] ?? "")
      .split("/")
      .slice(0, -1)
      .includes(name),
  );
  return folders[0] ?? shared.find((name) => !/[./]/u.test(name)) ?? "";
}

/** Its symbol, its file, and its folders from the inside out, alone and with those above. */
function namesOf(ref: string): readonly string[] {
  const parts = pathOf(ref).split("/");
  const file = parts.pop() ?? "";
  const folders = parts.flatMap((part, i) => [part, parts.slice(0, i + 1).join("/")]).toReversed();
  const names = [file.replace(/\.\w+$/u, ""), file, ...folders];
  const generic = /^(?:src|lib|source|packages|index|__init__|mod|main)$/u;
  return [...(/#(\w+)/u.exec(ref)?.slice(1) ?? []), ...names.filter((one) => !generic.test(one))];
}
