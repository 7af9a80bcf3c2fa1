// Scripts in Go: a main package below the package under test, so that internal ones can be used.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate, openPrompts } from "../../core/text/templates.ts";
import { folderPrefixOf, parseStoredPath, textAt, type Path, type Tree } from "../../core/tree.ts";
import { rowMark, withLabels, type Harness } from "../scripts.ts";
import { helperNode, superviseScript } from "../supervisor.ts";

const prompts = openPrompts("src/languages/go/scripts.yaml");
const runtime = fillTemplate(packageText("src/languages/go/templates/show.go"), { mark: rowMark });
const builder = packageText("src/languages/go/templates/build.cjs");

const mainFunction = /^func main\(\)/mu;
const header = /^(?:\s|;|\/\/.*|import\s*(?:\([^)]*\)|[\w.]*\s*"[^"]*"))*/u;
const texts = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`|\/\/.*/gu;
const declaration = /^(?:func (?:\w|\(.*?\) \w+\()|type )(?:.*\{\n[^]*?^\}|.*)/gmu;

/** The harness for scripts about a Go file; null when the file is in no module. */
export function goHarness(path: Path, tree: Tree): Harness | null {
  const folder = folderPrefixOf(path);
  const home = `${folder}quorumscript`;
  const name = importPathOf(tree, folder);
  if (name === null || parseStoredPath(`${home}/script.go`) === null) return null;
  const isCommand = commandSources(tree, folder).length > 0;
  const visible = isCommand ? "the command's" : "exported";
  const setupExample = `import "${isCommand ? "fmt" : name}"`;
  return {
    language: "Go",
    setupExample,
    instructions: prompts("instructions", { visible, setupExample }),
    job(on, script) {
      const own = /^package (?!main\b)(\w+)/mu.exec(script)?.[1];
      const isTest = own !== undefined && (own.endsWith("_test") || !script.includes(`"${name}"`));
      const copies = commandSources(on, folder).map((text, i): [string, string] => [
        `${home}/c${i}.go`,
        text.replace(mainFunction, "func commandMain()"),
      ]);
      const files = {
        ...Object.fromEntries(copies),
        [`${home}/script.go`]: toProgram(withLabels(script, texts, labelOf)),
        [`${home}/show.go`]: runtime,
        ".quorum-root": home,
        ".quorum-build.cjs": builder,
        ...(isTest && { ".quorum-package": own }),
      };
      const job = superviseScript(on, files, "./.quorum-program");
      return { tree: job.tree, command: `${helperNode} .quorum-build.cjs && ${job.command}` };
    },
    scriptOf: (setup, calls) => [setup, ...calls.map(showCall)].join("\n"),
  };
}

/** The expression that a closure returns, or else a call of the whole closure. */
function labelOf(argument: string): string | null {
  if (!argument.startsWith("func(")) return null;
  const returned = /^func\(\) any \{\s*return ([^]*)\}$/u.exec(argument)?.[1]?.trim();
  const call = /^values\(([^]*)\)$/u.exec(returned ?? "")?.[1] ?? returned;
  return JSON.stringify(call ?? `${argument}()`);
}

/** Unbalanced text would hide from the builder where its row ends. */
function showCall(call: string): string {
  const code = call.replace(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/gu, "");
  const opened = code.split(/[([{]/u).length - code.split(/[)\]}]/u).length;
  const value =
    opened === 0 && !/["'`]|\/\//u.test(code)
      ? `values(${call.trim()})`
      : 'quorumText("does not compile: syntax error")';
  return `show(${JSON.stringify(call)}, func() any { return ${value} })`;
}

/** Accepts a whole program, or imports followed by declarations and statements. */
function toProgram(script: string): string {
  const text = script.replace(/^package \w+/mu, "");
  if (mainFunction.test(text)) {
    return `package main; ${text.replace(mainFunction, "func quorumScript()")}\n`;
  }
  const imports = header.exec(text)?.[0] ?? "";
  const rest = text.slice(imports.length);
  const body = `func quorumScript() { ${rest.replace(declaration, "")}\n}`;
  return [`package main; ${imports}${body}`, ...(rest.match(declaration) ?? []), ""].join("\n");
}

function importPathOf(tree: Tree, folder: string): string | null {
  for (let root = folder; ; root = folderPrefixOf(root.slice(0, -1))) {
    const path = parseStoredPath(`${root}go.mod`);
    const name = /^\uFEFF?module\s+"?([^\s"]+)/mu.exec((path && textAt(tree, path)) ?? "")?.[1];
    if (name !== undefined) return `${name}/${folder.slice(root.length)}`.slice(0, -1);
    if (root === "") return null;
  }
}

/** A main package cannot be imported, so its sources are compiled with the script. */
const commandSources = (tree: Tree, folder: string): readonly string[] =>
  [...tree.keys()]
    .filter(
      (path) => folderPrefixOf(path) === folder && /(?<!_test|_windows|_darwin)\.go$/u.test(path),
    )
    .map((path) => textAt(tree, path) ?? "")
    .filter((text) => /^package main\b/mu.test(text) && !/^\/\/.*build ignore/mu.test(text));
