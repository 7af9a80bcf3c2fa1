// What this user's finished local runs cost: one appended line each, for the next run's estimate.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { z } from "zod";
import { makeFolder } from "../adapters/make-folder.ts";
import type { Run } from "../core/run/state.ts";
import { jsonIn } from "../core/text/json.ts";
import { unitCostOf, type CostRecord } from "../features/cost-estimate/run/past-runs.ts";
import { stateFolder, type Environment } from "../service/settings.ts";

export type CostHistory = ReturnType<typeof openCostHistory>;

const count = z.int().nonnegative();
const entry = z.object({
  id: z.string(),
  models: z.array(z.object({ name: z.string() })),
  unitCost: z.object({ microUsd: count, tokens: count, units: count }),
});

/** Never throws: a run does not depend on its estimate. @param say told of the first failure. */
export function openCostHistory(env: Environment, say: (line: string) => void) {
  let failed = false;
  function withFile<T>(job: (file: string) => T): T | null {
    try {
      return job(join(stateFolder(env, homedir()), "costs.jsonl"));
    } catch (error) {
      const because = error instanceof Error ? error.message : String(error);
      const remedy = "Set XDG_STATE_HOME to a writable folder.";
      if (!failed) say(`note: the cost history cannot be used (${because}). ${remedy}`);
      failed = true;
      return null;
    }
  }
  return {
    /** Newest first. */
    read: (): readonly CostRecord[] => withFile(entriesOf) ?? [],
    /** Records a run that is done, once; ignores any other. */
    add(run: Run): void {
      const unitCost = unitCostOf(run);
      if (unitCost === null) return;
      const id = `${run.started.run}@${run.started.at}`;
      const models = run.started.models.map(({ name }) => ({ name }));
      withFile((file) => {
        if (entriesOf(file).some((one) => one.id === id)) return;
        makeFolder(dirname(file), 0o700);
        appendFileSync(file, `${JSON.stringify({ id, models, unitCost })}\n`, { mode: 0o600 });
      });
    },
  };
}

function entriesOf(file: string): readonly z.infer<typeof entry>[] {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n") : [];
  // A damaged line must not hide the other runs.
  return lines.toReversed().flatMap((line) => entry.safeParse(jsonIn(line)).data ?? []);
}
