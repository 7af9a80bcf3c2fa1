// Scripts in JavaScript or TypeScript: the script is a function body whose imports bind late.
import { type Path, textAt, type Tree } from "../../core/tree.ts";
import type { Harness } from "../scripts.ts";
import { helperNode, supervised } from "../supervisor.ts";
import type { ProbeJob } from "../variation.ts";

/** The shell words that start a program of the folder `programs`. */
export const startOf = (program: string): string =>
  `${helperNode} --no-warnings --max-old-space-size=512 ` +
  `.quorum-programs/javascript/${program}.cjs`;

const exported =
  /^(?:export (?:async )?(?:function|class) |(?:module\.)?exports\.)(?!default\b)([\w$]+)/mu;

/** The harness for scripts about a JavaScript or TypeScript file. */
export function javascriptHarness(path: Path, tree: Tree): Harness {
  const text = textAt(tree, path) ?? "";
  const name = exported.exec(text)?.[1];
  const whole = /^(?:export default|module\.exports =)/mu.test(text) ? "lib" : "* as lib";
  const from = JSON.stringify(`./${path.replace(/[?#%]/gu, encodeURIComponent)}`);
  const setupExample = `import ${name === undefined ? whole : `{ ${name} }`} from ${from};`;
  return {
    language: /\.[cm]?tsx?$/u.test(path) ? "TypeScript" : "JavaScript",
    setupExample,
    instructions: [
      "The script is JavaScript, in the repository's root. Import source files by path:",
      setupExample,
      "show() is predefined and prints one row: the awaited value or the error.",
      'show(() => f("a", 1));',
      'show(() => { const x = f("b"); return x.size; });',
      "Use names that do not exist yet only inside show().",
    ].join("\n"),
    job(on, script) {
      const job: ProbeJob = supervised(on, { ".quorum-script": script }, startOf("show"));
      return { ...job, programs: [...(job.programs ?? []), "javascript"] };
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
