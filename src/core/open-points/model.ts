// What an issue leaves open, as a person answers it before the work starts.
import { isOnlyAnswers, namesDecision } from "../decisions/model.ts";

export interface OpenPoint {
  readonly number: number;
  readonly topic: string;
  /** Chosen by letter; `a` is the likely reading. Empty where the brief names only the topic. */
  readonly options: readonly string[];
  readonly answer?: string;
  /** The answer is the likely reading, which a person has approved with the plan. */
  readonly isApproved?: true;
}

/** Journals store it. */
export interface PlanAnswer {
  /** Null for words that name no point. */
  readonly topic: string | null;
  readonly answer: string;
  /** As in `OpenPoint`. */
  readonly isApproved?: true;
}

/** Whether the words after `approve` may hold answers, and not only names of packages. */
export const mayHoldAnswers = (args: string): boolean =>
  /^[a-d]$|\n/iu.test(args) ||
  (/\b\d/u.test(args) && namesDecision(args)) ||
  /[\s,]`?\d\d?(?:[a-z]\b|[:)] )/iu.test(args);

/** A numbered list below `approve` may as well hold new demands, so a model reads that. */
export function isAnswerLine(line: string, above: string): boolean {
  if (/^\s*\d+[.)] /u.test(line)) return isOnlyAnswers(line);
  return namesDecision(line) || (/\d: .*,\s*$/u.test(above) && /^\s*\p{Ll}/u.test(line));
}

/** Takes the known names off the start of a reply, and those after a letter, as in `1b zod`. */
export function splitOffNames(reply: string, known: readonly string[]) {
  const words = reply.match(/[^\s,]+[\s,]*/gu) ?? [];
  const bare = (word: string): string => word.replace(/[\s,`]/gu, "");
  const isName = (word: string): boolean => known.includes(bare(word));
  const end = words.findIndex((word) => !isName(word) && !/^\d\d?[a-z]$/iu.test(bare(word)));
  const isTaken = (word: string, i: number): boolean => (end < 0 || i < end) && isName(word);
  const rest = words.filter((word, i) => !isTaken(word, i));
  return { names: words.filter(isTaken).map(bare), rest: rest.join("").trim() };
}
