// The buttons of a unit's gate. Each stands for the command of its name.
import type { Run } from "../run/state.ts";
import { awaitsApproval } from "../run/unit/buttons.ts";
import { conclusionOf, verdictOf } from "../run/unit/verdict.ts";
import { canRetry } from "./command-replies.ts";

/** Source: GitHub docs, "Create a check run": at most 3, of at most 20, 40 and 20 characters. */
export interface Button {
  readonly label: string;
  readonly description: string;
  readonly identifier: string;
}

const buttons = {
  approve: { label: "Approve", description: "Approve exactly this commit" },
  retry: { label: "Retry", description: "Resume the blocked or stopped run" },
  stop: { label: "Stop", description: "Stop the whole run until you retry" },
} as const;

export type ButtonVerb = keyof typeof buttons;

const verbs: readonly ButtonVerb[] = ["approve", "retry", "stop"];

/**
 * The buttons that apply now. GitHub's webhook has no time, so identifiers carry the revision: it
 * tells a later press of the same button from a replay.
 */
export function buttonsOf(run: Run, i: number): readonly Button[] {
  const isStopped = run.phase.kind === "stopped";
  const isElected = run.units[i]?.phase.kind === "elected";
  // Nothing updates a gate that has passed, so its buttons would outlast the run.
  if (!isStopped && isElected && conclusionOf(verdictOf(run, i)) === "success") return [];
  const applies = {
    approve: !isStopped && isElected && awaitsApproval(run, i),
    retry: (isStopped || !isElected) && canRetry(run),
    stop: !isStopped,
  };
  return verbs
    .filter((verb) => applies[verb])
    .map((verb) => ({ ...buttons[verb], identifier: `${verb}:${run.revision}` }));
}

/** Null for an identifier that is not one of Quorum's. */
export const parseButton = (identifier: string): ButtonVerb | null =>
  verbs.find((verb) => verb === identifier.split(":")[0]) ?? null;
