// The editor's Markdown for the pull request, between two tags.
import { editStart } from "./limitations.ts";

const block = /^[ \t]*<overview>([^]*?)<\/overview>[ \t]*\r?$/imu;

/**
 * Takes it out before the answer is read, because its lines may look like fields or edits.
 * After the first edit, the tags belong to a file.
 */
export function splitOverview(body: string): { overview: string; rest: string } {
  const found = block.exec(body);
  if (!found || editStart.test(body.slice(0, found.index))) return { overview: "", rest: body };
  return { overview: (found[1] ?? "").trim(), rest: body.replace(block, "") };
}
