// What people read and see of an application: the pictures, and what agents could not see.
import { isScene } from "../../core/comparison/harness.ts";
import { isFailedStart } from "../../core/comparison/scene.ts";
import type { PictureAddress, Pictures } from "../../core/editor/model/description.ts";
import { winnersIn } from "../../core/report/evidence.ts";
import { onGitHub, sentenceIn, type Medium } from "../../core/report/medium.ts";
import type { Run } from "../../core/run/state.ts";
import { clipText } from "../../core/text/clip.ts";
import { latestDescriptionOf } from "../../core/editor/run.ts";
import { needsApplication, showsPictures } from "./run.ts";

/** The scenes that take the pictures of unit `i`, or of the whole run. The latest comes first. */
export const picturedScenesIn = (run: Run, i: number | undefined): readonly string[] => [
  ...new Set(
    winnersIn(run, i)
      .toReversed()
      .flatMap(({ examined }) => examined?.pictured ?? []),
  ),
];

export const picturedSceneIn = (run: Run, i: number | undefined): string | undefined =>
  picturedScenesIn(run, i)[0];

/** People can edit the Action's journal, so no address may end its link. */
const safe = (address: string): string => address.replace(/[^\w:/.?=%@+~-]/gu, "");

/** Each is a link, because a private repository's pictures do not load everywhere. */
function cellOf({ image, page }: PictureAddress, name: string, isPhone: boolean): string {
  return isPhone
    ? `<a href="${safe(page)}"><img src="${safe(image)}" alt="${name}" width="240"></a>`
    : `[![${name}](${safe(image)})](${safe(page)})`;
}

function pairText({ says, before, after, isPhone }: Pictures["pairs"][number]): string {
  const sides = Object.entries(before ? { Before: before, After: after } : { "New page": after });
  const rows = [
    sides.map(([name]) => name),
    sides.map(() => "---"),
    sides.map(([name, address]) => cellOf(address, name, isPhone)),
  ];
  const table = rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
  return `${sentenceIn(onGitHub, says)}\n\n${table}`;
}

export const pictureBlocks = (run: Run, i?: number): readonly string[] =>
  latestDescriptionOf(run, i)?.pictures?.pairs.map(pairText) ?? [];

/** Why pictures are missing, if any are. */
function missingPictureSentences(run: Run, i: number | undefined, medium: Medium) {
  const { pairs = [], leftOut = [], because } = latestDescriptionOf(run, i)?.pictures ?? {};
  if (because !== undefined) return [`There are no pictures. ${sentenceIn(medium, because)}`];
  const reasons = [...Map.groupBy(leftOut, (one) => one.because)].map(([reason, all]) => {
    const named = all.length === 1 && all[0]?.says;
    const what = named ? `the picture “${clipText(named, 100)}”` : "pictures";
    return sentenceIn(medium, `Quorum left out ${what}, because ${reason}`);
  });
  return reasons[0] ? [[pairs[0] ? [] : "There are no pictures.", reasons].flat().join(" ")] : [];
}

/** For the list of tests: whether anybody has seen the page. */
export function pageSentences(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const search = run.baseTests.findings?.search;
  const ofPages = run.plan.units.flatMap((unit, j) =>
    j === (i ?? j) && needsApplication(unit) ? j : [],
  );
  if (search?.because && ofPages.length > 0)
    return [`No agent saw the page. ${sentenceIn(medium, search.because)}`];
  const last = winnersIn(run, i).findLast(({ examined }) => examined?.usedPage);
  if (last?.changed.some(({ after }) => isFailedStart(after)))
    return ["No agent saw the page after this change, because the application did not start."];
  const solved = ofPages.filter((j) => winnersIn(run, j).length > 0);
  const changesPage = solved.some((j) => run.plan.units[j]?.changesPage);
  const wasUsed = winnersIn(run, i).some(
    ({ examined }) => examined?.usedPage ?? examined?.pictured ?? examined?.probes.some(isScene),
  );
  if (!wasUsed)
    return solved.length > 0 ? ["No agent saw the page while checking this change."] : [];
  const [blind] = run.features.linkedMaterial?.unseenImages.inScenes ?? [];
  const owesPictures = changesPage && showsPictures(run) && !picturedSceneIn(run, i);
  return [
    "Used in Chromium, on demo data that the base branch wrote.",
    medium !== onGitHub &&
      pictureBlocks(run, i).length > 0 &&
      "The full evidence begins with pictures from before and after.",
    blind !== undefined &&
      "Agents read the page, but did not see all its screenshots: " +
        `the server of ${medium.code(blind, 100)} refused requests with them.`,
    owesPictures && "There are no pictures. The agents took none.",
    ...missingPictureSentences(run, i, medium),
  ].filter((line) => line !== false);
}
