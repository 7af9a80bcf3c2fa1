// `node lab/bench/check.ts CHECKOUT`: checks the last commit without a model, and again with one if
// a server is set. Prints one line of JSON for each. The second check reuses the first one's jobs.
import { namesServer } from "../../src/cli/model.ts";
import { checkCheckout } from "../../src/cli/verbs/check.ts";
import type { Sandbox, SandboxOutcome } from "../../src/core/verify/sandboxing.ts";
import { jobKey } from "../../src/engine/verification/sandbox.ts";

const [repo = "."] = process.argv.slice(2);
const earlier = new Map<string, SandboxOutcome[]>();

for (const model of namesServer(process.env) ? ["none", "openai"] : ["none"]) {
  const spent = { microUsd: 0, tokens: 0, calls: 0 };
  const times = { installMs: 0, jobsMs: [] as number[] };
  const measure = (sandbox: Sandbox): Sandbox => ({
    ...sandbox,
    async prepare(project, signal) {
      const start = performance.now();
      const prepared = await sandbox.prepare?.(project, signal);
      times.installMs += Math.round(performance.now() - start);
      return prepared ?? { ok: true, value: { lines: [], warnings: [] } };
    },
    async run(job) {
      const key = jobKey(job);
      const known = model === "none" ? undefined : earlier.get(key)?.shift();
      const outcome = known ?? (await sandbox.run(job));
      if (model === "none") earlier.set(key, [...(earlier.get(key) ?? []), outcome]);
      if (!known && "ms" in outcome) times.jobsMs.push(Math.round(outcome.ms));
      return outcome;
    },
  });
  const [start, { signal }] = [performance.now(), new AbortController()];
  const result = await checkCheckout({ repo, base: "HEAD^", model }, spent, signal, measure);
  const ms = Math.round(performance.now() - start);
  console.log(JSON.stringify({ model, ms, ...times, spent, ...result }));
}
