// A maintainer who writes in their own words, and the check that none of them is lost or doubled.
import type { EventOf } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { roundOf } from "../../src/core/messages/run/state.ts";
import type { Hub } from "./hub.ts";

export const messageTexts = ["Keep it short.", "Why this word?", "Go ahead.", "Merge it."] as const;

export const messageOf = ({ started }: Run, text: string, at: number): EventOf<"messageHeard"> => ({
  kind: "messageHeard",
  at,
  by: started.by,
  key: `words ${started.run} ${text}`,
  words: { text, on: started.issue.number, isAddressed: true },
});

/** In a run that is done, each message has one reply, and each demand an outcome. */
export function lostMessages(run: Run, { comments }: Hub): readonly string[] {
  const all = run.phase.kind === "done" ? (run.messages ?? []) : [];
  return all.flatMap((one) => {
    const { key, answered, route } = one;
    const replies = comments.filter(({ body }) => body.includes(`:${answered} ${key} `));
    if (all.find((other) => other.key === key) !== one) return `"${key}" was heard twice`;
    if (replies.length !== 1) return `"${key}" has ${replies.length} replies`;
    const isOpen =
      route === "round" ? !roundOf(run, one) : route === "waiting" && answered !== "ended";
    return isOpen ? `the demand "${key}" is lost` : [];
  });
}
