// `odds --repo`: what is known of the odds in one repository.
import { journalRef } from "../../src/adapters/github/action/journal-ref.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { textOf, type OptionValues } from "../../src/cli/verb.ts";
import { requireGit } from "../../src/cli/versions.ts";
import { visible } from "../../src/core/report/markdown.ts";
import { historySection, riskIn } from "./history.ts";
import { outcomesText } from "./outcomes-text.ts";
import { outcomesIn, type CheckoutOutcomes } from "./outcomes.ts";

/** @returns the exit code, 0 also where there are no runs. Throws Refusal. */
export async function repoOdds(repo: string, values: OptionValues): Promise<number> {
  requireGit();
  const checkout = openCheckout(repo);
  const journal = textOf(values, "journal");
  const found = await outcomesIn(checkout, journal);
  const history = await riskIn(checkout);
  const json = {
    repository: checkout.path,
    outcomes: { sources: found.sources, ...found.outcomes },
    history,
  };
  const sections = [outcomesSection(found, journal), historySection(history)];
  console.log(values["json"] ? JSON.stringify(json) : visible(sections.join("\n\n")));
  return 0;
}

function outcomesSection({ sources, outcomes }: CheckoutOutcomes, journal: string | null): string {
  if (sources.length > 0) {
    return `Quorum's outcomes, from ${sources.join(" and ")}\n\n${outcomesText(outcomes)}`;
  }
  return [
    `No run of Quorum on this repository was found${journal === null ? "" : ` in ${journal}`}.`,
    `  For the Action, first run: git fetch origin +${journalRef}:${journalRef}`,
    "  For the App, set QUORUM_DATA or QUORUM_DATABASE_URL as it has them.",
    "  For local runs, give --journal with a --keep folder, or the folder that holds several.",
  ].join("\n");
}
