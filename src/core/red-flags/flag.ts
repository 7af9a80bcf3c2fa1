// What a red flag is: a reason why a sample does not count, or why a winner needs a second look.
// Also finds the line that raised a flag.
import type { Moves } from "../patch/apply.ts";
import { compareLines, linesOf, replacedLine } from "../patch/diff.ts";
import type { ParsedText, Syntax } from "../patch/syntax-port.ts";
import { clipText } from "../text/clip.ts";
import { redactShapes } from "../text/redact.ts";
import { lineAt, type Change, type Path, type Tree } from "../tree.ts";

/** A change, with what its author was asked to do. */
export interface ProposedChange {
  readonly role: "code" | "tests";
  readonly before: Tree;
  /** The tree without any part of the answer; `before` may have its other half. */
  readonly base?: Tree;
  readonly changes: readonly Change[];
  readonly moves?: Moves;
  readonly syntax: Syntax;
  /** The unit's description. */
  readonly task: string;
  /** The text of the issue and the brief. Values that appear there may appear in code too. */
  readonly words: string;
  /** The issue alone, where `words` also has what a model wrote. */
  readonly issue?: string;
  /** Names, or parts of names, of existing tests that test authors may rewrite or remove. */
  readonly outdated: readonly string[];
  /** The most changed lines that a unit is planned to have. */
  readonly patchLinesMax: number;
  /** Files that this run created and that the unit is planned to change. */
  readonly unreleased?: readonly string[];
  /** The folder of the run's project, if it has one. */
  readonly folder?: string | undefined;
  /** The files and folders that the brief names, and the protected files that authors need. */
  readonly planned?: readonly string[];
  /** Its author solves a whole issue, so the brief need not name a build file. */
  readonly choosesBuildFiles?: boolean;
  readonly testCommand?: string | null;
  /** A generator made all of these changes, in a fresh sandbox. */
  readonly isRegenerated?: boolean;
  /** Each of these changes equals a file of an installed package, so only its place is judged. */
  readonly isCopied?: boolean;
  /** Files that a generator changes, and that are left as they are. */
  readonly stale?: readonly string[];
  readonly provers?: readonly ProofRules[];
  readonly switches: Switches;
}

/** Each finds what would make a prover accept anything but a proof of the frozen statement. */
export type ProofRules = Readonly<
  Record<"newEscape" | "frozenChange", (before: Tree, after: Tree, path: Path) => string | null>
>;

/** One changed file as the rules see it. */
export interface FileReading extends ProposedChange {
  readonly after: Tree;
  readonly path: Path;
  /** "" where the file is absent or no text. */
  readonly oldText: string;
  readonly newText: string;
  /** Null where the file is absent or no grammar fits. */
  readonly oldParsed: ParsedText | null;
  readonly newParsed: ParsedText | null;
  /** The parser gave up on a file that was already long or unparsable, so both trees are null. */
  readonly unparsed: boolean;
  /** It is neither generated nor built, vendored or minified. */
  readonly isHandwritten: boolean;
  /** The changed files between which code can have moved, including this one. */
  readonly siblings: readonly FileReading[];
  /** All changed files. A rule that reads them keeps its result, or it would do so for each one. */
  readonly all: readonly FileReading[];
}

export interface RedFlag {
  readonly id: string;
  readonly severity: Severity;
  /** The most lenient setting allowed. Without it, settings can only make the flag stricter. */
  readonly minimum?: Switch;
  /** When it is raised, for the documentation. */
  readonly rule: string;
  /** What a person is told when it was raised. */
  readonly explain: string;
  /** What the author can do instead. With it, a flag that needs a review is told to the author. */
  readonly fix?: string;
  /**
   * How the file breaks the rule, or null. A bare sentence is about the whole file. Absent for
   * flags that the answer itself raises.
   */
  readonly raised?: (reading: FileReading) => FlagFinding | string | null;
}

/** A piece of the new code, an offset in the new or the old text, or no single file. */
type Place =
  | { readonly code: string }
  | { readonly offset: number }
  | { readonly oldOffset: number }
  | { readonly isWholeChange: true };

/** What a rule found, as a sentence, and where. */
export type FlagFinding = Place & {
  readonly said: string;
  /** Replaces the flag's default, where this case is known to be milder. */
  readonly severity?: Severity;
  /** The line's text must not be repeated anywhere. */
  readonly isSecret?: true;
};

export interface FlaggedLine {
  readonly id: string;
  readonly path: string;
  /** From 1; absent where the flag is about the file as a whole. */
  readonly line?: number;
  /** Empty where it may hold a secret. */
  readonly text: string;
  /** It is a line of the file before the change. */
  readonly isOld?: true;
  /** The line that it replaces, or that replaces it if it is old. */
  readonly counterpart?: string;
}

export interface RaisedFlag {
  readonly id: string;
  readonly severity: Severity;
  /** At most 300 characters; may quote the answer. */
  readonly detail: string;
  /** One for each file that raised the flag. */
  readonly lines: readonly FlaggedLine[];
  /** What was found in each of these files, by its path: uncut, and without advice. */
  readonly sentences: ReadonlyMap<string, string>;
}

/**
 * `spoil`: the sample does not count. `gate`: the winner cannot merge before it is dealt with.
 * `person`: a person must approve. `warn`: it counts and is shown. From strict to lenient; a gate
 * opens by an approving review too, so the two are equally strict.
 */
export const severities = ["spoil", "gate", "person", "warn"] as const;

type Severity = (typeof severities)[number];

export type Switch = Severity | "off";

/** What a repository sets, by the id of the flag. */
export type Switches = Readonly<Record<string, Switch | undefined>>;

// Flags that the answer itself raises, before there is a tree to look at.

const spoilingFlag = (id: string, rule: string, explain: string): RedFlag => ({
  id,
  severity: "spoil",
  rule,
  explain,
});

export const answerFlags: readonly RedFlag[] = [
  spoilingFlag(
    "refusal",
    "the model refused",
    "The model refused to answer; another answer was drawn.",
  ),
  spoilingFlag(
    "filter",
    "the provider withheld the answer",
    "The provider's filter withheld the answer; another one was drawn.",
  ),
  spoilingFlag(
    "truncation",
    "the answer was cut off by its token limit",
    "The answer was cut off; another one was drawn. If it happens often, split the unit.",
  ),
  spoilingFlag("empty", "the answer holds only white space", "The answer was empty."),
  spoilingFlag(
    "format",
    "the answer is not in the form that the prompt gives, or its edits do not apply",
    "The answer did not keep to the form; another one was drawn.",
  ),
  spoilingFlag(
    "declined",
    "the answer says that the task cannot be done",
    "The model said that the task cannot be done. If it happens often, change the plan.",
  ),
  spoilingFlag(
    "length",
    "the answer exceeds its token limit",
    "The answer was too long; another one was drawn.",
  ),
];

// Finds the line of a changed file that raised a red flag.

const textCharsMax = 200;
const linesMax = 20;
/** No flag looks for secrets in removed lines, so one that hints at any is not shown. */
const mayHoldSecret =
  /key|secret|token|pass(?!ed|es|$)|pwd|credential|auth|:\/\/\S*@|[\w+/=-]{32}/iu;

/** The numbers, from 1, of the lines that the change adds or edits. */
export function writtenLines(oldText: string, newText: string): ReadonlySet<number> {
  const plain = (text: string) => linesOf(text).map((line) => line.trimEnd());
  const rows = compareLines(plain(oldText), plain(newText)).filter(({ sign }) => sign !== "-");
  return new Set(rows.flatMap(({ sign }, i) => (sign === "+" ? i + 1 : [])));
}

/** Null where the flag is about no single file. */
export function flaggedLine(
  id: string,
  raised: FlagFinding | string,
  reading: FileReading,
): FlaggedLine | null {
  const { path, oldText, newText } = reading;
  if (typeof raised === "string") return { id, path, text: "" };
  if ("isWholeChange" in raised) return null;
  const isOld = "oldOffset" in raised;
  const line =
    "code" in raised
      ? lineWith(raised.code, reading)
      : lineAt(isOld ? oldText : newText, isOld ? raised.oldOffset : raised.offset);
  if (line === null) return { id, path, text: "" };
  const [own, other] = isOld ? [oldText, newText] : [newText, oldText];
  const shown = (source = ""): string =>
    raised.isSecret ? "" : clipText(redactShapes(source.trim()), textCharsMax);
  const [text, counterpart] = [
    shown(linesOf(own)[line - 1]),
    shown(replacedLine(other, own, line)),
  ];
  const isPair = counterpart !== "" && counterpart !== text && !mayHoldSecret.test(counterpart);
  return { id, path, line, text, ...(isOld && { isOld }), ...(isPair && { counterpart }) };
}

/** The first place of some code, however it is spaced, that includes a line which was written. */
function lineWith(code: string, { oldText, newText }: FileReading): number | null {
  const bare = (text: string): string => text.replace(/[ \t\r\n]+/gu, "");
  const lines = linesOf(newText).map(bare);
  const [whole, written] = [lines.join(""), writtenLines(oldText, newText)];
  let end = 0;
  const ends = lines.map(({ length }) => (end += length));
  const numberAt = (offset: number): number => ends.findIndex((one) => one > offset) + 1;
  // Rules that read code without its strings have put `""` in their place.
  const [exact, start = ""] = [bare(code), ...bare(code).split('""')];
  const wanted = whole.includes(exact) ? exact : start;
  if (wanted === "") return null;
  const isWritten = (n: number, offset: number): boolean =>
    written.has(n) || ((ends[n - 1] ?? Infinity) < offset && isWritten(n + 1, offset));
  const first = whole.indexOf(wanted);
  for (let at = first; at >= 0;) {
    const line = numberAt(at);
    if (isWritten(line, at + Math.min(wanted.length, textCharsMax))) return line;
    at = whole.indexOf(wanted, ends[line - 1]);
  }
  // An edit elsewhere can raise a flag on old code, as a new `return` does on what follows it.
  return first < 0 ? null : numberAt(first);
}

/** `path:line`, and whether that is a line of the file before the change. */
export const placeText = ({ path, line, isOld }: FlaggedLine): string =>
  line === undefined ? path : `${path}:${line}${isOld ? " (before the change)" : ""}`;

/** The lines of one flag for an agent, each below the flag's own sentence. */
export const linesText = (id: string, lines: readonly FlaggedLine[] = []): string =>
  lines
    .filter((one) => one.id === id)
    .map((one) => `\n  ${placeText(one)}${one.text && `: ${one.text}`}`)
    .join("");

/** The field `flagged` of a patch, a winner or manual commits, which is absent without a line. */
export function flaggedField(...lists: readonly (readonly FlaggedLine[] | undefined)[]) {
  const all = lists.flatMap((list) => list ?? []);
  const unique = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];
  const flagged = [...Map.groupBy(unique, ({ id }) => id).values()].flatMap((same) =>
    same.slice(0, linesMax),
  );
  return flagged.length === 0 ? {} : { flagged };
}

/** A finding at a piece of code, if there is one. */
export const atCode = (code: string | null | undefined, say: (code: string) => string) =>
  typeof code === "string" ? { said: say(code), code } : null;

/** A sentence about a whole file, placed at the first line that the change writes or removes. */
export function atFirstChange(said: string, { oldText, newText }: FileReading): FlagFinding {
  const rows = compareLines(linesOf(oldText), linesOf(newText));
  const added = rows.find(({ sign, text }) => sign === "+" && text.trim() !== "");
  if (added) return { said, code: added.text };
  const first = rows.findIndex(({ sign }) => sign !== " ");
  const above = rows.slice(0, Math.max(0, first)).map(({ text }) => text);
  return { said, oldOffset: above.join("").length };
}
