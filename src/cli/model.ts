// Which model answers: the bundled answer book, a book of the user's own, or a model server.
import { openBook } from "../adapters/answer-book/model.ts";
import { readBook } from "../adapters/answer-book/parse.ts";
import { machineClock } from "../adapters/clock.ts";
import { openModel } from "../adapters/models/model.ts";
import { selfCheck } from "../adapters/models/self-check.ts";
import { parseModelSettings } from "../adapters/models/settings.ts";
import type { Config } from "../core/config/settings.ts";
import { ok } from "../core/kernel.ts";
import { packageFile } from "../core/package-files.ts";
import type { Model } from "../engine/ports.ts";
import type { Environment } from "../service/settings.ts";
import { environment } from "./secrets.ts";
import { openAccount } from "./spending.ts";
import { Misuse, Refusal, textOf, type OptionValues } from "./verb.ts";

export interface ChosenModel {
  readonly model: Model;
  readonly models: readonly string[];
  readonly summary: string;
  /** Those of `models` that only answer short prompts. */
  readonly small?: readonly string[];
  /** A bundled book on its own issue: the only answers that may run without a sandbox. */
  readonly bundled: boolean;
  close(): void;
}

export const bundledBook = packageFile("sample/answers.yaml");

/**
 * `--model book [--answers FILE]` or `--model openai`; without `--model` a book where one is given
 * or bundled, else the server where a key is set.
 * @param bundled the book to use where none is given. Throws Refusal with what to do.
 * @param stop aborts the self-check; its reason is thrown then.
 * @param resumes the run continues with models that passed their self-check when it began.
 * @param beforeCheck runs once the settings are valid, before the first paid call.
 * @param observed wraps a server's model, also for its self-check.
 */
export async function chooseModel(
  values: OptionValues,
  seed: string,
  bundled: string | null,
  stop: AbortSignal,
  resumes = false,
  beforeCheck?: () => Promise<void>,
  observed = (model: Model): Model => model,
): Promise<ChosenModel> {
  const answers = textOf(values, "answers");
  const file = answers ?? bundled;
  const served = file === null && namesServer(environment());
  const kind = textOf(values, "model") ?? (served ? "openai" : "book");
  if (kind !== "openai" && kind !== "book")
    throw new Misuse(`--model is "book" or "openai", not "${kind}".`);
  if (kind === "openai") {
    if (answers !== null) throw new Misuse("--answers goes with --model book, not with openai.");
    return openServerModel(stop, resumes, observed, beforeCheck);
  }
  if (file === null) {
    throw new Misuse(
      "Set OPENAI_API_KEY or ANTHROPIC_API_KEY, or OPENAI_BASE_URL for a server of your own. " +
        "Without a model server give an answer book: --model book --answers FILE " +
        "(sample/answer-book.md).",
    );
  }
  return openBookModel(file, seed, file === bundled);
}

async function openBookModel(file: string, seed: string, bundled: boolean): Promise<ChosenModel> {
  const read = await readBook(file);
  if (!read.ok)
    throw new Refusal(`The answer book ${file} cannot be used:\n${read.error.join("\n")}`);
  const name = bundled ? "of the sample" : file;
  const summary = `the answer book ${name} (no language model), seed ${seed}`;
  const model = openBook({ book: read.value, seed });
  return { model, models: ["book"], summary, bundled, close() {} };
}

async function openServerModel(
  stop: AbortSignal,
  resumes: boolean,
  observed: (model: Model) => Model,
  beforeCheck?: () => Promise<void>,
): Promise<ChosenModel> {
  const settings = parseModelSettings(environment());
  if (!settings.ok) throw new Refusal(settings.error.join("\n"));
  if (!resumes) await beforeCheck?.();
  const account = openAccount(settings.value, process.env);
  if (!account.ok) throw new Refusal(account.error);
  const { close } = account.value;
  const model = observed(openModel(settings.value, machineClock, account.value.account));
  const models = settings.value.models.map((m) => m.name);
  const names = models.join(", ");
  const small: string[] = [];
  const onShort = (index: number) => void small.push(...models.slice(index, index + 1));
  const checked = resumes
    ? ok("as before")
    : await selfCheck(model, models.length, stop, onShort, true);
  if (!checked.ok) {
    close();
    stop.throwIfAborted();
    throw new Refusal(`The model cannot be used (${names}): ${checked.error}`);
  }
  const summary = [`${names}: ${checked.value}`, ...settings.value.notes].join("\n");
  return { model, models, summary, small, bundled: false, close };
}

/** Throws Refusal if the settings give a model work that its self-check showed it cannot do. */
export function requireCapableModels(
  { small = [], models }: Pick<ChosenModel, "small" | "models">,
  config: Config,
): void {
  const used = models.filter((name) => config.models.length === 0 || config.models.includes(name));
  const others = [config.roles?.brief, config.roles?.tests, config.roles?.review];
  const fits = others.every((name) => name && used.includes(name) && !small.includes(name));
  const unfit = small.find((name) => used.includes(name));
  if (unfit === undefined || (fits && config.shortPrompts === true)) return;
  throw new Refusal(
    `${unfit} does not follow the answer format, but can write code from short prompts. In ` +
      ".github/quorum.yml, set `shortPrompts: true`, and name another model for `roles.brief`, " +
      "`roles.tests` and `roles.review` (docs/models-and-cost.md#small-models).",
  );
}

/** Whether the environment names a model server to ask. */
export const namesServer = (env: Environment): boolean =>
  ["OPENAI_API_KEY", "ANTHROPIC_API_KEY", "OPENAI_BASE_URL"].some((name) => env[name]?.trim());
