// A simulated sandbox whose jobs say that they took long.
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";

export const reportingMs =
  (ms: number) =>
  (usual: Sandbox): Sandbox => ({
    async run(job) {
      const outcome = await usual.run(job);
      return outcome.kind === "finished" ? { ...outcome, ms } : outcome;
    },
  });
