// The packages and submodules of which a change takes another version, and the code that uses them.
import { supportAt } from "../../languages/table.ts";
import { moduleName } from "../../languages/testing.ts";
import { hasNoCallers } from "../context/vendored-files.ts";
import { isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { submodulePathsIn } from "../verify/git-sources.ts";
import { selectPaths, textAt, type Path, type Tree } from "../tree.ts";

export interface UpdatedPackage {
  readonly name: string;
  /** The source files that import it. */
  readonly users: readonly Path[];
}

/** Manifests and lockfiles of every format write a package's versions right after its name. */
const nameWithVersions = new RegExp(
  String.raw`(?<![\w.-])(?!version\b)((?:@[\w.-]+/)?[a-z][\w.-]*)` +
    String.raw`((?:[^\w@]+|@(?![a-z])|version|v?\d[\w.+-]*){1,10})`,
  "giu",
);

function versionsIn(text: string): ReadonlyMap<string, string> {
  const versions = new Map<string, string>();
  for (const [, name = "", rest = ""] of text.matchAll(nameWithVersions)) {
    const numbers = rest.match(/\d+\.[\w.+-]+/gu);
    if (numbers) versions.set(name, `${versions.get(name) ?? ""} ${numbers.join()}`);
  }
  return versions;
}

const projectFilesIn = selectPaths((path) =>
  /(?:^|\/)(?:package\.json|(?:pyproject|Cargo)\.toml|setup\.(?:py|cfg))$/u.test(path),
);

/** A release changes the versions of the repository's own packages, but none of their code. */
const ownPackagesIn = (tree: Tree): readonly string[] =>
  projectFilesIn(tree).flatMap(
    (path) => /\bname"?\s*[:=]\s*["']?([@\w./-]+)/u.exec(textAt(tree, path) ?? "")?.[1] ?? [],
  );

/** Python imports `python-dateutil` as `dateutil`, and `PyYAML` as `yaml`. */
function importNamesOf(name: string): readonly string[] {
  const plain = name.toLowerCase().replaceAll("-", "_");
  return [name, plain, plain.replace(/^py(?:thon_)?/u, "")];
}

/**
 * Leaves out what no source file imports, such as test runners and linters.
 * @param manifests the changed files that decide what is installed.
 */
export function findUpdatedPackages(
  base: Tree,
  head: Tree,
  manifests: readonly Path[],
): readonly UpdatedPackage[] {
  const own = ownPackagesIn(head);
  const packages = manifests.flatMap((path) => {
    const before = versionsIn(textAt(base, path) ?? "");
    return [...versionsIn(textAt(head, path) ?? "")]
      .filter(([name, now]) => (before.get(name) ?? now) !== now && !own.includes(name))
      .map(([name]) => name);
  });
  const submodules = submodulePathsIn(head).filter(
    (path) => base.has(path) && base.get(path)?.content !== head.get(path)?.content,
  );
  if (packages.length + submodules.length === 0) return [];

  const sources = [...head.keys()]
    .filter((path) => supportAt(path) && !hasNoCallers(path, head))
    .filter((path) => !isTestPath(path, head) && !isProtectedPath(path))
    .map((path) => {
      const text = textAt(head, path) ?? "";
      return { path, text, imports: supportAt(path)?.testing.importsIn?.(text) };
    });
  const importersOf = (name: string) => {
    const forms = importNamesOf(name).map((one) => one.split("/").map(moduleName));
    return sources.filter(({ text, imports }) =>
      imports
        ? forms.some((parts) => parts.every((part) => imports.includes(part)))
        : importNamesOf(name)
            .slice(0, 2)
            .some((one) => text.includes(one)),
    );
  };
  const mentioning = (path: Path) => sources.filter(({ text }) => text.includes(moduleName(path)));
  return [
    ...[...new Set(packages)].map((name) => ({ name, found: importersOf(name) })),
    ...submodules.map((name) => ({ name, found: mentioning(name) })),
  ].flatMap(({ name, found }) =>
    found.length === 0 ? [] : { name, users: found.map(({ path }) => path) },
  );
}
