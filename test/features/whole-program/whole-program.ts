// A tiny program with a specification and faults of each kind, and what agents reply about it.
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { fenced, swap } from "../../engine/agents/workplace.ts";

const header =
  'import assert from "node:assert/strict";\nimport { describe, test } from "node:test";\n';
const imports = `${header}import { round } from "../src/index.mjs";\n`;
const create = (path: string, text: string): string => `@@ ${path} new\n${fenced(text)}`;

export const rule = "Halves MUST be rounded away from zero.";
export const baseFiles = {
  "spec.md": `# Rounding\n\n${rule}\n`,
  "test/setup.test.mjs": `${header}test("runs", () => assert.ok(process.version));\n`,
};

const dead = "export function spare(x) {\n  return x + 1;\n}\n";
const code =
  create("src/index.mjs", 'export { round } from "./round.mjs";\nexport * from "./name.mjs";') +
  create("src/round.mjs", "export function round(x) {\n  return Math.round(x);\n}") +
  create("src/name.mjs", 'export function banner() {\n  return "a long banner";\n}') +
  create("src/spare.mjs", dead);

const table = `${imports}describe("conformance_1", () => { for (const [title, x, result] of [
  ["positive half (spec 1a)", 2.5, 3],
  ["negative half", -2.5, -3],
  ["small fraction", 0.1, 1],
]) test(title, () => assert.equal(round(x), result)); });`;

/** With a second document, the first author writes a helper, and the second has a wrong case. */
export const zeroRule = "Zero MUST stay zero.";
const helper = create(
  "test/rounds.mjs",
  `${imports}export const rounds = (title, x, result) =>
  test(title, () => assert.equal(round(x), result));`,
);
const zeros = `import { rounds } from "./rounds.mjs";
rounds("zero (spec d2.1a)", 0, 0);
rounds("small fraction of zero", 0.1, 1);`;

const setup = 'import { round, banner } from "./src/index.mjs";';
const readme = (result: number): string =>
  `@@ README.md new\n\`\`\`\`\n${fenced(`${setup}\nround(1.5); // => ${result}`)}\`\`\`\``;

const refactoring = (files: string): string =>
  `unit: Move round to numbers.mjs\ndoes: Rename the file.\nlines: 2\nfiles: ${files}\n`;
const plan = [
  refactoring("src/round.mjs, src/numbers.mjs"),
  "unit: Shorten round\nfiles: src/numbers.mjs",
  "unit: Round texts\nfiles: src/numbers.mjs",
].join("\n");
const moved =
  "@@ src/round.mjs move to src/numbers.mjs\n" +
  swap("round(x = NaN)", "round(x)", "src/numbers.mjs") +
  swap("./numbers.mjs", "./round.mjs", "src/index.mjs");

/** The move is right once the tests follow it. The others drop an export or change results. */
function refactor({ about: { unit }, user, turns = [] }: Prompt): string {
  if (unit?.title === "Round texts") {
    if (turns.length === 0) return swap("", 'export * from "./name.mjs";', "src/index.mjs");
    const zero = 'typeof x === "string" ? 0 : Math.sign(x)';
    return `ANSWER anew\n${swap(zero, "Math.sign(x)", "src/numbers.mjs")}`;
  }
  if (unit?.title === "Shorten round")
    return `ANSWER anew\n${swap("", "Math.sign(x) * ", "src/numbers.mjs")}`;
  // Where there are conformance helpers, its first reply takes their path.
  const early = user.includes("zero.md") ? [helper] : [];
  return [...early, moved][turns.length] ?? swap("numbers.mjs", "round.mjs", "test/round.test.mjs");
}

function conformance({ about: { task }, user, turns = [] }: Prompt): string {
  if (task.role === "brief") return turns.length === 0 ? refactoring("test/setup.mjs") : plan;
  if (task.role === "script") return fenced(`${setup}\nshow("chars", () => banner().length);`);
  if (task.role === "review") {
    const wrong = `test: ${task.findings.length} - it is no half`;
    return task.round === 0 ? `code: 1 - src/round.mjs: rounds up\n${wrong}` : wrong;
  }
  if (task.role === "amend") return swap("0.1, 0", "0.1, 1", task.suite.edits[0]?.path);
  const file = user.match(/test\/conformance_\w+\.test\.mjs/gu)?.at(-1) ?? "";
  if (task.round > 0) return create(file, zeros);
  if (turns.length === 0) return "READ src/round.mjs\nREAD spec.md";
  return (user.includes("d2.1") ? helper : "") + create(file, table);
}

export function replyTo(prompt: Prompt): string {
  const { task, unit } = prompt.about;
  const isFirst = (prompt.turns ?? []).length === 0;
  const duty = unit?.duty?.kind;
  if (task.role === "reading") {
    const ids = prompt.user.includes(zeroRule) ? ["d1.1", "d2.1"] : ["1"];
    const rules = [rule, zeroRule].map((one) => `summary: A rule.\nmust: ${one}\nquote: ${one}`);
    return ids.map((id, i) => `section: ${id}\n${rules[i]}`).join("\n");
  }
  if (duty === "conformance") return conformance(prompt);
  if (task.role === "examine") {
    const probe = `PROBE\n${fenced(`${setup}\nshow(() => round("2.4"));`)}`;
    return `${isFirst && duty !== "readme" ? probe : ""}ANSWER as it is`;
  }
  if (task.role === "vote") return "approve";
  if (task.role === "tests") {
    if (!isFirst) return "ANSWER as it is";
    return (
      create(
        "test/round.test.mjs",
        `${imports.replace("index", "round")}test("up", () => assert.equal(round(1.6), 2));`,
      ) +
      create("test/support.mjs", 'export * as program from "../src/index.mjs";') +
      create("test/inner.mjs", 'export * as secret from "../src/round.mjs";')
    );
  }
  switch (duty) {
    case "readme":
      return readme(isFirst ? 1 : 2);
    case "fix": {
      const fixed = isFirst ? "Math.round(x + 0)" : "Math.sign(x) * Math.round(Math.abs(x))";
      return `ANSWER anew\n${swap(fixed)}`;
    }
    case "refactoring":
      return refactor(prompt);
    case "cleanup":
      return "@@ src/spare.mjs delete";
    case "threshold":
      return swap("short", "a long banner", "src/name.mjs");
    case undefined:
      return code;
  }
}
