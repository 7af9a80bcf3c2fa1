// The events and actions with which a run loads its specification, and opens its issues.
import type { Instant } from "../../core/kernel.ts";
import type { BacklogIssue } from "../backlog/model.ts";
import type { Specification } from "./model/section.ts";

export interface SpecLoaded {
  readonly kind: "specLoaded";
  readonly at: Instant;
  /** Null where the documents that the issue mentions do not exist. */
  readonly spec: Specification | null;
}

export interface FiledIssue extends Pick<BacklogIssue, "issue" | "needs"> {
  /** Its id in the plan that was approved. */
  readonly unit: string;
}

export interface IssuesFiled {
  readonly kind: "issuesFiled";
  readonly at: Instant;
  readonly issues: readonly FiledIssue[];
}

export type SpecificationEvent = SpecLoaded | IssuesFiled;

export const specificationActionRows = {
  /** Cuts the documents that the issue points to into sections, or refuses them. */
  loadSpec: {
    name: "Loading the specification",
    key: () => "loadSpec",
    access: "read",
    events: ["specLoaded", "failed"],
  },
  fileIssues: {
    name: "Opening the issues of the plan",
    key: () => "fileIssues",
    access: "write",
    events: ["issuesFiled"],
  },
} as const;
