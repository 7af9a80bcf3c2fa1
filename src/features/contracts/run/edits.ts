// How people change contracts: freely before the approval, and afterwards only where work is
// blocked. Agents never do.
import type { Question, Requirement } from "../../../core/brief/brief.ts";
import { contractOptions } from "../../../core/election/breaches.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Event, EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { retryUnit } from "../../../core/run/unit/attempts.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { markStatusStale, withUnitAndStatus } from "../../../core/run/unit/plan.ts";
import {
  markBriefReplaced,
  withPlanning,
} from "../../../core/plan-edits/run/what-approval-covers.ts";
import { withContract } from "../model/brief.ts";
import type { Contract } from "../model/contract.ts";
import { whyUnsupported } from "../model/job.ts";
import { contractText, readContract } from "../model/parse-and-write.ts";
import { contractsOf } from "./record.ts";

type Edit = Pick<EventOf<"contractEdited">, "requirement" | "contract" | "by">;

/** The journals of child runs mark a person's contract by this note, so it must not change. */
const notRunNote = "It was not run on today's code.";

export const isContractByPerson = ({ contractNote = "" }: Requirement): boolean =>
  contractNote.endsWith(notRunNote);

/** The contract that a person wrote, or sentences on why it cannot be used. */
export function readWrittenContract(text: string): Result<Contract, string> {
  const read = readContract(text);
  const unsupported = read.ok ? whyUnsupported(read.value.path) : null;
  return unsupported === null ? read : no(unsupported);
}

/** The run after the edit; `error` says why there is none, as the rest of a sentence. */
export function applyContractEdit(run: Run, edit: Edit): Result<Run, string> {
  const { requirement: id, contract, by } = edit;
  const old = run.requirements.find((one) => one.id === id);
  if (run.requirements.length === 0) return no("the run has no plan yet");
  if (!old) {
    const ids = run.requirements.map((one) => one.id).join(", ");
    return no(`there is no requirement ${id}. The plan has ${ids}`);
  }
  if (!contract && !old.contract) return no(`${id} has no contract`);
  if (contract && !usesSandbox(run)) return no("contracts need a sandbox, and this run has none");
  const verb = contract ? (old.contract ? "changed" : "added") : "removed";
  const note = `${by.login} ${verb} the contract of ${id}`;
  const fresh = withContract(old, contract, contract ? `${note}. ${notRunNote}` : `${note}.`);
  const requirements = run.requirements.map((one) => (one === old ? fresh : one));
  const after = markStatusStale({ ...run, requirements });
  if (run.phase.kind === "approval")
    return ok(markBriefReplaced(withPlanning(after, { note }), by.id));
  if (run.phase.kind === "briefing") return no("agents are writing a new plan");
  const blocked = run.active.filter((i) => {
    const phase = run.units[i]?.phase;
    const isBound = contractsOf(run, i).some((one) => one === old);
    return isBound && phase?.kind === "blocked" && !phase.paused;
  });
  // Without a unit that starts again, nothing would be verified against a new text.
  if (blocked.length === 0 && (contract || run.phase.kind !== "blocked")) {
    return no(
      "contracts are frozen with the approval. One can be changed while a unit that has to meet " +
        "it is blocked, and removed also while the run is blocked",
    );
  }
  return ok(blocked.reduce((sum, i) => withUnitAndStatus(sum, i, retryUnit), after));
}

/** Whether an answer is meant as a contract, with or without mistakes. */
const isContract = (answer: string): boolean =>
  /^[ \t]{0,8}(?:function|ensures|throws):/imu.test(answer);

/** The mistake in an answer that is meant as a new contract; null for any other answer. */
export function contractAnswerProblem({ contract }: Question, answer: string): string | null {
  const read = contract !== undefined && isContract(answer) ? readWrittenContract(answer) : null;
  return read && !read.ok ? contractMistakeClause(read.error) : null;
}

/** A contract's mistake as the end of a sentence. */
export const contractMistakeClause = (mistake: string): string =>
  `the contract cannot be used. ${mistake.replace(/\.$/u, "")}`;

/** The run after the answer to a question about a contract, with the unit that asked started. */
export function applyContractAnswer(
  run: Run,
  unit: number,
  { requirement, by, answer }: Omit<Edit, "contract"> & { readonly answer: string },
): Run {
  const read = isContract(answer) ? readWrittenContract(answer) : null;
  const isRemoved = answer.toLowerCase() === contractOptions.remove.toLowerCase();
  const contract = read?.ok ? read.value : isRemoved ? null : undefined;
  const edited =
    contract === undefined ? null : applyContractEdit(run, { requirement, contract, by });
  return edited?.ok ? edited.value : withUnitAndStatus(run, unit, retryUnit);
}

/** For a child run's parent: the requirements whose contracts people changed in the child. */
export function changedContracts({ started, requirements }: Run) {
  const text = (contract?: Contract) => contract && contractText(contract);
  const contracts = requirements.filter(({ id, contract }) =>
    started.parent?.requirements.some(
      (given) => given.id === id && given.contract && text(given.contract) !== text(contract),
    ),
  );
  return contracts.length === 0 ? {} : { contracts };
}

/** Adopts the contracts that people changed in a child run, or its work would be refused here. */
export function withChildContracts(run: Run, event: Event): Run {
  if (event.kind !== "childSeen" || run.units[event.unit]?.attempt !== event.attempt) return run;
  const { contracts } = event.view;
  if (!contracts) return run;
  const requirements = run.requirements.map(
    (own) => contracts.find(({ id }) => id === own.id) ?? own,
  );
  return { ...run, requirements };
}
