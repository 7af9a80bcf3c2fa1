// The findings of format 3, which are three lists, as today's one list with a status for each.
import type { Answer, Solution } from "../core/election/election.ts";
import type { Claim, Decision, Fault, Finding, Objection } from "../core/election/examination.ts";
import type { Winner } from "../core/election/outcome.ts";

interface Lists {
  /** Corrected. */
  readonly faults?: readonly Fault[];
  /** Blocking. */
  readonly dismissed?: readonly Objection[];
  /** Doubted with `isMarked`, old with `isOld`, and otherwise rare. */
  readonly remote?: readonly (Claim & { readonly isMarked?: true; readonly isOld?: true })[];
}

const keyOf = ({ call, says }: Claim): string => call?.input ?? says;

/** One call can be in two lists. The worse status then holds. */
function withFindings<T>({ faults = [], dismissed = [], remote = [], ...rest }: T & Lists) {
  const all: readonly Finding[] = [
    ...dismissed.map((one) => ({ ...one, status: "blocking" }) as const),
    ...remote.map(({ says, quote, call, isOld, isMarked }): Finding => {
      return { says, quote, call, status: isOld ? "old" : isMarked ? "doubted" : "rare" };
    }),
    ...faults.map((one) => ({ ...one, status: "corrected" }) as const),
  ];
  const keys = all.map(keyOf);
  return { findings: all.filter((one, i) => keys.indexOf(keyOf(one)) === i), ...rest } as T;
}

/** Decisions that were judged minor had a list of their own, and no numbers. */
export function winnerOf(stored: Winner & { examined?: { minor?: readonly Decision[] } }): Winner {
  if (!stored.examined) return stored;
  const { minor = [], ...examined } = withFindings(stored.examined);
  if (minor.length === 0) return { ...stored, examined };
  const last = minor.map((one) => ({ ...one, isLast: true as const }));
  return { ...stored, examined: { ...examined, decisions: [...examined.decisions, ...last] } };
}

const solutionOf = <S extends Solution>(stored: S): S =>
  stored.examination ? { ...stored, examination: withFindings(stored.examination) } : stored;

export function answerOf(stored: Answer & Pick<Lists, "remote">): Answer {
  if (stored.kind === "code") return solutionOf(stored);
  if (stored.kind === "spoiled" && stored.tried)
    return { ...stored, tried: solutionOf(stored.tried) };
  if (stored.kind !== "vote") return stored;
  const { remote, ...vote } = stored;
  return remote ? { ...vote, rare: remote } : vote;
}

/** A saved conversation holds its agent's last answer, and the last one that counts. */
export function conversationOf(json: string): string {
  if (!json.includes('"remote":')) return json;
  const saved = JSON.parse(json) as Record<"last" | "usable", Answer | null>;
  const [last, usable] = [saved.last, saved.usable].map((one) => one && answerOf(one));
  return JSON.stringify({ ...saved, last, usable });
}
