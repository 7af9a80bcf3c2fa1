// The parts that features add to a pull request's description, in the order in which they appear.
// Each gets the pull request's unit, or none for the final pull request.
import { amendmentList } from "../../core/final-pull-request/report.ts";
import type { Part } from "../../core/report/parts.ts";
import { deliveredBlocks } from "../backlog/report.ts";
import { generatedFiles } from "../generated-files/report.ts";
import { rearrangementNote } from "../layout/report.ts";
import { manualCommitList } from "../manual-commits/report.ts";
import { packageList } from "../new-packages/report.ts";
import { workflowOffer } from "../new-project/report.ts";
import { proofsMarkdown } from "../proofs/report.ts";
import { coverageTotals } from "../specification/report.ts";
import { wholeMarkdown } from "../whole-program/report.ts";
import { withheldBlocks } from "../withheld-patches/report.ts";

/**
 * These follow the summary and the issues that the pull request closes. A description that is too
 * long loses its later parts, so put here what a reviewer must not miss.
 */
export const partsAboveReviewNotes: readonly Part[] = [
  coverageTotals,
  deliveredBlocks,
  amendmentList,
  rearrangementNote,
  manualCommitList,
  packageList,
  withheldBlocks,
  generatedFiles,
  workflowOffer,
  proofsMarkdown,
];

export const partsBelowReviewNotes: readonly Part[] = [wholeMarkdown];
