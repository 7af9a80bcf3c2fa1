// Concurrency groups: one job of a group runs, and the others wait in order or are cancelled.
// Source: GitHub docs, "Control the concurrency of workflows and jobs".
import type { Concurrency } from "./workflow.ts";

interface Member {
  readonly cancel: AbortController;
  readonly start: () => void;
}

const pendingMax = 100;

export type Groups = ReturnType<typeof makeGroups>;

export function makeGroups() {
  /** The first of each group is running. */
  const groups = new Map<string, Member[]>();
  return {
    /**
     * Calls `work` in its turn, unless it is cancelled while it waits.
     * @param cancel is aborted when a later job displaces this one.
     */
    async inTurn(rule: Concurrency, cancel: AbortController, work: () => Promise<void>) {
      const name = rule.group.toLowerCase();
      const members = groups.get(name) ?? [];
      groups.set(name, members);
      if (rule.queue === "max" && members.length > pendingMax) return cancel.abort();
      if (rule.queue === "single") {
        for (const one of members.slice(rule["cancel-in-progress"] ? 0 : 1)) one.cancel.abort();
      }
      const turn = Promise.withResolvers<void>();
      const member = { cancel, start: turn.resolve };
      cancel.signal.addEventListener("abort", () => turn.resolve());
      if (members.push(member) > 1 && !cancel.signal.aborted) await turn.promise;
      try {
        if (!cancel.signal.aborted) await work();
      } finally {
        members.splice(members.indexOf(member), 1);
        members[0]?.start();
      }
    },
  };
}
