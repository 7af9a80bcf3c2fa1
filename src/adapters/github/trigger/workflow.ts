// Whether a repository has a workflow in which Quorum's action handles labels and commands.
import { parse } from "yaml";
import { z } from "zod";
import type { Sha } from "../../../core/kernel.ts";
import { textAt, type Tree } from "../../../core/tree.ts";
import type { JournalRef } from "../action/journal-ref.ts";

const step = z.object({
  uses: z.string().default(""),
  with: z.record(z.string(), z.unknown()).catch({}),
});
const shape = z.object({
  on: z.unknown(),
  jobs: z.record(z.string(), z.object({ steps: z.array(step).default([]) })),
});

const charsMax = 64 * 1024;

const isWorkflow = (path: string): boolean => /^\.github\/workflows\/[^/]+\.ya?ml$/.test(path);

export const treeUsesAction = (tree: Tree): boolean =>
  [...tree.keys()].some((path) => isWorkflow(path) && usesAction(textAt(tree, path) ?? ""));

/** The same without downloading other files. Throws OutsideError. */
export async function commitUsesAction(git: Pick<JournalRef, "list" | "read">, commit: Sha) {
  const { files } = await git.list(commit);
  const texts = await git.read([...files].flatMap(([path, id]) => (isWorkflow(path) ? id : [])));
  return [...texts.values()].some(usesAction);
}

const usesAction = (text: string): boolean => jobsWithAction(text).includes(true);

/** Whether a workflow has no job but Quorum's, and so is no CI. */
export const onlyUsesAction = (text: string): boolean =>
  usesAction(text) && !jobsWithAction(text).includes(false);

/** Anybody can publish a copy of the action, so it is known by its name or by its key's input. */
function jobsWithAction(text: string): readonly boolean[] {
  if (text.length > charsMax || !/quorum|model-key/i.test(text)) return [];
  const workflow = parseWorkflow(text);
  if (!workflow || !/"(?:issues|issue_comment)"/.test(JSON.stringify(workflow.on ?? ""))) return [];
  return Object.values(workflow.jobs).map(({ steps }) =>
    steps.some(
      (one) => /\/quorum(?:-action)?\/?(?:@|$)/i.test(one.uses) || "model-key" in one.with,
    ),
  );
}

/** A file that does not parse starts nothing, as on GitHub. */
export function parseWorkflow(text: string) {
  try {
    return shape.parse(JSON.parse(JSON.stringify(parse(text, { logLevel: "error" }))));
  } catch {
    return null;
  }
}
