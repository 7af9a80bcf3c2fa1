// What was found of a language's packages in a checkout. Nothing of the checkout is run for it.
import type { InstalledPackages } from "../../../adapters/sandbox/host/checkout-packages.ts";
import { no, type Result } from "../../../core/kernel.ts";

/** Null if nothing is installed; an error says why what is installed is not used. */
export type InstalledFinding = Result<InstalledPackages, string> | null;

const shownMax = 5;

export function mismatchFinding(
  folder: string,
  against: string,
  wrong: readonly string[],
): InstalledFinding {
  const more = wrong.length > shownMax ? `, and ${wrong.length - shownMax} more` : "";
  const shown = wrong.slice(0, shownMax).join(", ") + more;
  return no(`${folder} differs from the committed ${against}: ${shown}`);
}
