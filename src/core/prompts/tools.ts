// An agent's tools and replies: how tools are offered, and how a reply is read as uses of tools, as
// an answer, or as requests.
import { z } from "zod";
import { readRequests } from "../context/requests.ts";
import type { SpoiledAnswer } from "../election/election.ts";
import { clipText } from "../text/clip.ts";
import { jsonIn } from "../text/json.ts";
import { openPrompts } from "../text/templates.ts";
import type { Prompt, Sample, ToolCall } from "./prompt.ts";

const prompts = openPrompts("src/core/prompts/tools.yaml");

/** Each tool takes one text, so that it is used alike with and without tool calls. */
const tools = {
  shell: { parameter: "command", description: "Runs a bash command in the repository." },
  edit: { parameter: "edits", description: "Applies edits in the form that starts with @@." },
  try: { parameter: "recipe", description: "Installs and runs by a recipe in YAML." },
  probe: { parameter: "script", description: "Runs a script on every version and compares them." },
  scene: { parameter: "script", description: "Uses the application in a browser." },
  mark: { parameter: "lines", description: "Notes wrong or doubtful results, one a line." },
  tasks: { parameter: "lines", description: "Takes what users will do, and shows the patch." },
  take: { parameter: "letter", description: "Switches your workspace to that version." },
  reuse: { parameter: "paths", description: "Applies your draft's changes of these files." },
  answer: { parameter: "answer", description: "Hands in your answer." },
} as const;

export type ToolName = keyof typeof tools;

/** The tools that an assignment brings itself. */
export const ownTools = ["try", "probe", "scene", "mark", "tasks", "take", "reuse"] as const;
export type OwnTool = (typeof ownTools)[number];

export const describeTools = (names: readonly ToolName[]): NonNullable<Prompt["tools"]> =>
  names.map((name) => {
    const { parameter, description } = tools[name];
    const properties = { [parameter]: { type: "string" } };
    return { name, description, parameters: { type: "object", properties, required: [parameter] } };
  });

/** What a prompt says about the tools. */
export function toolsText(names: readonly ToolName[], shellSeconds: number): string {
  const limits = prompts("shellLimits", { seconds: shellSeconds });
  if (names.includes("try")) return `${prompts("setupTools")} ${limits}`;
  const edits = names.includes("edit");
  return [
    prompts("shell"),
    limits,
    edits ? prompts("changesCount") : prompts("changesDiscarded"),
    // Whoever searches the code must not be told to save replies.
    ...(names.includes("mark") && !names.includes("tasks")
      ? []
      : [edits || names.includes("probe") ? prompts("fewReplies") : prompts("thrift")]),
    edits ? prompts("writtenShellOrEdit") : prompts("writtenShell"),
    ...(names.includes("probe") ? [prompts("probe")] : []),
    ...(names.includes("mark") ? [prompts("mark")] : []),
    ...(names.includes("tasks") ? [prompts("tasks")] : []),
    ...(names.includes("take") ? [prompts("take")] : []),
    ...(names.includes("reuse") ? [prompts("reuse")] : []),
  ].join(" ");
}

/** One use of a tool. */
export type ToolUse =
  | HandedAnswer
  | { readonly kind: "shell"; readonly command: string }
  | { readonly kind: "edit"; readonly text: string }
  | { readonly kind: OwnTool; readonly text: string }
  | { readonly kind: "requests"; readonly lines: readonly string[] }
  | { readonly kind: "invalid"; readonly problem: string };

/** The uses in their order; with tool calls, one for each call. Never throws. */
export function readUses(
  sample: AnsweredSample,
  offered: readonly ToolName[],
  outputTokensMax: number,
): readonly ToolUse[] | SpoiledAnswer {
  if (sample.kind === "answered" && sample.calls?.length) {
    return sample.calls.map((call) => readCall(call, offered));
  }
  const reply = readReply(sample, outputTokensMax);
  if (reply.kind === "spoiled") return reply;
  const uses = offered.length > 0 ? readWritten(sample.text, offered) : [];
  return uses.length > 0 ? uses : [reply];
}

function readCall({ name, arguments: json }: ToolCall, offered: readonly ToolName[]): ToolUse {
  const tool = offered.find((one) => one === name);
  if (!tool) return { kind: "invalid", problem: `The tools are: ${offered.join(", ")}.` };
  const { parameter } = tools[tool];
  const text = z.object({ [parameter]: z.string() }).safeParse(jsonIn(json)).data?.[parameter];
  if (text !== undefined) return useOf(tool, text.replaceAll("\r\n", "\n"));
  return { kind: "invalid", problem: `${tool} takes a JSON object with the text "${parameter}".` };
}

function useOf(tool: ToolName, text: string): ToolUse {
  switch (tool) {
    case "shell":
      return text.trim() === "" || text.includes("\0")
        ? { kind: "invalid", problem: "The command is empty, or holds a null byte." }
        : { kind: "shell", command: text };
    case "probe":
    case "scene":
      return text.trimStart().startsWith("```") ? readFenced(tool, text) : { kind: tool, text };
    case "answer": {
      const hasHead = /^\W*ANSWER\b/u.test(text);
      const hasMode = /^(?:as it is|anew)\b/u.test(text);
      return readAnswer(hasHead ? text : `ANSWER${hasMode ? " " : "\n"}${text}`);
    }
    default:
      return { kind: tool, text };
  }
}

const toolHeads = [
  /^[#*` ]{0,8}(SHELL|EDIT|TRY|PROBE|SCENE|MARK|TASKS|TAKE|REUSE)[:*` ]*$/u,
  /^(TAKE):? ([A-Z])$/u,
  /^(REUSE|MARK):? (\S.*)/u,
  /^[#*` ]{0,8}(ANSWER)\b/u,
];

/** Tools that are named on lines of their own, outside fences and edits. Empty if there is none. */
function readWritten(reply: string, offered: readonly ToolName[]): readonly ToolUse[] {
  const parts: { readonly tool: ToolName; readonly lines: string[] }[] = [];
  const preamble: string[] = [];
  let closer: RegExp | null = null;
  const rest = reply.split(/\r?\n/u);
  while (rest.length > 0) {
    const isScript = parts.at(-1)?.tool === "shell" || parts.at(-1)?.tool === "probe";
    const [line = "", ...document] = rest.splice(0, isScript ? countLinesOfFirst(rest) : 1);
    const [, name, argument] = toolHeads.map((one) => one.exec(line)).find(Boolean) ?? [];
    const tool = offered.find((one) => one === name?.toLowerCase());
    const isInside = closer !== null || parts.at(-1)?.tool === "answer";
    const first = tool === "answer" ? line : argument;
    if (tool && !isInside) parts.push({ tool, lines: first ? [first] : [] });
    else {
      (parts.at(-1)?.lines ?? preamble).push(line, ...document);
      if (closer === null) closer = closerOf(line);
      else if (closer.test(line)) closer = null;
    }
  }
  if (parts[0] === undefined || parts[0].tool === "answer") return [];
  if (offered.includes("edit") && preamble.some((line) => line.startsWith("@@ ")))
    parts.unshift({ tool: "edit", lines: preamble });
  return parts.map(({ tool, lines }) => {
    const text = lines.join("\n");
    return tool === "shell" ? readFenced(tool, text) : useOf(tool, text);
  });
}

const hereDocumentStart = /(?<!<)<<-? ?\\?(["']?)([a-z_][\w-]{0,80})\1(?![\w"'-])/iu;

/** The first line of a script takes with it the here-document that it opens, if that ends. */
function countLinesOfFirst(lines: readonly string[]): number {
  const word = hereDocumentStart.exec(lines[0] ?? "")?.[2];
  const last = word ? lines.findIndex((line) => line.trim() === word) : 0;
  return Math.max(0, last) + 1;
}

/** A script whose end is in doubt is refused, because a part of it must never run. */
function readFenced(tool: "shell" | "probe" | "scene", text: string): ToolUse {
  const [rest, lines] = [text.trim().split("\n"), [] as string[]];
  while (rest.length > 0) lines.push(rest.splice(0, countLinesOfFirst(rest)).join("\n"));
  const start = lines.findIndex((line) => /^`{3,}[^`]*$/u.test(line));
  const ticks = /^`+/u.exec(lines[start] ?? "")?.[0];
  if (!ticks) return tool === "shell" ? useOf(tool, text.trim()) : { kind: tool, text };
  const end = lines.findIndex((line, i) => i > start && line.startsWith(ticks));
  const isClear =
    lines[end]?.trimEnd() === ticks && !lines.slice(end + 1).some((one) => one.startsWith(ticks));
  if (!isClear) return { kind: "invalid", problem: prompts("unclearFence") };
  const script = lines.slice(start + 1, end).join("\n");
  return tool === "shell" ? useOf(tool, script) : { kind: tool, text: script };
}

function closerOf(line: string): RegExp | null {
  const ticks = /^`{3,}(?=[^`]*$)/u.exec(line)?.[0];
  if (ticks) return new RegExp(`^${ticks} *$`, "u");
  return /^<{7,} old/u.test(line) ? /^>{7,} new/u : null;
}

/** The result of a model call that did not fail. A failed call is made again and never read. */
export type AnsweredSample = Exclude<Sample, { readonly kind: "failed" }>;

export interface HandedAnswer {
  readonly kind: "answer";
  readonly body: string;
  /**
   * `as it is`: the earlier answer stands. `again`: it is tried once more. `anew`: earlier edits
   * are thrown away.
   */
  readonly mode: "as it is" | "again" | "anew" | null;
  /** The agent can answer again if this one is refused. */
  readonly hasAnotherTurn?: boolean;
}

type Reply =
  HandedAnswer | { readonly kind: "requests"; readonly lines: readonly string[] } | SpoiledAnswer;

/** A sample that does not count, because of a red flag or a failed `check`. */
export const spoilSample = (flag: string, cause: string): SpoiledAnswer => ({
  kind: "spoiled",
  flag,
  cause: clipText(cause.replace(/\s+/gu, " ").trim().replace(/\.$/u, ""), 400),
});

export const thinkingUsedUpText = (tokens: number): string =>
  `thinking used up the output limit of ${tokens} tokens`;

/** A reply without requests and without the line `ANSWER` is read as an answer whole. */
export function readReply(sample: AnsweredSample, outputTokensMax: number): Reply {
  if (sample.kind === "refused") return spoilSample("refusal", `the model refused: ${sample.text}`);
  if (sample.finish === "filter") return spoilSample("filter", "the provider withheld the reply");
  if (sample.thinkingCutAt !== undefined) {
    const advice = "raise limits.outputTokensMax or choose a model that thinks less";
    return spoilSample("truncation", `${thinkingUsedUpText(sample.thinkingCutAt)}; ${advice}`);
  }
  const limit = `the limit of ${outputTokensMax} tokens (limits.outputTokensMax)`;
  if (sample.finish === "length")
    return spoilSample("truncation", `the reply was cut off at ${limit}`);
  const text = sample.text.replaceAll("\r\n", "\n");
  if (text.trim() === "") return spoilSample("empty", "the reply was empty");
  if (text.length > outputTokensMax * 8) return spoilSample("length", `the reply exceeds ${limit}`);
  const lines = answerHead.test(text) || /^@@ /mu.test(text) ? [] : readRequests(text);
  return lines.length > 0 ? { kind: "requests", lines } : readAnswer(text);
}

const answerHead = /^[#*` ]{0,8}ANSWER\b[:*`, ]*(as it is|anew)?[.*`]*/mu;

/** What follows the line `ANSWER`, or else all of the text. */
function readAnswer(text: string): HandedAnswer {
  const head = answerHead.exec(text);
  if (!head) return { kind: "answer", body: text, mode: null };
  const mode = head[1] === "as it is" || head[1] === "anew" ? head[1] : null;
  const rest = text.slice(head.index + head[0].length).trim();
  if (/^as it is\.?$/iu.test(rest)) return { kind: "answer", body: "", mode: "as it is" };
  if (/^again[.*`]*$/iu.test(rest)) return { kind: "answer", body: "", mode: "again" };
  const wrapped = text.slice(0, head.index).split(/^```/mu).length % 2 === 0;
  return { kind: "answer", body: wrapped ? rest.replace(/```$/u, "") : rest, mode };
}

/** The text of the first complete fenced block; null where there is none. */
export const fencedIn = (text: string): string | null =>
  /^(`{3,})[^\n`]*\n([^]*?)\n\1 *$/mu.exec(text)?.[2] ?? null;
