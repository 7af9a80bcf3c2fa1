// What the scripted model does: each agent reads files for as many steps as a hosted model would,
// and then answers rightly.
import type { ToolCall } from "../../src/core/prompts/prompt.ts";
import type { SandboxJob, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { codeOf, demand, outcomeOf, testOf } from "../scale/program.ts";
import type { Reply, Request } from "./protocols.ts";

/** One solver's conversation. */
export interface Workload {
  readonly steps: number;
  /** What each step reads and writes. */
  readonly readTokens: number;
  readonly outputTokens: number;
  /** Issue, instructions, code and patch are as long as those of a real feature of 500 lines. */
  readonly isFeature?: boolean;
}

/** Sized like the public figures in README.md. */
export const workloads = {
  medium: { steps: 31, readTokens: 2900, outputTokens: 800 },
  high: { steps: 37, readTokens: 3700, outputTokens: 1600 },
  long: { steps: 108, readTokens: 1400, outputTokens: 470 },
} as const satisfies Record<string, Workload>;

export const charsPerToken = 3.6;

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\``;

const linesOf = (count: number, lineOf: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => `${lineOf(i)}\n`).join("");

const constantsOf = (count: number, name: string): string =>
  linesOf(count, (i) => `export const ${name}${i} = "the words of label ${i} on a page";`);

/** Of about 2,400, 2,000 and 19,000 characters, the means of recorded requests. */
export const featureTexts = {
  issue: linesOf(
    30,
    (i) => `Label ${i} of the page shows the sum that add1 gives, beside what add0 gives there.`,
  ),
  instructions: linesOf(
    25,
    (i) => `- Rule ${i}: a module of this repository exports its labels as named constants.`,
  ),
  code: codeOf(0) + constantsOf(330, "oldLabel"),
};

/** Even the small patch is long enough to need a vote. */
function solverOf({ isFeature }: Workload) {
  const more = isFeature
    ? constantsOf(490, "label")
    : linesOf(50, (i) => `export const c${i} = ${i};`);
  const answer =
    `@@ src/m1.mjs new\n${fenced(codeOf(1) + more)}\n` +
    `@@ test/m1.test.mjs new\n${fenced(testOf(1, "src/m1.mjs"))}`;
  return { share: 1, answer };
}

const examiner = { words: "You are the examiner", share: 1.1, answer: "as it is" };

/** `share` is of a solver's steps. */
const otherRoles = [
  examiner,
  { words: "You are a voter", share: 0.6, answer: "approve" },
  {
    words: "You are the editor. The patch",
    share: 0,
    answer:
      "commit: Add the first labels\nwhy: The page needs them.\nlines: 1-250\n" +
      "commit: Add the other labels\nwhy: The page needs these too.\nlines: 251-500",
  },
  {
    words: "You are the editor. Write",
    share: 0,
    answer: "<overview>\nThe new module adds one to a number.\n</overview>",
  },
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
export function nextReply({ system, messages, hasTools }: Request, workload: Workload): Reply {
  // Over the Chat API, the system text is the first message.
  const opening = system + messages[0];
  const role = otherRoles.find(({ words }) => opening.includes(words)) ?? solverOf(workload);
  if (!hasTools) return `ANSWER\n${role.answer}`;
  const ids = [
    ...messages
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
  const warnings = messages.filter((one) => one.includes("budget is nearly used up")).length;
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
