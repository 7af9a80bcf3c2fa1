// What a command is (its syntax, required permission, help text and effect), and the readers of
// arguments that comments and the command line share.
import { tokensMax, usdMax } from "../config/settings.ts";
import { no, ok, type Result } from "../kernel.ts";
import type { CommandEvent, CommandOrigin } from "../run/event.ts";
import type { BudgetAmount } from "../run/spend.ts";

/** What somebody may do in a repository, ascending. */
export type AccessLevel = "none" | "read" | "triage" | "write" | "admin";

/** What a command does, once its sender is authorized. */
export type CommandEffect =
  | { readonly kind: "tell"; readonly event: CommandEvent }
  /** `isConfirmed`: also if the issue has an open pull request. */
  | { readonly kind: "start"; readonly mode: "plan" | "auto"; readonly isConfirmed?: true }
  | { readonly kind: "check" }
  /** Without numbers, among the pull requests that would close the issue. */
  | { readonly kind: "vote"; readonly pulls: readonly number[] }
  /** `nth` counts the findings of a check from 1; null for all that need a fix. */
  | { readonly kind: "fixFindings"; readonly nth: number | null }
  | { readonly kind: "ping" }
  | { readonly kind: "config" }
  | { readonly kind: "report"; readonly about: "status" | "why" }
  | { readonly kind: "help"; readonly verb: string | null };

/** The arguments are invalid; `problem` says what is wrong with them. */
export interface CommandMisuse {
  readonly kind: "misused";
  readonly problem: string;
  /** What to do, where the sender probably wants something that the command is not for. */
  readonly instead?: string;
}

export interface Command {
  readonly verb: string;
  /** How it is written, arguments included: `reject [reason]`. */
  readonly usage: string;
  readonly needs: AccessLevel;
  /** One sentence for `/quorum help` and the manual. */
  readonly help: string;
  /** Its arguments go on to the next command or the end of the comment, uncut. */
  readonly multiline?: true;
  /** The same, but only for these of the lines below it. `above` is the last that it took. */
  readonly takesLine?: (line: string, args: string, above: string) => boolean;
  /** @param args the text after the verb, trimmed; at most 500 characters unless multiline. */
  effect(args: string, sent: CommandOrigin): CommandEffect | CommandMisuse;
}

/** An answer goes into every later prompt; a longer one is refused, never cut. */
const answerCharsMax = 4000;

/** Why the text cannot answer any question; null if it can. */
export function answerProblem(text: string): string | null {
  if (text.trim() === "") return "it needs the letter of an option, or your own words";
  return text.length > answerCharsMax
    ? `an answer may have at most ${answerCharsMax} characters`
    : null;
}

/** The names in a list with spaces or commas, without backticks and a final full stop. */
export const namesIn = (text: string): readonly string[] =>
  text.replace(/[.!]$/, "").match(/[^\s,`]+/gu) ?? [];

const number = String.raw`(?:[1-9]\d{0,2}(?:,\d{3})+|\d+)(?:\.\d{1,6})?|\.\d{1,6}`;
const inDollars = new RegExp(String.raw`^(?:(?:us)?\$|usd)? ?(${number}) ?(?:\$|usd|dollars?)?$`);
const inTokens = new RegExp(`^(${number}) ?([km]?) ?tokens?$`);

/** Reads `10`, `$2.50`, `10 USD`, `500k tokens` or `2 per unit`; the error says what is wrong. */
export function parseBudget(text: string): Result<BudgetAmount, string> {
  const whole = text.trim().toLowerCase().replace(/\s+/g, " ").replace(/\.$/, "");
  const sum = whole.replace(/ per unit$/, "");
  const scope = sum === whole ? "run" : "unit";
  const [, digits, scale] = inDollars.exec(sum) ?? inTokens.exec(sum) ?? [];
  if (digits === undefined) {
    return no(
      "it needs the new total in US dollars or tokens, such as `10`, `2.50` or `500k tokens`",
    );
  }
  const exponent = scale === "m" ? 6 : scale === "k" ? 3 : 0;
  const amount = Number(`${digits.replaceAll(",", "")}e${exponent}`);
  if (scale === undefined) {
    return amount > 0 && amount <= usdMax
      ? ok({ limit: `${scope}Usd`, amount })
      : no(`the amount must be above 0 and at most ${usdMax} dollars`);
  }
  return Number.isInteger(amount) && amount > 0 && amount <= tokensMax
    ? ok({ limit: `${scope}Tokens`, amount })
    : no(`tokens must be a whole number from 1 to ${tokensMax}`);
}
