// A push can succeed while its response is lost. If the target branch moves before the retry, the
// same push is never repeated, and its commit would be mistaken for somebody else's.
import type { Sha } from "../../core/kernel.ts";
import { branchOf } from "../../features/child-runs/run/parent.ts";
import type { EventOf } from "../../core/run/event.ts";
import { OutsideError } from "../ports.ts";
import { changesBetween } from "../tree/trees.ts";
import type { TreeContext } from "./context.ts";

/** The missing event, if `head` is exactly the unit's change on a known head of the target. */
export async function unrecordedPush(
  unit: number,
  head: Sha | null,
  { run, github, trees, now }: TreeContext,
): Promise<EventOf<"pushed"> | null> {
  const state = run.units[unit];
  const { head: target, heads } = run.branch;
  if (state?.phase.kind !== "elected" || !head || !target || head === state.branch) return null;
  const found = await github.compare(target, head).catch((error: unknown) => {
    // An unrelated history can never be compared, and must not block the whole run.
    const isRepeated = [...run.retries].some(
      ([key, { times }]) => key.split("/")[1] === String(unit) && times >= 2,
    );
    if (error instanceof OutsideError && (error.lasting || isRepeated)) return null;
    throw error;
  });
  const { push } = state.phase;
  const newer = push ? heads.slice(0, heads.indexOf(push.onto)) : heads;
  if (!found || found.commits.length > 0 || !newer.includes(found.base)) return null;
  const built = await trees.built(run, unit, found.base);
  if (!built.ok || changesBetween(built.value.tree, await trees.at(run, head)).length > 0)
    return null;
  return { kind: "pushed", at: now(), unit, attempt: state.attempt, head, onto: found.base };
}

/** The same before an attempt is given up: the next one would not recognize this one's commit. */
export const pushToRemember = async (unit: number, context: TreeContext) =>
  await unrecordedPush(unit, await context.github.head(branchOf(context.run, unit)), context);
