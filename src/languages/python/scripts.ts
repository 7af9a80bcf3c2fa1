// Scripts in Python: each top-level statement and each imported name may fail by itself.
import {
  isSameEntry,
  parseStoredPath,
  textAt,
  withChanges,
  type Path,
  type Tree,
} from "../../core/tree.ts";
import { shellWord } from "../manifests.ts";
import {
  asStated,
  dedented,
  variedMark,
  withRows,
  type Compared,
  type Examples,
  type Harness,
  type ProbeJob,
  type PropertyRunner,
  type Variation,
} from "../scripts.ts";
import { supervised, withFiles } from "../supervisor.ts";
import { findPip, registries } from "./install.ts";

/** The shell words that start a program of the folder `programs`. */
const pythonProgram = (name: string): string =>
  `env PYTHONHASHSEED=0 python3 -u .quorum-programs/python/quorum_${name}.py`;

/** The harness for scripts about a Python file. */
export function pythonHarness(path: Path, tree: Tree): Harness {
  const { root, name } = moduleOf(path, tree);
  const setupExample = `import ${name}`;
  return {
    language: "Python",
    setupExample,
    instructions: [
      "The script is Python, in the repository's root. Import the code as its users do:",
      setupExample,
      "show() is predefined and prints one row: the value or the exception.",
      'show(lambda: f("a", 1))',
      `show.source('x = f("b"); x.add(1); x.size')`,
      "Names that do not exist yet fail only the rows that use them.",
    ].join("\n"),
    job(on, script) {
      const files = { ".quorum-script": script, ".quorum-root": root };
      const job: ProbeJob = supervised(on, files, pythonProgram("script"));
      return { ...job, programs: [...(job.programs ?? []), "python"] };
    },
    scriptOf: (setup, calls) =>
      [setup, ...calls.map((call) => `show.source(${JSON.stringify(call)})`)].join("\n"),
  };
}

/** The name by which a file is imported, and the folder that must be on `sys.path` for it. */
function moduleOf(path: Path, tree: Tree): { root: string; name: string } {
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

// § Examples in Python: code blocks, and doctests, which Python's own module compares.

const isDoctest = (code: string): boolean => /^\s*>>> /mu.test(code);

export const examples: Examples = {
  claims: (tag, code) => /^(?:py|python3?|pycon)$/u.test(tag) || (tag === "" && isDoctest(code)),
  inComments: (source) =>
    [...source.matchAll(/\b(r?)"""([^]*?)"""|"""([^]*?)"""/gu)].flatMap(([, raw, a, b]) => {
      const text = raw ? (a ?? "") : (a ?? b ?? "").replaceAll("\\\\", "\\");
      const parts = text.match(/^[ \t]*>>> .*(?:\n(?![ \t]*```)[ \t]*\S.*)*/gmu) ?? [];
      return parts.length === 0 ? [] : [parts.map(dedented).join("\n\n")];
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
    if (isDoctest(example)) {
      return { script: `${setup}\n${doctests(JSON.stringify(`${example}\n`))}`, stated: [] };
    }
    const { script, stated } = withRows(example, (call) => scriptOf("", [call]));
    return { script: `${setup}\n${script}`, stated };
  },
  unrunnable: /(?:Name|Syntax|Indentation|NotFound|URL|Connect\w*|MaxRetry|EOF)Error|gaierror/u,
  wrong: /ImportError: cannot import name.*/u,
};

/** A row for each example. @param text a string literal. */
const doctests = (text: string): string => `
def _run_doctests(text, scope):
    import doctest
    class Shown(str):
        __repr__ = str.__str__
    flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE | doctest.IGNORE_EXCEPTION_DETAIL
    def run(example):
        test = doctest.DocTest([example], {}, "example", None, 0, None)
        test.globs = scope
        try: doctest.DebugRunner(verbose=False, optionflags=flags).run(test, clear_globs=False)
        except doctest.UnexpectedException as error: raise error.exc_info[1]
        except doctest.DocTestFailure as error:
            return Shown("%s, not %s" % (error.got.strip(), example.want.strip()) if example.want
                         else "${asStated}")
        return Shown("${asStated}")
    for example in doctest.DocTestParser().get_examples(text):
        if example.options.get(doctest.SKIP): raise SyntaxError("the example is skipped")
        show(example.source.strip(), lambda: run(example))
_run_doctests(${text}, dict(globals()))`;

// § Contracts in Python, as tests of Hypothesis.

/** Outside the repository's environment, so that its tests and its versions stay as they are. */
const folder = 'os.path.expanduser("~/.quorum-hypothesis")';

/** An older Python gets the last version that supports it. */
const installer = `import glob, os, sys, sysconfig
${findPip}
os.environ.pop("PIP_NO_INDEX", None)
os.execv(pip[0], [*pip, "install", "--only-binary=:all:", "--no-cache-dir", "--retries=1",
                  "--disable-pip-version-check", "--target", ${folder}, "hypothesis<=6.150.0"])
`;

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

// § The jobs that record and vary calls in Python. Their programs are in `programs`.

const recordedMark = "@@quorum-python-calls ";

export const variation = {
  record: (tests, change) => ({
    ...tests,
    tree: withFiles(tests.tree, { ".quorum-change.json": JSON.stringify(describe(change)) }),
    programs: [...(tests.programs ?? []), "python"],
    command:
      `${pythonProgram("suite")} install; (${tests.command}\n); code=$?; ` +
      `${pythonProgram("suite")} report '${recordedMark}'; exit $code`,
  }),
  vary(tree, change, recorded, limitMs) {
    const samples = recorded.map((output) => {
      const line = output.split("\n").findLast((one) => one.startsWith(recordedMark));
      return line?.slice(recordedMark.length) ?? "";
    });
    if (!samples.some(Boolean)) return null;
    const added = [...change.head.keys()].filter((path) => !change.base.has(path));
    return {
      tree: withFiles(withBase(tree, change.base), {
        ".quorum-change.json": JSON.stringify({ ...describe(change), added, limitMs }),
        ".quorum-recorded": JSON.stringify(samples),
      }),
      command: `${pythonProgram("vary")} '${variedMark}'`,
      library: "hypothesis",
      programs: ["python"],
    };
  },
} satisfies Variation;

/** The changed sources, and both texts of every changed Python file, tests included. */
function describe({ base, head, lines }: Compared) {
  const sources = [...lines].filter(([path]) => path.endsWith(".py"));
  const texts = [...head]
    .filter(([path, entry]) => path.endsWith(".py") && !isSameEntry(entry, base.get(path)))
    .map(([path]) => [path, [base, head].map((side) => textAt(side, path) ?? "")] as const);
  return {
    sources: Object.fromEntries(sources),
    roots: [...new Set(sources.map(([path]) => moduleOf(path, head).root))],
    texts: Object.fromEntries(texts),
  };
}

/** Only the files that differ are sent. The program links the others. */
function withBase(tree: Tree, base: Tree): Tree {
  const copies = [...base].flatMap(([own, entry]) => {
    const differs = entry.mode.startsWith("100") && !isSameEntry(entry, tree.get(own));
    const path = differs ? parseStoredPath(`.quorum-base/${own}`) : null;
    return path === null ? [] : [{ path, entry }];
  });
  return withChanges(tree, copies);
}
