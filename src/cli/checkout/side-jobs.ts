// Remembers what the search for a test command ran besides the suite that it chose: other commands,
// planted faults and probes of linters. The sandbox itself keeps the outcome of that suite.
import { hash } from "node:crypto";
import { z } from "zod";
import { ok } from "../../core/kernel.ts";
import { cachedMark, type Sandbox, type SandboxJob } from "../../core/verify/sandbox-port.ts";
import { jobKey } from "../../engine/verification/sandbox.ts";

const sideJobsShape = z.record(
  z.string(),
  z.object({
    atMs: z.number(),
    code: z.number(),
    output: z.string(),
    ms: z.number(),
    setupChars: z.number().default(0),
  }),
);

/** The machine may change in ways that no key holds. */
const ageMsMax = 24 * 60 * 60_000;
/** A quick job is repeated, and so is one whose program is missing, which the user may install. */
const [slowMs, notFound] = [2000, 127];
const outputCharsMax = 4_000_000;

/** @returns the sandbox for the search, and what to call with its chosen job, or with null. */
export function rememberSideJobs(
  sandbox: Sandbox,
  file: { read(): unknown; write(value: object | null): void },
) {
  const known = sideJobsShape.safeParse(file.read()).data ?? {};
  const kept = new Map<string, (typeof known)[string]>();
  /** Stands for the toolchains and packages that jobs get. */
  let environment = "";

  const run: Sandbox["run"] = async (job) => {
    if (job.workspace) return sandbox.run(job);
    const key = `${hash("sha256", jobKey(job))} ${environment}`;
    const old = known[key];
    if (old !== undefined && Date.now() - old.atMs < ageMsMax) {
      kept.set(key, old);
      const { atMs: _, ...outcome } = old;
      return { kind: "finished", ...outcome, savedMs: old.ms };
    }
    const outcome = await sandbox.run(job);
    if (outcome.kind !== "finished") return outcome;
    const { code, output, ms, savedMs = 0, setupChars = 0 } = outcome;
    if (ms - savedMs > slowMs && code !== notFound && output.length <= outputCharsMax) {
      kept.set(key, { atMs: Date.now(), code, output, ms, setupChars });
    }
    return outcome;
  };
  const prepare: NonNullable<Sandbox["prepare"]> = async (...given) => {
    const prepared = (await sandbox.prepare?.(...given)) ?? ok({ lines: [], warnings: [] });
    environment = hash("sha256", JSON.stringify(prepared).replaceAll(cachedMark, ""));
    return prepared;
  };
  function finish(chosen: SandboxJob | null): void {
    const own = chosen && hash("sha256", jobKey(chosen));
    const others = own === null ? [] : [...kept].filter(([key]) => !key.startsWith(own));
    file.write(others.length === 0 ? null : Object.fromEntries(others));
  }
  return { sandbox: { ...sandbox, run, prepare }, finish };
}
