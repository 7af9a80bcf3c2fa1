// The question for the reader of a message, how its answer is read, and demands as agents get them.
import type { AgentQuestion, Section } from "../prompts/question.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import { wishes, type MessageWords, type Reading } from "./model/message.ts";

const prompts = openPrompts("src/core/messages/prompts.yaml");

type ReadWords = MessageWords & { readonly reading?: Reading };

export const quotedText = ({ quoted = [] }: MessageWords): string =>
  quoted.map(({ by, text }) => `From ${by}:\n${text.replace(/^/gmu, "> ")}`).join("\n\n");

export const readerQuestion = (words: MessageWords, known: readonly Section[]): AgentQuestion => ({
  task: prompts("task"),
  angle: originText(words),
  sections: [...known, ["what the comment points at", quotedText(words)], ["comment", words.text]],
  form: prompts("form"),
});

function originText({ source, isAddressed }: MessageWords): string {
  if (source === "issueEdit") return prompts("issueEdit");
  if (source === "approval") return prompts("approval");
  const addressee = isAddressed ? prompts("addressed") : prompts("unaddressed");
  if (source === "review") return `${addressee} ${prompts("review")}`;
  return source === "commentEdit" ? `${addressee} ${prompts("commentEdit")}` : addressee;
}

const fieldHead = /^[-* ]{0,4}(change|reword|replan|choose|wish|reply)\*{0,2}:\*{0,2}/imu;
const nothing = /^[`*]*(?:nothing|none|n\/a|-)[.`*]*$/iu;

/** Null for an answer that is not in the form. */
export function parseReading(body: string): Reading | null {
  const [before = "", ...parts] = body.split(fieldHead).map((part) => part.trim());
  if (!nothing.test(before) && (before !== "" || parts.length === 0)) return null;
  const field = (name: string): string =>
    parts
      .filter(
        (text, i) => i % 2 === 1 && parts[i - 1]?.toLowerCase() === name && !nothing.test(text),
      )
      .join("\n");
  const [reply, choice] = [field("reply"), field("choose").replace(/^`([^`]*)`$/u, "$1")];
  const named: readonly string[] =
    field("wish")
      .toLowerCase()
      .match(/(?<=^\W*|, | and )\w+/gmu) ?? [];
  // Only one is carried out, so a stop comes before a retry, and both before the others.
  const [wish, ...otherWishes] = new Set(
    (["stop", "retry", ...wishes] as const).filter((one) => named.includes(one)),
  );
  if (field("wish") && !wish) return null;
  const says = ["replan", "change", "reword"].map(field).join(" ").trim();
  const of = field("replan") ? "plan" : field("reword") ? "wording" : "code";
  return {
    ...(reply && { reply: clipText(reply, 2000) }),
    ...(says && { demand: { of, says: clipText(says, 600) } }),
    ...(choice && { choice: clipText(choice, 4000) }),
    ...(wish && { wish }),
    ...(otherWishes[0] && { otherWishes }),
  };
}

/**
 * The person's own words, and what "yes, do that" refers to. A summary of other people's words is
 * left out, because it would give them a maintainer's authority.
 */
export function demandText({ text, source, quoted, reading }: ReadWords): string {
  const own = source === "issueEdit" ? prompts("editedIssue", { diff: text }) : text;
  const says = quoted?.length ? "" : reading?.demand?.says;
  return says ? `${own}\n${prompts("understood", { says })}` : own;
}

export const decidedText = (words: ReadWords, by: string): string =>
  prompts("demand", { by, text: demandText(words) });
