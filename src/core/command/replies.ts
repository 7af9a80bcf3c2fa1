// Replies to commands. They quote at most one sanitized word of the comment.
import { seeUpgradeStep } from "../text/upgrade-step.ts";
import { commandOf, commands, type AccessLevel, type Command } from "./table.ts";

/** A word made harmless inside backticks: no mention, no markup, at most 40 characters. */
export const quoteWord = (word: string): string =>
  `\`${word.replace(/[^A-Za-z0-9_.:/-]/g, "?").slice(0, 40)}\``;

/** @param verb the command to explain; null or an unknown one lists them all. */
export function helpReply(verb: string | null): string {
  const one = verb === null ? null : commandOf(verb);
  if (one !== null) return `${helpLine(one)}\n\nIt needs at least ${one.needs} access.`;
  const lead = verb === null ? "" : `There is no command ${quoteWord(verb)}. `;
  return [
    `${lead}Write each command on a line of its own, on the issue or on a pull request of its run:`,
    "",
    ...commands.map((each) => `- ${helpLine(each)}`),
  ].join("\n");
}

export const pingReply = (login: string, level: AccessLevel): string =>
  `Quorum is running and receives comments here. ${quoteWord(login)} has ${level} access, which ` +
  (level === "triage" ? "allows no command that changes a run." : "allows every command.");

export const skippedReply = ({ verb }: Command): string =>
  `\`/quorum ${verb}\` was not carried out, because a command before it failed.`;

export function unknownReply(word: string, near: string | null): string {
  if (word === "@quorum")
    return `Nothing was done. Write \`/quorum\` in place of that mention; ${seeUpgradeStep(word)}.`;
  const hint = near === null ? "" : ` Did you mean \`/quorum ${near}\`?`;
  const quoted = quoteWord(word);
  return `There is no command ${quoted}, so nothing was done.${hint} See \`/quorum help\`.`;
}

export function misusedReply(command: Command, problem: string, instead?: string): string {
  const lead = `\`/quorum ${command.verb}\` was not carried out: ${problem}.`;
  return `${lead} ${instead ?? `Write \`/quorum ${command.usage}\`.`}`;
}

export function notPermittedReply(command: Command): string {
  return (
    `\`/quorum ${command.verb}\` was not carried out: it needs at least ${command.needs} access ` +
    "to this repository. Ask someone with that access to run it."
  );
}

const helpLine = (command: Command): string => `\`/quorum ${command.usage}\`: ${command.help}`;
