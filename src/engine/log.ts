// Who listens to the engine: the log, one line per event and action, and whoever watches a run.
import type { Action } from "../core/run/action.ts";
import type { Event } from "../core/run/event.ts";
import type { Run } from "../core/run/state.ts";
import { redact } from "./secrets.ts";

/** A fixed message with its data in fields; never prompts, patches or secrets. */
export interface Log {
  debug(fields: Record<string, unknown>, message: string): void;
  info(fields: Record<string, unknown>, message: string): void;
  warn(fields: Record<string, unknown>, message: string): void;
  error(fields: Record<string, unknown>, message: string): void;
}

/** Hears each new event once, never a replayed one. `before` is null for `started`. */
export type Watcher = (event: Event, run: Run, before: Run | null) => void;

/** Runs `work`, which performs the action, and passes on its result or error unchanged. */
export type Around = <T>(run: Run, action: Action, work: () => Promise<T>) => Promise<T>;

/** What an error says, in one line of at most 500 characters and without secrets. */
export function causeOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  return (redact(text).split("\n")[0] ?? "").slice(0, 500);
}
