// What all parts of one simulated repository with the Action share, and what goes wrong in it.
import type { Sha } from "../../../src/core/kernel.ts";
import type { Log } from "../../../src/engine/log.ts";
import type { exceptions } from "../exceptions.ts";
import type { Hub } from "../hub.ts";
import type { interruptions } from "../interruptions.ts";
import type { Problem } from "../plans.ts";
import type { Purchases } from "../purchases.ts";
import type { Random } from "../random.ts";
import type { Schedule } from "../schedule.ts";
import type { PassedTrees } from "../series.ts";

export const second = 1000;
export const startMs = 1_700_000_000_000;
export const minute = 60 * second;
export const place = {
  repository: { installation: 0, id: 1, owner: "o", name: "n" },
  defaultBranch: "main",
};

/** Protections that can be taken away, to see that the checks notice. */
export const actionBugs = [
  "no lease",
  "no fence",
  "save by force",
  "no save before a write",
  "no save before a call",
  "rare saves",
  "rare reads",
  "no permission check",
  "no successor",
  "never idle",
  "no saved conversations",
] as const;

export type ActionBug = (typeof actionBugs)[number] | typeof exceptions | typeof interruptions;

interface Weather {
  /**
   * Jobs are killed, cancelled and frozen, GitHub has outages, and events are dropped. Only then
   * does the schedule run: elsewhere it would hide a job that ends too early.
   */
  readonly isRough: boolean;
  /** The share of events that start no job. */
  readonly dropped: number;
  /** How long reads may fail to show a write. */
  readonly lagMs: number;
  /** The action's `minutes`. */
  readonly jobMs: number;
}

export function randomWeather(chance: Random, mustBeRough = false): Weather {
  const isRough = chance.chance(0.75) || mustBeRough;
  return {
    isRough,
    dropped: !isRough ? 0 : chance.chance(0.1) ? 1 : 0.15,
    lagMs: chance.chance(0.6) ? second : chance.between(2, 20) * second,
    jobMs: (chance.chance(0.5) ? chance.between(3, 6) : 330) * minute,
  };
}

export interface Scene extends PassedTrees {
  readonly seed: number;
  readonly bug: ActionBug | null;
  readonly weather: Weather;
  readonly chance: Random;
  readonly time: Schedule;
  readonly github: Hub;
  readonly base: Sha;
  /** Quorum has an App's token, with which CI gates each unit and not only the whole. */
  readonly hasApp: boolean;
  /** What each issue asks for, by its number. */
  readonly problems: ReadonlyMap<number, Problem>;
  readonly purchases: Purchases;
  readonly log: Log;
  /** When a job was killed before its end. */
  readonly crashedAt: number[];
  readonly count: (kind: string) => void;
  /** Records a violation. */
  readonly flag: (what: string) => void;
  /** Real time for GitHub and people, whatever happens to a job. */
  readonly sleep: (ms: number) => Promise<void>;
}

/** What starts a job. */
export interface Trigger {
  readonly name:
    | "issues"
    | "issue_comment"
    | "pull_request"
    | "workflow_run"
    | "repository_dispatch"
    | "schedule";
  readonly payload: object;
}
