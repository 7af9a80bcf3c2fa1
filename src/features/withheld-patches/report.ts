// The patches of protected files that winning answers proposed, for a person to apply.
import { fenced, fitLines, visible } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { withheldCharsMax } from "./model.ts";
import { withheldIn } from "./run.ts";

const title = "A change for you to make.";
const advice =
  "Quorum may not make this edit of a protected file, and has left it out. One agent proposed " +
  "it, and nothing tested it. If you agree with it, apply it with `git apply` after the merge.";

export function withheldText(run: Run): readonly string[] {
  const diffs = withheldIn(run);
  return diffs.length === 0 ? [] : [`${title} ${advice}\n${visible(diffs.join("\n"))}`];
}

export function withheldBlocks(run: Run, unit?: number): readonly string[] {
  const blocks = withheldIn(run, unit).map((diff) => fenced(diff, 2 * withheldCharsMax, "diff"));
  const more = (left: number) => `The patches of ${left} more files do not fit here.`;
  const shown = fitLines(blocks, 2 * withheldCharsMax, more);
  return blocks.length === 0 ? [] : [`**${title}** ${advice}`, ...shown];
}
