// What an issue chooses by a line (`Base: release/1.x`) or a label (`base:release/1.x`), and which
// lines may not mean a branch.
import { no, ok, type Result } from "../kernel.ts";
import { isTypo } from "../text/nearest.ts";
import { visibleBlocks } from "../text/sanitize.ts";

export interface IssueChoice {
  /** As it was written: not yet a branch or a project. */
  readonly value: string;
  readonly by: "line" | "label" | "option";
  /** The whole label, if it is one. */
  readonly label?: string;
}

/** A line such as `Base: 10` may be about anything. Only its value can show that it chooses. */
type Filter = (value: string) => boolean;

export interface BaseChoice {
  readonly by: IssueChoice["by"] | "settings" | "default";
  /** GitHub closes an issue only for a merge into the default branch. */
  readonly isDefault: boolean;
  /** The run was to start by itself, but nobody with write access is known to have chosen. */
  readonly needsApproval?: true;
  /** The value of a line that was taken to be about something else. */
  readonly ignored?: string;
}

export interface ChoosingIssue {
  readonly body: string;
  readonly labels?: readonly string[];
}

/** The words before the colon, as patterns. A sentence may begin with a `short` one. */
const keys = {
  base: { short: "base", long: "(?:base|target)[ -]branch" },
  project: { short: "project", long: "project[ -]name" },
} as const;

export type ChoiceSubject = keyof typeof keys;

/** What issue forms put into a field that was left empty. */
const nothing = /^(?:no response|none|n\/a|-*)$/iu;

/** Null if the issue chooses nothing. `error` holds two choices that contradict each other. */
export function choiceIn(
  subject: ChoiceSubject,
  { body, labels = [] }: ChoosingIssue,
  chooses: Filter = () => true,
): Result<IssueChoice | null, readonly [IssueChoice, IssueChoice]> {
  const labelled = labels.flatMap((label): IssueChoice[] => {
    const value = new RegExp(`^${subject}\\s*:\\s*(\\S.*)$`, "iu").exec(label.trim())?.[1];
    return value === undefined ? [] : [{ value, by: "label", label }];
  });
  const written = valuesIn(subject, body)
    .filter(({ value, isClear }) => isClear || chooses(value))
    .map(({ value }): IssueChoice => ({ value, by: "line" }));
  const [first, ...rest] = [...written, ...labelled];
  if (first === undefined) return ok(null);
  // Branches differ by letter case; the names of projects do not.
  const key = ({ value }: IssueChoice): string =>
    subject === "base" ? value : value.toLowerCase();
  const other = rest.find((one) => key(one) !== key(first));
  return other ? no([first, other]) : ok(first);
}

/** The values of the lines that may choose a base branch, or be about something else. */
export const doubtfulBases = ({ body }: ChoosingIssue): readonly string[] =>
  valuesIn("base", body).flatMap(({ value, isClear }) => (isClear ? [] : value));

interface WrittenValue {
  readonly value: string;
  /** The line has the long key, and a name instead of a sentence. */
  readonly isClear: boolean;
}

function valuesIn(subject: ChoiceSubject, body: string): readonly WrittenValue[] {
  const { short, long } = keys[subject];
  const pattern = new RegExp(
    String.raw`^(#{1,6} |[-*+] )?[*_]{0,3}(?:(${long})|${short})[*_]{0,3} ?(:?)[*_]{0,3}(.*)$`,
    "iu",
  );
  const lines = proseLines(body);
  return lines.flatMap((line, i) => {
    const [found, marker = "", isLong, colon, rest = ""] = pattern.exec(line) ?? [];
    if (found === undefined) return [];
    if (rest !== "") return colon ? valueOf(rest.trim(), isLong !== undefined) : [];
    const isHeading = marker.startsWith("#") || colon !== "" || line.startsWith("**");
    const below = lines[i + 1] ?? "";
    if (!isHeading || below.startsWith("#")) return [];
    return valueOf(below, isLong !== undefined);
  });
}

/** The lines in the author's own words. Code, HTML and a quote each become one empty line. */
export const proseLines = (body: string): readonly string[] =>
  visibleBlocks(body).flatMap(({ kind, text }) => {
    const lines = text.split("\n").map((line) => line.replace(/\s+/gu, " ").trim());
    if (lines.join("") === "") return [];
    if (kind !== "prose") return [""];
    // A quote goes on to the end of its paragraph.
    const quote = lines.findIndex((line) => /^(?:[-*+] )?>/u.test(line));
    return quote < 0 ? lines : [...lines.slice(0, quote), ""];
  });

/** The first word, unless it only begins a sentence. */
function valueOf(text: string, isLong: boolean): readonly WrittenValue[] {
  const bare = (word: string): string =>
    word.replace(/^[*_`"']+|[*_`"'.,;]+$/gu, "").replaceAll("\\_", "_");
  const [word = "", next] = text.slice(0, 300).split(" ");
  if (nothing.test(bare(text.slice(0, 300)))) return [];
  const isName = next === undefined || next.startsWith("(") || /[`/]/u.test(word);
  return isName || isLong ? [{ value: bare(word), isClear: isName && isLong }] : [];
}

/** Whether a name is this branch's, or may be a mistake for it. */
export function resemblesBranch(name: string, branch: string): boolean {
  const [one, other] = [name.toLowerCase(), branch.toLowerCase()];
  const isPart = other.startsWith(one) || other.endsWith(`/${one}`);
  return (
    one.split("/")[0] === other.split("/")[0] ||
    one.endsWith(`/${other}`) ||
    (one.length > 2 && (isPart || isTypo(one, other)))
  );
}
