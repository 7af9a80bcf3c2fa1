// Validates the arguments that comments and the command line share.
import { tokensMax, usdMax } from "../config/config.ts";
import { no, ok, type Result } from "../kernel.ts";
import type { BudgetAmount } from "../run/spend.ts";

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
