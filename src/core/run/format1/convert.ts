// Settings, requirements and plans of format 1 in today's shapes.
import type { Plan } from "../../brief/plan.ts";
import type { Requirement } from "../../brief/requirement.ts";
import { defaultConfig } from "../../config/config.ts";
import type { Started } from "../started.ts";
import type { OldPlan, OldRequirement, OldStarted } from "./event.ts";

/** Format 1 had no such settings. Upgraded journals were recorded under these values. */
export const upgradedPanels = { proposals: 2, ballots: 3, testAuthors: 2, scripts: 2 } as const;

/** The first event, with defaults for the settings that it lacks. */
export function startedOf(old: OldStarted): Started {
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
