// The events by which a brief changes before it is approved, and what a run keeps of them.
import type { Requirement } from "../../../core/brief/requirement.ts";
import type { Instant } from "../../../core/kernel.ts";
import type { Material } from "../../linked-material/model/material.ts";

export interface PlanEdit {
  readonly kind: "planEdited";
  readonly verb: "drop" | "merge" | "split" | "reorder";
  /** Ids, in the order in which they were named. */
  readonly units: readonly string[];
  /** How to split, in the person's words. */
  readonly how?: string;
}

/** The issue's title and text were read again. */
export interface IssueEdited {
  readonly kind: "issueEdited";
  readonly at: Instant;
  readonly title: string;
  readonly body: string;
  /** GitHub's time of this version. */
  readonly updatedAt: Instant;
  /** Somebody with write access edited it, or tried to approve. */
  readonly trusted: boolean;
  /** What the new text refers to, where the run plans from it. */
  readonly material?: Material;
}

/** A change to the brief that an approval must come after. */
interface Replacement {
  /** The first revision of the run that has it. */
  readonly revision: number;
  /** The id of the person whose command says exactly what changed; null for agents' work. */
  readonly by: number | null;
  /** When the status comment showed it. */
  readonly shownAt?: Instant;
}

/** Present once a brief was rejected or edited, or its issue was edited before the approval. */
export interface Planning {
  readonly replacements: readonly Replacement[];
  /** What the latest change was, as a sentence that is not escaped. */
  readonly note: string;
  /** The brief that was rejected last, as agents read it. */
  readonly rejected?: string;
  /** A rejection used to need a retry, so one retry is accepted after it. */
  readonly takesRetry?: boolean;
  /** The next brief waits for approval, whatever the run was started with. */
  readonly isGated?: boolean;
  /** Agents are splitting this unit. */
  readonly split?: { readonly unit: number; readonly how: string } | null;
  readonly dropped?: readonly DroppedUnit[];
  /** New briefs for edits by people without write access. */
  readonly untrustedEdits?: number;
  /** `updatedAt` of the version of the issue that the run works from. */
  readonly issueAt?: Instant;
}

interface DroppedUnit {
  readonly title: string;
  readonly by: string;
  /** What the issue asks for and no other unit does. */
  readonly requirements: readonly Requirement[];
  readonly sections: readonly string[];
}
