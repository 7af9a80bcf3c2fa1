// A revision is a later change of an elected patch. One corrector makes it, and the vote is on that
// change. These rules say what it starts from, what it must remember, and how much voting it needs.
import { definedFields } from "../kernel.ts";
import { sampleAt, type Election, type Solution } from "./election.ts";
import { distinctClaims, type Finding } from "./examination.ts";
import { hasLostVote, type Winner } from "./outcome.ts";

export interface Revision {
  /** The winner that is changed; null where the patch is on the branch already. */
  readonly won: Winner | null;
  /** `repair` a failure, answer a `review`, `revise` overruled decisions, or `inspect` a doubt. */
  readonly purpose: "repair" | "review" | "revise" | "inspect";
  /**
   * Whether solvers take over if no corrector succeeds. They would lose what reviewers accepted.
   */
  readonly mayStartOver: boolean;
  /** Present if a note can settle each remark. An overruled decision needs a change. */
  readonly remarkKeys?: readonly string[];
  /** The winners on the branch that it builds on. */
  readonly merged?: readonly Winner[];
}

/** Agents who are asked in turn for one examination or correction, until an answer is usable. */
export const examinersMax = 2;
export const smallFixLinesMax = 40;

/** False once solvers have the unit. */
export function isWithCorrector(election: Election, { mayStartOver }: Revision): boolean {
  const last = sampleAt(election, { role: "examine", round: 0, n: examinersMax - 1 });
  return !(mayStartOver && last?.answer.kind === "spoiled");
}

/** What a revision starts from. Its try works out everything else again. */
export function solutionOf({ won }: Revision): Solution {
  const empty = { key: "", edits: [], diff: "", lines: 0, flags: [], warned: [] };
  if (!won) return empty;
  const { key, code: edits, tests, cases, diff, lines } = won;
  const { summary, limitations, lifted, stated, outdated, notes, withheld, generation } = won;
  const suite = { ...empty, kind: "tests", edits: tests, red: !won.read, cases } as const;
  return {
    ...empty,
    key,
    edits,
    diff,
    lines,
    unread: won.unread ?? [],
    ...(tests.length > 0 && { suite }),
    ...definedFields({ summary, limitations, lifted, stated, outdated, withheld, generation }),
    ...(notes && { notes: { ...notes.tests, ...notes.code } }),
  };
}

/**
 * Whether the earlier vote still covers what the corrector left alone. It does not if the patch
 * lost that vote, outgrows the size that spared it one, or gives up tests or edits.
 */
export function keepsApproval({ won, purpose }: Revision, patch: Solution): boolean {
  if (patch.examination?.dropsWork || (won && hasLostVote(won))) return false;
  if (won?.examined?.isVotedOn === false && patch.lines > smallFixLinesMax) return false;
  if (purpose !== "repair") return true;
  const { suite, newCases: cases = suite?.cases ?? [], outdated = [] } = patch;
  const keepsCases = (won?.cases ?? []).every((name) => cases.includes(name));
  return keepsCases && outdated.every((name) => won?.outdated?.includes(name));
}

/** What earlier elections have corrected and left in the work that a revision changes. */
export const pastFindings = ({ merged = [], won }: Revision): readonly Finding[] =>
  distinctClaims([...merged, won].toReversed().flatMap((one) => one?.examined?.findings ?? []));

/** An attempt starts from the earlier edits, so a file that it did not touch has the same edits. */
export function pathsChanged(before: Winner | null, after: Winner): readonly string[] {
  const [old, fresh] = [before, after].map((won) =>
    Map.groupBy(won ? [...won.code, ...won.tests] : [], ({ path }) => path),
  );
  const paths = new Set([old, fresh].flatMap((edits) => [...(edits?.keys() ?? [])]));
  return [...paths].filter(
    (path) => JSON.stringify(old?.get(path)) !== JSON.stringify(fresh?.get(path)),
  );
}

/**
 * The winner where the corrector has changed nothing, and has told each reviewer why. That leaves
 * nothing to vote on, and an earlier winner keeps its votes and flags. Null in any other case.
 */
export function unchangedWinner(revision: Revision, answered: Winner): Winner | null {
  const [{ won, remarkKeys, purpose }, { notes }] = [revision, answered];
  if (pathsChanged(won, answered).length > 0) return null;
  if (purpose === "inspect") return answered;
  return notes && remarkKeys?.every((key) => notes.code?.[key])
    ? { ...(won ?? answered), notes, ...definedFields({ withheld: answered.withheld }) }
    : null;
}
