// Simulated agents whose every patch raises a red flag on its first line.
import type { Agents } from "../../src/engine/agents/agents.ts";

/** @param outdated existing tests that they rewrite. */
export const flagging =
  (id: string, outdated?: readonly string[]) =>
  (usual: Agents): Agents => ({
    ...usual,
    async sample(action, place, call) {
      const answer = await usual.sample(action, place, call);
      if (answer.kind !== "code") return answer;
      const flagged = answer.edits
        .slice(0, 1)
        .map(({ path }) => ({ id, path, line: 1, text: "right" }));
      return { ...answer, flags: [id], flagged, ...(outdated && { outdated }) };
    },
  });
