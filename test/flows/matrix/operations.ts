// The operations that Quorum asks of GitHub: as its source names them, and as a request shows one.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { operationOf } from "../../contract/openapi/validate.ts";

const folder = join(import.meta.dirname, "../../../src/adapters/github");

/** How the source writes each kind of operation, and what that operation is called. */
const spellings: readonly (readonly [RegExp, (name: string) => string])[] = [
  [/"((?:GET|POST|PUT|PATCH|DELETE) \/[^"…]+)"/g, (route) => route],
  [/\b(\w+)\(input: /g, (mutation) => `GraphQL ${mutation}`],
  [/\bfields:\s*"(\w+)/g, (field) => `GraphQL ${field}`],
  [/`\w+\$\{\w+\}: (\w+)\(/g, (aliased) => `GraphQL ${aliased}`],
  [/\.git\/(git-[a-z-]+)`/g, (service) => service],
  [/apiUrl\}(\/installation\/token)`/g, (path) => `DELETE ${path}`],
];

/** Only a run with a sandbox asks for advisories. */
export const ofAdvisories = "repository/advisories.ts";

/** Only jobs, and runs with a sandbox, push with Git's own protocol. */
export const ofPushes = "repository/git-push.ts";

/** Those, and what jobs, setup, sign-in and the welcome ask for, have fault tests of their own. */
const isOfApp = (file: string): boolean =>
  ![ofAdvisories, ofPushes].includes(file) &&
  !/^(action|app-manifest|dashboard-sign-in|welcome)[/.]/.test(file);

export function operationsInSource(isWanted = isOfApp): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const source = files
    .filter((file) => file.endsWith(".ts") && isWanted(file))
    .map((file) => readFileSync(join(folder, file), "utf8"))
    .join("\n");
  const found = spellings.flatMap(([pattern, named]) =>
    [...source.matchAll(pattern)].map(([, name = ""]) => named(name)),
  );
  return [...new Set(found)].toSorted();
}

export function operationIn(method: string, path: string, body: string): string {
  const service = /\.git\/(git-[a-z-]+)$/.exec(path)?.[1];
  if (service !== undefined) return service;
  // It follows only a refusal of Git's service, which for the App is always this one.
  if (path.endsWith(".git/info/refs")) return "git-upload-pack";
  if (!path.endsWith("/graphql")) return operationOf(method, path) ?? `${method} ${path}`;
  const [, mutation, field] =
    /(\w+)\(input: |repository\([^)]*\) \{ (?:\w+: )?(\w+)/.exec(body) ?? [];
  return `GraphQL ${mutation ?? field}`;
}
