// How an application starts, whoever wrote that: a person in the settings, or the setup agent.
import { z } from "zod";
import { plainText, recipeShape } from "../../core/recipe/recipe.ts";

const script = plainText(8000).trim().min(1);

/** Its `env` is only for its own commands. The recipe's other fields add to those of the tests. */
export const applicationShape = recipeShape.omit({ checks: true, python: true }).extend({
  /** Runs once on each version. */
  build: script.exactOptional(),
  /** Migrates the data, and serves until it is killed. */
  start: script,
  port: z.int().min(1024).max(65_535),
  /** Creates an account and demo data, while today's code serves. */
  seed: script.exactOptional(),
  /** The files and folders that hold its data, besides the services. */
  data: z.array(plainText(400).min(1)).max(10).exactOptional(),
  /** Statements of a scene, which run before every other. */
  login: script.exactOptional(),
});

export type Application = z.output<typeof applicationShape>;
