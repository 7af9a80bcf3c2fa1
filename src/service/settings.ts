// The process's own settings: where it listens, where its data is and for how long, and how much it
// logs.
import { isAbsolute, join } from "node:path";
import { complaintsOn, variableComplaint, type Complain } from "../core/config/variables.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { LogStyle } from "./log.ts";

const storageVariables = {
  QUORUM_RETENTION_DAYS:
    "days after which a run that has ended is deleted, for all installations or by their ids, " +
    "such as `90,1234=30,5678=never`; never by default",
  QUORUM_MIN_FREE_MB:
    "no run starts while the file system of QUORUM_DATA has fewer MiB free; default 1024, or a " +
    "tenth of its size if that is less; 0 turns the check off",
  QUORUM_MAX_STORED_MB:
    "no run starts while the SQLite files or the PostgreSQL database hold more MiB; " +
    "no limit by default",
} as const;

/** Days by installation id; Infinity keeps for ever. */
export type Retention = ReadonlyMap<number | "default", number>;

export interface StorageSettings {
  readonly retention?: Retention;
  readonly freeMinMb?: number;
  readonly storedMaxMb?: number;
}

export type Environment = Readonly<Record<string, string | undefined>>;

const levels = ["trace", "debug", "info", "warn", "error", "fatal", "silent"] as const;
type Level = (typeof levels)[number];

export interface ProcessSettings extends StorageSettings {
  /** 0: any free one. */
  readonly port: number;
  readonly host: string;
  /** Where `/metrics` is served; nowhere by default. */
  readonly metrics?: { readonly port: number; readonly host: string };
  /** The app's data folder. */
  readonly data: string;
  /** Absent: the SQLite files in the data folder are used. */
  readonly databaseUrl?: string;
  /** Absent: both. */
  readonly role?: "web" | "worker";
  readonly level: Level;
  readonly logStyle: LogStyle;
  /** Whether code that no sandbox ran may be pushed, so that CI is the first to run it. */
  readonly pushUnverified: boolean;
  readonly repositoriesAtOnce: number;
}

const defaults: ProcessSettings = {
  port: 3000,
  host: "127.0.0.1",
  data: ".quorum",
  level: "info",
  logStyle: {},
  pushUnverified: false,
  repositoriesAtOnce: 16,
};

/** What each variable means; the table in docs/settings.md is made from it. */
export const variables = {
  PORT: `port that the app listens on, 0 to 65535, 0 for any free one; default ${defaults.port}`,
  HOST:
    `host name or address that the app listens on; default ${defaults.host}, this machine only; ` +
    "0.0.0.0 for every network",
  QUORUM_METRICS_PORT: "port that serves `/metrics` for Prometheus; none by default",
  QUORUM_METRICS_HOST: `like HOST, for that port; default ${defaults.host}`,
  QUORUM_DATA:
    "folder of the app's journal, inbox and money spent, for one process at a time; " +
    `default ${defaults.data} in the folder it is started in`,
  QUORUM_DATABASE_URL:
    "`postgres://user:password@host:5432/database`, with special characters percent-encoded, " +
    "keeps that data in PostgreSQL instead, for any number of processes; none by default",
  QUORUM_ROLE:
    "like `start --role`: `web` receives webhooks and serves the dashboard, `worker` works on " +
    "runs; default `all`, which does both",
  ...storageVariables,
  LOG_LEVEL:
    `how much the app logs: ${levels.join(", ")}; default ${defaults.level}. ` +
    "At debug every command shows the stack of an error that nobody expected",
  LOG_FORMAT:
    "`pretty` for log lines that people read, `ecs` for JSON in the Elastic Common Schema; " +
    "plain JSON otherwise. The default in a terminal is `pretty`",
  LOG_LEVEL_IN_STRING: "`true` writes the level in JSON as a word instead of a number",
  LOG_MESSAGE_KEY: "name of the message's field in JSON; default msg",
  QUORUM_PUSH_UNVERIFIED:
    "1 lets the app push code that no sandbox ran, so that CI is the first to run it, with " +
    "whatever secrets it holds; 0, the default, refuses a run where no sandbox verifies",
  QUORUM_REPOSITORIES_AT_ONCE:
    "repositories for which one process calls models and runs tests at the same time, with their " +
    `files in memory, 1 to 9999; default ${defaults.repositoriesAtOnce}`,
  QUORUM_SANDBOX_MEMORY_MB:
    "memory of one sandbox job in MiB; default 4096, less on a small machine",
  QUORUM_SANDBOX_SPACE_MB:
    "MiB that one sandbox job may add to its tree; default 4096, less on a small machine",
  QUORUM_IMAGE:
    "the image in which `check`, `vote`, `run` and `doctor` run, also where bubblewrap is " +
    "installed; by default this version's own, and only without bubblewrap",
  QUORUM_SEED:
    "any text: `demo` and `run` draw the same answers from an answer book, and ask a model with " +
    "the same seeds, again; default 1 for `demo`, a new one for each `run`, which prints it",
  XDG_STATE_HOME:
    "where `demo` and `run` keep, in `quorum/days.db`, what was spent on each day by all of your " +
    "runs, and `run` its cost history, in `quorum/costs.jsonl`; default ~/.local/state",
} as const;

type ComplainOfSetting = Complain<typeof variables>;

type Form = readonly [fits: (text: string) => boolean, otherwise: string];

const forms = {
  port: [(text) => /^\d{1,5}$/.test(text) && Number(text) <= 65_535, "is no port number"],
  host: [(text) => /^[A-Za-z0-9:.%_-]{1,253}$/.test(text), "is no host name or address"],
  flag: [(text) => text === "0" || text === "1", "is neither 0 nor 1"],
  count: [(text) => /^[1-9]\d{0,3}$/.test(text), "is out of range"],
} satisfies Record<string, Form>;

/** @returns the settings, or one sentence for each mistake, each naming its variable. */
export function readProcess(env: Environment): Result<ProcessSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  /** The variable or else its default, with a complaint if it has another form. */
  const read = (
    name: keyof typeof variables,
    standard: string | number,
    [fits, otherwise]: Form,
  ) => {
    const text = env[name]?.trim() || String(standard);
    if (!fits(text)) complain(name, otherwise);
    return text;
  };
  const readAddress = (prefix: "" | "QUORUM_METRICS_") => ({
    port: Number(read(`${prefix}PORT`, defaults.port, forms.port)),
    host: read(`${prefix}HOST`, defaults.host, forms.host),
  });
  const settings = {
    ...readAddress(""),
    ...(env["QUORUM_METRICS_PORT"]?.trim() && { metrics: readAddress("QUORUM_METRICS_") }),
    data: dataFolder(env),
    ...readCluster(env, complain),
    ...readStorage(env, complain),
    level: readLevel(env["LOG_LEVEL"], complain),
    logStyle: readLogStyle(env),
    pushUnverified: read("QUORUM_PUSH_UNVERIFIED", 0, forms.flag) === "1",
    repositoriesAtOnce: Number(
      read("QUORUM_REPOSITORIES_AT_ONCE", defaults.repositoriesAtOnce, forms.count),
    ),
  };
  return mistakes.length > 0 ? no(mistakes) : ok(settings);
}

export const dataFolder = (env: Environment): string => env["QUORUM_DATA"]?.trim() || defaults.data;

function readCluster(env: Environment, complain: ComplainOfSetting) {
  const databaseUrl = env["QUORUM_DATABASE_URL"]?.trim();
  const wanted = env["QUORUM_ROLE"]?.trim() || "all";
  const role = (["web", "worker"] as const).find((one) => one === wanted);
  if (databaseUrl && !isDatabaseUrl(databaseUrl)) {
    complain("QUORUM_DATABASE_URL", "is no PostgreSQL URL");
  }
  if (!role && wanted !== "all") complain("QUORUM_ROLE", "is no role");
  if (role && !databaseUrl) complain("QUORUM_ROLE", `${role} needs QUORUM_DATABASE_URL`);
  return { ...(databaseUrl && { databaseUrl }), ...(role && { role }) };
}

export const isDatabaseUrl = (text: string): boolean =>
  /^postgres(?:ql)?:\/\//.test(text) && URL.canParse(text);

function readStorage(env: Environment, complain: ComplainOfSetting): StorageSettings {
  const [days, free, stored] = Object.keys(storageVariables).map((name) => env[name]?.trim());
  if (free && !/^\d{1,9}$/.test(free)) complain("QUORUM_MIN_FREE_MB", "is no whole number");
  if (stored && !/^[1-9]\d{0,8}$/.test(stored)) {
    complain("QUORUM_MAX_STORED_MB", "is no whole number above 0");
  }
  return {
    ...(days && { retention: readRetention(days, complain) }),
    ...(free && { freeMinMb: Number(free) }),
    ...(stored && { storedMaxMb: Number(stored) }),
  };
}

function readRetention(text: string, complain: ComplainOfSetting): Retention {
  const retention = new Map<number | "default", number>();
  for (const entry of text.split(",")) {
    const [, id, days] = /^(?:([1-9]\d{0,14})=)?([1-9]\d{0,4}|never)$/.exec(entry.trim()) ?? [];
    const key = id === undefined ? "default" : Number(id);
    if (days === undefined) complain("QUORUM_RETENTION_DAYS", "has an entry that is not valid");
    else if (retention.has(key)) complain("QUORUM_RETENTION_DAYS", `has two entries for ${key}`);
    else retention.set(key, days === "never" ? Infinity : Number(days));
  }
  return retention;
}

function readLogStyle(env: Environment): LogStyle {
  const messageKey = env["LOG_MESSAGE_KEY"]?.trim();
  return {
    ...(env["LOG_FORMAT"]?.trim() === "pretty" && { isPretty: true }),
    ...(env["LOG_FORMAT"]?.trim() === "ecs" && { isEcs: true }),
    ...(env["LOG_LEVEL_IN_STRING"]?.trim() === "true" && { namesLevel: true }),
    ...(messageKey && { messageKey }),
  };
}

function readLevel(text: string | undefined, complain: ComplainOfSetting): Level {
  const wanted = text?.trim() || defaults.level;
  const level = levels.find((one) => one === wanted);
  if (level === undefined) complain("LOG_LEVEL", "is no level");
  return level ?? defaults.level;
}

/** Why the app cannot listen, as a line that names the setting. */
export function listenFailureText(error: unknown, { port, host }: ProcessSettings): string {
  const code = error instanceof Error ? Reflect.get(error, "code") : null;
  const say = (name: "PORT" | "HOST", because: string) =>
    variableComplaint(variables, name, because);
  if (code === "EADDRINUSE") return say("PORT", `${port} is taken on ${host} by another process`);
  if (code === "EACCES") return say("PORT", `${port} is not for this user to listen on`);
  return say("HOST", `${host} cannot be listened on (${String(code)})`);
}

/** What becomes of runs on a machine without a sandbox. */
export const noSandboxText = ({ pushUnverified }: ProcessSettings): string =>
  pushUnverified
    ? "CI alone verifies, as QUORUM_PUSH_UNVERIFIED allows"
    : "every run is refused at its start, unless QUORUM_PUSH_UNVERIFIED=1 lets CI alone verify";

/** Why the data folder cannot be used, as a line that names the setting. */
export function dataFolderFailureText(error: unknown, { data }: ProcessSettings): string {
  const because = error instanceof Error ? error.message : String(error);
  return variableComplaint(variables, "QUORUM_DATA", `${data} cannot be made (${because})`);
}

/**
 * The folder of what outlives a `run`, by the XDG Base Directory Specification: relative paths in
 * the variable are ignored. @param home the user's home folder.
 */
export function stateFolder(env: Environment, home: string): string {
  const given = env["XDG_STATE_HOME"] ?? "";
  return join(isAbsolute(given) ? given : join(home, ".local/state"), "quorum");
}
