// The real sandbox for a stage, whose virtual clock waits for running jobs.
import { onTestFinished } from "vitest";
import { opened } from "../adapters/sandbox/opened.ts";
import type { Play } from "./stage.ts";

export async function realSandbox(): Promise<Pick<Play, "busy" | "sandbox">> {
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const jobs = new Set<Promise<unknown>>();
  return {
    busy: () => (jobs.size > 0 ? Promise.all(jobs) : null),
    sandbox: () => ({
      run(job) {
        const running = sandbox.run(job);
        jobs.add(running);
        return running.finally(() => jobs.delete(running));
      },
    }),
  };
}
