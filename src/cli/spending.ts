// What this user's runs spend on each day: one account for every `demo` and `run` on the machine.
import { homedir } from "node:os";
import { join } from "node:path";
import { machineClock } from "../adapters/clock.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { makeFolder } from "../adapters/make-folder.ts";
import { DayLedger } from "../engine/budget/ledger.ts";
import { dayLimits, type ModelSettings } from "../adapters/models/settings.ts";
import { stateFolder, type Environment } from "../service/settings.ts";
import { openDays } from "../adapters/sqlite/days.ts";

interface Account {
  /** Null where no model has a price and no tokens are limited: there is nothing to count. */
  readonly account: DayLedger | null;
  /** Where it is kept; null as above. */
  readonly file: string | null;
  close(): void;
}

/**
 * Opens the account where there is something to count.
 * @returns it, or a sentence that says why no model may be called.
 */
export function openAccount(settings: ModelSettings, env: Environment): Result<Account, string> {
  const limits = dayLimits(settings);
  if ((limits.microUsd ?? limits.tokens) === null)
    return ok({ account: null, file: null, close: () => undefined });
  let folder = "the state folder";
  try {
    folder = stateFolder(env, homedir());
    makeFolder(folder, 0o700);
    const file = join(folder, "days.db");
    const days = openDays(file);
    const account = new DayLedger(days, limits, machineClock.now);
    const close = (): void => {
      // SQLite has written it when this returns.
      void account.release();
      days.close();
    };
    return ok({ account, file, close });
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    return no(
      `Today's spending cannot be saved in ${folder} (${because}), so the daily limit of ` +
        `$${settings.dayMicroUsdMax / 1e6} (QUORUM_DAY_USD) cannot be enforced. No model was ` +
        "called. Make the folder writable, or name another one with XDG_STATE_HOME.",
    );
  }
}
