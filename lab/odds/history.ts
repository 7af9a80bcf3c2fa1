// What a run would learn from the history of a checkout, mined now.
import { machineClock } from "../../src/adapters/clock.ts";
import { gitPast } from "../../src/adapters/git/history.ts";
import { git, type Checkout } from "../../src/cli/checkout/checkout.ts";
import { sha } from "../../src/core/kernel.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { dayOf } from "../../src/engine/stores.ts";
import { mineHistory } from "../../src/features/risk/engine.ts";
import { riskFromHistory, unavailableRisk, type Risk } from "../../src/features/risk/model.ts";

export async function riskIn({ path, head }: Pick<Checkout, "path" | "head">): Promise<Risk> {
  const dir = git(path, "rev-parse", "--absolute-git-dir");
  if (!dir.ok) return unavailableRisk;
  const past = gitPast(dir.value.replace(/\n$/, ""));
  const stop = new AbortController().signal;
  try {
    return riskFromHistory(
      await mineHistory(past, sha(head), { clock: machineClock, stop }),
      dayOf,
    );
  } catch (error) {
    if (error instanceof OutsideError) return unavailableRisk;
    throw error;
  }
}
