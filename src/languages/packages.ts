// New packages: how a brief names them, and how a language adds them to a manifest.
import { no, ok, type Brand, type Result } from "../core/kernel.ts";
import { fileNameOf, folderPrefixOf, parsePath, type Path, type Tree } from "../core/tree.ts";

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
  /** URL prefixes that the command needs even if the repository has no dependencies yet. */
  readonly registries?: readonly string[];
  /** Kept with the manifest. Whatever else the command writes is dropped. */
  readonly lockfiles?: readonly string[];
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
