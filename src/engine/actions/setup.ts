// What a run gives its setup agent: the earlier results, and model calls within the run's budget.
import type { ActionOf } from "../../core/run/action.ts";
import { budgetOf } from "../../features/child-runs/run/limits.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { Aborted } from "../loop/abort.ts";
import { hasSpentShare, type SetupAgent } from "../../features/setup-agent/engine/agent.ts";
import type { SetupMeans } from "../verification/find-tests.ts";
import { runJob } from "../verification/sandbox.ts";
import { openCalls, replacesModels } from "./calls.ts";
import type { ActionContext } from "./context.ts";

/** Nothing for a child run, which has its parent's recipe. */
export function setupMeansOf(
  action: ActionOf<"testBase" | "checkPull">,
  context: ActionContext,
): SetupMeans | undefined {
  const { run, loaded, ports, setups, signal } = context;
  const { repository, parent, hasSetupAgent, seed, imported } = run.started;
  const { sandbox } = ports;
  if (parent || repository === null || sandbox === null) return undefined;
  if (!hasSetupAgent && !ports.setups) return undefined;
  async function open(box: Sandbox): Promise<SetupAgent> {
    if (signal.aborted || replacesModels(context)) throw new Aborted();
    return {
      ...openCalls(action, context),
      seed: `${seed} ${run.started.run}`,
      sandbox: { ...box, run: (job) => runJob(box, { ...job, signal }) },
      isShortOfMoney() {
        const { spent: microUsd, tokens } = loaded.run.spend;
        return hasSpentShare({ microUsd, tokens }, budgetOf(loaded.run));
      },
    };
  }
  const known = setups.of(repository.id);
  return {
    // Anybody with write access can have chosen the base and the settings of an imported run.
    known: imported ? { ...known, keep() {} } : known,
    agent: hasSetupAgent && { budget: budgetOf(run), open: () => open(sandbox) },
    inTurn: (work) => setups.inTurn(repository.id, work),
  };
}
