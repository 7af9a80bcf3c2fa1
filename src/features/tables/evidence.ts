// What features add to the full evidence, in the order in which it appears.
import type { Part } from "../../core/report/parts.ts";
import type { Run } from "../../core/run/state.ts";
import { contractsMarkdown } from "../contracts/report.ts";
import { costAndUsage } from "../cost-estimate/report.ts";
import { riskNote } from "../risk/report.ts";
import { coverageMarkdown } from "../specification/report.ts";

/** These end the section "How it was checked". */
export const checkParts: readonly Part[] = [contractsMarkdown, riskNote, costAndUsage];

/** The last sections of the evidence for a whole run. One without paragraphs is left out. */
export const runSections: Record<string, (run: Run, charsMax: number) => readonly string[]> = {
  "Coverage of the specification": coverageMarkdown,
};
