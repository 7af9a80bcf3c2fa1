// A measurement with several processes: its temporary folder, and what is closed when it ends.
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInterruptibly } from "../../src/cli/interrupt.ts";
import { Refusal } from "../../src/cli/verb.ts";

export interface Scope {
  readonly folder: string;
  /** Aborted by Ctrl-C. */
  readonly stop: AbortSignal;
  /** What is added last is closed first. */
  readonly atEnd: (close: () => unknown) => void;
}

export const inScope = <T>(work: (scope: Scope) => Promise<T>): Promise<T> =>
  runInterruptibly(async (interrupt) => {
    if (process.platform !== "linux") throw new Refusal("This command needs Linux.");
    interrupt.next("Nothing was measured.");
    const folder = mkdtempSync(join(tmpdir(), "quorum-lab-"));
    // Under root, sandbox jobs run as other users.
    chmodSync(folder, 0o711);
    const closers: (() => unknown)[] = [];
    try {
      return await work({ folder, stop: interrupt.signal, atEnd: (one) => closers.unshift(one) });
    } finally {
      for (const close of closers) await close();
      rmSync(folder, { recursive: true, force: true });
    }
  });
