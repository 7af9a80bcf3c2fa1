// Turns a failure of SQLite into an OutsideError that says what could not be done.
import { causeOf } from "../../engine/log.ts";
import { lastingError, OutsideError } from "../../engine/ports.ts";

export const makeGuard =
  (problem: string) =>
  <T>(job: () => T): T => {
    try {
      return job();
    } catch (cause) {
      throw new OutsideError(`${problem}: ${causeOf(cause)}`, { outcome: "none", cause });
    }
  };

export const damagedError = (file: string, what: string, cause?: unknown): OutsideError =>
  lastingError(`the journal ${file} is damaged: ${what}. Restore it from a backup`, cause);

/** A journal that is open and cannot be read is damaged. */
export function readable<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw damagedError(file, error instanceof Error ? error.message : String(error), error);
  }
}
