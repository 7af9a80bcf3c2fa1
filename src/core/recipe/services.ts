// The servers that a workflow's job starts: as service containers, by an action, or on the runner.
import { entriesOf, field } from "../../languages/manifests.ts";
import { fillExpressions, isDecided, type ExpressionContexts } from "./expressions.ts";
import { portOf, serviceShape, usualPorts, type Service } from "./recipe.ts";

export interface StatedService {
  /** Its label and its image or action, such as "db postgres:16". */
  readonly names: readonly [label: string, product: string];
  /** Null if Quorum has no such server. */
  readonly service: Service | null;
  /** Of a container: the port inside it, and whether GitHub chooses the one on the runner. */
  readonly ports?: { readonly inside: number; readonly isFree: boolean };
}

const kinds: readonly (readonly [Service["kind"], RegExp])[] = [
  ["postgres", /postgres(?:ql)?|postgis|pgvector/u],
  ["mysql", /mysql|mariadb/u],
  ["redis", /redis|valkey/u],
  ["mongodb", /mongo(?:db)?/u],
];

/** A name such as `mongo-express` or `redis-cluster` is another product. */
const kindOf = (name: string): Service["kind"] | undefined =>
  kinds.find(([, pattern]) => name.replace(pattern, "").replace(/-server$/u, "") === "")?.[0];

type Given = { readonly [Key in Exclude<keyof Service, "kind">]?: unknown };

/** Leaves out each value that is unknown or not valid, so that the usual one applies. */
function serviceOf(kind: Service["kind"], given: Given): Service {
  const valid = Object.entries(given).filter(
    ([key, value]) =>
      value !== undefined &&
      isDecided(JSON.stringify(value)) &&
      serviceShape.safeParse({ kind, [key]: value }).success,
  );
  return serviceShape.parse({ kind, ...Object.fromEntries(valid) });
}

function versionIn(product: string, tag = ""): string | undefined {
  // MariaDB's clients expect the passwords of MySQL 5.7. Valkey's versions are not those of Redis.
  if (product === "mariadb") return "5.7";
  return product === "valkey" ? undefined : /(?:^|\bpg)([1-9]\d*(?:\.\d+)?)/u.exec(tag)?.[1];
}

/** @param isInContainer the job runs in a container, where ports are not mapped. */
export function containerService(
  label: string,
  definition: unknown,
  isInContainer: boolean,
  contexts: ExpressionContexts,
): StatedService | null {
  const image = fillExpressions(field(definition, "image") ?? definition, contexts);
  // An empty image is how a matrix turns a service off.
  if (image === "") return null;
  const [product = "", tag] = (image.split("@")[0]?.split("/").at(-1) ?? "").split(":");
  const kind = product === "" ? undefined : kindOf(product);
  if (kind === undefined) return { names: [label, image], service: null };
  const env = variablesOf(definition, contexts);
  const inside = Number(textNamed(env, /^(?:PGPORT|MYSQL_TCP_PORT)$/u) ?? usualPorts[kind]);
  const mapped = entriesOf(field(definition, "ports"))
    .map(([, port]) => /(\d+):(\d+)(?:\/tcp)?$/u.exec(fillExpressions(port, contexts)))
    .find((match) => Number(match?.[2]) === inside);
  const port = isInContainer || !mapped ? inside : Number(mapped[1]);
  // Bitnami's images take a password from a variable; the official ones of Redis ignore it.
  const hasAccount = kind !== "redis" || image.includes("bitnami");
  const service = serviceOf(kind, {
    version: versionIn(product, tag),
    port: port === usualPorts[kind] ? undefined : port,
    hosts: isInContainer ? [label] : undefined,
    extensions: /^(?:postgis|pgvector)$/u.test(product) ? [product] : undefined,
    ...(hasAccount &&
      accountOf(
        kind,
        env.filter(([name]) => !notOfAccount.test(name)),
      )),
  });
  return { names: [label, product], service, ports: { inside, isFree: !isInContainer && !mapped } };
}

type Texts = readonly (readonly [name: string, text: string])[];

const textsOf = (table: unknown, contexts: ExpressionContexts): Texts =>
  entriesOf(table).map(([name, value]) => [name, fillExpressions(value, contexts)]);

/** A container's variables, from `env` and from Docker's options. */
function variablesOf(definition: unknown, contexts: ExpressionContexts): Texts {
  const options = fillExpressions(field(definition, "options"), contexts).matchAll(
    /(?<!\S)(?:-e |--env[ =])["']?(\w+)=["']?([^\s"']*)/gu,
  );
  return [
    ...textsOf(field(definition, "env"), contexts),
    ...Array.from(options, ([, name = "", text = ""]) => [name, text] as const),
  ];
}

/** These are for a health check's client, for replicas, or are switches. */
const notOfAccount = /^PG|_(?:REPLICATION|RANDOM|ONETIME)_/u;

const textNamed = (texts: Texts, pattern: RegExp): string | undefined =>
  texts.find(([name]) => pattern.test(name))?.[1];

/** Images and actions name these settings alike: `POSTGRES_USER`, `mysql user`, `username`. */
function accountOf(kind: Service["kind"], texts: Texts): Given {
  const password = textNamed(texts, /(?<!root.|empty.)password$/iu);
  const rootPassword = textNamed(texts, /(?<!empty.)root.password$/iu);
  const isOpen = textNamed(texts, /allow.empty/iu) !== undefined;
  const trustsAll = textNamed(texts, /auth.method$/iu) === "trust";
  const database = textNamed(texts, /(?:^|[_ -])(?:db|database)$/iu);
  return {
    user: textNamed(texts, /user(?:name)?$/iu),
    databases: database === undefined ? undefined : [database],
    ...(kind === "mysql"
      ? { password, rootPassword: rootPassword ?? (isOpen ? "" : undefined) }
      : { password: trustsAll ? undefined : (password ?? rootPassword) }),
  };
}

/** An action that only starts a server, such as `supercharge/redis-github-action`. */
export function actionService(
  action: string,
  inputs: unknown,
  contexts: ExpressionContexts,
): StatedService | null {
  const name = action.split("/")[1] ?? "";
  const product = name.replace(/\b(?:github|actions?|setup|start|in)\b|-/gu, "");
  const kind = product === "" ? undefined : kindOf(product);
  if (kind === undefined) return null;
  const texts = textsOf(inputs, contexts);
  const port = Number(textNamed(texts, /(?<!container.)port$/iu));
  const service = serviceOf(kind, {
    version: versionIn(product, textNamed(texts, /version$/iu)),
    port: port === usualPorts[kind] ? undefined : port,
    ...accountOf(kind, texts),
  });
  return { names: [product, product], service };
}

/** A server that GitHub's runners have installed, and that a command starts. */
export function runnerService(command: string): StatedService | null {
  const [, first, second] =
    /^sudo (?:systemctl start (\w+)|service (\w+) start)/u.exec(command) ?? [];
  const product = first ?? second;
  const kind = product === undefined ? undefined : kindOf(product);
  if (product === undefined || kind === undefined) return null;
  const service = kind === "mysql" ? { kind, rootPassword: "root" } : { kind };
  return { names: [product, product], service };
}

/** GitHub gives each container a free port of the runner, so two of a kind can run side by side. */
export function withOwnPorts(stated: readonly StatedService[]): StatedService[] {
  const taken = new Set(
    stated.map(({ service, ports }) => service && !ports?.isFree && portOf(service)),
  );
  return stated.map((one) => {
    const { service, ports } = one;
    if (service === null || !ports?.isFree) return one;
    let port = portOf(service);
    while (taken.has(port)) port += 1;
    taken.add(port);
    return port === portOf(service) ? one : { ...one, service: { ...service, port } };
  });
}

/** What `job.services` is to expressions. */
export function servicesContext(stated: readonly StatedService[]): object {
  const entries = stated.flatMap(({ names: [label], service, ports }) => {
    if (service === null || ports === undefined) return [];
    return [[label, { ports: { [ports.inside]: String(portOf(service)) } }] as const];
  });
  return Object.fromEntries(entries);
}

/** Whether a value of a matrix, such as "postgresql" or "mysql8", stands for this service. */
export const standsFor = (value: string, { names, service }: StatedService): boolean =>
  names[0] === value || kinds.some(([kind, name]) => kind === service?.kind && name.test(value));
