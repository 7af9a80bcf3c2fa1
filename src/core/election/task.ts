// What an open election waits for, with everything that doing it needs from the election.
import type { Brief, Question } from "../brief/brief.ts";
import type { AnswerOf, Patch, Seat } from "./election.ts";
import type { Finding } from "./findings.ts";

/** A finding that most ballots refuse, with a ballot's reason. */
export type Refusal = Finding & { readonly why: string };

/** What later answers are told about and tried against. */
export interface Lessons {
  readonly refused: readonly Refusal[];
  readonly scripts: readonly string[];
}

export type Assignment =
  /** `ids`: sections of the specification. */
  | { readonly role: "reading"; readonly ids: readonly string[] }
  /** `faults`: what the ballots of the round before found. */
  | { readonly role: "brief"; readonly faults: readonly string[] }
  | { readonly role: "approval"; readonly briefs: readonly Brief[] }
  | { readonly role: "tests" }
  /** `withTests`: its author writes the unit's tests too. */
  | ({ readonly role: "code"; readonly withTests?: true } & Lessons)
  /** `isAlone`: no other agent writes one, so it covers every angle. */
  | { readonly role: "script"; readonly versions: readonly Patch[]; readonly isAlone?: boolean }
  | {
      readonly role: "review";
      readonly versions: readonly Patch[];
      readonly suites: readonly Patch[];
      readonly scripts: readonly string[];
      readonly findings: readonly Finding[];
      /** Why earlier rounds refused results. */
      readonly refusals?: readonly string[];
    }
  | ({ readonly role: "repair"; readonly version: Patch } & Lessons)
  | {
      readonly role: "amend";
      readonly suite: AnswerOf<"tests">;
      /** The amended tests must pass on it; their author does not see it. */
      readonly winner: Patch;
      /** Cases to take out or correct. */
      readonly wrong: readonly Refusal[];
      /** Inputs that some version got wrong, with the right result. */
      readonly keep: readonly { readonly input: string; readonly result: string }[];
      readonly scripts: readonly string[];
    };

/** One sample that is to be drawn. */
export type Task = Assignment & Seat;
export type TaskOf<R extends Task["role"]> = Extract<Task, { readonly role: R }>;

/** Scripts and tests that are to be run on one version; null is today's code. */
export interface Observing {
  readonly version: Patch | null;
  /** Those of agents; the script of the brief's examples runs before them. */
  readonly scripts: readonly string[];
  readonly suites: readonly Patch[];
  /** The version was observed before: only these suites are left to run, and no script. */
  readonly isKnown?: true;
}

export interface Open {
  readonly kind: "open";
  readonly tasks: readonly Task[];
  readonly observing: readonly Observing[];
}

/** An election that ended without a winner. */
/** The call that a question is about, and the result behind each of its options. */
export interface Among {
  readonly row: string;
  readonly results: readonly string[];
}

export interface Blocked {
  readonly kind: "blocked";
  /** One sentence without a full stop; may quote models and tests. */
  readonly cause: string;
  /** Null where no answer of a person would decide it. */
  readonly question: Question | null;
  /** The diff of the best answer. */
  readonly draft: string | null;
  readonly among?: Among;
  /** Neither another answer nor a new brief can help. */
  readonly blamesEnvironment?: true;
}

/** An election that waits for these samples and observations. */
export const open = (tasks: readonly Task[], observing: readonly Observing[] = []): Open => ({
  kind: "open",
  tasks,
  observing,
});

/** An election that ends for this cause. */
export const blocked = (
  cause: string,
  draft: string | null = null,
  question: Question | null = null,
): Blocked => ({ kind: "blocked", cause, question, draft });
