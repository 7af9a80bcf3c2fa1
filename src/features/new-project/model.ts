// When a new project can start, and how a brief chooses its starter. Only the starter's id, a
// parsed name and parsed packages come from a model.
import { emptyLists, pathsOf, type Unit } from "../../core/brief/brief.ts";
import { assert, no, ok, type Instant, type Result } from "../../core/kernel.ts";
import { isProse } from "../../core/red-flags/test-and-protected-paths.ts";
import { parsePath, withChanges, type Change, type Tree } from "../../core/tree.ts";
import { readText } from "../../languages/manifests.ts";
import { parsePackage, type Package } from "../../languages/packages.ts";
import { supportedLanguages } from "../../languages/table.ts";
import { parseProjectName, type Starter } from "../../languages/tooling.ts";
import { additionOf, manifestsIn } from "../new-packages/model.ts";

export type Choice = NonNullable<Unit["starter"]>;

export const starters: readonly Starter[] = supportedLanguages.flatMap((one) => one.starters ?? []);

export function starterOf({ id }: Choice): Starter {
  const starter = starters.find((one) => one.id === id);
  assert(starter !== undefined, `the starter ${id} is in the table`);
  return starter;
}

const yearMs = 365.2425 * 86_400_000;

/** The oldest version of the starter's toolchain that still has support. */
export const oldestVersionOf = (choice: Choice, at: Instant): string =>
  starterOf(choice).toolchain.oldestIn(1970 + at / yearMs);

/** The version for the manifest, from what the toolchain's command has printed. */
export function readVersion(choice: Choice, output: string, at: Instant): Result<string, string> {
  const { name, command, lineOf } = starterOf(choice).toolchain;
  const oldest = oldestVersionOf(choice, at);
  const [, major, minor] = /(\d{1,4})\.(\d{1,4})/u.exec(output) ?? [];
  const version = major && minor ? lineOf(Number(major), Number(minor)) : null;
  if (version !== null && version.localeCompare(oldest, "en", { numeric: true }) >= 0) {
    return ok(version);
  }
  const found = version === null ? `\`${command}\` fails` : `the tests would run on ${version}`;
  return no(
    `a new project needs ${name} ${oldest} or newer, but ${found}. Install it on the machine ` +
      "that runs Quorum, and raise an older version that the repository or its settings name",
  );
}

/** The unit's packages, of which the toolchain's types get the toolchain's version. */
export const packagesFor = (choice: Choice, packages: readonly Package[], version: string) =>
  packages.map((one) => {
    if (one.name !== starterOf(choice).typesPackage || one.version !== null) return one;
    const pinned = parsePackage(`${one.name} ${version} dev in ${one.manifest}`);
    assert(pinned.ok, "a toolchain's version is one of a package too");
    return pinned.value;
  });

/** The tree with the starter's files. Existing ones are kept; .gitignore gets its missing lines. */
export function withStarter(tree: Tree, choice: Choice, version: string): Tree {
  const { files, ignored } = starterOf(choice);
  const old = readText(tree, ".gitignore")?.trimEnd().split("\n");
  const missing = ignored.filter((line) => !old?.includes(line));
  const all = { ...files(choice.name, version), ".gitignore": [...(old ?? []), ...missing] };
  const changes = Object.entries(all).flatMap(([name, lines]): Change[] => {
    const path = parsePath(name);
    const isExtended = name === ".gitignore" && old !== undefined && missing.length > 0;
    if (path === null || (tree.has(path) && !isExtended)) return [];
    return [{ path, entry: { mode: "100644", content: `${lines.join("\n")}\n` } }];
  });
  return withChanges(tree, changes);
}

const ownLine = /^(?:[-*] )?\*{0,2}(starter|package)(?::\*\*|\*\*:|:)(.*)\n?/gimu;
const packagesMax = 10;

export const starterMissing =
  "Write `starter: ID NAME` after `kind: change`. ID is one of " +
  `${starters.map(({ id }) => id).join(", ")}; NAME has lowercase letters, digits and hyphens.`;

export const withoutStarterLines = (text: string): string => text.replace(ownLine, "");

/** The unit that sets up the project with all packages of a brief; null if it names no starter. */
export function readSetupUnit(text: string): Result<Unit | null, string> {
  const valuesOf = (key: string) =>
    [...text.matchAll(ownLine)]
      .flatMap(([, name, value = ""]) => (name?.toLowerCase() === key ? value : []))
      .map((value) => value.replaceAll("`", "").trim())
      .filter((value) => !/^\(?none\b(?!-)/iu.test(value));
  const [[line], extra] = [valuesOf("starter"), valuesOf("package")];
  if (line === undefined && extra.length === 0) return ok(null);
  const [id, word = ""] = (line ?? "").toLowerCase().split(/[\s,]+/u);
  const starter = starters.find((one) => one.id === id);
  const name = parseProjectName(word.replaceAll("_", "-"));
  if (!starter || name === null) return no(starterMissing);
  const choice = { id: starter.id, name };
  const packages = packagesOf(choice, extra);
  if (!packages.ok) return packages;
  const { language, layout, runner } = starter;
  return ok({
    // The brief's own units keep the numbers by which its text refers to them.
    id: "u0",
    title: `Set up the project ${name}`,
    does: `Language: ${language}. Layout: ${layout(name)}. Test runner: ${runner}.`,
    starter: choice,
    ...(packages.value.length > 0 && { packages: packages.value }),
    ...emptyLists,
    lines: 0,
  });
}

function packagesOf(choice: Choice, extra: readonly string[]): Result<readonly Package[], string> {
  const { manifest, packages: own } = starterOf(choice);
  const tree = withStarter(new Map(), choice, oldestVersionOf(choice, 0));
  const packages: Package[] = [];
  for (const line of [...own.map((one) => `${one} dev`), ...extra]) {
    const parsed = parsePackage(line.includes(" in ") ? line : `${line} in ${manifest}`);
    if (!parsed.ok) return parsed;
    const addition = additionOf(tree, parsed.value);
    if (!addition.ok) return addition;
    if (!packages.some(({ name }) => name === parsed.value.name)) packages.push(parsed.value);
  }
  return packages.length > own.length + packagesMax
    ? no(`There may be at most ${packagesMax} packages.`)
    : ok(packages);
}

/** The units behind the setup; an error if the starter's command would not run a unit's tests. */
export function placeAfterSetup(
  setup: Unit,
  units: readonly Unit[],
): Result<readonly Unit[], string> {
  assert(setup.starter !== undefined, "the setup has a starter");
  const { testPaths } = starterOf(setup.starter);
  // A part may name a folder, with or without a slash.
  const isRun = (path: string): boolean => testPaths.test(path.replace(/(?:^|\/)[^./]+$/u, "$&/"));
  const unrun = units
    .map((unit) => pathsOf({ ...unit, files: [] }))
    .filter((paths) => !paths.some(isRun))
    .flat();
  if (unrun.length > 0) return no(`No test in ${unrun.join(", ")} would run. ${setup.does}`);
  return ok([
    setup,
    ...units.map((one) => (one.needs.length > 0 ? one : { ...one, needs: [setup.id] })),
  ]);
}

const data = /\.(?:text|pdf|tex|html|png|jpe?g|gif|svg|webp|json|ya?ml|xml|[ct]sv|[ae]?bnf|cff)$/iu;
const housekeeping = /^\.|(?:^|\/)(?:\.[^/]+|[A-Z][A-Z\d._-]+|[Ll]icen[cs]e)$/u;
/** The scripts in such a folder build the documents, and are no part of a program. */
const documentation = /^(?:docs?|documents?|documentation|specs?|specifications?)\//iu;

/**
 * Whether a new project can start here. Any unknown kind of file counts as code, since it may be in
 * an unsupported language.
 */
export function hasNoCode(tree: Tree): boolean {
  const isCode = (path: string) => !isProse(path) && !data.test(path) && !housekeeping.test(path);
  return [...[...tree.keys()].filter(isCode), ...manifestsIn(tree)].every((path) =>
    documentation.test(path),
  );
}
