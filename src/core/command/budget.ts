// `/quorum budget`: raises a limit of the run; the daily limits are out of its reach.
import { tokensMax, usdMax } from "../config/config.ts";
import { no, ok, type Result } from "../kernel.ts";
import type { BudgetAmount } from "../run/budget/spend.ts";
import { misused, type Command } from "./command.ts";

export const budget: Command = {
  verb: "budget",
  usage: "budget <amount> [tokens] [per unit]",
  needs: "write",
  help: "Raises the run's budget to a new total, such as `10` dollars; what it blocked continues.",
  effect(args) {
    const parsed = parseBudget(args);
    return parsed.ok ? { kind: "budget", ...parsed.value } : misused(parsed.error);
  },
};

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
