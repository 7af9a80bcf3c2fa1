// Does one action and says what became of it as events; the loop records them.
import type { Action } from "../../core/run/action.ts";
import type { Event } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import type { Agents } from "../agent/agents.ts";
import { openRunSandboxes } from "../verification/sandbox.ts";
import { isOfChild, ofChild, type Runs } from "./children.ts";
import { branchElsewhere, pushedTo } from "./outside-changes.ts";
import type { LoadedRun } from "../loop/loaded-run.ts";
import { adopted, perform } from "./pull-request.ts";
import type { Ports } from "../ports.ts";
import { draw, type Spending } from "./election.ts";
import { takeOver } from "./takeover.ts";
import { openTrees } from "../tree/trees.ts";
import { upgrade } from "./upgrade.ts";
import { openVerifier } from "./verification.ts";

/**
 * The function that does an action. It throws OutsideError when the world falters, never retries.
 */
export function openDoing(ports: Ports, agents: Agents, spending: Spending, runs: Runs) {
  const trees = openTrees(ports);
  const benchOf = openRunSandboxes(ports.sandbox);
  const { verify, measure, measureLine, rehearse } = openVerifier(ports, trees);

  return async (loaded: LoadedRun, action: Action): Promise<readonly Event[]> => {
    const { run } = loaded;
    const now = (): number => ports.clock.now();
    if (isOfChild(action)) return ofChild(action, loaded, ports, runs);
    const { signal } = loaded.work;
    const sandbox = benchOf(
      run,
      () => spending.charge(loaded, { kind: "tested", at: now() }),
      signal,
    );
    switch (action.kind) {
      case "sample": {
        const tree = await trees.at(run, action.onto);
        const place = { run, tree, sandbox: usesSandbox(run) ? sandbox : null };
        return draw(action, place, loaded, ports, agents, spending, signal);
      }
      case "observe": {
        const { unit, attempt, onto } = action;
        const observation = await agents.observe(action, {
          run,
          tree: await trees.at(run, onto),
          sandbox,
        });
        return [{ kind: "observed", at: now(), unit, attempt, observation }];
      }
      case "verify": {
        const said = await verify(action, run, sandbox);
        const other = said.verdict === "failed" ? await overtaken(run, action.unit, ports) : null;
        if (isOutdated(run, loaded, action.unit)) return [];
        return other ?? [{ ...action, kind: "verified", at: now(), ...said }];
      }
      case "measure": {
        const { unit, attempt, onto } = action;
        const measured = await measure(action, run, signal);
        if (isOutdated(run, loaded, unit)) return [];
        return [{ kind: "measured", at: now(), unit, attempt, onto, ...measured }];
      }
      case "measureBranch": {
        const { head } = action;
        const { repository } = run.started;
        if (repository === null) return [];
        const elsewhere = await branchElsewhere(run, ports.repository(repository), now);
        if (elsewhere !== null) return [elsewhere];
        const found = await measureLine(action, run, signal);
        return [{ kind: "lineMeasured", at: now(), head, found }];
      }
      case "testBase": {
        const said = await rehearse(run, sandbox);
        return [{ kind: "rehearsed", at: now(), ...said }];
      }
      case "takeOver":
        return takeOver(action, run, ports, { trees, agents });
      case "upgrade":
        return upgrade(run, ports, runs);
      case "pollPull":
      case "pollBranch":
        return perform(action, run, ports, trees);
      default:
        await ports.journal.flush();
        return perform(action, run, ports, trees);
    }
  };
}

/** A takeover changed the unit's tree while the sandbox ran the earlier one. */
const isOutdated = (before: Run, { run }: LoadedRun, unit: number): boolean =>
  before.units[unit]?.manual?.head !== run.units[unit]?.manual?.head;

/** A unit that fails is not replaced if its merge was never confirmed, or somebody pushed to it. */
async function overtaken(run: Run, unit: number, ports: Ports): Promise<Event[] | null> {
  const { repository } = run.started;
  const state = run.units[unit];
  if (repository === null || !state || state.pull === null) return null;
  const github = ports.repository(repository);
  const now = (): number => ports.clock.now();
  const pull = await github.pull(state.pull);
  if (pull.state === "merged") return adopted(run, unit, pull, github, now);
  const moved = pull.state === "open" && pull.head !== state.branch;
  return moved ? [pushedTo(unit, state.attempt, pull.head, now())] : null;
}
