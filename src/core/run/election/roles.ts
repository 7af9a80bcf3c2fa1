// The model that the settings name for a kind of work.
import type { Config } from "../../config/config.ts";
import type { Task } from "../../election/task.ts";
import type { Started } from "../started.ts";

const settingOf: Record<Task["role"], keyof NonNullable<Config["roles"]>> = {
  reading: "brief",
  brief: "brief",
  approval: "review",
  code: "code",
  repair: "code",
  tests: "tests",
  amend: "tests",
  script: "tests",
  review: "review",
};

/** Its index among the run's models; null where they all take turns. */
export function modelForRole({ config, models }: Started, role: Task["role"]): number | null {
  const index = models.findIndex(({ name }) => name === config.roles?.[settingOf[role]]);
  return index < 0 ? null : index;
}

/** The keys under `roles` whose model the run does not have. */
export const unmetRoles = ({ config, models }: Started): readonly string[] =>
  Object.entries(config.roles ?? {}).flatMap(([key, wanted]) =>
    models.some(({ name }) => name === wanted) ? [] : key,
  );
