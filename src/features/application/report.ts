// What people read and see of an application: the pictures, and what agents could not see.
import { isScene } from "../../core/comparison/harness.ts";
import { winnersIn } from "../../core/report/evidence.ts";
import { onGitHub, sentenceIn, type Medium } from "../../core/report/medium.ts";
import type { Run } from "../../core/run/state.ts";
import { latestDescriptionOf } from "../editor/run.ts";
import type { PictureAddress, Pictures } from "./model.ts";

/** The scene that takes the pictures of unit `i`, or of the whole run. */
export const picturedSceneIn = (run: Run, i: number | undefined): string | undefined =>
  winnersIn(run, i).findLast(({ examined }) => examined?.pictured)?.examined?.pictured;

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

/** The pictures stand after the description's first part, which says what users can now do. */
export function withPictures(text: string, run: Run, i: number | undefined): string {
  const at = /\n\n### /u.exec(text)?.index ?? text.length;
  const blocks = [text.slice(0, at), ...pictureBlocks(run, i)];
  return blocks.filter(Boolean).join("\n\n") + text.slice(at);
}

/** For the list of tests: whether anybody has seen the page. */
export function pageSentences(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const [search, { unseenImages }] = [run.findings?.search, run];
  if (search?.because) return [`No agent saw the page. ${sentenceIn(medium, search.because)}`];
  if (!search) return [];
  const scripts = winnersIn(run, i).flatMap(({ examined }) => [
    ...(examined?.probes ?? []),
    ...(examined?.tasks ?? []).flatMap(({ call }) => call?.script ?? []),
    examined?.pictured ?? "",
  ]);
  const [blind] = unseenImages?.models ?? [];
  const { because } = latestDescriptionOf(run, i)?.pictures ?? {};
  return [
    scripts.some(isScene) && "Used in Chromium, on demo data that the base branch wrote.",
    medium !== onGitHub &&
      pictureBlocks(run, i).length > 0 &&
      "The full evidence begins with pictures from before and after.",
    blind !== undefined &&
      `Agents read the page but did not see it: ${medium.code(blind, 100)} takes no images.`,
    because !== undefined && `There are no pictures. ${sentenceIn(medium, because)}`,
  ].filter((line) => line !== false);
}
