// When the status comment is edited. An edit for each step would use up the installation's writes.
import type { Instant } from "../kernel.ts";
import type { EventOf } from "./event.ts";
import type { Run } from "./state.ts";
import type { UnitState } from "./unit/state.ts";
import { shown } from "../../features/plan-edits/run/wishes.ts";

/** Mere progress is shown this many times less often than what concerns a person. */
const progressFactor = 6;

const needsPerson = ({ phase, gatePosted, deferred, child }: UnitState): boolean =>
  phase.kind === "blocked" ||
  (phase.kind === "elected" && gatePosted === `${phase.push?.head ?? ""}:action_required`) ||
  deferred !== undefined ||
  (phase.kind === "child" && child?.view?.standing === "waiting");

const isWorking = ({ phase, active, units }: Run): boolean =>
  phase.kind === "units" && !active.some((i) => units[i] && needsPerson(units[i]));

export function publishAt(run: Run): Instant {
  if (run.published === null) return 0;
  const isProgress = run.published.working && isWorking(run);
  return run.published.at + run.started.pace.publishMs * (isProgress ? progressFactor : 1);
}

export function published(run: Run, event: EventOf<"published">): Run {
  const { revision, at, comment, asked: open } = event;
  const fresh = open?.filter((key) => !run.asked?.open.includes(key)) ?? [];
  const working =
    revision === run.revision ? isWorking(run) : run.published?.working && isWorking(run);
  return {
    ...shown(run, revision, at),
    ...(open && { asked: { open, count: (run.asked?.count ?? 0) + fresh.length } }),
    published: { revision, at, comment, ...(working && { working }) },
  };
}
