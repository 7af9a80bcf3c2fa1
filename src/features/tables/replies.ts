// Which commands apply to a feature, and why not. In each list, the first row that answers decides.
import type { Result } from "../../core/kernel.ts";
import type { RunOrder } from "../../core/run/approve-stop-retry.ts";
import type { CommandEvent } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import { contractEditRuling } from "../contracts/report.ts";
import { contractAnswerProblem } from "../contracts/run/edits.ts";
import { waiverRuling } from "../measurements/report.ts";
import { packageRuling, unnamedPackageRuling } from "../new-packages/report.ts";
import { projectRuling } from "../new-project/report.ts";

/** A row returns `ok` if the command applies, `no` with the reason, or null for any other. */
type Rulings<Command> = readonly ((run: Run, command: Command) => Result<unknown, string> | null)[];

/** The reason continues "Nothing was done: ". */
export const commandRulings: Rulings<CommandEvent> = [
  contractEditRuling,
  projectRuling,
  packageRuling,
];

/** For an order that names nothing. The reason continues "Nothing was done: the run ". */
export const orderRulings: Rulings<RunOrder> = [waiverRuling, unnamedPackageRuling];

/** What is wrong with the answer to a question, or null. */
export const answerProblems = [contractAnswerProblem];
