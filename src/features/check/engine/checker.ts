// What the engine asks of its agents for a pull request, beside `Agents`. They bring the parser.
import type { CheckResult } from "../model.ts";
import type { CheckedChange, CheckMeans } from "./context.ts";

export interface Checker {
  /** Throws OutsideError where the model or the sandbox fails. Absent in simulations. */
  check?(change: CheckedChange, means: Omit<CheckMeans, "syntax">): Promise<CheckResult>;
}
