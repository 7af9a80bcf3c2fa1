// What a run would learn from the history of a checkout, mined now.
import { machineClock } from "../../src/adapters/clock.ts";
import { gitPast } from "../../src/adapters/git/history.ts";
import type { Checkout } from "../../src/cli/checkout/checkout.ts";
import { git } from "../../src/cli/checkout/git.ts";
import { sha } from "../../src/core/kernel.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { dayOf } from "../../src/engine/stores.ts";
import { mineHistory } from "../../src/features/risk/engine.ts";
import {
  bandOf,
  fixDays,
  percentileOf,
  riskFromHistory,
  unavailableRisk,
  type Risk,
  type RiskModel,
} from "../../src/features/risk/model.ts";
import { noModelText, percent, qualityText } from "../../src/features/risk/report.ts";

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

export function historySection(risk: Risk): string {
  const title = "Review risk, from the history";
  if (risk.kind === "none") return `${title}: no model, because ${noModelText(risk)}.`;
  const row = (size: string, changes: string, fixed: string): string =>
    `  ${size.padEnd(20)}${changes.padStart(8)}  ${fixed}`;
  const rows = bandsOf(risk).map(({ from, to, changes, fixed }) =>
    row(
      from === to ? `${to}` : `${from} to ${to}`,
      `${changes}`,
      percent(fixed / changes).padStart(4),
    ),
  );
  const head = row("added lines of code", "changes", `needed a fix within ${fixDays} days`);
  return [title, "", head, ...rows, "", qualityText(risk.quality)].join("\n");
}

/** All past changes in up to five bands, smallest first. */
const bandsOf = (model: RiskModel) =>
  [
    ...Map.groupBy(model.sizes, ([size]) => Math.floor(percentileOf(model, size) / 20)).values(),
  ].map(bandOf);
