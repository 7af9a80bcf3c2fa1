// The record of an election in format 2: its samples and observations.
import type { Question } from "../../core/brief/brief.ts";
import type {
  BlockedElection,
  DrawnSample,
  Observation,
  Seat,
} from "../../core/election/election.ts";

export interface Election {
  readonly samples: readonly DrawnSample[];
  readonly observations: readonly Observation[];
  /** Results that a person chose, by their row. */
  readonly chosen?: Readonly<Record<string, string>>;
}

export const emptyElection: Election = { samples: [], observations: [] };

/** The name under which the unchanged code was observed, and the warning of the linter. */
export const [todayKey, lintWarning] = ["today", "lint"];

export const sampleAt = ({ samples }: Election, { role, round, n }: Seat) =>
  samples.find((one) => one.role === role && one.round === round && one.n === n);

export const observationOf = ({ observations }: Election, of: string) =>
  observations.find((one) => one.of === of);

export const hasRun = ({ suites }: Observation, key: string): boolean =>
  suites.some(({ suite }) => suite === key);

/** What is there already changes nothing. Another observation of a version adds its new suites. */
export function withEntry(election: Election, entry: DrawnSample | Observation): Election {
  const { samples, observations } = election;
  if ("role" in entry)
    return sampleAt(election, entry) ? election : { ...election, samples: [...samples, entry] };
  const known = observationOf(election, entry.of);
  if (!known) return { ...election, observations: [...observations, entry] };
  const later = entry.suites.filter(({ suite }) => !hasRun(known, suite));
  if (later.length === 0) return election;
  const both = { ...known, suites: [...known.suites, ...later] };
  return { ...election, observations: observations.map((one) => (one === known ? both : one)) };
}

export const blockElection = (
  cause: string,
  draft: string | null = null,
  question: Question | null = null,
): BlockedElection => ({ kind: "blocked", cause, question, draft });
