// A scripted model that builds a tiny library from its specification, issue by issue.
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { fenced, swap } from "../../engine/agents/workplace.ts";

export const rules = [
  "twice(x) MUST double x.",
  "half(x) MUST round down.",
  "third(x) MUST divide by 3.",
];
const names = ["twice", "half", "third"];

export const document = rules.map((rule, i) => `# ${names[i]}\n\n${rule}\n`).join("\n");

const plan = names
  .map(
    (name, i) => `part: Add ${name}\ndoes: Tell @ann.\nsections: ${i + 1}\n${i ? "after: 1" : ""}`,
  )
  .join("\n");

const briefOf = (name: string, quote: string): string =>
  `kind: change\n${name === "twice" ? "starter: javascript halver\n" : ""}unit: Add ${name}
does: It.\nfiles: src/index.js\ntests: test/${name}.test.js\nmust: It works.\nquote: ${quote}`;

const testOf = (file: string, title: string, check: string): string =>
  `@@ test/${file}.test.js new\n` +
  fenced(`import { equal } from "node:assert";
import * as program from "../src/index.js";
import { it } from "node:test";
it("${title}", () => equal(program.${check}));`);

const inIndex = (text: string, old: string) => swap(text, old, "src/index.js");

const solutions: Record<string, string> = {
  "Add twice":
    inIndex("export const twice = (x) => 2 * x;", "export {};") +
    testOf("twice", "doubles (spec 1a)", "twice(2), 4"),
  "Add half":
    inIndex("export const half = (x) => x / 2;\nexport const twice", "export const twice") +
    testOf("half", "halves (spec 2a)", "half(4), 2"),
  "Add conformance tests": testOf("conformance", "rounds down (spec 2a)", "half(5), 2"),
};

/** Its solver first tries to change a rule. */
function readmeReply(role: string, turn: number): string {
  if (role === "brief")
    return `unit: Describe it\ndoes: It.\nfiles: README.md\ntests: none
must: It tells.\nquote: Write the README`;
  if (role === "vote") return "approve";
  if (role !== "code" || turn > 1) return "ANSWER as it is";
  return turn === 0
    ? swap("MAY double", "MUST double", "README.md")
    : `ANSWER\n@@ README.md append\n${fenced("# Use\n\nCall it.")}`;
}

export function reply({ about: { task, part }, turns = [], user, system }: Prompt): string {
  const n = names.findIndex((name) => part === `Add ${name}`);
  if (task.role === "reading")
    return rules.map((one, i) => `section: ${i + 1}\nmust: ${one}\nquote: ${one}`).join("\n");
  if (task.role === "approval") return "demand: all => A:R1\napprove: A";
  if (task.role === "brief" && system.startsWith("You lead the team")) return plan;
  if (part === "Write the README") return readmeReply(task.role, turns.length);
  if (task.role === "brief") return briefOf(names[n] ?? "", rules[n] ?? "");
  if (task.role === "vote") return "approve";
  if (task.role !== "code") return "ANSWER as it is";
  if (!user.includes("<your draft"))
    return turns[0] ? "ANSWER as it is" : (solutions[part ?? ""] ?? "");
  if (!turns[0]) return "REUSE test/conformance.test.js";
  return turns[1] ? `ANSWER\n${inIndex("Math.floor(x / 2)", "x / 2")}` : "ANSWER\nsummary: Tests.";
}
