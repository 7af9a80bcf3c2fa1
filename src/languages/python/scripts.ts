// Runs Python code for verification: agents' scripts, documented examples and contracts.
// The programs that do this in the sandbox are in the folder `programs`.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../core/text/templates.ts";
import { type Path, type Tree } from "../../core/tree.ts";
import { shellWord } from "../manifests.ts";
import {
  asStated,
  dedent,
  withRows,
  type Examples,
  type Harness,
  type PropertyRunner,
} from "../scripts.ts";
import { superviseScript } from "../supervisor.ts";
import { registries } from "./install.ts";

const prompts = openPrompts("src/languages/python/scripts.yaml");

/** The shell words that start a program of the folder `programs`. */
export const pythonProgram = (name: string): string =>
  `env PYTHONHASHSEED=0 python3 -u .quorum-programs/python/quorum_${name}.py`;

/** In a script, each top-level statement and each imported name may fail by itself. */
export function pythonHarness(path: Path, tree: Tree): Harness {
  const { root, name } = moduleOf(path, tree);
  const setupExample = `import ${name}`;
  return {
    language: "Python",
    setupExample,
    instructions: prompts("instructions", { setupExample }),
    job(on, script) {
      const asTest = /^import pytest\b/mu.test(script) && { ".quorum-test": "" };
      const files = { ".quorum-script": script, ".quorum-root": root, ...asTest };
      return { ...superviseScript(on, files, pythonProgram("script")), programs: ["python"] };
    },
    scriptOf: (setup, calls) =>
      [setup, ...calls.map((call) => `show.source(${JSON.stringify(call)})`)].join("\n"),
  };
}

/** The name by which a file is imported, and the folder that must be on `sys.path` for it. */
export function moduleOf(path: Path, tree: Tree): { root: string; name: string } {
  const parts = path.replace(/(?:\/__init__)?\.py$/u, "").split("/");
  const depth = rootDepth(parts, new Set(tree.keys()));
  return { root: parts.slice(0, depth).join("/"), name: parts.slice(depth).join(".") };
}

/** How many leading folders of a module's path are not part of its name. */
function rootDepth(parts: readonly string[], paths: ReadonlySet<string>): number {
  const top = parts.findIndex((_, i) =>
    paths.has(`${parts.slice(0, i + 1).join("/")}/__init__.py`),
  );
  const source = parts.slice(0, top).lastIndexOf("src");
  return source >= 0 ? source + 1 : Math.max(top, 0);
}

// Examples are code blocks and doctests. Python's own module compares a doctest's results.

const isDoctest = (code: string): boolean => /^\s*>>> /mu.test(code);

export const examples: Examples = {
  claims: (tag, code) => /^(?:py|python3?|pycon)$/u.test(tag) || (tag === "" && isDoctest(code)),
  inComments: (source) =>
    [...source.matchAll(/\b(r?)"""([^]*?)"""|"""([^]*?)"""/gu)].flatMap(([, raw, a, b]) => {
      const text = raw ? (a ?? "") : (a ?? b ?? "").replaceAll("\\\\", "\\");
      const parts = text.match(/^[ \t]*>>> .*(?:\n(?![ \t]*```)[ \t]*\S.*)*/gmu) ?? [];
      return parts.length === 0 ? [] : [parts.map(dedent).join("\n\n")];
    }),
  isDocumented(source, { start, end, signature }) {
    const text = source.slice(start, end);
    return /^[\s:]*(?:#[^\n]*\n\s*)*[ru]?["']/u.test(
      text.slice(text.indexOf(signature) + signature.length),
    );
  },
  scripted(example, { setupExample, scriptOf }) {
    const module = JSON.stringify(setupExample.replace("import ", ""));
    const names = `vars(__import__("sys").modules[${module}]).items()`;
    const own = `globals().update((k, v) for k, v in ${names} if k[:2] != "__" and k != "show")`;
    const setup = `${setupExample}\n${own}`;
    if (isDoctest(example)) return { script: `${setup}\n${doctestScript(example)}`, stated: [] };
    const { script, stated } = withRows(example, (call) => scriptOf("", [call]));
    return { script: `${setup}\n${script}`, stated };
  },
  unrunnable: /(?:Name|Syntax|Indentation|NotFound|URL|Connect\w*|MaxRetry|EOF)Error|gaierror/u,
  wrong: /ImportError: cannot import name.*/u,
};

const doctestRunner = fillTemplate(packageText("src/languages/python/templates/doctests.py"), {
  asStated,
}).replace(/^[^]*?(?=\ndef )/u, "");

/** A script with one row for each example of a doctest. */
const doctestScript = (example: string): string =>
  `${doctestRunner}_run_doctests(${JSON.stringify(`${example}\n`)}, dict(globals()))`;

// Contracts run as tests of Hypothesis.

const installer = packageText("src/languages/python/templates/install_hypothesis.py");

export const properties: PropertyRunner = {
  library: "hypothesis",
  install: {
    manager: "pip",
    source: "its registry",
    command: `python3 -I -c ${shellWord(installer)}`,
    shown: "pip install hypothesis",
    inputs: [],
    registries,
    programs: [],
    env: {},
  },
  programs: ["python"],
  program: pythonProgram("contract"),
  module: moduleOf,
};
