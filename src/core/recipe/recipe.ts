// What a repository's jobs need besides what its manifests say: toolchains, servers and variables.
import { z } from "zod";
import { supportedLanguages } from "../../languages/table.ts";
import type { PythonAdditions } from "../../languages/tooling.ts";
import { clipText, listFirst } from "../text/clip.ts";
import { parsePath } from "../tree.ts";

/** Each field adds to what is detected from the manifests, or replaces it. */
export interface Recipe {
  /** Where it comes from, for people: a workflow's path, "the settings" or "a setup agent". */
  readonly source: string;
  /** A version range for each main program, such as `python3: "3.12"`; "*" if any will do. */
  readonly toolchains?: Readonly<Record<string, string>>;
  /** Native libraries and programs from conda-forge, as `name` or `name=version`. */
  readonly packages?: readonly string[];
  readonly services?: readonly Service[];
  /** Values that the repository itself states, and so no secrets, whatever their names. */
  readonly env?: Readonly<Record<string, string>>;
  /** Adds to the detected install, which takes only what Python's tests need. */
  readonly python?: PythonAdditions;
  /** Replaces the detected installs. */
  readonly install?: Fixed<z.output<typeof install>>;
  /** Replaces the type checks and linters that are taken from the workflows. */
  readonly checks?: readonly string[];
  /** The services that the workflow starts and that cannot be provided, for a warning. */
  readonly lacks?: readonly string[];
  /** Its jobs get the machine's browser and Playwright, to use an application with. */
  readonly hasScenes?: true;
}

/** A server on the loopback of each job, which starts from a clean copy of its prepared data. */
export type Service = Fixed<z.output<typeof serviceShape>>;

/** The same fields, which cannot be changed. */
type Fixed<T> = { readonly [Key in keyof T]: Readonly<T[Key]> };

export const usualPorts = { postgres: 5432, mysql: 3306, redis: 6379, mongodb: 27_017 } as const;

export const portOf = ({ kind, port }: Service): number => port ?? usualPorts[kind];

// A recipe in a line or two, for people and for agents.

const titles = { postgres: "PostgreSQL", mysql: "MySQL", redis: "Redis", mongodb: "MongoDB" };
const namesMax = 8;

function serviceText(service: Service): string {
  const { kind, version, hosts = [] } = service;
  const address = `${hosts[0] ?? "localhost"}:${portOf(service)}`;
  return `${titles[kind]}${version === undefined ? "" : ` ${version}`} at ${address}`;
}

const namesText = (names: readonly string[]): string => listFirst(names, namesMax);

/** Of the form `subject: text`; none for an empty recipe. Variables are only named. */
export function recipeLines(recipe: Recipe | undefined): readonly string[] {
  if (recipe === undefined) return [];
  const { source, toolchains = {}, packages = [], services = [], env = {}, install } = recipe;
  const added = [...(recipe.python?.groups ?? []), ...(recipe.python?.packages ?? [])];
  const parts = [
    Object.entries(toolchains)
      .map(([program, range]) => (range === "*" ? program : `${program} ${range}`))
      .join(", "),
    packages.length > 0 && `packages ${namesText(packages)}`,
    added.length > 0 && `for Python also ${namesText(added)}`,
    services.map(serviceText).join(", "),
    Object.keys(env).length > 0 && `variables ${namesText(Object.keys(env))}`,
    install && `install with ${clipText(install.download.replace(/\s+/gu, " "), 80)}`,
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

// What a recipe may contain, whoever wrote it: a person in the settings, a workflow or an agent.

/** A recipe before it is known where it comes from. */
export type RecipeFields = Omit<Recipe, "source" | "lacks" | "hasScenes">;

/** The toolchains that a recipe can name. */
export const setups = supportedLanguages.flatMap(({ testing }) => testing.inWorkflows.setups);

/** What ld.so(8) reads after `LD_`. Other names with that prefix belong to applications. */
const loaderVariables = [
  "ASSUME_KERNEL AUDIT BIND_NOT BIND_NOW DEBUG DEBUG_OUTPUT DYNAMIC_WEAK HWCAP_MASK LIBRARY_PATH",
  "ORIGIN_PATH POINTER_GUARD PREFER_MAP_32BIT_EXEC PRELOAD PROFILE PROFILE_OUTPUT SHOW_AUXV",
  "TRACE_LOADED_OBJECTS TRACE_PRELINKING USE_LOAD_BIAS VERBOSE WARN",
].join(" ");

/** Variables that decide which programs and libraries a job loads. The sandbox sets them itself. */
export const reservedVariable = new RegExp(
  "^(?:PATH|HOME|TMPDIR|IFS|ENV|BASH_ENV|SHELLOPTS|NODE_OPTIONS|NODE_PATH|DYLD_.*|" +
    `LD_(?:${loaderVariables.replaceAll(" ", "|")}))$`,
  "u",
);
/** An install finds the registries through these. */
const proxyVariable = /^(?:https?|all|no)_proxy$/iu;

export const variablesMax = 100;
export const servicesMax = 6;
export const checksMax = 20;

/** No process can be started with a null byte, and nobody could read the others in a log. */
const readable = [
  /^[^\u0000-\u0008\u000b-\u001f\u007f]*$/,
  "contains a control character",
] as const;
export const plainText = (charsMax: number) =>
  z
    .string()
    .max(charsMax)
    .regex(...readable);

/** For the settings' `setup` and `test` too. */
export const commandShape = z
  .string()
  .trim()
  .min(1)
  .max(1000)
  .regex(...readable);

const comparison = String.raw`(?:[<>]=?|[=^~])?\d+(?:\.(?:\d+|[x*])){0,2}`;
const rangeShape = z
  .string()
  .trim()
  .max(200)
  .regex(
    new RegExp(String.raw`^(?:\*|${comparison}(?:(?: | \|\| )${comparison})*)$`),
    'must be a version or a range, such as "3.12", ">=20" or "*"',
  );

const packageShape = z
  .string()
  .regex(
    /^[a-z0-9_][a-z0-9_.+-]{0,79}(?:=\d[\w.*]{0,29})?$/,
    "must be a package of conda-forge, such as libpq or libpq=16",
  );

/** Of users and databases. None can be taken for an option, or end a quoted name. */
const name = z
  .string()
  .regex(/^\w[\w.-]{0,62}$/, "must be at most 63 letters, digits, `_`, `.` and `-`");

const password = z
  .string()
  .regex(/^[ -~]{0,100}$/, "must be at most 100 printable ASCII characters");

const host = z
  .string()
  .regex(/^[A-Za-z][\w-]{0,62}(?:\.[A-Za-z][\w-]{0,62}){0,3}$/, "must be a host name, such as db");

export const serviceShape = z.strictObject({
  kind: z.enum(["postgres", "mysql", "redis", "mongodb"]),
  /** Such as "16". The nearest version that can be had is used. */
  version: z
    .string()
    .regex(/^\d{1,3}(?:\.\d{1,3}){0,2}$/, 'must be a version, such as "16" or "8.0"')
    .exactOptional(),
  /** By default the usual one. A job may not listen on lower ports. */
  port: z.int().min(1024).max(65_535).exactOptional(),
  /** Its names besides localhost. */
  hosts: z.array(host).max(5).exactOptional(),
  user: name.exactOptional(),
  password: password.exactOptional(),
  /** For MySQL, where "" is none. By default `password`. */
  rootPassword: password.exactOptional(),
  databases: z.array(name).max(10).exactOptional(),
  /** For PostgreSQL, besides those of its contrib. */
  extensions: z
    .array(z.enum(["pgvector", "postgis"]))
    .max(2)
    .exactOptional(),
});

const services = z
  .array(serviceShape)
  .max(servicesMax)
  .superRefine((list, context) => {
    const ports = list.map(portOf);
    for (const [i, port] of ports.entries()) {
      if (ports.indexOf(port) === i) continue;
      const message = `another service has the port ${port}; give one of them a \`port\``;
      context.addIssue({ code: "custom", path: [i], message });
    }
  });

/** Why a recipe cannot set a variable of this name; null if it can. */
function refusalOfName(variable: string): string | null {
  if (!/^[A-Za-z]\w{0,99}$/u.test(variable)) return "is not the name of a variable";
  const isReserved = reservedVariable.test(variable) || proxyVariable.test(variable);
  return isReserved ? "is set by the sandbox itself" : null;
}

export const envShape = z.record(z.string(), plainText(1024)).superRefine((variables, context) => {
  const names = Object.keys(variables);
  if (names.length > variablesMax) {
    context.addIssue({ code: "custom", message: `must have at most ${variablesMax} variables` });
  }
  for (const variable of names) {
    const message = refusalOfName(variable);
    if (message !== null) context.addIssue({ code: "custom", path: [variable], message });
  }
});

const path = plainText(400).overwrite((given) => given.replace(/^\.\/|\/$/gu, ""));

const install = z.strictObject({
  /** Reaches the package registries, and nothing else. */
  download: commandShape,
  /** Runs after it without a network: install scripts, and builds of source packages. */
  build: commandShape.exactOptional(),
  /** The files that decide the result. */
  files: z
    .array(path.refine((given) => parsePath(given) !== null, "not a file inside the repository"))
    .max(100),
  /** Folders that it adds to PATH: relative to the tree, or starting with `~/`. */
  path: z
    .array(
      path.refine(
        (given) => parsePath(given.replace(/^~\//u, "")) !== null,
        "must be a folder inside the repository, or start with ~/",
      ),
    )
    .max(10)
    .exactOptional(),
});

/** Neither an option, nor a path, nor an address. */
const requirement = z
  .string()
  .regex(
    /^[A-Za-z\d][\w.-]{0,79}(?:\[[\w,.-]{1,80}\])?(?:[<>=!~][<>=!~,\w.*]{1,40})?$/,
    "must be a package of PyPI, such as mypy or mypy==1.19",
  );

const python = z.strictObject({
  packages: z.array(requirement).max(30).exactOptional(),
  groups: z.array(name).max(10).exactOptional(),
});

export const recipeShape = z.strictObject({
  toolchains: z
    .strictObject(
      Object.fromEntries(setups.map(({ program }) => [program, rangeShape.exactOptional()])),
    )
    .exactOptional(),
  packages: z.array(packageShape).max(30).exactOptional(),
  services: services.exactOptional(),
  env: envShape.exactOptional(),
  python: python.exactOptional(),
  install: install.exactOptional(),
  checks: z.array(commandShape).max(checksMax).exactOptional(),
}) satisfies z.ZodType<RecipeFields>;
