// Spares the tests of a file the jobs that an earlier test ran, long searches, and long waits for
// code that hangs.
import { assert } from "../../src/core/kernel.ts";
import { textAt, type Tree } from "../../src/core/tree.ts";
import type { Sandbox, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { jobKey } from "../../src/engine/verification/sandbox.ts";
import { withFiles } from "../../src/languages/supervisor.ts";
import type { VariedPlan } from "../../src/languages/varied-tests.ts";
import { pathAt } from "../core/patch/trees.ts";

/**
 * @returns a maker of views of the sandbox. The n-th run of a job in one view has the outcome of
 * its n-th run in any other, so a repetition within a view still shows what is unsteady.
 */
export function sharingJobs(sandbox: Sandbox): () => Sandbox {
  const outcomes = new Map<string, Promise<SandboxOutcome>[]>();
  return () => {
    const times = new Map<string, number>();
    return {
      ...sandbox,
      run(job) {
        if (job.workspace?.name) return sandbox.run(job);
        const key = JSON.stringify([jobKey(job), job.workspace, job.env]);
        const [known, time] = [outcomes.get(key) ?? [], times.get(key) ?? 0];
        outcomes.set(key, known);
        times.set(key, time + 1);
        return (known[time] ??= sandbox.run(job));
      },
    };
  };
}

/** Lowers the three seconds that a supervisor gives a call, if the job has this file of one. */
export function withLessPatience<Job extends { readonly tree: Tree }>(job: Job, path: string): Job {
  const text = textAt(job.tree, pathAt(path));
  if (text === null) return job;
  assert(text.match(/\b3000\b/gu)?.length === 1, `${path} states the limit once`);
  return { ...job, tree: withFiles(job.tree, { [path]: text.replace(/\b3000\b/u, "400") }) };
}

/** Keeps the first of up to 6,000 variants of each test, where the search puts the edge cases. */
export function withFewerVariants<Job extends { readonly tree: Tree }>(job: Job): Job {
  const path = ".quorum-plan.json";
  const plan: VariedPlan | null = JSON.parse(textAt(job.tree, pathAt(path)) ?? "null");
  if (!plan?.variants) return job;
  const first = Object.entries(plan.variants).map(([test, all]) => [test, all.slice(0, 150)]);
  const text = JSON.stringify({ ...plan, variants: Object.fromEntries(first) });
  return { ...job, tree: withFiles(job.tree, { [path]: text }) };
}
