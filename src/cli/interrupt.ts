// Ctrl-C, SIGTERM and a closed terminal: the first signal shuts a command down gracefully, and a
// second one exits immediately.
import { once } from "node:events";
import { constants } from "node:os";
import { setTimeout } from "node:timers/promises";
import { Refusal } from "./verb.ts";

type Signal = "SIGINT" | "SIGTERM" | "SIGHUP";

/** npm repeats the signal that the terminal has sent, so two within this time count as one. */
const sameMs = 1000;

/** A command ends this long after a signal, whatever it waits for: `docker stop` kills at 10 s. */
const deadlineMs = 9000;

/** Resolves when a command that is told to end now may wait no longer. Keeps no process alive. */
export const shutdownDeadline = (): Promise<void> =>
  setTimeout(deadlineMs, undefined, { ref: false });

/** Ends a command after a signal. Its exit code is 128 plus the signal's number, as in shells. */
export class Interrupted extends Refusal {
  readonly code: number;
  constructor(signal: Signal, next: string) {
    super(`Ended by ${signal}. ${next}`);
    this.code = 128 + constants.signals[signal];
  }
}

interface Interrupt {
  /** Aborted with Interrupted. */
  readonly signal: AbortSignal;
  /** Sets the message for an interrupt: what is saved, and how to resume. */
  next(message: string): void;
}

/**
 * Calls `told` for the first of these signals; a later one ends the process at once.
 * @returns a function that stops listening.
 */
export function onSignals(
  signals: readonly Signal[],
  told: (signal: Signal) => void,
  isQuiet = false,
): () => void {
  let at: number | null = null;
  const hear = (signal: Signal): void => {
    const now = performance.now();
    if (at === null) {
      at = now;
      if (!isQuiet)
        console.error("Ending: saving work in progress. Interrupt again to exit immediately.");
      told(signal);
    } else if (now - at > sameMs) process.exit(128 + constants.signals[signal]);
  };
  for (const signal of signals) process.on(signal, hear);
  return () => {
    for (const signal of signals) process.off(signal, hear);
  };
}

/** Runs work that a signal aborts. Rejects with Interrupted when it ends, or at the deadline. */
export async function runInterruptibly<T>(job: (interrupt: Interrupt) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  let next = "Nothing was started.";
  const stopListening = onSignals(["SIGINT", "SIGTERM", "SIGHUP"], (signal) =>
    controller.abort(new Interrupted(signal, next)),
  );
  const { signal } = controller;
  const overdue = async (): Promise<never> => {
    await once(signal, "abort");
    await shutdownDeadline();
    throw signal.reason;
  };
  try {
    return await Promise.race([
      job({ signal, next: (message) => void (next = message) }),
      overdue(),
    ]);
  } finally {
    stopListening();
  }
}
