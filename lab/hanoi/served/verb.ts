// `hanoi --model openai` measures a served model; `hanoi --keep FILE` alone reports a measurement.
import { machineClock } from "../../../src/adapters/clock.ts";
import { chooseModel } from "../../../src/cli/model.ts";
import { Misuse, numberOf, Refusal, textOf, type OptionValues } from "../../../src/cli/verb.ts";
import { digest } from "../../../src/core/kernel.ts";
import { visible } from "../../../src/core/report/markdown.ts";
import { messagesOf } from "../../../src/engine/budget/tokens.ts";
import { keep, openKept, readKept, type Measurement } from "./kept.ts";
import { measure } from "./measure.ts";
import { promptFor } from "./prompt.ts";
import { reportOf } from "./report.ts";
import { reportText } from "./text.ts";

interface Shared {
  readonly disks: number;
  readonly k: number;
  readonly seed: number;
}

/** @returns 0 whatever the model's errors, which are the result. Throws Refusal. */
export async function runServed(values: OptionValues, shared: Shared): Promise<number> {
  const [model, file] = [textOf(values, "model"), textOf(values, "keep")];
  if (model !== null && model !== "openai") {
    throw new Misuse(`--model is "openai", not "${model}"; without it the model is simulated.`);
  }
  if (file === null) throw new Misuse("--model openai needs --keep FILE for the answers.");
  const measurement = model === null ? readKept(file) : await ask(values, file, shared);
  if (measurement === null) throw new Refusal(`${file} has no answers; add --model openai.`);
  const report = reportOf(measurement);
  console.log(values["json"] ? JSON.stringify(report) : visible(reportText(report)));
  return 0;
}

async function ask(
  values: OptionValues,
  file: string,
  { disks, k, seed }: Shared,
): Promise<Measurement> {
  const minutes = numberOf(values, "minutes", { min: 0.01, max: 10_080 }, 60);
  const calls = numberOf(values, "calls", { min: k, max: 1000, whole: true }, 4 * k);
  const temperature = numberOf(values, "temperature", { min: 0, max: 2 }, 0.5);
  // The self-check is skipped: it asks for a code edit, which a model need not manage here.
  const chosen = await chooseModel(values, String(seed), null, new AbortController().signal, true);
  try {
    const [model, ...others] = chosen.models;
    if (model === undefined || others.length > 0) {
      throw new Refusal("hanoi measures one model; name only one in QUORUM_MODEL.");
    }
    const fixed = messagesOf(promptFor({ previous: null, state: [] }));
    const prompt = digest(JSON.stringify(fixed)).slice(0, 12);
    return await measure(
      openKept(file, { model, prompt, k, calls, temperature, seed }),
      { disks, minutes },
      {
        model: chosen.model,
        clock: machineClock,
        keep: (answer) => keep(file, answer),
        say: (line) => console.error(visible(line)),
      },
    );
  } finally {
    chosen.close();
  }
}
