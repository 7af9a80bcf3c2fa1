// The parts that features add to a pull request's description, in the order in which they appear.
// Each gets the pull request's unit, or none for the final pull request of several units.
import { amendmentList } from "../../core/final-pull-request/report.ts";
import type { Part } from "../../core/report/parts.ts";
import type { Run } from "../../core/run/state.ts";
import { pictureBlocks } from "../application/report.ts";
import { deliveredBlocks, leavesPartsOpen } from "../backlog/report.ts";
import { generatedFiles } from "../generated-files/report.ts";
import { rearrangementNote } from "../layout/report.ts";
import { manualCommitList } from "../manual-commits/report.ts";
import { branchMeasures } from "../measurements/run.ts";
import { milestoneNote } from "../milestones/report.ts";
import { packageList } from "../new-packages/report.ts";
import { workflowOffer } from "../new-project/report.ts";
import { proofsMarkdown } from "../proofs/report.ts";
import { coverageTotals } from "../specification/report.ts";
import { copiedFiles } from "../third-party-files/report.ts";
import { withheldBlocks } from "../withheld-patches/report.ts";
import { isIncomplete } from "../withheld-patches/run.ts";

/** These follow the first part of the summary, which says what users can now do. */
export const partsInSummary: readonly Part[] = [pictureBlocks];

/**
 * These follow the summary and the issues that the pull request closes. A description that is too
 * long loses its later parts, so put here what a reviewer must not miss.
 */
export const partsAboveReviewNotes: readonly Part[] = [
  milestoneNote,
  coverageTotals,
  deliveredBlocks,
  amendmentList,
  rearrangementNote,
  manualCommitList,
  packageList,
  withheldBlocks,
  generatedFiles,
  copiedFiles,
  workflowOffer,
  proofsMarkdown,
];

/** If one of these holds, the pull request does not close the run's issue. */
export const keepsIssueOpen = [leavesPartsOpen, isIncomplete];

/** If one of these holds, the description is known only after CI has run on the whole change. */
export const waitsForCi: readonly ((run: Run) => boolean)[] = [
  (run) => run.started.backlog !== undefined,
  (run) => branchMeasures(run).length > 0,
];
