// A repository's settings, `.github/quorum.yml` on the base branch: small, strict, with limits.
import { z } from "zod";
import { applicationShape } from "../../features/application/settings.ts";
import { proversSchema } from "../../features/proofs/settings.ts";
import type { Brand } from "../kernel.ts";
import { commandShape as command, recipeShape } from "../recipe/recipe.ts";
import { severities, type Switch, type Switches } from "../red-flags/flag.ts";
import { redFlags } from "../red-flags/table.ts";
import { parsePath } from "../tree.ts";
import { efforts } from "./effort.ts";

// Which model does which work, and in which language agents write.

const model = z.string().min(1).max(100).optional();

const roles = z.strictObject({ brief: model, code: model, tests: model, review: model });

const level = z.enum(efforts).optional();

const effort = z.strictObject({ brief: level, code: level, tests: level, review: level });

const language = z
  .string()
  .max(40)
  .regex(/^[^\s<>`"][^\n<>`"]*$/u, "not the name of a language, such as German");

// The names that a base branch may have, in the settings and in an issue.

type BaseBranch = Brand<string, "BaseBranch">;

const branchCharacters = /^[\p{L}\p{N}_][\p{L}\p{N}_.+@/-]{0,199}$/u;
/** Source: git-check-ref-format(1). */
const forbiddenInBranch = /\.\.|\/[/.]|[/.]$|\.lock(?:\/|$)|^(?:refs\/|HEAD$)/u;

/** Null for Quorum's own branches, and for names that are unsafe in a URL or a command. */
export function parseBaseBranch(text: string): BaseBranch | null {
  const isValid =
    branchCharacters.test(text) && !forbiddenInBranch.test(text) && !/^quorum\//iu.test(text);
  return isValid ? (text as BaseBranch) : null;
}

// The `redFlags` setting: which severities a repository may give to each red flag.

const strictness: Readonly<Record<Switch, number>> = {
  off: 0,
  warn: 1,
  person: 2,
  gate: 2,
  spoil: 3,
};

const setting = z.enum(["off", ...severities]).optional();

/** Accepts only known ids. Whether a severity is allowed is checked by `leniencyMistakes`. */
const switches = z.strictObject(
  Object.fromEntries(redFlags.map(({ id }) => [id, setting] as const)),
);

/** One sentence for each switch that would make a flag weaker than it may be. */
export function leniencyMistakes(of: Switches): readonly string[] {
  return Object.entries(of).flatMap(([id, to]) => {
    const flag = redFlags.find((one) => one.id === id);
    if (to === undefined || flag === undefined) return [];
    const { severity, minimum: least = severity } = flag;
    if (strictness[to] >= strictness[least]) return [];
    const most = least === severity ? "can only be made stricter" : `must be at least ${least}`;
    return [`redFlags.${id} is ${severity} by default and ${most}, not ${to}`];
  });
}

// The other groups of settings, and then the whole file.

const count = (min: number, max: number, standard: number) =>
  z.number().int().min(min).max(max).default(standard);
export const usdMax = 10_000;
export const tokensMax = 1e12;
/** Null: no limit of its own. */
const usd = z.number().min(0).max(usdMax).nullable().default(null);
const tokens = z.number().int().min(1).max(tokensMax).nullable().default(null);

/** Null: detected. False: turned off. */
const styleCommand = z
  .union([z.literal(false), command], { error: "must be a command, or false" })
  .nullable()
  .default(null)
  // Words that mean "off" would do nothing as commands, or fail, so they count as false.
  .transform((value) => (/^(?:false|off|no)$/iu.test(String(value)) ? false : value));

const measures = z
  .record(z.string().regex(/^[A-Za-z][\w.-]{0,79}$/, "not the name of a metric"), command)
  .refine((map) => Object.keys(map).length <= 20, "more than 20 measures");

const requiredCheck = z.union(
  [
    z
      .string()
      .min(1)
      .max(200)
      .transform((name) => ({ name, app: null })),
    z.strictObject({ name: z.string().min(1).max(200), app: z.string().min(1).max(100) }),
  ],
  { error: "must be the name of a check, or a mapping with `name` and `app`" },
);

/** The gate does not see Quorum's own checks, so it would wait in vain. */
const requiredOfCi = requiredCheck.refine(
  ({ name }) => name !== "quorum/check",
  "`quorum/check` is not CI: require it in a branch rule instead",
);

const optional = (min: number, max: number) => z.number().int().min(min).max(max).optional();

const vote = z
  .strictObject({
    /** Usable solutions for the examiner. With short prompts, they must behave alike. */
    unanimous: optional(1, 50),
    /** Whether a unit that is no small fix gets only one. */
    solveLargeOnce: z.boolean().optional(),
    /** The approvals that a patch needs after its last ordinary fault. */
    lead: optional(1, 100),
    /** Whether a lead of 2 is also needed after a deep search or a fault. */
    repeatLead: z.boolean().optional(),
    /** Bounds the votes on one patch, and the usable solutions. */
    votesMax: optional(1, 500),
    /** All samples of a unit's code, spoiled ones included. */
    samplesMax: optional(1, 1000),
    proposals: count(1, 20, 1),
    /**
     * The panel for briefs; more than half of it decides, and every patch needs that lead. Null:
     * one ballot, a panel of three where something is contested, and no vote on a small fix.
     */
    ballots: z.number().int().min(1).max(15).nullable().default(null),
    /** Agents who write only tests; 0 = each solution brings its own. */
    testAuthors: count(0, 9, 0),
    /** Above 0, an examiner that ran no probe is reminded. */
    scripts: count(0, 9, 1),
    /** Strata that the solutions must come from; 1 switches the demand off. */
    strataMin: optional(1, 8),
    /** With short prompts: solutions, all different, that end solving; below 2 no number does. */
    scatterMax: count(0, 50, 6),
    /** Samples from which on solving ends when most carry a spoiling red flag; 0 = never. */
    discardsFrom: count(0, 100, 8),
    /** Whether a unit that fails gets one new brief before a person is asked. */
    replan: z.boolean().default(true),
    /** Whether a failed try raises the solutions needed from `unanimous` to `lead`. */
    failuresDissent: z.boolean().default(false),
  })
  .transform((given) =>
    withCaps({
      ...given,
      ...marginsOf(given),
      ...solversOf(given),
      repeatLead: given.repeatLead ?? given.lead !== undefined,
    }),
  );

interface Solvers {
  readonly unanimous?: number | undefined;
  readonly strataMin?: number | undefined;
  readonly solveLargeOnce?: boolean | undefined;
}

/** A setting that says how many or which solutions are wanted holds for large units too. */
const solversOf = ({ unanimous, strataMin, solveLargeOnce }: Solvers) => ({
  strataMin: strataMin ?? Math.min(2, unanimous ?? 2),
  solveLargeOnce: solveLargeOnce ?? (unanimous ?? strataMin) === undefined,
});

/** 2–0 and 3–1 decide. An unset margin yields to a written one. */
function marginsOf(given: Partial<Record<"unanimous" | "lead", number | undefined>>) {
  const unanimous = given.unanimous ?? Math.min(2, given.lead ?? Infinity);
  return { unanimous, lead: given.lead ?? Math.max(2, unanimous) };
}

interface Caps {
  readonly lead: number;
  readonly votesMax?: number | undefined;
  readonly samplesMax?: number | undefined;
}

/** Unset caps follow the lead: room for two votes against the winner, and three failures. */
function withCaps<Given extends Caps>(given: Given) {
  const votesMax = given.votesMax ?? Math.min(given.lead + 4, given.samplesMax ?? Infinity);
  return { ...given, votesMax, samplesMax: given.samplesMax ?? votesMax + 3 };
}

const limits = z.strictObject({
  unitsMax: count(1, 300, 40),
  /** Levels of child runs below a labelled one, for parts that a plan has no room for; 0 = none. */
  runDepthMax: count(0, 4, 2),
  attemptsMax: count(1, 10, 3),
  /** Absent: `unitLinesMax` is planned for, and a larger result needs no review. */
  patchLinesMax: optional(1, 5000),
  /** Absent: a unit may change any number. */
  filesPerUnitMax: optional(1, 50),
  outputTokensMax: count(100, 32_000, 8000),
  /** Model calls of one sample of a large unit; other samples get fewer. Absent: no limit. */
  repliesMax: optional(1, 250),
  /** Tokens that one conversation may hold; absent: as the model's window allows. */
  contextTokensMax: optional(2000, 500_000),
  scriptSeconds: count(1, 3600, 120),
  openPullsMax: count(1, 20, 3),
  samplesInFlightMax: count(1, 10_000, 32),
  /** Absent: the limit of the tests follows from their time on the base. */
  testSeconds: optional(1, 3600),
  /** Runs of a unit's own new tests that must come to the same before the unit passes. */
  testRuns: count(1, 10, 3),
  ciMinutes: count(1, 1440, 120),
});

const install = z.strictObject({
  enabled: z.boolean().default(true),
  scripts: z.literal([true, false, "offline"]).default("offline"),
});

const branch = z
  .string()
  .refine((name) => parseBaseBranch(name) !== null, "not the name of a branch that can be a base");

/** Commands run in the folder `path`. */
export const projectShape = z.strictObject({
  path: z
    .string()
    .overwrite((path) => path.replace(/^\.?\/|\/$/gu, ""))
    .refine((path) => parsePath(path) !== null, "not a folder inside the repository"),
  setup: command.optional(),
  test: command.optional(),
  recipe: recipeShape.optional(),
  format: styleCommand,
  lint: styleCommand,
  budget: z
    .strictObject({ runUsd: usd, unitUsd: usd, runTokens: tokens, unitTokens: tokens })
    .optional(),
});

const projects = z.record(
  z.string().regex(/^[\w@][\w./-]{0,79}$/, "not the name of a project"),
  projectShape,
);

/** Absent: as the repository's files and history show. */
const conventions = z
  .strictObject({
    titles: z.enum(["conventional", "area", "plain"]),
    coAuthor: z.boolean(),
    signOff: z.boolean(),
    template: z.union([z.literal(false), z.string().min(1).max(400)], {
      error: "must be a path, or false",
    }),
    changelog: z.boolean(),
    docs: z.boolean(),
  })
  .partial();

const preset = z
  .string()
  .regex(/^(?:\.github|\w[\w-]{0,63})$/, "must be `.github` or the name of a preset")
  .optional();

export const configSchema = z.strictObject({
  version: z.literal(1).default(1),
  /** The base branch of issues that choose none; absent = the default branch. */
  base: branch.optional(),
  /** The projects of a monorepo, by name. */
  projects: projects.optional(),
  /** Left in a run's settings only where the file that it names could not be read. */
  extends: preset,
  /** Probot's spelling. */
  _extends: preset,
  install: install.prefault({}),
  setup: command.nullable().default(null),
  test: command.nullable().default(null),
  /** Each of its fields replaces what the workflow states. */
  recipe: recipeShape.optional(),
  /** How the web application starts; absent: the setup agent finds out. */
  application: applicationShape.optional(),
  format: styleCommand,
  lint: styleCommand,
  /**
   * Commands by the name of the metric that they print. No command of an issue or an answer is
   * ever run in their place.
   */
  measures: measures.default({}),
  provers: proversSchema.optional(),
  /**
   * `label`: the label decides (`quorum` waits, `quorum:auto` goes); `always`: every plan
   * waits.
   */
  approval: z.enum(["label", "always"]).default("label"),
  /** Who and how much may start runs. */
  trigger: z
    .strictObject({
      bots: z.array(z.string().min(1).max(100)).max(20).optional(),
      runsAtOnceMax: optional(1, 1000),
      runsPerPersonHourMax: optional(1, 1000),
    })
    .optional(),
  checks: z
    .strictObject({
      required: z.array(requiredOfCi).max(50).default([]),
      /** How often failed jobs are run again on one commit, where that is permitted. Absent: 1. */
      reruns: z.int().min(0).max(3).optional(),
    })
    .prefault({}),
  pulls: z
    .strictObject({
      /** When the base branch is merged into a final pull request; absent: `always`. */
      update: z.enum(["always", "needed", "never"]).optional(),
      /** Whether a large patch arrives as a series of commits; absent: it does. */
      commits: z.enum(["series", "one"]).optional(),
      /** Whether a description shows an application's pages; absent: it does. */
      pictures: z.boolean().optional(),
      /** Whether the findings of review bots are tried without a request; absent: they are. */
      botFindings: z.boolean().optional(),
      /** Such as `feature/`, for branches like `feature/quorum-7-k3fa`; absent: `quorum/7-k3fa`. */
      branchPrefix: z
        .string()
        .regex(/^[\w-]{1,30}\/$/u, "must be one word and a slash, such as feature/")
        .optional(),
      /** Whether every pull request that is not a draft gets `quorum/check`. */
      check: z.boolean().optional(),
      /** Whether a fault against the issue fails a check, as a regression does. */
      failOnFaults: z.boolean().optional(),
    })
    .optional(),
  merge: z
    .strictObject({ into: z.enum(["line", "base"]).default("line"), approvals: optional(0, 10) })
    .prefault({}),
  /** Names that the operator has configured; empty = the operator's default. */
  models: z.array(z.string().min(1).max(100)).max(8).default([]),
  roles: roles.optional(),
  effort: effort.optional(),
  shortPrompts: z.boolean().optional(),
  language: language.optional(),
  budget: z
    .strictObject({
      /** The default covers nine of ten large features with either default model. */
      runUsd: z.number().min(0).max(usdMax).default(20),
      /** Of one unit, before a person is asked; a retry resets the unit's budget instead. */
      unitUsd: usd,
      /** Of one UTC day, over all runs of the repository. */
      repositoryDayUsd: usd,
      repositoryDayTokens: tokens,
      runTokens: tokens,
      unitTokens: tokens,
    })
    .prefault({}),
  conventions: conventions.optional(),
  vote: vote.prefault({}),
  limits: limits.prefault({}),
  /** What a red flag does in this repository, by its id; absent ones are as they are. */
  redFlags: switches.prefault({}),
});

export type Config = Readonly<z.output<typeof configSchema>>;

/** The settings of a repository that has no file. */
export const defaultConfig: Config = configSchema.parse({});

/** The most changed lines that a brief plans for one unit. */
export const unitLinesMax = ({ limits }: Config): number => limits.patchLinesMax ?? 800;

/** The most files of code in a unit that a person merges from several. */
export const unitFilesMax = ({ limits }: Config): number => limits.filesPerUnitMax ?? 20;

/** The same for a unit that Quorum plans itself, which no ballot approves. */
export const ownUnitFilesMax = ({ limits }: Config): number => limits.filesPerUnitMax ?? 5;

/** The severities that a repository chose. A written limit of lines asks for a review above it. */
export const switchesOf = ({ limits, redFlags }: Config): Config["redFlags"] =>
  limits.patchLinesMax === undefined
    ? redFlags
    : { ...redFlags, large: redFlags["large"] ?? "person" };

/** A migrated run may lack `install`. Adding it there would change the digest of its inputs. */
export const installSettings = (config: Partial<Config>): Config["install"] =>
  config.install ?? defaultConfig.install;

/** Keys that a settings file is refused for with their upgrade step. Stored runs may hold them. */
export const retiredKeys: readonly string[] = [
  "vote.places vote.runoff vote.wrongMax vote.probes vote.shadowPercent",
  "limits.stepsPerUnitMax limits.planDepthMax",
  "redFlags.scope redFlags.signature redFlags.untraced",
].flatMap((keys) => keys.split(" "));

/** Those of the configured models that the repository selects, or all if it selects none. */
export function selectModels(config: Config, configured: readonly string[]): readonly string[] {
  const selected = configured.filter((name) => config.models.includes(name));
  return selected.length > 0 ? selected : configured;
}
