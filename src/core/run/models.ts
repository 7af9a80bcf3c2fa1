// A run's models: which one does a kind of work, and which take over when they are gone.
import { selectModels, type Config } from "../config/settings.ts";
import type { Task } from "../election/election.ts";
import type { EventOf } from "./event.ts";
import type { Started } from "./started.ts";
import type { Run } from "./state.ts";
import { markStatusStale } from "./unit/plan.ts";

const settingOf: Record<Task["role"], keyof NonNullable<Config["roles"]>> = {
  reading: "brief",
  brief: "brief",
  approval: "review",
  code: "code",
  examine: "code",
  vote: "review",
  tests: "tests",
};

/** A model that needs short prompts is too small to examine. */
export const settingForRole = ({ shortPrompts }: Config, role: Task["role"]) =>
  role === "examine" && shortPrompts ? "review" : settingOf[role];

/** The index of the model that the settings choose for a role; null where all models share it. */
export function modelForRole({ config, models }: Started, role: Task["role"]): number | null {
  const setting = settingForRole(config, role);
  const index = models.findIndex(({ name }) => name === config.roles?.[setting]);
  return index < 0 ? null : index;
}

/** The keys under `roles` whose model the run does not have. */
export const unmetRoles = ({ config, models }: Started): readonly string[] =>
  Object.entries(config.roles ?? {}).flatMap(([key, wanted]) =>
    models.some(({ name }) => name === wanted) ? [] : key,
  );

/** The models to go on with; null while one of the run's own is still configured. */
export const replacementsFor = (
  { started }: Run,
  configured: readonly string[],
): readonly string[] | null =>
  started.models.some(({ name }) => configured.includes(name))
    ? null
    : selectModels(started.config, configured);

/** The run keeps its rules and its votes so far. The new models have no record, so weigh alike. */
export function replaceModels(run: Run, { names }: EventOf<"modelsReplaced">): Run {
  const own = run.started.models.map(({ name }) => name);
  if (names.length === 0) return run;
  const started = { ...run.started, models: names.map((name) => ({ name, weight: 1 })) };
  return markStatusStale({
    ...run,
    started,
    models: { ...run.models, down: [], replaced: run.models.replaced ?? own },
  });
}
