// How a scripted examiner runs a probe, in the same reply as its first answer.
import type { Prompt } from "../src/core/prompts/prompt.ts";

export const probeText = (script: string): string =>
  `PROBE\n\`\`\`\`\n${script.trimEnd()}\n\`\`\`\`\n`;

/** Empty where the agent has sent a probe already, or cannot run one. */
export function probeOnce({ turns = [], tools = [] }: Prompt, script: string): string {
  const hasRun = turns.some(({ reply }) => reply.startsWith("PROBE"));
  const canRun = script !== "" && tools.some(({ name }) => name === "probe");
  return canRun && !hasRun ? probeText(script) : "";
}
