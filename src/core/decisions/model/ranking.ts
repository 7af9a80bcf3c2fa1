// The order in which a pull request shows its decisions, as one agent has ranked them.
import { digest } from "../../kernel.ts";

/** Journals store it. It names decisions by `rankKey`. */
export interface Ranking {
  /** The most important first. Decisions with one cause are a group, led by the clearest. */
  readonly groups: readonly (readonly string[])[];
  /** The leaders of so many groups are open, and all else is folded. */
  readonly open: number;
  /** Nobody had seen the decisions, so their numbers follow this order too. */
  readonly givesNumbers?: true;
}

interface Ranked {
  readonly says: string;
}

export const rankKey = ({ says }: Ranked): string => digest(says).slice(0, 8);

/** An agent is asked for about ten. */
const openMax = 12;

const groupLine = /^[-*` ]{0,4}(open|folded)[*` ]*:[*` ]*((?:\d\d?[ +,]*)*)/gimu;

/** Null for an answer that is not in the form. What it leaves out comes last. */
export function readRanking(answer: string, decisions: readonly Ranked[]): Ranking | null {
  const left = new Map(decisions.map((one, i) => [String(i + 1), rankKey(one)]));
  const take = (number: string) => {
    const key = left.get(number);
    left.delete(number);
    return key ?? [];
  };
  const lines = [...answer.matchAll(groupLine)];
  const groupsOf = (kind: string) =>
    lines
      .filter(([, label]) => label?.toLowerCase() === kind)
      .flatMap(([, , list = ""]) => list.replace(/ *\+ */gu, "+").split(/[ ,]+/u))
      .map((group) => group.split("+").flatMap(take))
      .filter((group) => group.length > 0);
  if (lines.length === 0) return null;
  const [open, folded] = [groupsOf("open"), groupsOf("folded")];
  const groups = [...open, ...folded, ...[...left.values()].map((key) => [key])];
  return { groups, open: Math.min(open.length, openMax) };
}

/** Leaders first, so that the open ones have the first numbers. Unranked ones keep their order. */
export function inRankedOrder<T extends Ranked>(
  all: readonly T[],
  ranking?: Ranking,
): readonly T[] {
  if (!ranking) return all;
  const { groups, open } = ranking;
  const keys = [...groups.slice(0, open).flatMap(([leader = ""]) => leader), ...groups.flat()];
  const byKey = new Map(all.map((one) => [rankKey(one), one]));
  return [...new Set([...keys.flatMap((key) => byKey.get(key) ?? []), ...all])];
}

/** The open ones and the others. One that came after the ranking is news, and so is open. */
export function openAndFolded<T extends Ranked>(all: readonly T[], ranking?: Ranking) {
  if (!ranking) return { open: all.slice(0, openMax), folded: all.slice(openMax) };
  const hidden = new Set(
    ranking.groups.flatMap((group, n) => group.slice(n < ranking.open ? 1 : 0)),
  );
  const ordered = inRankedOrder(all, ranking);
  const open = ordered.filter((one) => !hidden.has(rankKey(one))).slice(0, openMax);
  return { open, folded: ordered.filter((one) => !open.includes(one)) };
}

/** The key of the decision that has the same cause, and stands for this one. */
export const leaderOf = (decision: Ranked, ranking?: Ranking): string | undefined =>
  ranking?.groups.find((group) => group.indexOf(rankKey(decision)) > 0)?.[0];
