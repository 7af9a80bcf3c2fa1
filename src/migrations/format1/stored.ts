// The events that only journal format 1 has, and its settings, requirements and plans in the shapes
// of format 2.
import type { Measure, Plan, Requirement } from "../../core/brief/brief.ts";
import { defaultConfig } from "../../core/config/settings.ts";
import type { Instant, Sha } from "../../core/kernel.ts";
import type { Format3Event, StoredStart } from "../format3.ts";

interface OldRequirement {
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

type Parent = NonNullable<StoredStart["parent"]>;

/** Its `config` lacks the settings that were added later. */
export interface OldStarted extends Omit<StoredStart, "format" | "models" | "parent"> {
  readonly format?: undefined;
  readonly config: StoredStart["config"] & {
    readonly vote: { readonly runoff?: number };
    readonly limits: { readonly planDepthMax?: number };
  };
  readonly models?: StoredStart["models"];
  readonly experience?: unknown;
  /** Present where a winner needed a low estimated error besides its margin. */
  readonly cautions?: unknown;
  readonly plan?: OldPlan;
  readonly parent?: Omit<Parent, "requirements"> & {
    readonly requirements: readonly OldRequirement[];
  };
}

/** One sample: it has a `class`, or is `spoiled`. Not every vote repeats its class's `text`. */
export interface OldVote {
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
  readonly votes: readonly OldVote[];
  readonly microUsd: number;
  readonly tokens: number;
}

/** The check of one class of a step. That of a whole unit has the class null, and today's shape. */
export interface OldVerified extends StepRef {
  readonly kind: "verified";
  readonly at: Instant;
  readonly class: string;
  readonly onto: Sha;
  readonly verdict: "passed" | "failed" | "inconclusive";
  readonly because: string;
  /** What speaks against the unit's tests rather than against the code. */
  readonly doubt?: { readonly kind: "contradicted" | "unstable"; readonly behaviour?: string };
}

export type Format1Event =
  | OldStarted
  | OldSampled
  | OldVerified
  | { readonly kind: "surveyed"; readonly at: Instant; readonly of: string }
  | (StepRef & { readonly kind: "probed"; readonly at: Instant })
  /** The run has closed its unmerged work, and is of format 2 from here on. */
  | { readonly kind: "upgraded"; readonly at: Instant };

export const isOfFormat1 = (stored: Format3Event | Format1Event): stored is Format1Event =>
  ["sampled", "surveyed", "probed", "upgraded"].includes(stored.kind) ||
  (stored.kind === "started" && stored.format === undefined) ||
  (stored.kind === "verified" && "class" in stored && stored.class !== null);

/** Format 1 had no such settings. Upgraded journals were recorded under these values. */
const upgradedPanels = { proposals: 2, ballots: 3, testAuthors: 2, scripts: 2 } as const;

/** The first event, with defaults for the settings that it lacks. */
export function startedOf(old: OldStarted): StoredStart {
  const { plan: _plan, cautions: _cautions, experience: _experience, parent, ...same } = old;
  const vote = { ...defaultConfig.vote, ...upgradedPanels, ...old.config.vote };
  const limits = { ...defaultConfig.limits, ...old.config.limits };
  return {
    ...same,
    format: 2,
    config: { ...defaultConfig, ...old.config, vote, limits },
    models: old.models ?? [{ name: "", weight: 1 }],
    ...(parent && { parent: { ...parent, requirements: parent.requirements.map(requirementOf) } }),
  };
}

/**
 * The first event with the settings under which the run goes on. A journal does not say which were
 * set, so a value that equals its default in format 1 gets the default of format 2.
 */
export function upgraded(started: StoredStart): StoredStart {
  const { vote, limits } = started.config;
  const samplesMax = vote.samplesMax === 100 ? null : vote.samplesMax;
  const votesMax =
    vote.votesMax === 40 ? Math.min(vote.lead + 4, samplesMax ?? Infinity) : vote.votesMax;
  const proposals = vote.proposals === 5 ? upgradedPanels.proposals : vote.proposals;
  const caps = { votesMax, samplesMax: samplesMax ?? votesMax + 3 };
  const outputTokensMax = limits.outputTokensMax === 4000 ? 8000 : limits.outputTokensMax;
  const config = {
    ...started.config,
    vote: { ...vote, ...caps, proposals, failuresDissent: false },
    limits: { ...limits, outputTokensMax },
  };
  return { ...started, config };
}

const requirementOf = ({ id, ears, quote, acceptance, measure }: OldRequirement): Requirement => ({
  id,
  kind: "must",
  says: ears,
  quote,
  example: null,
  read:
    typeof acceptance !== "string" &&
    acceptance.some(({ method }) => method === "proof" || method === "inspection"),
  measure: measure ? { metric: measure.metric, op: measure.op, value: measure.value } : null,
});

/** Reads elected requirements; the text was validated before it was recorded. */
export const parseRequirements = (text: string): readonly Requirement[] =>
  (JSON.parse(text) as readonly OldRequirement[]).map(requirementOf);

/** Reads an elected plan; the text was validated before it was recorded. */
export const parsePlan = (text: string): OldPlan => JSON.parse(text) as OldPlan;

/** The plan with each unit's steps summed up as its task and files. */
export const planOf = (plan: OldPlan): Plan => ({
  units: plan.units.map(({ id, title, requirements, needs, steps, part, child }) => {
    const paths = (kind: "code" | "test"): readonly string[] => [
      ...new Set(steps.flatMap((step) => (step.kind === kind ? [step.target.path] : []))),
    ];
    const does = part ?? steps.map(({ task }) => task).join(" ");
    const work = { does, files: paths("code"), tests: paths("test"), context: [], outdated: [] };
    return { id, title, requirements, needs, ...work, lines: 0, ...(child && { child }) };
  }),
});
