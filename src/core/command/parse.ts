// Reads the commands out of a comment. Each is a whole line of its author's own; a guess at what
// was meant is only ever a hint.
import { nearest } from "../text/nearest.ts";
import type { Command } from "./command.ts";
import { linesOf } from "./lines.ts";
import { commandOf, commands } from "./table.ts";
import { explains, withoutCourtesy } from "./wording.ts";
import { isTypo } from "../text/nearest.ts";

export type Parsed =
  | { readonly kind: "unknown"; readonly word: string; readonly near: string | null }
  | { readonly kind: "unclear"; readonly command: Command; readonly problem: string }
  | { readonly kind: "command"; readonly command: Command; readonly args: string };

const argsMax = 500;
const commandsMax = 10;

/**
 * The commands in the order in which they were written: lines of the form `/quorum verb args` or
 * `@quorum verb args`, in any letter case. Linear in the comment's length; total.
 * @param comment as the webhook carried it, of any length.
 * @param app the name of the app, whose mention also counts.
 */
export function parseCommands(comment: string, app = "quorum"): readonly Parsed[] {
  const found: { readonly parsed: Parsed; readonly below: string[] }[] = [];
  for (const { text, isOwn } of linesOf(comment)) {
    const parsed = isOwn && /^ *[/\\@]/.test(text) ? parseLine(text.trim(), app) : null;
    if (parsed === null) found.at(-1)?.below.push(text);
    else if (found.push({ parsed, below: [] }) > commandsMax) break;
  }
  return found.map(({ parsed, below }, nth): Parsed => {
    if (parsed.kind !== "command") return parsed;
    const { command } = parsed;
    const problem = `a comment may have at most ${commandsMax} commands`;
    if (nth === commandsMax) return { kind: "unclear", command, problem };
    if (!command.multiline) return parsed;
    const all = [parsed.args, ...below].join("\n");
    return { ...parsed, args: all.replace(/(?![\n\t])\p{Cc}/gu, "").trim() };
  });
}

/** The first command of a comment; `none` if it is addressed to somebody else. */
export const parseCommand = (comment: string, app?: string): Parsed | { readonly kind: "none" } =>
  parseCommands(comment, app)[0] ?? { kind: "none" };

export const startsRunIn = (comment: string, app?: string): boolean =>
  parseCommands(comment, app).some(
    (one) => one.kind === "command" && one.command.effect(one.args, nobody).kind === "start",
  );

/** Whether a text in a review has a command other than `fix`, and so asks nothing of agents. */
export const hasOrders = (text: string, app?: string): boolean =>
  parseCommands(text, app).some((one) => one.kind !== "unknown" && one.command.verb !== "fix");

/** For finding out what a command would do. */
const nobody = { at: 0, by: { id: 0, login: "" } };

function parseLine(line: string, app: string): Parsed | null {
  const [word, rest] = firstWord(line);
  const call = word.toLowerCase().replace(/[,:]$/, "");
  const isMention = ["quorum", app.toLowerCase()].some((name) =>
    [`@${name}`, `@${name}[bot]`].includes(call),
  );
  if (call !== "/quorum" && !isMention) return mistypedCall(line);
  const [written, args] = firstWord(rest.replace(/^please[ \t]+/i, "") || "help");
  const verb = written.toLowerCase().replace(/[.,:;!?…]{1,5}$/, "");
  const command = commandOf(verb);
  if (command !== null) return withArguments(command, { written, args, isMention });
  if (!isMention)
    return { kind: "unknown", word: written.slice(0, 40), near: nearest(verb, verbs) };
  // People also just talk to an account.
  const near = isShort(args) ? verbs.find((one) => verb.length > 3 && isTypo(verb, one)) : null;
  return near ? { kind: "unknown", word: written, near } : null;
}

const verbs = commands.map((one) => one.verb);

function firstWord(text: string): readonly [word: string, rest: string] {
  const [word = ""] = text.split(/[ \t]/, 1);
  return [word, text.slice(word.length).trim()];
}

const isShort = (args: string): boolean => args.split(/[ \t]+/, 3).length < 3;

interface Written {
  /** The verb with its punctuation. */
  readonly written: string;
  readonly args: string;
  readonly isMention: boolean;
}

function withArguments(command: Command, { written, args, isMention }: Written): Parsed | null {
  const given = command.multiline ? args : args.replace(/\p{Cc}/gu, " ").slice(0, argsMax);
  const bare = withoutCourtesy(given);
  const fits = (one: string): boolean => command.effect(one, nobody).kind !== "misused";
  const readings = bare === "" ? [bare, given] : [given, bare, bare.toLowerCase()];
  // A long answer may start on the next line.
  const fitting = readings.find(fits) ?? (command.multiline && given === "" ? given : null);
  const isSentence = !written.endsWith(":") && explains(command.verb, given);
  if (fitting === null) {
    const isProse = isSentence || (isMention && !isShort(bare));
    return isProse ? null : { kind: "command", command, args: given };
  }
  if (isSentence) {
    const problem =
      "the line reads like a sentence about the command. If it is not, put a colon after " +
      `\`${command.verb}\``;
    return { kind: "unclear", command, problem };
  }
  const isQuestion = written.endsWith("?") || (fitting !== given && given.endsWith("?"));
  return isQuestion && command.needs !== "triage"
    ? { kind: "unclear", command, problem: "it ends with a question mark" }
    : { kind: "command", command, args: fitting };
}

/** Such as `/qourum stop`, `/quorum-stop` and `/ quorum stop`, but no path. */
function mistypedCall(line: string): Parsed | null {
  const start = line.slice(0, 60).toLowerCase();
  const [, word = "", name = "quorum", verb = ""] =
    /^([/\\] ?([a-z]{5,7}))[ \t]+([a-z]+)(?![^ \t.!])/.exec(start) ?? [];
  if (commandOf(verb) !== null && (name === "quorum" || isTypo(name, "quorum"))) {
    return { kind: "unknown", word, near: verb };
  }
  const [joined = "", near = ""] = /^\/quorum[-_:.]?([a-z]+)(?![^ \t.!])/.exec(start) ?? [];
  return commandOf(near) === null ? null : { kind: "unknown", word: joined, near };
}
