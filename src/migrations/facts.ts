// What the converters ask about the run so far. Formats 1 and 2 record no outcomes, and
// what led to one may depend on commands, CI and merges, which only the fold can follow.
import type { Foundation } from "../core/assembly-line/events.ts";
import type { Plan, Requirement } from "../core/brief/brief.ts";
import type { Started } from "../core/run/started.ts";
import type { StoredUnit } from "./modules.ts";

/** The journal's edge answers with plain data, as of the last event that a converter yielded. */
export interface Facts {
  run(): RunFacts;
  /** Null for a unit that the plan does not have. */
  unit(index: number): UnitFacts | null;
  /** Only for a unit that the plan has. */
  terms(index: number): UnitTerms;
  /** Of a waiting unit: the pushed or elected work of what it needs. Null for any other. */
  foundation(index: number): Foundation | null;
  /** Null unless earlier releases verified the run's whole program. */
  program(): ProgramFacts | null;
}

interface RunFacts {
  /** Such as `briefing`, `approval` or `failed`. */
  readonly phase: string;
  readonly briefAttempt: number;
  /** Of its status comment. */
  readonly revision: number;
  /** The issue as agents read it, and why it is too long for a run of today. */
  readonly issueText: string;
  readonly issueRefusal: string | null;
  /** A run may have replaced the models that it began with. */
  readonly models: readonly { readonly weight: number }[];
  readonly strata: number;
}

export interface UnitFacts {
  readonly id: string;
  readonly attempt: number;
  readonly attemptsMax: number;
  /** Such as `elected`, `blocked` or `merged`. */
  readonly phase: string;
  /** Why it is blocked. */
  readonly cause: string | null;
  /** What its open election is about. */
  readonly elects: "brief" | "code" | null;
  readonly isRebriefed: boolean;
  readonly hasBranch: boolean;
  readonly hasChildRun: boolean;
}

/** What the election of a unit's code depended on in format 2, besides the run's first event. */
export interface UnitTerms {
  readonly unit: StoredUnit;
  readonly requirements: readonly Requirement[];
  readonly isOnlyUnit: boolean;
  readonly hasOpenRequests: boolean;
  readonly usesSandbox: boolean;
  /** The test command only builds. */
  readonly isBuildOnly: boolean;
  readonly isProof: boolean;
  readonly isDecidedByProver: boolean;
}

export interface ProgramFacts {
  readonly started: Started;
  readonly plan: Plan;
  readonly requirements: readonly Requirement[];
  /** The indices of the units that are neither waiting nor merged. */
  readonly active: readonly number[];
  readonly isSingle: boolean;
  /** By today's rules, the work is finished. */
  readonly hasMergedAll: boolean;
  isSource(this: void, path: string): boolean;
  /** Whether the program's language has a script harness. */
  runsScripts(): boolean;
  /** The sections that got conformance tests, and the characters that one agent read at most. */
  sections(): readonly { readonly id: string; readonly path: string; readonly chars: number }[];
  readonly batchChars: number;
}
