// The patch of a workflow file that a winning answer proposed, for a person to apply.
import { withheldCharsMax } from "../../core/patch/workflow-and-generated-files.ts";
import { fenced, fitLines } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import type { Feature } from "../feature.ts";

const heading =
  "**A workflow change for you to make.** Quorum never changes workflows, so this patch is not " +
  "in the pull request. One agent proposed it, and nothing tested it. If you agree with it, " +
  "apply it with `git apply` in a pull request of your own.";

/** Of one unit, or of all; no block if there is none. */
function withheldPatches(run: Run, unit?: number): readonly string[] {
  const diffs = run.units.flatMap((state, i) =>
    unit === undefined || i === unit ? (winnerOf(state)?.withheld ?? []) : [],
  );
  const blocks = [...new Set(diffs)].map((diff) => fenced(diff, withheldCharsMax, "diff"));
  const more = (left: number) => `${left} more are in the units' pull requests.`;
  return blocks.length === 0 ? [] : [heading, ...fitLines(blocks, withheldCharsMax + 500, more)];
}

export const workflowPatchesFeature: Feature = { pullRequestLines: withheldPatches };
