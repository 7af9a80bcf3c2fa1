// The public modules of Python packages, and which of their names a library offers to its users.
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import {
  field,
  foldersUpFrom,
  hasFile,
  readText,
  readToml,
  stringsOf,
  subtree,
} from "../manifests.ts";
import { normalizePackageName } from "../modules.ts";
import type { PublicModuleFinder, PublicName } from "../public-names.ts";
import { withFiles } from "../supervisor.ts";
import { isPackage, testFilesOf } from "./manifests.ts";
import { moduleOf, pythonHarness, pythonProgram } from "./scripts.ts";

const modulesMax = 100;
const applicationPackage = /^(?:apps?|src|api|backend|server|config|core|main|scripts|tools)$/u;
const unoffered = /(?:^|\.)(?:_|(?:internals?|migrations|tests?|examples?|docs?)(?:\.|$))/u;

export const findPublicModules: PublicModuleFinder = ({ base, paths }) => {
  const sources = paths.filter((path) => path.endsWith(".py") && base.has(path));
  const found = sources.slice(0, modulesMax).flatMap((path) => modulesAbove(path, base));
  const modules = new Map(found.map((one) => [one.name, one]));
  const [first] = sources.filter((path) =>
    modules.has(moduleOf(path, base).name.split(".")[0] ?? ""),
  );
  if (!first) return null;
  const plan = { modules: [...modules.keys()], roots: [...new Set(found.map(({ root }) => root))] };
  const manual = [...base.keys()]
    .filter((path) => /^(?:readme[^/]*|docs?\/.*\.(?:md|rst|txt))$/iu.test(path))
    .filter((path) => !/change|history|news|release/iu.test(path))
    .map((path) => textAt(base, path))
    .join("\n");
  const tests = testFilesOf(base).map((path) => readText(base, path));
  const mentioned = new Set([manual, ...tests].join("\n").match(/\w+/gu));

  function isDeclared({ module, keys: [name] }: PublicName): boolean {
    const own = modules.get(module);
    if (!own) return false;
    const isTop = !module.includes(".");
    if (isTop || own.isPackage || own.isOnlyWay || /^__all__\b/mu.test(own.source)) return true;
    const mention = name
      ? `${module}\\.${name}\\b|from ${module} import .*\\b${name}\\b|automodule:: ${module}$`
      : `\\b${module}\\b`;
    return manual.includes(module) && new RegExp(mention, "mu").test(manual);
  }
  return {
    job: (tree) => ({
      tree: withFiles(tree, { ".quorum-names.json": JSON.stringify(plan) }),
      command: pythonProgram("names"),
      programs: ["python"],
    }),
    harness: pythonHarness(first, base),
    callFor({ module, keys }) {
      const [setup, last] = [`import ${module}`, keys.at(-1)];
      const owner = [module, ...keys.slice(0, -1)].join(".");
      return last === undefined
        ? { setup: "import importlib", call: `importlib.import_module("${module}").__name__` }
        : { setup, call: `hasattr(${owner}, ${JSON.stringify(last)})` };
    },
    standingOf(name) {
      if (isDeclared(name)) return "declared";
      const word = name.keys[0] ?? name.module.split(".").at(-1) ?? "";
      return mentioned.has(word) ? "reachable" : "private";
    },
  };
};

/** The public ones of a file's module and of the packages that may export its names again. */
function modulesAbove(path: Path, tree: Tree) {
  const { root, name } = moduleOf(path, tree);
  const parts = name.split(".");
  const [top = ""] = parts;
  const project = describeProject(tree, root);
  const isNamed = normalizePackageName(project.name) === normalizePackageName(top);
  const fileOf = (module: string, ending: string): string =>
    `${root && `${root}/`}${module.replaceAll(".", "/")}${ending}`;
  const start = readText(tree, fileOf(top, "/__init__.py"));
  if (project.isPrivate || applicationPackage.test(top) || !/^[\w.]+$/u.test(name)) return [];
  if (start === null && !(isNamed && project.isBuilt)) return [];
  const exportsNothing = !/^\s*(?:from [\w.]+ import (?!annotations|version)|def |class )/mu.test(
    start ?? "",
  );
  return parts
    .map((_, i) => parts.slice(0, i + 1).join("."))
    .filter((module) => !unoffered.test(module) && (project.isBuilt || module === top))
    .map((module) => {
      const init = readText(tree, fileOf(module, "/__init__.py"));
      return {
        name: module,
        root,
        source: init ?? readText(tree, fileOf(module, ".py")) ?? "",
        isPackage: init !== null && !project.hasCommands,
        // Its package exports nothing, so users have to import the modules below it.
        isOnlyWay: exportsNothing && isNamed && !project.hasCommands,
      };
    });
}

/** What the nearest manifest at or above a folder says. */
function describeProject(whole: Tree, start: string) {
  const manifests = ["pyproject.toml", "setup.py", "setup.cfg"];
  const hasManifest = (at: string) => manifests.some((one) => hasFile(whole, `${at}/${one}`));
  const tree = subtree(whole, foldersUpFrom(start).find(hasManifest) ?? "");
  const settings = readToml(tree, "pyproject.toml");
  const text = manifests.map((one) => readText(tree, one) ?? "").join("\n");
  const [name = /\bname\s*=\s*["']?([\w.-]+)/u.exec(text)?.[1] ?? ""] = stringsOf(
    field(settings, "project", "name") ?? field(settings, "tool", "poetry", "name"),
  );
  const isUnpublished = /Private ::|^(?:package|package-mode) *= *false/mu.test(text);
  return {
    name,
    isBuilt: isPackage(tree),
    isPrivate: isUnpublished || hasFile(tree, "manage.py"),
    hasCommands: /^\[(?:project|tool\.poetry)\.scripts\]|console_scripts/mu.test(text),
  };
}
