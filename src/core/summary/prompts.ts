// What an author of code tells the maintainer: a summary, and the choices that the issue left open.
import type { Patch } from "../election/election.ts";
import { definedFields } from "../kernel.ts";
import { editStart } from "../prompts/limitations.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";

const prompts = openPrompts("src/core/summary/prompts.yaml");

type Account = Pick<Patch, "summary" | "choices" | "limitations" | "lifted" | "stated">;

const summaryCharsMax = 700;
const choiceCharsMax = 300;
const choicesMax = 5;

/** The instruction for each line, by its name. */
export const summaryFields = { summary: prompts("summary"), choice: prompts("choice") };

/** For the author of a later commit on a pull request that people have seen. */
export const followUpSummary = (isWritten: boolean): string =>
  isWritten ? prompts("correctedLaterSummary") : prompts("laterSummary");

/** For a solver. Its examiner and every voter read the line with the rest of its account. */
export const doubtsRule = prompts("doubts");

/** For an author in a repository whose release tools read its commits. */
export const breaksRule = prompts("breaks");

/** For a corrector, whose edit becomes a commit of its own. */
export const commitRule = prompts("commit");

/** For an author who continues a change that has an account already. */
export const keepAccountRule = prompts("keepAccount");

const field = /^[-*#` ]{0,4}([a-z][a-z ]{0,39})(?::\*\*|\*\*:|:)(.*)/iu;
const otherPart = /^\s*(?:$|```|[-*` ]{0,4}(?:COMMENT \d|wrong interface:))/iu;
const listItem = /^\s*(?:[-*]|\d+\.) +/u;
const nothing = /^\W*(?:none|nothing|n\/a)?\W*$/iu;

/**
 * Takes the lines `summary:`, `choice:` and those of other features out of an answer.
 * @returns only the fields that it states, and the answer without them.
 */
export function readAccount(
  body: string,
  names: readonly string[],
): { readonly account: Account; readonly rest: string } {
  const lines = body.split("\n");
  const firstEdit = lines.findIndex((line) => editStart.test(line));
  const head = firstEdit < 0 ? lines : lines.slice(0, firstEdit);
  const fields: { name: string; text: string }[] = [];
  const others: string[] = [];
  let open: (typeof fields)[number] | null = null;
  for (const line of head) {
    const [, label = "", text = ""] = field.exec(line) ?? [];
    const name = names.find((one) => [one, `${one}s`].includes(label.toLowerCase()));
    if (name !== undefined) {
      open = { name, text };
      fields.push(open);
    } else if (open === null || otherPart.test(line)) {
      // The text may begin a paragraph below its name.
      if (line.trim() !== "" || open?.text.trim() !== "") open = null;
      others.push(line);
    } else if (open.name === "choice" && listItem.test(line)) {
      open = { name: "choice", text: line.replace(listItem, "") };
      fields.push(open);
    } else open.text += ` ${line.trim()}`;
  }
  const textsOf = (name: string): readonly string[] =>
    fields.flatMap((one) => (one.name === name && !nothing.test(one.text) ? one.text.trim() : []));
  const summary = textsOf("summary").at(-1);
  const choices = [...new Set(textsOf("choice"))].slice(0, choicesMax);
  const stated = names
    .filter((name) => !Object.hasOwn(summaryFields, name))
    .flatMap((name) => {
      const text = name === "doubts" ? textsOf(name).join(" ") : textsOf(name).at(-1);
      return text
        ? [[name, clipText(text, name === "doubts" ? 3000 : summaryCharsMax)] as const]
        : [];
    });
  const account = {
    ...(stated.length > 0 && { stated: Object.fromEntries(stated) }),
    ...(summary !== undefined && { summary: clipText(summary, summaryCharsMax) }),
    ...(fields.some(({ name }) => name === "choice") && {
      choices: choices.map((one) => clipText(one, choiceCharsMax)),
    }),
  };
  return { account, rest: [...others, ...lines.slice(head.length)].join("\n") };
}

/** The fields of an account, from a version or a winner. */
export const accountOf = ({ summary, choices, limitations, lifted, stated }: Account): Account =>
  definedFields({ summary, choices, limitations, lifted, stated });

/** An account as its author wrote it; empty where there is none. */
export const accountText = ({
  summary,
  choices = [],
  limitations = [],
  stated = {},
}: Account): string =>
  [
    ...(summary ? [`summary: ${summary}`] : []),
    ...choices.map((one) => `choice: ${one}`),
    ...limitations.map((one) => `limitation: ${one}`),
    ...Object.entries(stated).flatMap(([name, text]) =>
      name === "overview" ? [] : `${name}: ${text}`,
    ),
  ].join("\n");
