// What the scripted model does: each agent reads files for as many steps as a hosted model would,
// and then answers rightly.
import type { ToolCall } from "../../src/core/prompts/prompt.ts";
import type { SandboxJob, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { codeOf, demand, outcomeOf, testOf } from "../scale/program.ts";

/** One solver's conversation. */
export interface Workload {
  readonly steps: number;
  /** What each step reads and writes. */
  readonly readTokens: number;
  readonly outputTokens: number;
}

/** Sized like the public figures in README.md. */
export const workloads = {
  medium: { steps: 31, readTokens: 2900, outputTokens: 800 },
  high: { steps: 37, readTokens: 3700, outputTokens: 1600 },
  long: { steps: 108, readTokens: 1400, outputTokens: 470 },
} as const satisfies Record<string, Workload>;

export const charsPerToken = 3.6;

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\``;

/** Long enough to need a vote. */
const code =
  codeOf(1) + Array.from({ length: 50 }, (_, i) => `export const c${i} = ${i};\n`).join("");

const solver = {
  share: 1,
  answer:
    `@@ src/m1.mjs new\n${fenced(code)}\n` +
    `@@ test/m1.test.mjs new\n${fenced(testOf(1, "src/m1.mjs"))}`,
};
const examiner = { words: "You are the examiner", share: 1.1, answer: "as it is" };

/** `share` is of a solver's steps. */
const otherRoles = [
  examiner,
  { words: "You are a voter", share: 0.6, answer: "approve" },
  { words: "\\napprove:", share: 0, answer: "approve: A" },
  {
    words: "\\nkind: change",
    share: 0.35,
    answer:
      "kind: change\nunit: Module 1\ndoes: add1(x) returns x + 1.\nlines: 400\n" +
      `files: src/m1.mjs\ntests: test/m1.test.mjs\nmust: ${demand}\nquote: ${demand}`,
  },
];

/** The step is read from the last call's id, because a long conversation loses its start. */
export function nextCall(parts: readonly string[], workload: Workload): ToolCall {
  const role = otherRoles.find(({ words }) => parts[0]?.includes(words)) ?? solver;
  const ids = [
    ...parts
      .slice(-3)
      .join()
      .matchAll(/"step_(\d+)"/gu),
  ];
  const step = Number(ids.at(-1)?.[1] ?? 0) + 1;
  const call = (name: string, given: object): ToolCall => ({
    id: `step_${step}`,
    name,
    arguments: JSON.stringify(given),
  });
  const warnings = parts.filter((part) => part.includes("budget is nearly used up")).length;
  if (step >= role.share * workload.steps || warnings >= 3)
    return call("answer", { answer: role.answer });
  if (role === examiner && step === 1)
    return call("probe", { script: 'import { add1 } from "./src/m1.mjs";\nshow(() => add1(0));' });
  return call("shell", { command: `cat source-${step}` });
}

export function outcomeOfJob(job: SandboxJob, { readTokens }: Workload): SandboxOutcome {
  if (!job.command.includes("cat source-")) return outcomeOf(job);
  const output = "".padEnd(readTokens * charsPerToken, "const total = sumOf(items) + shipping;\n");
  return { kind: "finished", code: 0, output, ms: 1 };
}
