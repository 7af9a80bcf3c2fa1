// A recipe in a line or two, for people and for agents.
import { clipped } from "../text/clip.ts";
import type { Recipe, Service } from "./recipe.ts";
import { usualPorts } from "./schema.ts";

const titles = { postgres: "PostgreSQL", mysql: "MySQL", redis: "Redis", mongodb: "MongoDB" };
const namesMax = 8;

function serviceText({ kind, version, port, hosts = [] }: Service): string {
  const address = `${hosts[0] ?? "localhost"}:${port ?? usualPorts[kind]}`;
  return `${titles[kind]}${version === undefined ? "" : ` ${version}`} at ${address}`;
}

const namesText = (names: readonly string[]): string =>
  names.slice(0, namesMax).join(", ") +
  (names.length > namesMax ? ` and ${names.length - namesMax} more` : "");

/** Of the form `subject: text`; none for an empty recipe. Variables are only named. */
export function recipeLines(recipe: Recipe | undefined): readonly string[] {
  if (recipe === undefined) return [];
  const { source, toolchains = {}, packages = [], services = [], env = {}, install } = recipe;
  const parts = [
    Object.entries(toolchains)
      .map(([program, range]) => (range === "*" ? program : `${program} ${range}`))
      .join(", "),
    packages.length > 0 && `packages ${namesText(packages)}`,
    services.map(serviceText).join(", "),
    Object.keys(env).length > 0 && `variables ${namesText(Object.keys(env))}`,
    install && `install with ${clipped(install.download.replace(/\s+/gu, " "), 80)}`,
  ].filter(Boolean);
  return parts.length > 0 ? [`recipe: ${parts.join("; ")} (from ${source})`] : [];
}

export const recipeWarnings = (recipe: Recipe | undefined): readonly string[] =>
  (recipe?.lacks ?? []).map(
    (name) => `The workflow starts the service "${name}", which jobs in the sandbox do not have.`,
  );

/** What an agent needs to know to write tests that use the services and the variables. */
export function recipeForAgents(recipe: Recipe | undefined): string {
  const { services = [], env = {} } = recipe ?? {};
  const withAccount = (service: Service): string => {
    const { user, password, databases = [] } = service;
    const account = [
      user !== undefined && `user ${user}`,
      password && `password ${JSON.stringify(password)}`,
      databases.length > 0 && `database ${databases.join(", ")}`,
    ].filter(Boolean);
    return serviceText(service) + (account.length > 0 ? ` (${account.join(", ")})` : "");
  };
  return [
    services.length > 0 &&
      `Already running, with fresh data in each sandbox: ${services.map(withAccount).join("; ")}.`,
    Object.keys(env).length > 0 && `Variables that are set: ${namesText(Object.keys(env))}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
