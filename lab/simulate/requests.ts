// The changes that a maintainer asks for with `/quorum fix`, and the corrector who fails at one.
import type { Agents } from "../../src/engine/agents/agents.ts";
import { openRounds } from "../../src/features/review-comments/run/remarks.ts";

export const [easyRequest, hardRequest] = ["Say it another way.", "Say it without words."];

/** The same agents, who fail at the hard request until a person has heard that and retried. */
export const withHardRequests = (agents: Agents): Agents => ({
  ...agents,
  async sample(action, place, call) {
    const answer = await agents.sample(action, place, call);
    const fails = openRounds(place.run, action.unit ?? -1).some(
      ({ outcome, remarks }) => !outcome && remarks.some(({ text }) => text === hardRequest),
    );
    return fails ? { kind: "spoiled", flag: "check", cause: "an existing test fails" } : answer;
  },
});
