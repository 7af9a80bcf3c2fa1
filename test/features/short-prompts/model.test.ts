// Plain code replaces the declarations that it names, and nothing else of a file.
import { describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { applyEdits } from "../../../src/core/patch/apply.ts";
import { parsedAt } from "../../../src/core/patch/syntax-port.ts";
import { resolvePath, type Tree } from "../../../src/core/tree.ts";
import { declarationEdits, declarationsIn } from "../../../src/features/short-prompts/model.ts";

const syntax = await openSyntax();

/** The file after the answer, or why it was refused. Only `f` may be replaced. */
function after(name: string, content: string, code: string) {
  const path = resolvePath(new Map(), name);
  const tree: Tree = new Map(path ? [[path, { mode: "100644", content }]] : []);
  const parsed = path && parsedAt(tree, path, syntax);
  if (!path || !parsed) throw new Error(`${name} cannot be parsed`);
  const wanted = declarationsIn(parsed).filter((one) => one.name === "f");
  const edits = declarationEdits(code, { tree, path, parsed }, wanted, syntax);
  if (!edits.ok) return edits.error;
  const changes = applyEdits(tree, edits.value);
  return changes.ok ? changes.value[0]?.entry?.content : changes.error;
}

const file = "/** Doubles. */\nexport function f(x) {}\n\nfunction g() {}\n";

describe("declarationEdits", () => {
  it.each([
    ["keeps the export and the comment", "// Mine.\nfunction f(x) { return 2 * x; }", null],
    ["does not double the export", "export function f(x) { return 2 * x; }", null],
    ["drops example calls", "function f(x) { return 2 * x; }\nconst r = f(1);\nlog(r);", null],
    ["leaves others alone", "function f(x) { return 2 * x; }\nfunction g() { bad(); }", null],
    ["takes the last of two", "function f() {}\nfunction f(x) { return 2 * x; }", null],
    ["takes an arrow function", "const f = (x) => 2 * x;", "export const f = (x) => 2 * x;"],
  ])("%s", (_, code, declared) => {
    const now = declared ?? "export function f(x) { return 2 * x; }";
    expect(after("a.js", file, code)).toBe(`/** Doubles. */\n${now}\n\nfunction g() {}\n`);
  });

  it("adds what the new code uses, above the comment of the declaration", () => {
    const code = "const two = 2;\nconst h = (x) => two * x;\nfunction f(x) { return h(x); }";
    expect(after("a.js", file, code)).toBe(
      "const two = 2;\n\nconst h = (x) => two * x;\n\n" +
        "/** Doubles. */\nexport function f(x) { return h(x); }\n\nfunction g() {}\n",
    );
  });

  it("puts new imports beside the others, and keeps line endings", () => {
    const old = "import os\r\nimport os.path\r\n\r\ndef f(x):\r\n    pass\r\n";
    expect(after("a.py", old, "import os\nimport math\n\ndef f(x):\n    return math.pi\n")).toBe(
      "import os\r\nimport os.path\r\nimport math\r\n\r\ndef f(x):\r\n    return math.pi\r\n",
    );
  });

  it.each([
    ["function f( {", "The code does not parse."],
    ["function g() {}", "The code does not declare f."],
    ["function f(x) {}", "The code is the same as before."],
  ])("refuses %s", (code, why) => {
    expect(after("a.js", file, code)).toContain(why);
  });
});
