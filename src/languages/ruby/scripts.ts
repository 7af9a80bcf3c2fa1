// Scripts in Ruby, with the repository's lib folder first on the load path.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../core/text/templates.ts";
import type { Path, Tree } from "../../core/tree.ts";
import { rowMark, type Harness } from "../scripts.ts";
import { superviseScript } from "../supervisor.ts";

const prompts = openPrompts("src/languages/ruby/scripts.yaml");
const runtime = fillTemplate(packageText("src/languages/ruby/templates/show.rb"), {
  mark: rowMark,
});

/** The harness for scripts about a Ruby file. */
export function rubyHarness(path: Path, tree: Tree): Harness {
  const entry = [...tree.keys()].find((one) => one === path.replace(/^(lib\/.+?)\/.*/u, "$1.rb"));
  const setupExample = `require "./${(entry ?? path).slice(0, -".rb".length)}"`;
  return {
    language: "Ruby",
    setupExample,
    instructions: prompts("instructions", { setupExample }),
    job: (on, script) =>
      superviseScript(
        on,
        { ".quorum-script": script, ".quorum-show.rb": runtime },
        "ruby -Ilib .quorum-show.rb",
      ),
    scriptOf: (setup, calls) =>
      [
        setup,
        ...calls
          .map((call) => `'${call.replace(/['\\]/gu, "\\$&")}'`)
          .map((call) => `show(${call}) { eval(${call}, binding, "call") }`),
      ].join("\n"),
  };
}
