// The events of journal format 1 that today's format lacks or shapes differently, as far as they
// are read. All other events are the same in both formats.
import type { Measure } from "../../brief/requirement.ts";
import type { Instant } from "../../kernel.ts";
import type { Parent } from "../../../features/child-runs/model.ts";
import type { Event, EventOf } from "../event.ts";
import type { Started } from "../started.ts";

export interface OldRequirement {
  readonly id: string;
  readonly ears: string;
  readonly quote: string;
  /** A text describes a test. */
  readonly acceptance: string | readonly { readonly method: string }[];
  readonly measure?: Measure | null;
}

export interface OldPlan {
  readonly units: readonly {
    readonly id: string;
    readonly title: string;
    readonly requirements: readonly string[];
    readonly needs: readonly string[];
    readonly steps: readonly {
      readonly kind: "code" | "test";
      readonly target: { readonly path: string };
      readonly task: string;
    }[];
    /** The task of a part, which a later election splits unless it is left to a child run. */
    readonly part?: string;
    readonly depth?: number;
    readonly child?: true;
  }[];
}

/** Its `config` lacks the settings that were added later. */
export interface OldStarted extends Omit<Started, "format" | "models" | "unitCosts" | "parent"> {
  readonly format?: undefined;
  readonly models?: Started["models"];
  readonly experience?: unknown;
  /** Present where a winner needed a low estimated error besides its margin. */
  readonly cautions?: unknown;
  readonly plan?: OldPlan;
  readonly parent?: Omit<Parent, "requirements"> & {
    readonly requirements: readonly OldRequirement[];
  };
}

/** One sample: it has a `class`, or is `spoiled`. Not every vote repeats its class's `text`. */
export interface Vote {
  readonly n: number;
  readonly model?: number;
  readonly class?: string;
  readonly text?: string;
  readonly spoiled?: readonly string[];
  readonly flags?: readonly string[];
  readonly warned?: readonly string[];
  readonly large?: string;
}

/** Proposals for requirements or a plan, or ballots on them. */
export interface ChoicePoll {
  readonly kind: "propose" | "choose";
  readonly of: "requirements" | "plan";
  /** The unit that gets a new plan. */
  readonly unit?: { readonly index: number; readonly attempt: number };
  /** The split of a part, from 1. */
  readonly round?: number;
  readonly retry?: number;
}

/** Names the election of one step of a unit. */
export interface StepRef {
  readonly unit: number;
  readonly attempt: number;
  readonly step: number;
}

/** `part` is present in the runoff between answers that did not agree. */
export type StepPoll = StepRef & { readonly kind: "step"; readonly part?: "probe" | "ballot" };

export interface OldSampled {
  readonly kind: "sampled";
  readonly at: Instant;
  readonly poll: ChoicePoll | StepPoll | { readonly kind: "locate"; readonly of: string };
  readonly votes: readonly Vote[];
  readonly microUsd: number;
  readonly tokens: number;
}

/** The check of one class of a step, or with `class` null of the whole unit. */
export interface OldVerified extends EventOf<"verified">, StepRef {
  readonly class: string | null;
  /** What speaks against the unit's tests rather than against the code. */
  readonly doubt?: { readonly kind: "contradicted" | "unstable"; readonly behaviour?: string };
}

/** An event as a journal of either format holds it. */
export type Stored =
  | Event
  | OldStarted
  | OldSampled
  | OldVerified
  | { readonly kind: "surveyed"; readonly at: Instant; readonly of: string }
  | (StepRef & { readonly kind: "probed"; readonly at: Instant });

/** Whether today's format has such an event. */
export const isCurrent = (event: Stored): event is Event =>
  event.kind === "started"
    ? event.format !== undefined
    : event.kind !== "sampled" && event.kind !== "surveyed" && event.kind !== "probed";
