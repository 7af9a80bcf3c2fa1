// Runs JavaScript and TypeScript for verification: agents' scripts, documented examples and
// contracts. The programs that do this in the sandbox are in the folder `programs`.
import { openPrompts } from "../../core/text/templates.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { hasFile, shellWord } from "../manifests.ts";
import {
  dedent,
  fencesIn,
  withRows,
  type Examples,
  type Harness,
  type PropertyRunner,
} from "../scripts.ts";
import { helperNode, superviseScript } from "../supervisor.ts";
import type { ToolCache } from "../testing.ts";
import { foldersAbove, planTest, runnerImportFor } from "./as-test.ts";

const prompts = openPrompts("src/languages/javascript/scripts.yaml");

/** The shell words that start a program of the folder `programs`. */
export const javascriptProgram = (program: string, options = "--max-old-space-size=512"): string =>
  `${helperNode} --no-warnings ${options} .quorum-programs/javascript/${program}.cjs`;

const firstExport =
  /^(?:export (?:async )?(?:function|class) |(?:module\.)?exports\.)(?!default\b)([\w$]+)/mu;

/** With it, a script loads the package of a TypeScript file without starting the compiler. */
function compiledSources(path: Path, tree: Tree): ToolCache | undefined {
  const folder = foldersAbove(path).find((one) => hasFile(tree, `${one}package.json`)) ?? "";
  const fill = `timeout 60 ${javascriptProgram("precompile")} ${shellWord(`./${folder}`)}`;
  const isTyped = /\.[cm]?tsx?$/u.test(path);
  return isTyped ? { paths: ["~/.cache/quorum-loader"], fill, isForEachVersion: true } : undefined;
}

/** A script runs as the body of a function, and its imports are bound only when they are used. */
export function javascriptHarness(path: Path, tree: Tree): Harness {
  const text = textAt(tree, path) ?? "";
  const name = firstExport.exec(text)?.[1];
  const whole = /^(?:export default|module\.exports =)/mu.test(text) ? "lib" : "* as lib";
  const from = JSON.stringify(`./${path.replace(/[?#%]/gu, encodeURIComponent)}`);
  const runner = runnerImportFor(path, tree);
  const own = `import ${name === undefined ? whole : `{ ${name} }`} from ${from};`;
  const setupExample = runner?.isNeeded ? `${runner.line} ${own}` : own;
  return {
    language: /\.[cm]?tsx?$/u.test(path) ? "TypeScript" : "JavaScript",
    setupExample,
    instructions:
      prompts("instructions", { setupExample }) +
      (runner ? `\n${prompts("asTest", { line: runner.line })}` : ""),
    job(on, script) {
      const test = planTest(script, path, tree);
      const program = javascriptProgram(test ? "as-test" : "show", test?.options);
      const files = test?.files ?? { ".quorum-script": script };
      const cache = test ? undefined : compiledSources(path, tree);
      return { ...superviseScript(on, files, program), programs: ["javascript"], cache };
    },
    scriptOf: (setup, calls) =>
      [
        setup,
        ...calls
          .map((call) => JSON.stringify(call))
          .map((call) => `show(${call}, () => eval(show.compile(${call})));`),
      ].join("\n"),
  };
}

// Examples are code blocks, and `@example` in doc comments.

const languageTags = /^(?:[cm]?[jt]s|(?:java|type)script)$/u;

export const examples: Examples = {
  claims: (tag) => languageTags.test(tag),
  inComments: (source) =>
    [...source.matchAll(/^[ \t]*\/\*\*([^]*?)\*\//gmu)].flatMap(([, comment = ""]) =>
      comment
        .replace(/^[ \t]*\* ?/gmu, "")
        .split(/^\s*(?=@\w)/mu)
        .flatMap((part) => {
          const fenced = fencesIn(part);
          if (fenced.length === 0 && part.startsWith("@example")) {
            return [dedent(part.replace(/^@example *(?:<caption>.*)?/u, ""))];
          }
          return fenced
            .filter(({ tag }) => tag === "" || languageTags.test(tag))
            .map(({ code }) => code);
        }),
    ),
  scripted(example, harness, { path, names }) {
    const { script, stated } = withRows(example, (call) => `await ${harness.scriptOf("", [call])}`);
    // The example's own imports and declarations come later, and win.
    const imports = `import { ${names.join(", ")} } from ${JSON.stringify(`./${path}`)};`;
    return { script: `${imports}\n${script}`, stated };
  },
  unrunnable: /(?:Reference|Syntax)Error|Cannot find (?:module|package)|ENOENT|fetch failed/u,
};

// Contracts run as properties of fast-check.

export const properties: PropertyRunner = {
  library: "fast-check",
  programs: ["javascript"],
  program: javascriptProgram("contract"),
  module: () => ({}),
};
