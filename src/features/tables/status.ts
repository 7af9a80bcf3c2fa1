// What features add to the status comment, by place and in the order in which it appears.
import { earlyDecisionBlocks } from "../early-decisions/report.ts";
import { decisionList } from "../../core/report/brief.ts";
import type { Part } from "../../core/report/parts.ts";
import { remarkList } from "../../core/review-comments/report.ts";
import { partsMarkdown } from "../child-runs/report.ts";
import { catchesLine } from "../contracts/report.ts";
import { budgetNotes, estimateMarkdown } from "../cost-estimate/report.ts";
import { inspectionNotes } from "../inspections/report.ts";
import { materialNotes } from "../linked-material/report.ts";
import { manualCommitList } from "../manual-commits/report.ts";
import { milestoneStatus } from "../milestones/report.ts";
import { workflowOffer } from "../new-project/report.ts";
import { ciNotes } from "../red-ci/report.ts";
import { coverageMarkdown } from "../specification/report.ts";

export const statusParts = {
  /** Below what is asked of people. The answer to `/quorum status` has these too. */
  opening: [milestoneStatus, materialNotes, partsMarkdown, earlyDecisionBlocks],
  aboveUnits: [budgetNotes],
  /** Shown only if the units are. */
  belowUnits: [(run) => coverageMarkdown(run, 3000)],
  /** What has happened during the run. */
  notes: [
    ciNotes,
    inspectionNotes,
    remarkList,
    manualCommitList,
    (run) => decisionList(run),
    workflowOffer,
  ],
  usage: [estimateMarkdown],
  /** While the plan waits for approval, only these and `usage` are shown. */
  besidePlan: [materialNotes],
  /** In the answer to `/quorum why`. */
  inWhy: [catchesLine],
} satisfies Record<string, readonly Part[]>;
