// Turns a failure of SQLite into an OutsideError that says what could not be done.
import { causeOf } from "../../engine/log.ts";
import { OutsideError } from "../../engine/ports.ts";

export const makeGuard =
  (problem: string) =>
  <T>(job: () => T): T => {
    try {
      return job();
    } catch (cause) {
      throw new OutsideError(`${problem}: ${causeOf(cause)}`, { outcome: "none", cause });
    }
  };
