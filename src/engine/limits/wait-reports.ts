// Shows why an agent's model call waits: at once in its step, and in the journal once that cause
// has cost it enough time for the status comment to name it.
import { callWaitStep, type CallWait, type WaitListener } from "../../core/prompts/call-waits.ts";
import type { ActionContext } from "../actions/context.ts";

const noticeableMs = 10_000;

type Reporting = Pick<ActionContext, "loaded" | "ports" | "spending">;

export function recordWait(cause: CallWait, { loaded, ports, spending }: Reporting): void {
  spending.charge(loaded, { kind: "callWaited", at: ports.clock.now(), cause });
}

export function reportWaits(context: Reporting, onStep: (step: string) => void): WaitListener {
  const { clock } = context.ports;
  const waitedMs = new Map<CallWait, number>();
  let endWait: (() => void) | null = null;
  return (cause) => {
    if (cause === null && endWait === null) return;
    endWait?.();
    endWait = null;
    onStep(cause === null ? "thinks" : callWaitStep(cause));
    if (cause === null) return;
    const since = clock.now() - (waitedMs.get(cause) ?? 0);
    const cancel = clock.at(since + noticeableMs, () => {
      // Once for each cause, so that many short waits cause one edit of the comment.
      if (!context.loaded.run.models.waits?.includes(cause)) recordWait(cause, context);
    });
    endWait = () => {
      cancel();
      waitedMs.set(cause, clock.now() - since);
    };
  };
}
