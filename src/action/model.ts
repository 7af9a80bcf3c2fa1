// The model of a job: a server within the repository's daily limits, or an answer book.
import { openBook } from "../adapters/answer-book/model.ts";
import { readBook } from "../adapters/answer-book/parse.ts";
import { machineClock } from "../adapters/clock.ts";
import { openModel } from "../adapters/models/model.ts";
import { claudeKeyRemedy } from "../adapters/models/routes.ts";
import { dayLimits, parseModelSettings } from "../adapters/models/settings.ts";
import { openSyntax } from "../adapters/syntax/open.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { exceptionsOfBook, type Rule } from "../core/run/rules.ts";
import { DayLedger } from "../engine/budget/daily-limits.ts";
import type { Log } from "../engine/log.ts";
import type { Model } from "../engine/ports.ts";
import type { DayStore } from "../engine/stores.ts";
import { inputNames, inWorkflowWords, type ActionSettings } from "./inputs.ts";

export interface JobModel {
  readonly names: readonly string[];
  /** Fixed for a book; null draws one for each run. */
  readonly seed: string | null;
  readonly withoutRules?: readonly Rule[];
  /** `close` returns what was reserved and not spent. */
  readonly open: (days: DayStore) => { readonly model: Model; readonly close: () => void };
}

/** Makes no model call. @returns the model, or one sentence for each mistake. */
export async function readJobModel(
  { book, env }: ActionSettings,
  log: Log,
): Promise<Result<JobModel, readonly string[]>> {
  if (book !== null) return await readBookModel(book, env["QUORUM_SEED"] || "1");
  const settings = parseModelSettings(env, inputNames(env), "flex");
  if (!settings.ok) return no(settings.error.map(inWorkflowWords));
  const keys =
    settings.value.models.length > 1 ? "one key per model, separated by commas" : "Anthropic's key";
  const remedy = `Set the input \`model-key\` to ${keys}.`;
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

async function readBookModel(
  file: string,
  seed: string,
): Promise<Result<JobModel, readonly string[]>> {
  const book = await readBook(file);
  if (!book.ok) return no(book.error.map((mistake) => `The answer book: ${mistake}`));
  const model = openBook({ book: book.value, seed, syntax: await openSyntax() });
  return ok({
    names: ["book"],
    seed,
    withoutRules: exceptionsOfBook(book.value.format),
    open: () => ({ model, close: () => undefined }),
  });
}
