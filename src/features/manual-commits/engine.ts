// Reads what people changed on a unit's branch, so that the unit continues from there.
import { flaggedField } from "../../core/red-flags/flagged-line.ts";
import type { Sha } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { branchOf } from "../child-runs/run/parent.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Manual } from "./model.ts";
import { isUndecodable, parseStoredPath } from "../../core/tree.ts";
import type { ActionContext, Outcome } from "../../engine/actions/context.ts";
import { adopted, branchElsewhere } from "../../engine/actions/outside-changes.ts";
import { OutsideError } from "../../engine/ports.ts";
import { changesBetween } from "../../engine/tree/trees.ts";

/** Writes nothing and calls no model. Throws OutsideError when GitHub fails. */
export async function takeOver(
  action: ActionOf<"takeOver">,
  context: ActionContext,
): Outcome<"takeOver"> {
  const { run, github, now } = context;
  const { unit, attempt } = action;
  const state = run.units[unit];
  if (!state) return [];
  const taken = async (head: Sha | null): Promise<EventOf<"takenOver">> => {
    const manual = head && (await manualAt(head, action, context));
    return { kind: "takenOver", at: now(), unit, attempt, head, manual };
  };
  const pull = state.pull === null ? null : await github.pull(state.pull);
  if (pull?.state === "merged") {
    return [await taken(pull.head), ...(await adopted(unit, pull, context))];
  }
  const head = await github.head(branchOf(run, unit));
  if (pull?.state === "open" && pull.head !== head) {
    throw new OutsideError("GitHub does not show the branch's new head yet", { outcome: "none" });
  }
  return [(await branchElsewhere(context)) ?? (await taken(head))];
}

/** Trees decide whether people changed something: an amended commit keeps its author. */
async function manualAt(
  head: Sha,
  { unit, onto }: ActionOf<"takeOver">,
  { run, github, trees, agents }: ActionContext,
): Promise<Manual | null> {
  const { base, commits, paths } = await github.compare(onto, head);
  const unreadable =
    paths.find((path) => parseStoredPath(path) === null || isUndecodable(path)) ?? null;
  const [before, after] = [await trees.at(run, base), await trees.at(run, head)];
  const state = run.units[unit];
  const won = state?.takeover?.won ?? null;
  const pushed = await trees.elected(run, unit, state?.pushedWon ?? won, before);
  // A push whose response was lost looks like somebody else's.
  const latest = await trees.elected(run, unit, won, before);
  const isOwn = [pushed, latest].some(
    (one) => one.ok && changesBetween(one.value.tree, after).length === 0,
  );
  if (isOwn && unreadable === null) return null;
  const tree = pushed.ok ? pushed.value.tree : before;
  const raised = agents.flag(unit, changesBetween(tree, after), { run, tree });
  const ids = (shown: boolean): string[] => [
    ...new Set(raised.filter((f) => (f.severity === "warn") === shown).map((f) => f.id)),
  ];
  const changed = new Set(changesBetween(before, after).map(({ path }) => path));
  const flags = ids(false);
  if (pushed.ok && changesBetween(before, tree).some(({ path }) => !changed.has(path))) {
    flags.push("part of the elected change is missing");
  }
  if (unreadable !== null) flags.push("a changed file cannot be read");
  const flagged = flaggedField(...raised.map(({ lines }) => lines));
  return { head, base, commits, flags, warned: ids(true), ...flagged, unreadable };
}
