// Repeats the self-test during operation, because an update of the machine can weaken the sandbox.
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { no } from "../../core/kernel.ts";
import type { SandboxRefusal } from "./refusal.ts";

export interface Retest {
  /** Jobs between two self-tests, counting the first self-test; 100 by default. */
  readonly jobsMax?: number;
  /** Told of each self-test that fails. */
  readonly failed?: (refusal: SandboxRefusal) => void;
}

/** A job never starts on a self-test older than this. */
const ageMsMax = 600_000;

/**
 * @param test has just passed.
 * @param end kills every job, so a self-test that fails after it has found nothing.
 * @returns the sandbox, in which nothing starts from a failed self-test until one passes.
 */
export function retested(
  sandbox: Required<Pick<Sandbox, "run" | "prepare">>,
  test: () => Promise<SandboxRefusal | null>,
  { jobsMax = 100, failed }: Retest,
  end: AbortSignal,
): Required<Pick<Sandbox, "run" | "prepare" | "isAvailable">> {
  let [jobs, testedAt] = [0, performance.now()];
  let hasPassed = true;
  let testing: Promise<string | null> | null = null;

  async function testAgain(): Promise<string | null> {
    try {
      const refusal = await test();
      hasPassed = refusal === null;
      if (refusal === null) [jobs, testedAt] = [0, performance.now()];
      else if (!end.aborted) failed?.(refusal);
      return refusal?.because ?? null;
    } finally {
      testing = null;
    }
  }

  /** Why no job may start; null when one may. */
  async function objection(): Promise<string | null> {
    const isDue = jobs >= jobsMax || performance.now() - testedAt > ageMsMax;
    const because = isDue ? await (testing ??= testAgain()) : null;
    jobs += 1;
    return because;
  }

  return {
    isAvailable: () => hasPassed,
    async run(job) {
      const because = await objection();
      return because === null ? sandbox.run(job) : { kind: "unavailable", because };
    },
    async prepare(project, signal) {
      const because = await objection();
      return because === null ? sandbox.prepare(project, signal) : no({ because, lasting: false });
    },
  };
}
