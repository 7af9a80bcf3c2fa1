// Limitations: what the issue itself or the environment keeps a change from doing.
import { clipText } from "../text/clip.ts";
import { distinctSentences, wordsOf } from "../text/sentences.ts";
import { openPrompts } from "../text/templates.ts";
import type { AgentQuestion } from "./question.ts";

const prompts = openPrompts("src/core/prompts/limitations.yaml");

export const limitationNotes = {
  state: prompts("state"),
  lift: prompts("lift"),
};

/** @param mayLift the agent continues a change that can have limitations already. */
export const withLimitationNotes = (asked: AgentQuestion, mayLift: boolean): AgentQuestion => ({
  ...asked,
  formNotes: [
    ...(asked.formNotes ?? []),
    limitationNotes.state,
    ...(mayLift ? [limitationNotes.lift] : []),
  ],
});

const field = /^[-*#` ]{0,6}(limitations?|lifted)(?::\*\*|\*\*:|:)(.*)/iu;
const listItem = /^ *[-*] +(?![a-z]+:)(.*)/u;
/** No field is read after it, because the text of a file may hold anything. */
export const editStart = /^[ \t]*(?:(?:#+ |\*\*|`)?@@\s|<{7})/mu;
const [charsMax, limitationsMax] = [400, 20];

export const isLimitationLine = (line: string): boolean => field.test(line);

/**
 * Takes the lines `limitation:` and `lifted:` out of an answer, up to its first edit.
 * @returns the limitations that hold afterwards, and the answer without those lines.
 */
export function readLimitations(
  body: string,
  earlier: readonly string[] = [],
  max = limitationsMax,
) {
  const end = editStart.exec(body)?.index ?? body.length;
  const [stated, lifted]: [string[], string[]] = [[], []];
  let list: string[] | null = null;
  const others = body
    .slice(0, end)
    .split("\n")
    .map((line) => {
      const [, name, text = list && listItem.exec(line)?.[1]] = field.exec(line) ?? [];
      if (name) list = name.toLowerCase() === "lifted" ? lifted : stated;
      else if (!text) list = null;
      if (text && !/^(?:none|nothing|n a)?$/u.test(wordsOf(text)))
        list?.push(clipText(text.trim(), charsMax));
      return list ? "" : line;
    });
  const kept = earlier.filter(
    (one) => !lifted.some((text) => wordsOf(one).startsWith(wordsOf(text))),
  );
  return {
    limitations: distinctSentences([...kept, ...stated]).slice(0, max),
    rest: others.join("\n") + body.slice(end),
  };
}
