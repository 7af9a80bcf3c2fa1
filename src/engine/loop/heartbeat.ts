// Shows that runs are alive: what each is doing right now, and a line about that in the log.
import { duration, firstActivities } from "../../core/report/numbers.ts";
import { activityLine, spentText } from "../../core/report/terminal/live.ts";
import { actions } from "../../core/run/action.ts";
import { allDueActions } from "../../core/run/next.ts";
import type { WorkingRun } from "../interface.ts";
import type { Log } from "../log.ts";
import type { Clock } from "../ports.ts";
import { redact } from "../secrets.ts";
import type { LoadedRun } from "./loaded-run.ts";

/** A line at least every 30 s, also when the timer is late on a busy machine. */
const beatMs = 25_000;

/** A run that only waits for CI or for people is not working. */
export function listWorking(runs: Iterable<LoadedRun>): readonly WorkingRun[] {
  return [...runs].flatMap((loaded) => {
    const { run, steps } = loaded;
    const running = [...steps]
      .filter(([{ kind }]) => actions[kind].access !== "poll")
      .map(([action, { says }]) => activityLine(run, action, says && redact(says)));
    const activities = [...running, ...awaitedRetries(loaded)];
    return activities.length > 0 ? [{ run, activities }] : [];
  });
}

/** A server that is busy or down can hold all work back for minutes. */
function awaitedRetries({ run, inFlight }: LoadedRun): readonly string[] {
  if (run.retries.size === 0) return [];
  return allDueActions(run)
    .filter(({ key, due }) => run.retries.has(key) && due < Infinity && !inFlight.has(key))
    .filter(({ action }) => actions[action.kind].access === "compute")
    .map(({ action, key }) =>
      activityLine(run, action, `waits to try again after ${run.retries.get(key)?.because ?? ""}`),
    );
}

export function openHeartbeat(clock: Clock, log: Log, working: () => readonly WorkingRun[]) {
  let cancel: (() => void) | null = null;

  function beat(): void {
    cancel = null;
    for (const { run, activities } of working()) {
      const { run: id, issue, at } = run.started;
      const doing = firstActivities(activities).join("; ");
      const progress = `${duration(clock.now() - at)} · ${spentText(run)} · ${doing}`;
      log.info({ run: id, issue: issue.number, progress }, "run is working");
      start();
    }
  }

  /** Beats until no run is working. */
  function start(): void {
    cancel ??= clock.at(clock.now() + beatMs, beat);
  }

  return { start, stop: (): void => cancel?.() };
}
