// Folds untrusted runs in a process of their own first. A forged number can make a fold hang or
// take all memory, which no `catch` in the App could contain.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { packageFile } from "../../package.ts";
import type { Events } from "./vet.ts";

/** @returns for each run why it cannot be folded, or null. Rejects if no process can be started. */
export type TryOut = (runs: readonly Events[]) => Promise<readonly (string | null)[]>;

const heapMebibytes = 512;
const limitMs = 30_000;
const processesMax = 3;
const exhausted = `reading it takes more than ${heapMebibytes} MiB or ${limitMs / 1000} s`;

export const tryOut: TryOut = async (runs) => {
  const verdicts: (string | null)[] = [];
  for (let n = 0; n < processesMax && verdicts.length < runs.length; n += 1) {
    verdicts.push(...(await inProcess(runs.slice(verdicts.length))));
    if (verdicts.length < runs.length) verdicts.push(exhausted);
  }
  return runs.map((_, i) => (i < verdicts.length ? (verdicts[i] ?? null) : tooMany));
};

const tooMany = `${processesMax} other runs of its journal took too much memory or time`;

/** The verdicts on the runs before the one that ended the process. */
async function inProcess(runs: readonly Events[]): Promise<(string | null)[]> {
  const program = packageFile("src/github/takeover/try-out-program.ts");
  const child = spawn(process.execPath, [`--max-old-space-size=${heapMebibytes}`, program], {
    env: {},
    stdio: ["pipe", "pipe", "ignore"],
    timeout: limitMs,
    killSignal: "SIGKILL",
  });
  // A process that ends early leaves its input unread.
  child.stdin.on("error", () => undefined).end(runs.map((run) => JSON.stringify(run)).join("\n"));
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
  const [ready, ...lines] = output.split("\n").slice(0, -1);
  if (ready === undefined) throw new Error(`${program} did not start`);
  return lines.map((line) => line || null);
}
