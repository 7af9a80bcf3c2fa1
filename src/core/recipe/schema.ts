// What a recipe may contain, whoever wrote it: a person in the settings, a workflow or an agent.
import { z } from "zod";
import { supported } from "../../languages/table.ts";
import { parsePath } from "../tree.ts";
import type { Recipe, Service } from "./recipe.ts";

/** A recipe before it is known where it comes from. */
export type RecipeFields = Omit<Recipe, "source" | "lacks">;

/** The toolchains that a recipe can name. */
export const setups = supported.flatMap(({ testing }) => testing.inWorkflows.setups);

/** Variables that decide which programs and libraries a job loads. The sandbox sets them itself. */
export const reservedVariable =
  /^(?:PATH|HOME|TMPDIR|IFS|ENV|BASH_ENV|SHELLOPTS|NODE_OPTIONS|NODE_PATH|LD_.*|DYLD_.*)$/u;
/** An install finds the registries through these. */
const proxyVariable = /^(?:https?|all|no)_proxy$/iu;

export const variablesMax = 100;
export const servicesMax = 6;

/** No process can be started with a null byte, and nobody could read the others in a log. */
const readable = [
  /^[^\u0000-\u0008\u000b-\u001f\u007f]*$/,
  "contains a control character",
] as const;
const plainText = (charsMax: number) =>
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
  version: z
    .string()
    .regex(/^\d{1,3}(?:\.\d{1,3}){0,2}$/, 'must be a version, such as "16" or "8.0"')
    .exactOptional(),
  /** A job has no right to the ports below. */
  port: z.int().min(1024).max(65_535).exactOptional(),
  hosts: z.array(host).max(5).exactOptional(),
  user: name.exactOptional(),
  password: password.exactOptional(),
  rootPassword: password.exactOptional(),
  databases: z.array(name).max(10).exactOptional(),
  extensions: z
    .array(z.enum(["pgvector", "postgis"]))
    .max(2)
    .exactOptional(),
});

export const usualPorts = { postgres: 5432, mysql: 3306, redis: 6379, mongodb: 27_017 } as const;

export const portOf = ({ kind, port }: Service): number => port ?? usualPorts[kind];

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
  download: commandShape,
  build: commandShape.exactOptional(),
  files: z
    .array(path.refine((given) => parsePath(given) !== null, "not a file inside the repository"))
    .max(100),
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

export const recipeShape = z.strictObject({
  toolchains: z
    .strictObject(
      Object.fromEntries(setups.map(({ program }) => [program, rangeShape.exactOptional()])),
    )
    .exactOptional(),
  packages: z.array(packageShape).max(30).exactOptional(),
  services: services.exactOptional(),
  env: envShape.exactOptional(),
  install: install.exactOptional(),
}) satisfies z.ZodType<RecipeFields>;
