// Scripts in Python: each top-level statement and each imported name may fail by itself.
import type { Path, Tree } from "../../core/tree.ts";
import type { Harness } from "../scripts.ts";
import { supervised } from "../supervisor.ts";
import type { ProbeJob } from "../variation.ts";

/** The shell words that start a program of the folder `programs`. */
export const pythonProgram = (name: string): string =>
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
