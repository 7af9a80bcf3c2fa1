// Which packages a brief may ask for, how they are added, and the files that are prepared for them.
import { no, ok, type Instant, type Result, type Sha } from "../../core/kernel.ts";
import type { Recipe } from "../../core/recipe/recipe.ts";
import { parsePath, textAt, type Mode, type Path, type Tree } from "../../core/tree.ts";
import type { BaseTestFindings } from "../../core/verify/usable-test-command.ts";
import { inFolder, isInFolder, pathIn, readText, subtree } from "../../languages/manifests.ts";
import type { Addition, Advisory, AdvisoryQuery, Package } from "../../languages/packages.ts";
import { packagingOf, supportedLanguages } from "../../languages/table.ts";

/** The manifests of supported package managers, those nearest to the top first. */
export const manifestsIn = (tree: Tree): readonly Path[] =>
  [...tree.keys()]
    .filter((path) => packagingOf(path) !== undefined)
    .sort((a, b) => a.split("/").length - b.split("/").length);

/** The manifests that a package may create, unless a recipe installs without them. */
export const firstManifestsIn = (tree: Tree, recipe?: Recipe): readonly Path[] =>
  supportedLanguages
    .flatMap(({ packaging }) => parsePath(packaging?.firstManifest?.(tree) ?? "") ?? [])
    .filter((path) => recipe?.install?.download.includes(path) ?? true);

/** How the package is added, or why it cannot be. @param home the folder of its install. */
export function additionOf(tree: Tree, wanted: Package, home = ""): Result<Addition, string> {
  if (home === "") return additionAtTop(tree, wanted);
  const manifest = parsePath(pathIn(home, wanted.manifest));
  if (!manifest || !isInFolder(home, wanted.manifest)) {
    return no(`the project's tests use only the manifests in ${home}`);
  }
  const inner = additionAtTop(subtree(tree, home), { ...wanted, manifest });
  if (!inner.ok) return inner;
  const { command, lockfiles = [] } = inner.value;
  return ok({
    ...inner.value,
    ...(command !== undefined && { command: `(${inFolder(home, command)}\n)` }),
    lockfiles: lockfiles.map((name) => `${home}/${name}`),
  });
}

function additionAtTop(tree: Tree, wanted: Package): Result<Addition, string> {
  const { manifest, name } = wanted;
  const packaging = packagingOf(manifest);
  if (readText(tree, manifest) === null && packaging?.firstManifest?.(tree) !== manifest)
    return no(`${manifest} does not exist`);
  if (!packaging) return no(`Quorum cannot add packages to ${manifest}; a person has to`);
  if (!packaging.names.test(name)) return no(`${name} is not a package name for ${manifest}`);
  return packaging.add(tree, wanted);
}

/** Why a brief may not ask for the package; null if it may. */
export function packageMistake(tree: Tree, wanted: Package, home = ""): string | null {
  const { manifest, name, version } = wanted;
  const addition = additionOf(tree, wanted, home);
  if (!addition.ok) return addition.error;
  const text = readText(tree, manifest) ?? "";
  const words = text.toLowerCase().split(/[^\w@./-]+/u);
  return addition.value.text === text || (version === null && words.includes(name.toLowerCase()))
    ? `${manifest} already names ${name}; leave it out, or give the version that is needed`
    : null;
}

/**
 * The versions that the lockfiles have gained, else all that they have, else the one that was
 * asked for. Null if none is known.
 */
export function advisoryQuery(
  { manifest, name, version }: Package,
  before: Tree,
  files: readonly { readonly path: Path; readonly entry: { readonly content: string } }[],
): AdvisoryQuery | null {
  const packaging = packagingOf(manifest);
  // Lockfiles may normalise the case and the separators of a name.
  const patterns = packaging?.locked?.(name.replace(/[-_.]/gu, "[-_.]")) ?? [];
  const versionsIn = (text: string): readonly string[] =>
    patterns.flatMap((pattern) =>
      [...text.matchAll(new RegExp(pattern, "gimu"))].flatMap(
        ([, found = ""]) => /^\d[\w.+-]{0,60}$/u.exec(found) ?? [],
      ),
    );
  const old = files.flatMap(({ path }) => versionsIn(textAt(before, path) ?? ""));
  const now = [...new Set(files.flatMap(({ entry }) => versionsIn(entry.content)))];
  const versions = [now.filter((one) => !old.includes(one)), now, version ? [version] : []].find(
    ({ length }) => length > 0,
  );
  return packaging && versions
    ? { ecosystem: packaging.ecosystem, name, versions: versions.slice(0, 10) }
    : null;
}

// Files that Quorum writes for a unit before its agents start, such as a manifest and its lockfile.

export interface PreparedFile {
  readonly path: Path;
  readonly entry: { readonly mode: Mode; readonly content: string };
  /** The digest of the file that it replaces; null for a new file. */
  readonly replaces: string | null;
}

export interface AdvisoryCheck {
  /** As in the brief. */
  readonly package: string;
  readonly versions: readonly string[];
  readonly found: readonly Advisory[];
  /** Why it was not checked. */
  readonly unchecked?: string;
}

/** The files are part of the unit's tree and commit, even where their paths are protected. */
export interface FilesPrepared {
  readonly kind: "filesPrepared";
  readonly at: Instant;
  readonly unit: number;
  readonly attempt: number;
  /** The commit that they were made from. */
  readonly onto: Sha;
  readonly files: readonly PreparedFile[];
  /** For a starter: its test command, which verifies the rest of the run. */
  readonly findings?: BaseTestFindings;
  /** One for each new package. */
  readonly advisories?: readonly AdvisoryCheck[];
  /** Why they could not be made; null on success. */
  readonly because: string | null;
}

/** A person's approval of a package. */
export interface PackageApproval {
  /** As `formatPackage` writes it. */
  readonly text: string;
  readonly by: string;
  /** A maintainer wrote its name, so nobody was asked. */
  readonly isNamed?: true;
}

export interface NewPackagesState {
  readonly approved: readonly PackageApproval[];
}
