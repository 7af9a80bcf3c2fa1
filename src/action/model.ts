// The model of a job: a server within the repository's daily limits, or an answer book.
import { openBook } from "../adapters/answer-book/model.ts";
import { readBook } from "../adapters/answer-book/parse.ts";
import { machineClock } from "../adapters/clock.ts";
import { openModel } from "../adapters/models/model.ts";
import { claudeKeyRemedy } from "../adapters/models/routes.ts";
import { dayLimits, parseModelSettings, type ModelSettings } from "../adapters/models/settings.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { DayLedger } from "../engine/budget/daily-limits.ts";
import type { Log } from "../engine/log.ts";
import type { Model } from "../engine/ports.ts";
import type { DayStore } from "../engine/stores.ts";
import type { Environment } from "../service/settings.ts";
import { inputNames, inWorkflowWords, isMissingKey, type ActionSettings } from "./inputs.ts";
import { mayAskForToken, namedFederations, withExchanges, withStandInKeys } from "./oidc.ts";

export interface JobModel {
  readonly names: readonly string[];
  /** Fixed for a book; null draws one for each run. */
  readonly seed: string | null;
  /** `close` returns what was reserved and not spent. */
  readonly open: (days: DayStore) => { readonly model: Model; readonly close: () => void };
}

/** Makes no model call. @returns the model, or one sentence for each mistake. */
export async function readJobModel(
  { book, env }: Pick<ActionSettings, "book" | "env">,
  log: Log,
): Promise<Result<JobModel, readonly string[]>> {
  if (book !== null) return await readBookModel(book, env["QUORUM_SEED"] || "1");
  const settings = await readServerSettings(env);
  if (!settings.ok) return settings;
  const keys =
    settings.value.models.length > 1 ? "one key per model, separated by commas" : "Anthropic's key";
  const remedy = namedFederations(env).includes("openai")
    ? "Give the `anthropic-` inputs too."
    : `Set the input \`model-key\` to ${keys}.`;
  for (const note of settings.value.notes) log.warn({}, note.replace(claudeKeyRemedy, remedy));
  return ok({
    names: settings.value.models.map(({ name }) => name),
    seed: null,
    open(days) {
      const ledger = new DayLedger(days, dayLimits(settings.value), machineClock.now);
      const model = openModel(settings.value, machineClock, ledger);
      return { model, close: () => void ledger.release() };
    },
  });
}

async function readServerSettings(
  given: Environment,
): Promise<Result<ModelSettings, readonly string[]>> {
  const env = withStandInKeys(given);
  if (!env.ok) return env;
  const settings = parseModelSettings(env.value, inputNames(given), "flex");
  if (settings.ok) return await withExchanges(settings.value, given);
  return no(
    settings.error.map((mistake) =>
      isMissingKey(mistake) && mayAskForToken(given) ? noIdsText : inWorkflowWords(mistake),
    ),
  );
}

const noIdsText =
  "The input `model-key` is empty, and so are the IDs for OIDC. Add the secret or the variables " +
  "that the workflow file names, under Settings > Secrets and variables > Actions.";

async function readBookModel(
  file: string,
  seed: string,
): Promise<Result<JobModel, readonly string[]>> {
  const book = await readBook(file);
  if (!book.ok) return no(book.error.map((mistake) => `The answer book: ${mistake}`));
  const model = openBook({ book: book.value, seed });
  return ok({ names: ["book"], seed, open: () => ({ model, close: () => undefined }) });
}
