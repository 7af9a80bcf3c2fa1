// What features add to the full evidence, in the order in which it appears.
import { isSingle } from "../../core/pull-request/state.ts";
import { baseTestBlocks } from "../../core/report/evidence.ts";
import type { Part } from "../../core/report/parts.ts";
import { reviewTable } from "../../core/report/unit-table.ts";
import type { Run } from "../../core/run/state.ts";
import { contractsMarkdown } from "../contracts/report.ts";
import { costAndUsage } from "../cost-estimate/report.ts";
import { firstProofLine } from "../proofs/report.ts";
import { reviewOrder, riskNote } from "../risk/report.ts";
import { coverageMarkdown } from "../specification/report.ts";

/** These say how a unit's winner was chosen, if not by the usual vote. */
export const electionParts: readonly Part[] = [firstProofLine];

/** These end the section "How it was checked". */
export const checkParts: readonly Part[] = [
  (run, unit) => (unit === undefined && !isSingle(run) ? [reviewTable(run, reviewOrder(run))] : []),
  (run) => baseTestBlocks(run),
  contractsMarkdown,
  riskNote,
  costAndUsage,
];

/** The last sections of the evidence for a whole run. One without paragraphs is left out. */
export const runSections: Record<string, (run: Run, charsMax: number) => readonly string[]> = {
  "Coverage of the specification": coverageMarkdown,
};
