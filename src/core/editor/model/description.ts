// The editor's description, which cites numbered facts. Quorum checks it by those numbers.
import type { Ranking } from "../../decisions/model/ranking.ts";
import { callsHelper, explainsItself, isEscaped } from "../../comparison/pasteable-calls.ts";
import type { LeftOutPicture } from "../../comparison/scene.ts";
import type { Sha } from "../../kernel.ts";
import { clipText } from "../../text/clip.ts";

/** A call's results as Quorum has seen them. New code has none from before. */
interface Results {
  readonly before?: string;
  readonly after: string;
}

/**
 * A `change`, a `limit` and the `example` must be told, and a `task` or a `call` may be.
 * A `rare` fault or an `old` bug is an aside, which Quorum prints folded.
 */
export interface Fact {
  readonly kind: "change" | "limit" | "example" | "task" | "rare" | "old" | "call";
  /** Stays the same when other facts come and go. */
  readonly key: string;
  readonly says: string;
  /** `setup` defines the helpers that the input uses. */
  readonly call?: Results & { readonly input: string; readonly setup: readonly string[] };
}

/** A call beside Quorum's results. One that needs helpers stands in the editor's words. */
export interface ResultRow extends Results {
  readonly label: string;
}

export interface Text {
  /** Markdown, and tables between it. None where the editor gave no description. */
  readonly parts: readonly (string | readonly ResultRow[])[];
  /** The keys of the facts that it tells. Quorum lists the others. */
  readonly told: readonly string[];
  /** The keys of the asides that matter to this change. Absent where the editor did not choose. */
  readonly kept?: readonly string[];
  /** The keys of facts that have one cause. The first of each group stands for the others. */
  readonly same?: readonly (readonly string[])[];
  /** Present once a correction has made the plan's title false. */
  readonly title?: string;
}

/** Journals store it. */
export interface Description extends Text {
  /** The digest of the work that it is about. */
  readonly work: string;
  /** The editor could not rewrite it: the text is about this commit, or an unknown earlier one. */
  readonly writtenFor?: Sha | null;
  /** The bug in Quorum for which the editor wrote nothing. */
  readonly bug?: string;
  /** Always of this work, even where the text is older. */
  readonly pictures?: Pictures;
  readonly ranking?: Ranking;
}

/** The numbers of facts count from 1. */
export type Flaws = ReturnType<typeof readDescription>["flaws"];

const [charsMax, rowsMax] = [4000, 12];
const citation = /(`+).*?\1| ?\[(F\d+(?:[, ]+F\d+)*)\]/gu;
const rowLine = /^[-* ]{0,4}row F(\d+)\**:\** *(.+)/iu;
const listLine = /^[-*` ]{0,4}(covered|same|keep):[*` []*(?:F\d|none|$)/iu;
const bold = /(`+).*?\1|\*\*([^*]+)\*\*/gu;

const isAside = (fact?: Fact): boolean => fact?.kind === "rare" || fact?.kind === "old";

const numbersIn = (text: string): readonly number[] =>
  [...text.matchAll(/F(\d+)/gu)].map(([, number]) => Number(number));

/** Each line, and whether it belongs to a block of code. */
function markCodeLines(text: string) {
  let open: string | undefined;
  return text.split(/\r\n?|\n/u).map((line) => {
    const isInside = open !== undefined;
    if (open === undefined) open = /^ *(`{3,}(?!.*`)|~{3,})/u.exec(line)?.[1];
    else if (line.trim().startsWith(open)) open = undefined;
    return { line, isCode: isInside || open !== undefined };
  });
}

/** Takes the citations out. A table of the editor's own is dropped: Quorum has not run it. */
export function readDescription(answer: string, facts: readonly Fact[]) {
  const [cited, shown, obscure]: [number[], number[], number[]] = [[], [], []];
  const lists: Record<string, (readonly number[])[]> = {};
  const lines: (string | ResultRow)[] = [];
  let hasOwnTable = false;
  for (const { line, isCode } of markCodeLines(clipText(answer, charsMax))) {
    const [, number, label = ""] = rowLine.exec(line) ?? [];
    const { input = "", setup = [], ...results } = facts[Number(number) - 1]?.call ?? {};
    const list = listLine.exec(line)?.[1]?.toLowerCase();
    if (isCode) lines.push(line);
    else if (list) (lists[list] ??= []).push(numbersIn(line));
    else if (line.trim().startsWith("|")) hasOwnTable = true;
    else if (number === undefined)
      lines.push(withoutCitations(withTrueEmphasis(line, facts), cited));
    else if ("after" in results && shown.length < rowsMax && !shown.includes(Number(number))) {
      const isShown = explainsItself({ input, setup, result: "" }) && !input.includes("`");
      const hasHelper = !isShown && callsHelper(label.replaceAll("`", ""), setup);
      const readable = readableResults(results);
      const isObscure = hasHelper || readable === null;
      (isObscure ? obscure : shown).push(Number(number));
      if (!isObscure)
        lines.push({ label: isShown ? input : withoutCitations(label, []), ...readable });
    }
  }
  // A change for today's callers must stand in the text, as a decision may be folded.
  const covered = lists["covered"]?.flat() ?? [];
  const excused = covered.filter((number) => facts[number - 1]?.kind !== "change");
  const isTold = (_: Fact, at: number) => [...cited, ...shown, ...excused].includes(at + 1);
  const isNeeded = ({ kind }: Fact) => ["change", "limit", "example"].includes(kind);
  const flaws = {
    missing: facts.flatMap((fact, at) => (isNeeded(fact) && !isTold(fact, at) ? at + 1 : [])),
    repeated: [...new Set(cited.filter((number, at) => cited.indexOf(number) < at))],
    unknown: [...new Set(cited.filter((number) => !facts[number - 1]))],
    unfolded: [...new Set([...cited, ...shown])].filter((number) => isAside(facts[number - 1])),
    obscure,
    hasOwnTable,
  };
  const told = facts.filter(isTold).map(({ key }) => key);
  const keysOf = (numbers: readonly number[]) => numbers.flatMap((n) => facts[n - 1]?.key ?? []);
  const { keep, same } = lists;
  const text: Text = {
    parts: joinLines(lines),
    told,
    ...(keep && { kept: keysOf(keep.flat()) }),
    ...(same && { same: same.map(keysOf) }),
  };
  return { text, flaws };
}

/** A longer result would be cut to a fragment. */
const cellCharsMax = 80;

/** What a program says of a command that it does not know yet. */
const usage =
  /usage:|invalid choice|(?:unknown|unrecognized|no such) (?:arg|command|flag|option)/iu;

/** Null if a stranger could not read the result. One from before is left out if it says nothing. */
function readableResults({ before, after }: Results): Results | null {
  const isReadable = (text: string) => text.length <= cellCharsMax && !isEscaped(text);
  if (!isReadable(after)) return null;
  const tells = before && isReadable(before) && !/^["'`]?[-–?]["'`]?$/u.test(before);
  return tells && !usage.test(before) ? { before, after } : { after };
}

/** Bold reads as a warning, so it stays only on a change whose two results Quorum has seen. */
function withTrueEmphasis(line: string, facts: readonly Fact[]): string {
  const own: number[] = [];
  withoutCitations(line, own);
  const isConfirmed = (fact?: Fact) => fact?.kind === "change" && fact.call?.before !== undefined;
  if (own.some((number) => isConfirmed(facts[number - 1]))) return line;
  return line.replace(bold, (found, _ticks, words?: string) => words ?? found);
}

/** Adds the line's numbers to `cited`, unless it has no words that could tell them. */
function withoutCitations(line: string, cited: number[]): string {
  const own: number[] = [];
  const rest = line.replace(citation, (found, _ticks, numbers?: string) => {
    own.push(...numbersIn(numbers ?? ""));
    return numbers ? "" : found;
  });
  if (/\p{L}/u.test(rest)) cited.push(...own);
  return rest;
}

/** Rows that follow each other make one table. */
function joinLines(lines: readonly (string | ResultRow)[]): Text["parts"] {
  const parts: (string | ResultRow[])[] = [];
  for (const line of lines) {
    const last = parts.at(-1);
    if (typeof line !== "string" && Array.isArray(last)) last.push(line);
    else if (typeof line !== "string") parts.push([line]);
    else if (typeof last === "string") parts[parts.length - 1] = `${last}\n${line}`;
    else if (line.trim() !== "") parts.push(line);
  }
  return parts.map((part) => (typeof part === "string" ? part.trimEnd() : part));
}

export interface PictureAddress {
  /** Of the file itself. Relative to the description where that is a file too. */
  readonly image: string;
  /** Where a person who cannot see it in the description can open it. */
  readonly page: string;
}

/** What a description shows of a change. Journals store it. */
export interface Pictures {
  readonly pairs: readonly {
    readonly says: string;
    /** Absent for a page that is new. */
    readonly before?: PictureAddress;
    readonly after: PictureAddress;
    readonly isPhone: boolean;
  }[];
  /** Pictures that the agents meant to show. Without `says`, all those of a scene are meant. */
  readonly leftOut?: readonly LeftOutPicture[];
  /** Why there are none, if a step of Quorum's own has failed. */
  readonly because?: string;
}
