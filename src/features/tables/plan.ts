// What features add to a plan and to its requirements, in the order in which it appears.
import type { Requirement } from "../../core/brief/brief.ts";
import type { Part } from "../../core/report/parts.ts";
import type { Run } from "../../core/run/state.ts";
import { backlogPlan } from "../backlog/report.ts";
import { contractHint, contractItems, contractTerms } from "../contracts/report.ts";
import { measuredResult } from "../measurements/report.ts";
import { plannedIssues, specSummary } from "../specification/report.ts";

export const planParts = {
  /** A list that takes the place of the units, their size and their terms. */
  work: [backlogPlan, plannedIssues],
  /** Items below "Agents must keep to". */
  terms: [contractTerms],
  notes: [specSummary],
  /** How to edit the plan. */
  hints: [contractHint],
} satisfies Record<string, readonly Part[]>;

/** Items below a requirement. */
export const requirementItems = [contractItems];

export interface RequirementResult {
  readonly result: string;
  /** Whether it has a result. A person's review or a measurement counts like a test. */
  readonly shown: boolean;
}

/** What came of a requirement that no test shows. The first row that knows is taken. */
export const untestedResults: readonly ((
  run: Run,
  requirement: Requirement,
  isMerged: boolean,
) => RequirementResult | null)[] = [measuredResult];
