// Exchanges what was learned about a server, so that a refusal costs one retry, not one a worker.
import type { Learned } from "../../engine/learned.ts";
import { leaveOut, type Server } from "./server.ts";
import { isField } from "./wire.ts";

/** Adds what another client has learned. Adding it again changes nothing. */
export function learned(server: Server, other?: Learned): Learned {
  if (other) {
    for (const field of other.unsupported.filter(isField)) leaveOut(server, field);
    server.outputTokensMax = Math.min(server.outputTokensMax, other.outputTokensMax);
    server.hasAnswered ||= other.hasAnswered === true;
  }
  const { unsupported, outputTokensMax, thinking, hasAnswered } = server;
  const thoughts = thinking.merge(other?.thoughts ?? []);
  return {
    unsupported: [...unsupported],
    outputTokensMax,
    thoughts,
    ...(hasAnswered && { hasAnswered }),
  };
}
