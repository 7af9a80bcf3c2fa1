// The prompt for code from a small model: a few lines, no look-ups, and plain code as the answer.
import type { Requirement } from "../../core/brief/brief.ts";
import { fencedIn } from "../../core/prompts/tools.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";

const prompts = openPrompts("src/features/short-prompts/prompts.yaml");

interface ShortQuestion {
  /** The declarations that are to change. */
  readonly code: string;
  /** The file's extension, which tells the language. */
  readonly extension: string;
  readonly wanted: string;
}

const endings = [
  "Keep it short.",
  "Mind the edge cases.",
  "Keep it simple.",
  "Follow the description exactly.",
] as const;

export const shortForm = prompts("form");

/** The first two messages. Small models repeat tags and examples of a form, so it has neither. */
export function shortOpening({ code, extension, wanted }: ShortQuestion, variant: number) {
  const longest = (code.match(/`+/gu) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = "`".repeat(longest + 1);
  const ending = endings[variant % endings.length] ?? "";
  const block = `${fence}${extension}\n${code.trimEnd()}\n${fence}`;
  return {
    system: prompts("system", { shortForm }),
    user: prompts("user", { block, wanted, ending }),
  };
}

/** What a unit does, with the examples of what must hold. */
export function shortWanted(does: string, requirements: readonly Pick<Requirement, "example">[]) {
  const examples = requirements.flatMap(({ example }) =>
    example?.expected ? [`${example.call} gives ${clipText(example.expected, 200)}`] : [],
  );
  return examples.length === 0 ? does : `${does} For example, ${examples.join("; ")}.`;
}

/** The first fenced block of a reply, or all of it. */
export const codeIn = (reply: string): string => fencedIn(reply) ?? reply;
