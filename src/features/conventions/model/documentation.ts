// The documentation that a repository expects with a change, and what of it an answer lacks.
import type { DocPart, Docs } from "../../../core/election/election.ts";
import type { Syntax } from "../../../core/patch/syntax.ts";
import { readText } from "../../../languages/manifests.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { type Conventions } from "./conventions.ts";
import { isDocument } from "../../../core/context/places.ts";
import { entryFor, type Naming, type Wanted } from "./entry.ts";
import { areCommented, describedIn, excerptAt, exportsOf } from "./interface.ts";
import { mentionIn, neighborsOf, readmeOf, type Exported } from "./interface.ts";

export interface Documenting {
  readonly conventions: Conventions;
  readonly tree: Tree;
  readonly syntax: Syntax;
  readonly naming: Naming;
  /** The unit changes what users see. */
  readonly isVisible: boolean;
  /** The unit leaves READMEs alone. */
  readonly waivesReadme?: boolean;
  mayWrite(path: string): boolean;
}

/** Whether a file only tells of the code, so that its wording is no part of a vote. */
export function isDocumentation({ changelog }: Conventions, path: string): boolean {
  if (changelog?.kind === "fragments" && path.startsWith(`${changelog.folder}/`)) return true;
  if (changelog?.kind === "unreleased" && path === changelog.path) return true;
  return isDocument(path) && /^(?:\.changeset|docs?)\/|(?:^|\/)(?:readme|changelog)\./iu.test(path);
}

function wantedFor(given: Documenting, paths: readonly Path[]): Wanted | null {
  const { conventions, tree, naming } = given;
  const sources = paths.filter((path) => !isDocument(path) && !isDocumentation(conventions, path));
  if (!conventions.changelog || sources.length === 0) return null;
  const wanted = entryFor(conventions.changelog, tree, sources, naming);
  return wanted && given.mayWrite(wanted.path) ? wanted : null;
}

function writableReadme(given: Documenting, path: Path) {
  const readme = given.conventions.docs && !given.waivesReadme ? readmeOf(given.tree, path) : null;
  return readme && given.mayWrite(readme.path) ? readme : null;
}

const wholeCharsMax = 3000;

/** An edit needs lines to hold on to, so a short file is shown whole. */
function askForReadme({ path, text }: { path: string; text: string }, excerpt: string): string {
  const [what, shown] =
    text.length <= wholeCharsMax ? ["is", text] : ["describes the others here", excerpt];
  const asked = `If you add a public name or change a signature, describe it in ${path}`;
  return `${asked}, which ${what}:\n\`\`\`\`\`\n${shown.trimEnd()}\n\`\`\`\`\``;
}

const docs = /`?\b(?:readme(?:\.\w+)?|docs|documentation)\b`?/u.source;
const waivers = [
  [/\b(?:no|not|never|without|leave|skip|\w+n['’]t)(?: [\w/`]+,?){0,5}? /u.source, docs],
  [docs, /(?: \w+,?){0,4}? (?:stays?|remains?|unchanged|untouched|needs? no|out of)\b/u.source],
  [docs, /(?: \w+,?){0,4}? not (?:be )?(?:need|requir|chang|updat|touch|edit)/u.source],
].map((parts) => new RegExp(parts.join(""), "iu"));

/** Whether a text says that the README is not to change. A wrong yes only spares a reminder. */
export const waivesReadme = (text: string): boolean => waivers.some((one) => one.test(text));

/** What an author is told beforehand. @param paths the files that the unit is to change. */
export function expectedOf(given: Documenting, paths: readonly Path[]): readonly string[] {
  const { conventions, tree, syntax } = given;
  const named = new Set<Path>();
  const lines = (conventions.docs ? paths.slice(0, 5) : []).flatMap((path) => {
    const neighbors = neighborsOf(tree, path, syntax);
    const readme = writableReadme(given, path);
    const excerpt = readme && !named.has(readme.path) && describedIn(readme.text, neighbors);
    if (readme && excerpt) named.add(readme.path);
    return [
      ...(areCommented(neighbors) ? ["If you add a public name, give it a doc comment."] : []),
      ...(readme && excerpt ? [askForReadme(readme, excerpt)] : []),
    ];
  });
  const entry = given.isVisible ? wantedFor(given, paths)?.told : undefined;
  return [...new Set(lines), ...(entry ? [entry] : [])];
}

type Missing = readonly [part: DocPart, told: string];

/** @returns with `missing`, what to add; `malformed` is empty unless the entry is wrong. */
export function documentationIn(given: Documenting, after: Tree, changed: readonly Path[]) {
  const { conventions, tree, syntax } = given;
  const [old, now] = [tree, after].map((of) => changed.flatMap((p) => exportsOf(of, p, syntax)));
  const was = (one: Exported) => (old ?? []).filter(({ name }) => name === one.name);
  const added = (now ?? []).filter((one) => was(one).length === 0);
  const altered = (now ?? []).filter(
    (one) => !added.includes(one) && was(one).every(({ signature }) => signature !== one.signature),
  );
  const wanted = wantedFor(given, changed);
  const entry = wanted?.check(after, changed) ?? null;
  const isDue = given.isVisible || added.length + altered.length > 0;
  const missing: readonly Missing[] = [
    ...(wanted && isDue && entry === null ? [["changelog", wanted.told] as const] : []),
    ...(conventions.docs ? added.flatMap((one) => missingFor(given, after, one)) : []),
    ...altered.flatMap((one) => outdatedFor(given, after, one)),
  ];
  const brought: Docs["brought"] = [
    ...(entry === "" ? (["changelog"] as const) : []),
    ...(added.some((one) => one.isDocumented) ? (["comments"] as const) : []),
    ...(changed.some((path) => /(?:^|\/)readme\./iu.test(path)) ? (["readme"] as const) : []),
  ];
  return {
    docs: { adds: added.length > 0, brought, lacks: [...new Set(missing.map(([part]) => part))] },
    missing: missing.slice(0, 6).map(([, told]) => told),
    malformed: entry ?? "",
  };
}

function missingFor(given: Documenting, after: Tree, one: Exported): readonly Missing[] {
  const isAlike = ({ kind }: Exported) => (kind === "method") === (one.kind === "method");
  const neighbors = neighborsOf(given.tree, one.path, given.syntax).filter(isAlike);
  const missing: Missing[] = [];
  if (!one.isDocumented && areCommented(neighbors)) {
    missing.push(["comments", `${one.name} in ${one.path} needs a doc comment, like the others.`]);
  }
  const readme = one.kind === "type" ? null : writableReadme(given, one.path);
  const excerpt = readme && describedIn(readme.text, neighbors);
  if (readme && excerpt && mentionIn(readText(after, readme.path) ?? "", one) < 0) {
    missing.push(["readme", `Describe \`${one.name}\` in ${readme.path}, as here:\n${excerpt}`]);
  }
  return missing;
}

function outdatedFor(given: Documenting, after: Tree, one: Exported): readonly Missing[] {
  const readme = one.kind === "type" ? null : writableReadme(given, one.path);
  const at =
    readme && readText(after, readme.path) === readme.text ? mentionIn(readme.text, one) : -1;
  if (!readme || at < 0) return [];
  const told = `The signature of ${one.name} changed. Update ${readme.path}:`;
  return [["readme", `${told}\n${excerptAt(readme.text, at)}`]];
}
