// Where a Python repository keeps its code and tests, and which interpreter it asks for.
import { entriesOf, field, hasFile, readText, readToml, stringsOf } from "../manifests.ts";
import type { Found, ToolchainNeed } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";

const foreign =
  /(?:^|\/)(?:\.[^/]+|node_modules|vendor|third_party|site-packages|fixtures|testdata)\//;

export const testFilesOf = (tree: Tree): readonly string[] =>
  [...tree.keys()].filter(
    (path) => /(?:^|\/)(?:test[^/]*|[^/]*_tests?)\.py$/.test(path) && !foreign.test(path),
  );

/** Whether the top of the tree is meant to be built and installed. */
export function isPackage(tree: Tree): boolean {
  const project = readToml(tree, "pyproject.toml");
  const declared =
    field(project, "tool", "uv", "package") ?? field(project, "tool", "poetry", "package-mode");
  if (typeof declared === "boolean") return declared;
  if (hasFile(tree, "setup.py") || field(project, "build-system") !== undefined) return true;
  return field(project, "project") !== undefined && !hasFile(tree, "uv.lock");
}

/** False for a repository of another language that only has a few Python tools. */
export function usesPython(tree: Tree): boolean {
  if (isPackage(tree) || ["uv.lock", "poetry.lock"].some((name) => hasFile(tree, name)))
    return true;
  const hasSettings = [
    "pyproject.toml",
    "requirements.txt",
    "tox.ini",
    "pytest.ini",
    "manage.py",
  ].some((name) => hasFile(tree, name));
  const isCommon = [...tree.keys()].filter((path) => path.endsWith(".py")).length >= tree.size / 5;
  return testFilesOf(tree).length > 0 && (hasSettings || isCommon);
}

/** The folders that hold importable code, besides the top of the tree. */
export function sourceRoots(tree: Tree): readonly string[] {
  const tool = field(readToml(tree, "pyproject.toml"), "tool");
  const named = [
    "src",
    field(tool, "setuptools", "package-dir", ""),
    field(tool, "setuptools", "packages", "find", "where"),
    ...entriesOf(field(tool, "poetry", "packages")).map(([, one]) => field(one, "from")),
    /package_dir\s*=\s*\{\s*["']{2}: *["']([\w/]+)/.exec(readText(tree, "setup.py") ?? "")?.[1],
    /^package_dir\s*=\s*= *([\w/]+)/m.exec(readText(tree, "setup.cfg") ?? "")?.[1],
  ].flatMap(stringsOf);
  const sources = [...tree.keys()].filter((path) => path.endsWith(".py"));
  return [...new Set(named)].filter(
    (root) =>
      !hasFile(tree, `${root}/__init__.py`) && sources.some((path) => path.startsWith(`${root}/`)),
  );
}

/** Compiles the package's own extension modules, so that tests never load those of the base. */
export function extensionBuild(tree: Tree): Found | null {
  if (![...tree.keys()].some((path) => /\.(?:c|cc|cpp|cxx|pyx|rs)$/.test(path))) return null;
  if (/(?:ext|cffi)_modules|rust_extensions/.test(readText(tree, "setup.py") ?? "")) {
    return { command: "python3 setup.py -q build_ext --inplace --force", source: "setup.py" };
  }
  const compiles = /^build-backend.*(?:maturin|mesonpy|scikit_build)|ext-modules/m;
  if (!compiles.test(readText(tree, "pyproject.toml") ?? "")) return null;
  const command = "python3 -m pip install -q --no-index --no-deps --no-build-isolation -e .";
  return { command, source: "pyproject.toml" };
}

export function versionOf(tree: Tree): ToolchainNeed["version"] {
  const match = (source: string, pattern: RegExp) =>
    [source, pattern.exec(readText(tree, source) ?? "")?.[1]] as const;
  const project = readToml(tree, "pyproject.toml");
  const named = [
    match(".python-version", /^(3\.\d+)/m),
    match(".tool-versions", /^python +(3\.\d+)/m),
    ["pyproject.toml", field(project, "project", "requires-python")],
    ["pyproject.toml", field(project, "tool", "poetry", "dependencies", "python")],
    match("setup.cfg", /^python_requires *= *(.+)/m),
    match("setup.py", /python_requires *= *["']([^"']+)/),
  ] as const;
  const [source, text] = named.find(([, one]) => typeof one === "string") ?? [];
  if (source === undefined || typeof text !== "string") return null;
  return { range: text.split(/\|+/).map(rangeOf).join(" || "), source };
}

/** A PEP 440 or Poetry specifier as a semver range. Semver has no exclusions: they are left out. */
const rangeOf = (specifier: string): string =>
  [...specifier.matchAll(/([<>=!~^]*) *(\d+(?:\.\d+){0,2})\w*/g)]
    .flatMap(([, operator = "", version = ""]) => {
      const isShort = version.split(".").length === 2;
      if (operator === "!=") return [];
      if (operator === "~=") return (isShort ? "^" : "~") + version;
      return operator.replace(/^=+/, "") + version + (operator === ">" && isShort ? ".0" : "");
    })
    .join(" ") || "*";
