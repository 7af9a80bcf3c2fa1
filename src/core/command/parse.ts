// Reads the commands out of a comment. Each is a whole line in its author's own words, and a guess
// at what was meant is only ever a hint.
import { mayHoldAnswers } from "../open-points/model.ts";
import { isTypo } from "../text/nearest.ts";
import { commandOf, commands, type Command } from "./table.ts";

export type ParsedCommand =
  | { readonly kind: "unknown"; readonly word: string; readonly near: string | null }
  | { readonly kind: "unclear"; readonly command: Command; readonly problem: string }
  | { readonly kind: "command"; readonly command: Command; readonly args: string };

const argsMax = 500;
const commandsMax = 10;

/**
 * The commands in the order in which they were written: lines of the form `/quorum verb args`, in
 * any letter case. Linear in the comment's length; total.
 * @param comment as the webhook carried it, of any length.
 * @param app the name of the app, whose mention also counts.
 */
export const parseCommands = (comment: string, app?: string): readonly ParsedCommand[] =>
  parseComment(comment, app).commands;

/** What a run waits for, which decides the lines that can be read in two ways. */
export interface Awaited {
  /** Whether "/quorum reject old names" is that command, and no request for a change. */
  takes(command: Command, args: string): boolean;
  /** Whether `approve` may be about something else than a plan, such as packages. */
  readonly isOtherApproval: boolean;
}

/**
 * The same, and as `rest` all the text that belongs to no command. `qualifiesApproval`: some of
 * that stood on the line of `approve`, and may set a condition.
 */
export function parseComment(comment: string, app?: string, awaited?: Awaited) {
  let qualifiesApproval = false;
  const found: { readonly parsed: ParsedCommand; readonly below: string[] }[] = [];
  const rest: string[] = [];
  const written = linesOf(comment);
  // Splitting is slow for a comment of very many lines.
  const lines = / and approve/iu.test(comment) ? written.flatMap(splitAfterBudgets) : written;
  const isAlone = lines.filter(({ text }) => text.trim() !== "").length === 1;
  for (const { text, isOwn } of lines) {
    // A name on a line of its own only says whom the other lines are for.
    const isName = !isAlone && /^(?:@\S+|\/quorum[,:]?)$/i.test(text.trim());
    const mayOrder = isOwn && /^ *[/\\@]/.test(text) && !isName;
    const [order, addition] =
      mayOrder && awaited?.isOtherApproval === false ? splitApproval(text) : [text];
    const parsed = mayOrder ? parseLine(order.trim(), app, awaited) : null;
    const last = found.at(-1);
    if (parsed === null)
      (last && takesLine(last.parsed, text, last.below.at(-1)) ? last.below : rest).push(text);
    else if (found.push({ parsed, below: [] }) > commandsMax) break;
    else if (addition) rest.push(addition);
    qualifiesApproval ||= addition !== undefined;
  }
  const all = found.map(({ parsed, below }, nth): ParsedCommand => {
    if (parsed.kind !== "command") return parsed;
    const { command } = parsed;
    const problem = `a comment may have at most ${commandsMax} commands`;
    if (nth === commandsMax) return { kind: "unclear", command, problem };
    if (!command.multiline && !command.takesLine) return parsed;
    const args = [parsed.args, ...below].join("\n");
    return { ...parsed, args: args.replace(/(?![\n\t])\p{Cc}/gu, "").trim() };
  });
  return { commands: joinAnswers(all), rest: rest.join("\n").trim(), qualifiesApproval };
}

/** `/quorum budget 12 and approve` is two commands. A plan may need a raise of two limits. */
function splitAfterBudgets(line: Line): readonly Line[] {
  const chain = /^ *(\/quorum budget .{1,40}?) and (?:(budget .{1,40}?) and )?(approve\b.*)/iu;
  const [, first, ...more] = (line.isOwn && chain.exec(line.text)) || [];
  if (!first) return [line];
  return [first, ...more.flatMap((one) => (one ? `/quorum ${one}` : []))].map((text) => ({
    ...line,
    text,
  }));
}

/** Answers to several decisions are one command, so that one correction carries them all out. */
function joinAnswers(all: readonly ParsedCommand[]): readonly ParsedCommand[] {
  const answers = all
    .filter((one) => one.kind === "command")
    .filter(({ command, args }) => command.verb === "choose" && /^#?\d/u.test(args));
  const [first, ...more] = answers;
  if (!first || more.length === 0) return all;
  const joined = { ...first, args: answers.map(({ args }) => args).join("\n") };
  return all.flatMap((one) => (one === first ? joined : more.some((it) => it === one) ? [] : one));
}

/** The command and the person's own words, where both share a line. A question is only words. */
function splitApproval(line: string): readonly [order: string, addition?: string] {
  const [, order, words] = /^(\/quorum approve)[,;.]? (\D.*)$/iu.exec(line.trim()) ?? [];
  if (!order || !words || explainsCommand("approve", words)) return [line];
  if (!withoutCourtesy(words).includes(" ") || mayHoldAnswers(words)) return [line];
  return words.includes("?") ? [""] : [order, words];
}

function takesLine(parsed: ParsedCommand, line: string, above?: string): boolean {
  if (parsed.kind !== "command") return false;
  const { command, args } = parsed;
  return command.takesLine?.(line, args, above ?? args) ?? command.multiline === true;
}

/** A vote is a run too. */
export const startsRunIn = (comment: string, app?: string): boolean =>
  parseCommands(comment, app).some(
    (one) =>
      one.kind === "command" &&
      ["start", "vote"].includes(one.command.effect(one.args, nobody).kind),
  );

/** A stand-in sender, with which a command's effect can be worked out without carrying it out. */
const nobody = { at: 0, by: { id: 0, login: "" } };

function parseLine(line: string, app?: string, awaited?: Awaited): ParsedCommand | null {
  const [word, rest] = firstWord(line);
  const call = word.toLowerCase().replace(/[,:]$/, "");
  const isMention = app !== undefined && call.replace(/\[bot\]$/u, "") === `@${app.toLowerCase()}`;
  // That account is a stranger's. Whoever opens a line with it means Quorum, and gets a hint.
  if (call === "@quorum" && !isMention && withoutCourtesy(rest) !== "")
    return { kind: "unknown", word: call, near: null };
  if (call !== "/quorum" && !isMention) return parseMistypedCall(line);
  const [written, args] = firstWord(rest.replace(/^please[ \t]+/i, "") || "help");
  const verb = written.toLowerCase().replace(/[.,:;!?…]{1,5}$/, "");
  const command = commandOf(verb);
  if (command !== null) return withArguments(command, { written, args, isMention }, awaited);
  // People also call Quorum just to talk, so only a near miss of a verb gets a hint.
  const near = !/\p{L}{2}/u.test(withoutCourtesy(args))
    ? verbs.find((one) => (verb.length > 3 || !isMention) && isTypo(verb, one))
    : null;
  // One word, alone or with an id, as in "/quorum cancel", is meant as a command.
  const isVerb = /^\/quorum +[a-z-]+(?: [#ur]\d+)?$/iu.test(line);
  return near || isVerb
    ? { kind: "unknown", word: written.slice(0, 40), near: near ?? null }
    : null;
}

const verbs = commands.map((one) => one.verb);

function firstWord(text: string): readonly [word: string, rest: string] {
  const [word = ""] = text.split(/[ \t]/, 1);
  return [word, text.slice(word.length).trim()];
}

/** Such a line is a faulty command, and no request: it stops, or has an id or just one word. */
const commandLike =
  /^(?:stop\W+ |budget\W|contract \w+:|(?!why)\S+ \S+$|\S+ (?:units? )?[#ur]?\d)/iu;

interface WrittenCommand {
  /** The verb with its punctuation. */
  readonly written: string;
  readonly args: string;
  readonly isMention: boolean;
}

function withArguments(
  command: Command,
  { written, args, isMention }: WrittenCommand,
  awaited?: Awaited,
): ParsedCommand | null {
  const given =
    command.multiline || command.takesLine ? args : args.replace(/\p{Cc}/gu, " ").slice(0, argsMax);
  const bare = withoutCourtesy(given);
  const fits = (one: string): boolean => command.effect(one, nobody).kind !== "misused";
  const readings = bare === "" ? [bare, given] : [given, bare, bare.toLowerCase()];
  // A long answer may start on the next line.
  const fitting = readings.find(fits) ?? (command.multiline && given === "" ? given : null);
  const isSentence = !written.endsWith(":") && explainsCommand(command.verb, given);
  if (fitting === null) {
    const isFaulty = given.length > argsMax || commandLike.test(`${written} ${bare}`);
    const isProse = isSentence || ((isMention || !isFaulty) && /\p{L}{2}/u.test(bare));
    return isProse ? null : { kind: "command", command, args: given };
  }
  // As in "/quorum reject negative numbers" and "/quorum choose a better name".
  const hasObject = /^(?:reject|choose)$/iu.test(written) && /^[a-z]+ [a-z`]/u.test(bare);
  if (hasObject && !(awaited?.takes(command, fitting) ?? !isMention)) return null;
  if (isMention && isSentence) return null;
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
function parseMistypedCall(line: string): ParsedCommand | null {
  const start = line.slice(0, 60).toLowerCase();
  const [, word = "", name = "quorum", verb = ""] =
    /^([/\\] ?([a-z]{5,7}))[ \t]+([a-z]+)(?![^ \t.!])/.exec(start) ?? [];
  if (commandOf(verb) !== null && (name === "quorum" || isTypo(name, "quorum"))) {
    return { kind: "unknown", word, near: verb };
  }
  const [joined = "", near = ""] = /^\/quorum[-_:.]?([a-z]+)(?![^ \t.!])/.exec(start) ?? [];
  return commandOf(near) === null ? null : { kind: "unknown", word: joined, near };
}

// The lines that a comment's author wrote as their own words, as opposed to quotes, code, hidden
// text and the mail below a reply by email. Linear in the comment's length.

interface Line {
  /** Without invisible characters, and with plain spaces for all others. */
  readonly text: string;
  /** It does not begin in a quote, in code or in hidden text. */
  readonly isOwn: boolean;
  readonly isQuote: boolean;
}

interface OpenMarkup {
  /** The backticks or tildes that opened a code block. */
  fence: string | null;
  isComment: boolean;
  /** How many HTML elements that quote or hide text are open. */
  elements: number;
}

/**
 * Where the Markdown is unclear, a line does not count as the author's own. The lines end at a
 * signature or an unquoted mail.
 */
export function linesOf(comment: string): readonly Line[] {
  const texts = comment
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Zs}/gu, " ")
    .split(/\r\n?|[\n\u2028\u2029]/u);
  const open: OpenMarkup = { fence: null, isComment: false, elements: 0 };
  const lines: Line[] = [];
  for (let at = 0; at < texts.length; at += 1) {
    const text = texts[at] ?? "";
    const isPlain = open.fence === null && !open.isComment && open.elements === 0;
    const mail = isPlain && text !== "" ? mailAt(texts, at) : null;
    if (mail === "unquoted") break;
    if (mail === "wrapped") at += 1;
    if (mail !== null) continue;
    const isQuote = /^ {0,3}>/.test(text);
    lines.push({
      text,
      isQuote: isPlain && isQuote,
      isOwn: isPlain && !isQuote && !/^(?: {4}| {0,3}\t)/.test(text),
    });
    if (text !== "" && (!isPlain || !isQuote)) trackMarkup(open, text);
  }
  return lines;
}

function trackMarkup(open: OpenMarkup, text: string): void {
  if (open.fence !== null) {
    const marks = /^ {0,3}(`+|~+)$/.exec(text.trimEnd())?.[1];
    if (marks?.startsWith(open.fence)) open.fence = null;
    return;
  }
  // Also after the marker of a list item, and for a code span that starts on a line of its own.
  const fence = /^ {0,3}(?:(?:[-*+]|\d{1,9}[.)]) {1,4})?(`{3,}(?=[^`]*$)|~{3,}|`+$)/.exec(text);
  if (fence && !open.isComment) {
    open.fence = fence[1] ?? null;
    return;
  }
  const markup = open.isComment ? text : text.replace(/`[^`]*`/g, "");
  for (const [tag] of markup.matchAll(tags)) {
    if (open.isComment || tag === "-->") open.isComment &&= tag !== "-->";
    else if (tag === "<!--") open.isComment = true;
    else open.elements = Math.max(0, open.elements + (tag.startsWith("</") ? -1 : 1));
  }
}

const tags = /<!--|-->|<\/?(?:details|pre|blockquote|code|script|style|textarea)(?![\w-])/gi;

const wrote = "wrote|schrieb|a écrit|escribió|ha scritto|escreveu|schreef";
const attribution = new RegExp(`^(?=.*:$)(?:On|Am|Le|El|Il|Em|Op) .* (?:${wrote})`);
const separator = /^(?:-- |-{2,} ?(?:Original|Forwarded) Message ?-{2,}|Sent from my \w+)$/i;
const header = /^\*{0,2}(?:From|Von|De|Van|Da) ?:/;
const nextHeader = /^\*{0,2}(?:Sent|Date|To|Gesendet|Datum|Envoyé|Enviado|Verzonden|Inviato)\b/;
const mailLineMax = 300;

/**
 * Whether a mail starts at this line. Below a quoted one, its sender may write more. `wrapped`: it
 * is quoted, and its attribution takes two lines.
 */
function mailAt(texts: readonly string[], at: number): "quoted" | "wrapped" | "unquoted" | null {
  const [text = "", next = "", ...rest] = texts
    .slice(at, at + 5)
    .map((one) => one.slice(0, mailLineMax));
  if (separator.test(text) || (header.test(text) && nextHeader.test(next))) return "unquoted";
  const isWhole = attribution.test(text.trim());
  // Mail programs wrap a long one.
  if (!isWhole && !attribution.test(`${text} ${next}`.trim())) return null;
  const first = (isWhole ? [next, ...rest] : rest).find((one) => one.trim() !== "");
  if (!first?.trimStart().startsWith(">")) return "unquoted";
  return isWhole ? "quoted" : "wrapped";
}

// How people word a command: with courtesies, or only to explain it.

const courtesy = /^(?:now|please|pls|thanks|thx|thank|you)?[\p{P}\p{S}\p{M}]*$/iu;
const friendlyEmoji = /^:(?:\+1|thumbsup|rocket|tada|pray|heart|smile|shipit):$/u;

/** The arguments without the thanks, emoji and punctuation at their end. */
function withoutCourtesy(args: string): string {
  const words = args.split(/[ \t]+/);
  const kept = words.slice(
    0,
    words.findLastIndex((word) => !courtesy.test(word) && !friendlyEmoji.test(word)) + 1,
  );
  return kept.join(" ").replace(/[.,:;!?…]{1,5}$/, "");
}

const predicate = new RegExp(
  "^(?:is (?:the|a|how|what|for|used)|can be used|does (?:that|this|the same)|will|would|" +
    "lets|allows|means|makes (?:it|quorum|the bot)|tells|answers|stops|resumes|starts|shows) ",
  "i",
);

/** Whether a text begins by explaining a command to somebody. */
export function isAboutCommand(text: string): boolean {
  const [, verb = "", args = ""] = /^\/quorum ([a-z]+) (.*)/u.exec(text) ?? [];
  return verb !== "why" && commandOf(verb) !== null && explainsCommand(verb, args);
}

/** Whether the command is the subject of the words after it, as in "/quorum stop stops the run". */
const explainsCommand = (verb: string, args: string): boolean =>
  predicate.test(args) || args.toLowerCase().startsWith(`${verb}s `);
