// How much memory and space one job gets, by default or as the operator sets it.
import { totalmem } from "node:os";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { SandboxRefusal } from "./unavailable-reasons.ts";

/** How much memory and space one job gets. */
export interface JobLimits {
  /** Memory of a job's processes in MiB. */
  readonly memoryMaxMb: number;
  /** MiB that a job may add to its tree; HOME and /tmp get half as much each. Held in memory. */
  readonly spaceMaxMb: number;
}

const defaultMaxMb = 4096;
const settingMinMb = 64;

/** @returns the operator's limits, or defaults that fit this machine; or which setting is wrong. */
export function limitsOf(env: NodeJS.ProcessEnv): Result<JobLimits, SandboxRefusal> {
  const totalMb = Math.min(totalmem(), process.constrainedMemory() || Infinity) / 1024 / 1024;
  const read = (name: string, share: number): Result<number, SandboxRefusal> => {
    const text = env[name]?.trim() ?? "";
    if (text === "") return ok(Math.min(defaultMaxMb, Math.floor(totalMb * share)));
    if (/^\d{1,7}$/u.test(text) && Number(text) >= settingMinMb) return ok(Number(text));
    return no({
      because: `${name} is ${JSON.stringify(text)}, which is not a valid limit.`,
      remedy: `Set it to a whole number of MiB, ${settingMinMb} or more.`,
    });
  };
  const memory = read("QUORUM_SANDBOX_MEMORY_MB", 1 / 2);
  if (!memory.ok) return memory;
  const space = read("QUORUM_SANDBOX_SPACE_MB", 1 / 4);
  return space.ok ? ok({ memoryMaxMb: memory.value, spaceMaxMb: space.value }) : space;
}
