// Reads what people changed on a unit's branch, so that the unit continues from there.
import type { Sha } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { branchOf } from "../../core/run/children/parent.ts";
import type { Event } from "../../core/run/event.ts";
import type { Manual } from "../../core/run/unit/manual.ts";
import type { Run } from "../../core/run/state.ts";
import { parsePath } from "../../core/tree.ts";
import type { Agents } from "../agent/agents.ts";
import { branchElsewhere } from "./outside-changes.ts";
import { adopted } from "./pull-request.ts";
import { OutsideError, type Ports, type Repository } from "../ports.ts";
import { changesBetween, type Trees } from "../tree/trees.ts";

type TakeOver = ActionOf<"takeOver">;

interface Readers {
  readonly trees: Trees;
  readonly agents: Agents;
}

/** Writes nothing and calls no model. Throws OutsideError when GitHub fails. */
export async function takeOver(
  action: TakeOver,
  run: Run,
  ports: Ports,
  readers: Readers,
): Promise<readonly Event[]> {
  const { unit, attempt } = action;
  const state = run.units[unit];
  const { repository } = run.started;
  if (!state || repository === null) return [];
  const github = ports.repository(repository);
  const now = (): number => ports.clock.now();
  const taken = async (head: Sha | null): Promise<Event> => {
    const manual = head && (await manualAt(head, action, run, github, readers));
    return { kind: "takenOver", at: now(), unit, attempt, head, manual };
  };
  const pull = state.pull === null ? null : await github.pull(state.pull);
  if (pull?.state === "merged") {
    return [await taken(pull.head), ...(await adopted(run, unit, pull, github, now))];
  }
  const head = await github.head(branchOf(run, unit));
  if (pull?.state === "open" && pull.head !== head) {
    throw new OutsideError("GitHub does not show the branch's new head yet", { outcome: "none" });
  }
  return [(await branchElsewhere(run, github, now)) ?? (await taken(head))];
}

/** Trees decide whether people changed something: an amended commit keeps its author. */
async function manualAt(
  head: Sha,
  { unit, onto }: TakeOver,
  run: Run,
  github: Repository,
  { trees, agents }: Readers,
): Promise<Manual | null> {
  const { base, commits, paths } = await github.compare(onto, head);
  const unreadable = paths.find((path) => parsePath(path) === null) ?? null;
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
  return { head, base, commits, flags, warned: ids(true), unreadable };
}
