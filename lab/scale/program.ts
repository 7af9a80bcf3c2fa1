// A program of numbered modules: the replies that build it, and a sandbox that pretends to run it.
import { letterOf } from "../../src/core/brief/brief.ts";
import { memoizeByText } from "../../src/core/kernel.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { selectPaths, type Tree } from "../../src/core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { rowMark } from "../../src/languages/scripts.ts";
import { probeOnce } from "../probing.ts";

export interface Shape {
  readonly units: number;
  /** Each part needs the one before it, so the last one works on the whole program. */
  readonly chain: boolean;
  /** Of each module, if it is to have more than three. */
  readonly lines?: number;
}

export const demand = "Each module adds its number.";
export const testCommand = "node --test";
const unitsPerPart = 20;

export const codeOf = (n: number, adds = n): string =>
  `export function add${n}(x) {\n  return x + ${adds};\n}\n`;

/** A module with a table below its function. */
export const longCodeOf = (n: number, lines = 0, adds = n): string =>
  codeOf(n, adds) +
  Array.from({ length: lines - 3 }, (_, k) => `export const row${n}at${k} = ${n * k};\n`).join("");

export const testOf = (n: number, file: string): string =>
  'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
  `import { add${n} } from "${"../".repeat(file.split("/").length - 1)}${file}";\n\n` +
  `test("add${n}", () => assert.equal(add${n}(1), ${n + 1}));\n`;

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\``;

/** @param luck from 0 to 1: 3% of all replies are unreadable, and 5% of solutions are wrong. */
export function replyTo(prompt: Prompt, shape: Shape, luck: number): string {
  const { task, unit, part } = prompt.about;
  // An issue of a backlog is one module, which solvers write beside its brief.
  const issue = Number(/^Module (\d+)$/u.exec(part ?? "")?.[1]);
  const n = issue || Number(unit?.title.split(" ")[1]);
  const file = issue ? `src/m${n}.mjs` : (unit?.files[0] ?? "");
  if (luck < 0.03) return "I am not sure.";
  switch (task.role) {
    case "brief":
      if (unit)
        return `${unitText(n, file.slice("src".length, file.lastIndexOf("/")))}\ncovers: R1`;
      if (!issue) return briefText(part, shape);
      return `kind: change\n${unitText(n, "")}\nmust: ${demand}\nquote: ${demand}`;
    case "approval":
      return `approve: ${task.briefs.map((_, i) => letterOf(i)).join(" ")}`;
    case "tests":
      return `@@ ${unit?.tests[0]} new\n${fenced(testOf(n, file))}`;
    case "code": {
      const tests = issue ? `\n@@ test/m${n}.test.mjs new\n${fenced(testOf(n, file))}` : "";
      const code = longCodeOf(n, shape.lines, luck > 0.95 ? n + 1 : n);
      return `@@ ${file} new\n${fenced(code)}${tests}`;
    }
    case "examine": {
      const probe = probeOnce(
        prompt,
        `import { add${n} } from "./${file}";\nshow(() => add${n}(0));`,
      );
      if (!task.versions[0]?.diff.includes(`x + ${n + 1}`)) return `${probe}ANSWER as it is`;
      const edits = `@@ ${file} delete\n@@ ${file} new\n${fenced(longCodeOf(n, shape.lines))}`;
      return `${probe}ANSWER anew\nfault: It added one too many.\n${edits}`;
    }
    case "vote":
      return "ANSWER\napprove";
    default:
      return "ANSWER as it is";
  }
}

const unitText = (n: number, folder: string): string =>
  `unit: Module ${n}\ndoes: add${n}(x) returns x + ${n}.\nlines: 3\n` +
  `files: src${folder}/m${n}.mjs\ntests: test${folder}/m${n}.test.mjs`;

/** One first unit, then parts that need it or, on the third level, a binary tree of units. */
function briefText(part: string | null, { units, chain }: Shape): string {
  const [, from = 1, to = units, folder = ""] = /(\d+) to (\d+) in (\S+)/u.exec(part ?? "") ?? [];
  const [first, rest] = [Number(from), Number(to) - Number(from)];
  const leaves = Math.ceil(rest / unitsPerPart);
  const count = leaves <= 1 ? rest : part === null ? Math.ceil(Math.sqrt(leaves)) : leaves;
  const others = Array.from({ length: count }, (_, i) => {
    if (leaves <= 1) return `${unitText(first + 1 + i, folder)}\nafter: ${1 + Math.floor(i / 2)}`;
    const edge = (j: number): number => first + Math.floor((rest * j) / count);
    const own = `${folder}/p${i + 1}`;
    return (
      `part: Modules ${edge(i) + 1} to ${edge(i + 1)} in ${own}\ndoes: ${demand}\n` +
      `lines: ${3 * (edge(i + 1) - edge(i))}\nfiles: src${own}/\ntests: test${own}/\n` +
      `after: ${chain ? i + 1 : 1}`
    );
  });
  // The top brief's first requirement is its unit's; those of its parts follow.
  const covered = 1 + Number(/\d+/u.exec(folder)?.[0]);
  const need = part === null ? `must: ${demand}\nquote: ${demand}` : `covers: R${covered}`;
  const entries = [unitText(first, folder), ...others].map((one) => `${one}\n${need}`);
  return ["kind: change", ...entries].join("\n");
}

function textOf(files: ReadonlyMap<string, { content: unknown }>, path = ""): string | undefined {
  const content = files.get(path)?.content;
  return typeof content === "string" ? content : undefined;
}

/** Every run of the suite asks about every test, which would count as time of the engine. */
const readText = memoizeByText((text) => ({
  imports: /src\/[^"]+/u.exec(text)?.[0],
  tests: /add(\d+)/u.exec(text)?.[1],
  adds: /x \+ (\d+)/u.exec(text)?.[1],
  isControl: text.includes("quorum control"),
}));

/** What the module that a test or script imports adds; undefined where it does not exist. */
const addedBy = (tree: Tree, text: string): string | undefined =>
  readText(textOf(tree, readText(text).imports) ?? "").adds;

const testsIn = selectPaths((path) => path.startsWith("test/"));

/** Prints what a script would, or one result for every test in the tree. */
export function outcomeOf({ tree, command }: SandboxJob): SandboxOutcome {
  if (command.includes(".quorum-run")) {
    const script = textOf(tree, ".quorum-script") ?? "";
    const result = addedBy(tree, script) ?? "throws Error: Cannot find module";
    const output = `${rowMark}input "add(0)"\n${rowMark}result "${result}"\n${rowMark}end ""\n`;
    return { kind: "finished", code: 0, output, ms: 1 };
  }
  const results: (readonly [string, boolean])[] = [];
  for (const path of testsIn(tree)) {
    const content = textOf(tree, path) ?? "";
    const { tests: n, isControl } = readText(content);
    results.push([`add${n}`, addedBy(tree, content) === n]);
    if (isControl) results.push(["quorum control", false]);
  }
  const [all, failed] = [results.length, results.filter(([, passed]) => !passed).length];
  const output = [
    "TAP version 13",
    ...results.map(([name, passed], i) => `${passed ? "ok" : "not ok"} ${i + 1} - ${name}`),
    `1..${all}\n# tests ${all}\n# pass ${all - failed}\n# fail ${failed}`,
    "# cancelled 0\n# skipped 0\n# todo 0\n# duration_ms 1\n",
  ].join("\n");
  return { kind: "finished", code: failed > 0 ? 1 : 0, output, ms: 1 };
}
