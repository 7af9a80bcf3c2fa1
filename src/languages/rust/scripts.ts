// Scripts in Rust: one more binary of the library's crate.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../core/text/templates.ts";
import { parseStoredPath, textAt, type Path, type Tree } from "../../core/tree.ts";
import { rowMark, withLabels, type Harness } from "../scripts.ts";
import { helperNode, superviseScript } from "../supervisor.ts";

const prompts = openPrompts("src/languages/rust/scripts.yaml");
const runtime = fillTemplate(packageText("src/languages/rust/templates/show.rs"), {
  mark: rowMark,
});
const builder = packageText("src/languages/rust/templates/build.cjs");

const target = '\n[[bin]]\nname = "quorum_script"\npath = "quorum_script.rs"\nedition = "2021"\n';

const texts = /\bb?r(#*)"[^]*?"\1|"(?:\\[^]|[^"\\])*"|'(?:\\.|[^'\\])'|\/\/.*/gu;

function labelOf(argument: string): string | null {
  const body = /^(?:move )?\|\|([^]*)/u.exec(argument)?.[1];
  return body === undefined ? null : `r####"${body.trim()}"####`;
}

/** The harness for scripts about a Rust file; null unless it is part of a library crate. */
export function rustHarness(path: Path, tree: Tree): Harness | null {
  const root = /^(.*\/)?src\//u.exec(path)?.[1] ?? "";
  const read = (from: Tree, name: string): string | null => {
    const file = parseStoredPath(root + name);
    return file && (textAt(from, file)?.replace(/^\uFEFF/u, "") ?? null);
  };
  const manifest = read(tree, "Cargo.toml") ?? "";
  const nameIn = (table: string) =>
    new RegExp(`^\\[${table}\\](?:(?!^\\[)[^])*?^name\\s*=\\s*"(.+?)"`, "mu").exec(manifest)?.[1];
  const name = nameIn("lib") ?? nameIn("package");
  if (name === undefined || parseStoredPath(`${root}quorum_script.rs`) === null) return null;
  if (read(tree, "src/lib.rs") === null && !manifest.includes("[lib]")) return null;
  const setupExample = `use ${name.replaceAll("-", "_")}::*;`;
  return {
    language: "Rust",
    setupExample,
    instructions: prompts("instructions", { setupExample }),
    job(on, script) {
      const start = /^fn main\(\)/mu.test(script) ? "main();" : "";
      const rows = withLabels(script, texts, labelOf);
      const files = {
        [`${root}Cargo.toml`]: (read(on, "Cargo.toml") ?? "") + target,
        [`${root}quorum_script.rs`]: `fn script() { ${rows}\n;${start} }\n${runtime}`,
        ".quorum-root": `./${root}`,
        ".quorum-build.cjs": builder,
      };
      const job = superviseScript(on, files, "./.quorum-program");
      const command = `${helperNode} .quorum-build.cjs && ${job.command}`;
      return { tree: job.tree, command, installsFrom: on };
    },
    scriptOf: (setup, calls) =>
      [setup, ...calls.map((call) => `show(r####"${call}"####, || { ${call} });`)].join("\n"),
  };
}
