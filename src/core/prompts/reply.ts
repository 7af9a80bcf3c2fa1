// What one reply of an agent is: an answer, requests, or nothing that can be used.
import { clipped } from "../text/clip.ts";
import { readRequests } from "../context/requests.ts";
import type { Spoiled } from "../election/election.ts";
import type { Sample } from "./prompt.ts";

/** A model call that brought something; one that failed is made again and never read. */
export type Answered = Exclude<Sample, { readonly kind: "faltered" }>;

export interface Handed {
  readonly kind: "answer";
  readonly body: string;
  /** `as it is`: the earlier answer stands. `anew`: earlier edits are thrown away. */
  readonly mode: "as it is" | "anew" | null;
}

type Reply = Handed | { readonly kind: "requests"; readonly lines: readonly string[] } | Spoiled;

/** A sample that does not count, because of a red flag or a failed `check`. */
export const spoiled = (flag: string, cause: string): Spoiled => ({
  kind: "spoiled",
  flag,
  cause: clipped(cause.replace(/\s+/gu, " ").trim().replace(/\.$/u, ""), 400),
});

export const thinkingUsedUp = (tokens: number): string =>
  `thinking used up the output limit of ${tokens} tokens`;

/** Total. A reply without requests and without the line `ANSWER` is read as an answer whole. */
export function readReply(sample: Answered, outputTokensMax: number): Reply {
  if (sample.kind === "refused") return spoiled("refusal", `the model refused: ${sample.text}`);
  if (sample.finish === "filter") return spoiled("filter", "the provider withheld the reply");
  if (sample.thinkingCutAt !== undefined) {
    const advice = "raise limits.outputTokensMax or choose a model that thinks less";
    return spoiled("truncation", `${thinkingUsedUp(sample.thinkingCutAt)}; ${advice}`);
  }
  const limit = `the limit of ${outputTokensMax} tokens (limits.outputTokensMax)`;
  if (sample.finish === "length") return spoiled("truncation", `the reply was cut off at ${limit}`);
  const text = sample.text.replaceAll("\r\n", "\n");
  if (text.trim() === "") return spoiled("empty", "the reply was empty");
  if (text.length > outputTokensMax * 8) return spoiled("length", `the reply exceeds ${limit}`);
  const lines = answerHead.test(text) || /^@@ /mu.test(text) ? [] : readRequests(text);
  return lines.length > 0 ? { kind: "requests", lines } : handedIn(text);
}

const answerHead = /^[#*` ]{0,8}ANSWER\b[:*`, ]*(as it is|anew)?[.*`]*/mu;

/** What follows the line `ANSWER`, or else all of the text. */
export function handedIn(text: string): Handed {
  const head = answerHead.exec(text);
  if (!head) return { kind: "answer", body: text, mode: null };
  const mode = head[1] === "as it is" || head[1] === "anew" ? head[1] : null;
  const rest = text.slice(head.index + head[0].length).trim();
  if (/^as it is\.?$/iu.test(rest)) return { kind: "answer", body: "", mode: "as it is" };
  const wrapped = text.slice(0, head.index).split(/^```/mu).length % 2 === 0;
  return { kind: "answer", body: wrapped ? rest.replace(/```$/u, "") : rest, mode };
}

/** The text of the first complete fenced block; null where there is none. */
export const fencedIn = (text: string): string | null =>
  /^(`{3,})[^\n`]*\n([^]*?)\n\1 *$/mu.exec(text)?.[2] ?? null;
