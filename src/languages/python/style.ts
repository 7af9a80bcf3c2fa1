// The formatters and linters of Python.
import { hooksIn } from "../hooks.ts";
import { readText } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { fileLike, fileWith, isCall, linesAsCommands, usedTools, type StyleRow } from "../style.ts";

const extensions = "py pyi";
const project = ["pyproject.toml"];
const shared = ["setup.cfg", "tox.ini"];

/** In tox.ini, a name without arguments is a dependency. */
const scripts = (tree: Tree) =>
  linesAsCommands(tree, "tox.ini", /(?<=^commands ?=|^[ \t]) *\w[\w.-]* [\w{.-].*/gmu);

export const style: readonly StyleRow[] = [
  {
    name: "isort",
    scripts,
    extensions,
    options: /(?:--profile|--line-length|-l)[ =]\S+/u,
    configuredIn: (tree) =>
      fileLike(tree, /^\.isort\.cfg$/u) ??
      fileWith(tree, [...project, ...shared], /^\[(?:tool[.:])?isort\]/mu),
    commands: (options) => ({
      format: `isort${options} --filter-files "$@"`,
      probe: "isort --version",
    }),
  },
  {
    name: "black",
    scripts,
    extensions,
    call: /^black(?:-jupyter)?(?= |$)/u,
    options: /-[SC]\b|--(?:skip-[\w-]+|preview)|(?:-[lt]|--line-length|--target-version)[ =]\S+/u,
    configuredIn: (tree) => fileWith(tree, project, /^\[tool\.black\]/mu),
    commands: (options) => ({ format: `black${options} "$@"`, probe: "black --version" }),
  },
  {
    name: "ruff format",
    scripts,
    extensions,
    call: /^ruff[ -]format\b/u,
    options: /--preview|--(?:config|line-length)[ =]\S+/u,
    configuredIn: (tree) =>
      fileWith(tree, [...project, "ruff.toml", ".ruff.toml"], /^\[(?:tool\.ruff\.)?format\]/mu),
    commands: (options) => ({
      format: `ruff format${options} --force-exclude "$@"`,
      probe: "ruff --version",
    }),
  },
  {
    name: "ruff check",
    scripts,
    extensions,
    call: /^ruff(?:-check)?(?= (?!format)|$)/u,
    options: /--preview|--(?:config|line-length|(?:extend-)?select|ignore)[ =]\S+/u,
    configuredIn: (tree) =>
      fileLike(tree, /^\.?ruff\.toml$/u) ?? fileWith(tree, project, /^\[tool\.ruff[\].]/mu),
    commands: (options) => ({
      lint: `ruff check${options} --force-exclude --output-format=pylint "$@"`,
      fix: `ruff check${options} --force-exclude --fix --output-format=pylint "$@"`,
      probe: "ruff --version",
    }),
  },
  {
    name: "flake8",
    scripts,
    extensions: "py",
    options: /--(?:config|max-line-length|(?:extend-)?(?:select|ignore))[ =]\S+/u,
    configuredIn: (tree) => fileWith(tree, [".flake8", ...shared], /^\[flake8\]/mu),
    commands: (options) => ({
      lint: `flake8${options} --jobs=1 --format=default "$@"`,
      probe: "flake8 --version",
    }),
  },
];

/** The tools as requirements, at the versions that pre-commit or a project's file pins. */
export function styleRequirements(tree: Tree): readonly string[] {
  const hooks = hooksIn(tree);
  const texts = [...tree.keys()]
    .filter((path) =>
      /^(?:(?:uv|poetry)\.lock|pyproject\.toml|tox\.ini)$|requirements.*\.txt$/u.test(path),
    )
    .map((path) => readText(tree, path) ?? "");
  const all = usedTools(style, tree).map(({ row }) => {
    const [name = ""] = row.name.split(" ");
    const pin = new RegExp(String.raw`(?<![\w-])${name}(?: ?== ?|"\nversion = ")(\d[\w.*]*)`, "u");
    const version =
      hooks.find(({ command }) => isCall(row, command))?.version ?? pin.exec(texts.join("\n"))?.[1];
    return version ? `${name}==${version}` : name;
  });
  return [...new Set(all)];
}
