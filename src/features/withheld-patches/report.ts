// The patches that winning answers proposed for files that Quorum may not push.
import { maskNote, pathList, unpushedPlace } from "../../core/report/diffs.ts";
import { fenced, fitLines, visible } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { withheldIn } from "./run.ts";

const title = "A change for you to make.";
const advice =
  "Quorum may not make this edit of a protected file, and has left it out. One agent proposed " +
  "it, and nothing tested it. If you agree with it, apply it with `git apply` after the merge.";

function partsOf(run: Run, unit?: number) {
  const { diffs = [], paths = [] } = Object.groupBy(withheldIn(run, unit), (one) =>
    one.includes("\n") ? "diffs" : "paths",
  );
  const unwritten =
    `The plan calls for a change of ${pathList(paths)}. Quorum may not make it, and no agent ` +
    "proposed a patch.";
  return { diffs, words: [...(diffs[0] ? [advice] : []), ...(paths[0] ? [unwritten] : [])] };
}

export function withheldText(run: Run): readonly string[] {
  const { diffs, words } = partsOf(run);
  return words[0] ? [[[title, ...words].join(" "), ...diffs.map(visible)].join("\n")] : [];
}

const inDescription = 20_000;

export function withheldBlocks(run: Run, unit?: number, charsMax = inDescription) {
  const { diffs, words } = partsOf(run, unit);
  const place = charsMax === inDescription ? "in the check `quorum/gate`" : unpushedPlace();
  const more = (left: number) => `The patches of ${left} more files are ${place}.`;
  const blocks = diffs.map((diff) => fenced(diff, Infinity, "diff"));
  return words[0]
    ? [
        [`**${title}**`, ...words, ...maskNote(diffs)].join(" "),
        ...fitLines(blocks, charsMax, more),
      ]
    : [];
}
