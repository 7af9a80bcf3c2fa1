// What a run would learn from the history of a checkout, mined now.
import { git, type Checkout } from "../../src/cli/checkout/checkout.ts";
import { machineClock } from "../../src/adapters/clock.ts";
import { sha } from "../../src/core/kernel.ts";
import { learn, unavailable, type Risk } from "../../src/features/risk/model.ts";
import { dayOf } from "../../src/engine/stores.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { mine } from "../../src/features/risk/engine/mine.ts";
import { gitPast } from "../../src/adapters/git/past.ts";

export async function riskIn({ path, head }: Pick<Checkout, "path" | "head">): Promise<Risk> {
  const dir = git(path, "rev-parse", "--absolute-git-dir");
  if (!dir.ok) return unavailable;
  const past = gitPast(dir.value.replace(/\n$/, ""));
  const stop = new AbortController().signal;
  try {
    return learn(await mine(past, sha(head), { clock: machineClock, stop }), dayOf);
  } catch (error) {
    if (error instanceof OutsideError) return unavailable;
    throw error;
  }
}
