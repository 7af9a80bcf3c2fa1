// Packages: how a brief names them, and how a language declares, adds and locks them.
import { no, ok, type Brand, type Result } from "../core/kernel.ts";
import { fileNameOf, folderPrefixOf, parsePath, type Path, type Tree } from "../core/tree.ts";
import { inFolder, subtree } from "./manifests.ts";

/** Neither can be an option, a URL, a local path or shell syntax. */
type PackageName = Brand<string, "PackageName">;
type PackageVersion = Brand<string, "PackageVersion">;

export interface Package {
  readonly name: PackageName;
  /** Null: the package manager chooses. */
  readonly version: PackageVersion | null;
  /** Only tests and tools need it. */
  readonly dev: boolean;
  readonly manifest: Path;
}

export interface Packaging {
  /** Matches the paths of manifests. */
  readonly manifests: RegExp;
  /** The manifest that the first package creates in a project that declares nothing. */
  readonly firstManifest?: (tree: Tree) => string | null;
  /** Matches names that the package manager can only look up in a registry. */
  readonly names: RegExp;
  /** What GitHub's advisory database calls the registry. */
  readonly ecosystem: string;
  /** URL prefixes that its commands need even if the repository has no dependencies yet. */
  readonly registries: readonly string[];
  /** Matches the files that declare packages or their sources. */
  readonly inputs: RegExp;
  readonly declared: (tree: Tree, path: string) => readonly Dependency[];
  /** The one spelling of a name that has several. */
  readonly normalName?: (name: string) => string;
  /** Matches the files that `lock` may keep up to date. */
  readonly locks?: RegExp;
  /** Null if Quorum cannot run the manager. */
  readonly lock?: (tree: Tree, path: string) => Lock | null;
  /** Patterns for lockfiles, whose first group is a version. @param name a pattern too. */
  readonly locked?: (name: string) => readonly string[];
  /** Fails with the reason why Quorum cannot add the package. */
  readonly add: (tree: Tree, wanted: Package) => Result<Addition, string>;
}

export interface Addition {
  /** The manifest's new text, where the package manager has no command that writes it. */
  readonly text?: string;
  /** Runs at the top of the tree with access to registries. It must run no install scripts. */
  readonly command?: string;
  /** Kept with the manifest. Whatever else the command writes is dropped. */
  readonly lockfiles?: readonly string[];
}

/** Something that an install would ask a server for. */
export interface Dependency {
  /** A package's name, or a URL without its scheme. */
  readonly name: string;
  /** Where it is no plain dependency: what it serves as, such as "the source of left-pad". */
  readonly role?: string;
  /** The package manager wrote it, because another package needs it. */
  readonly isImplied?: boolean;
}

/** How the package manager brings one file up to date with the manifests. */
export interface Lock {
  /** Like that of an addition. It must leave the versions of other packages as they are. */
  readonly command: string;
  /** All that the result depends on, as JSON. While this stays the same, nothing runs. */
  readonly basis: unknown;
  /** The file is a manifest that authors edit, and the command only completes it. */
  readonly isManifest?: true;
  /** Further lockfiles that the command writes. */
  readonly lockfiles?: readonly string[];
  /** Matches source files that the command reads, and of which it runs and sends nothing. */
  readonly sources?: RegExp;
  /** Takes out of the written text what only this machine's package manager would put there. */
  readonly finish?: (text: string, old: string) => string;
}

/** For a lock that is planned as if its file lay at the top of the tree. */
export const inOwnFolder =
  (plan: (tree: Tree, name: string) => Lock | null) =>
  (tree: Tree, path: string): Lock | null => {
    const prefix = folderPrefixOf(path);
    const lock = plan(subtree(tree, prefix.slice(0, -1)), fileNameOf(path));
    if (!lock) return null;
    const lockfiles = (lock.lockfiles ?? []).map((name) => prefix + name);
    return { ...lock, command: inFolder(prefix.slice(0, -1), lock.command), lockfiles };
  };

/** Another commit of the same repository is no other source. */
export const fromUrl = (url: string, of?: string): Dependency => ({
  name: url.replace(/^[\w+]+:(?:\/\/)?(?:git@)?|(?:\.git)?\/?(?:#.*|(?<=\/.*)@[^/]*)?$/gu, ""),
  role: of ? `the source of ${of}` : "a source",
});

/** The sources in a file of settings. */
export const urlsIn = (text: string): readonly Dependency[] =>
  (text.replace(/^\s*[#;].*/gmu, "").match(/(?:\b[a-z+]{3,12}:\/\/|\bgit@)[^\s"',<]+/gu) ?? []).map(
    (url) => fromUrl(url),
  );

/** With another version in the tables of Cargo or Poetry; null if none states one for the name. */
export function withTomlVersion(text: string, name: string, version: string): string | null {
  const key = `"?${name.replace(/[-_.]/gu, "[-_.]")}"?`;
  const inline = new RegExp(`^(${key} *= *(?:\\{.*?\\bversion *= *)?)"[^"]*"`, "gimu");
  const ownTable = new RegExp(`^\\[.*dependencies\\.${key}\\]`, "iu");
  const tables = text.split(/^(?=\[)/mu).map((table) => {
    const old = ownTable.test(table) ? /^(version *= *)"[^"]*"/gmu : inline;
    const isListed = /^\[.*dependencies/u.test(table) && table.match(old) !== null;
    return { isListed, text: isListed ? table.replace(old, `$1"${version}"`) : table };
  });
  return tables.some((one) => one.isListed) ? tables.map((one) => one.text).join("") : null;
}

export interface AdvisoryQuery {
  readonly ecosystem: string;
  readonly name: PackageName;
  readonly versions: readonly string[];
}

/** Parsed, so each field is safe in Markdown. */
export interface Advisory {
  readonly id: string;
  readonly severity: string;
  readonly url: string;
}

/** As Cargo, uv and Poetry write it. */
export const lockedInToml = (name: string) => [String.raw`^name = "${name}"\r?\nversion = "(.+?)"`];

export const packageForm = "NAME [VERSION] [dev] in MANIFEST";

const packageLine = new RegExp(
  String.raw`^(@?[a-z\d][\w-]*(?:[./:][\w-]+)*)` +
    String.raw`(?:(?: |@|==)[v^~]?(\d+(?:\.\d+)*(?:[.+-]?[a-z\d][a-z\d.+-]*)?))?( dev)? in (.+)$`,
  "iu",
);
/** Package managers read these as files. */
const archive = /\.(?:tgz|tar|gz|bz2|xz|zip|whl|gem)$/iu;

/** Reads `packageForm`; the error is for the brief's author. */
export function parsePackage(text: string): Result<Package, string> {
  const words = text.slice(0, 300).replaceAll("`", "").replace(/\s+/gu, " ");
  const [, name, version = null, dev, path = ""] = packageLine.exec(words) ?? [];
  const manifest = parsePath(path);
  if (!name || manifest === null || archive.test(name) || archive.test(version ?? "")) {
    return no(`Write \`package: ${packageForm}\` for a registry's package, not: ${words}`);
  }
  const parsed = { name: name as PackageName, version: version as PackageVersion | null };
  return ok({ ...parsed, dev: dev !== undefined, manifest });
}

/** The package in `packageForm`. An approval holds for exactly this text. */
export const formatPackage = ({ name, version, dev, manifest }: Package): string =>
  `${name}${version === null ? "" : ` ${version}`}${dev ? " dev" : ""} in ${manifest}`;

/** The files with one of these names in the manifest's folder and above it. */
export const filesAbove = (tree: Tree, wanted: Package, names: RegExp): readonly Path[] =>
  [...tree.keys()].filter(
    (path) => names.test(fileNameOf(path)) && wanted.manifest.startsWith(folderPrefixOf(path)),
  );
