// The command line: one table of verbs, each in a file of its own, loaded when it is asked for.
import { parseArgs } from "node:util";
import { Interrupted } from "./cli/interrupt.ts";
import { guardSecrets } from "./cli/secrets.ts";
import { asInvoked, exitCode, helpAsInvoked, openTerminal, type Terminal } from "./cli/terminal.ts";
import { Misuse, Refusal, type OptionValues, type Verb } from "./cli/verb.ts";
import { visible } from "./core/report/markdown.ts";
import { nearestWord } from "./core/text/nearest.ts";
import { seeUpgradeStep } from "./core/text/upgrade-step.ts";

const everyday = {
  demo: {
    help: "Run a bundled sample from issue to merge; no setup needed",
    load: () => import("../lab/demo/verb.ts"),
  },
  check: {
    help: "Run a change beside its base, and show the calls that it breaks; needs no key",
    load: () => import("./cli/verbs/check.ts"),
  },
  vote: {
    help: "Choose among patches for one issue, and show the calls on which they differ",
    load: () => import("./cli/verbs/vote.ts"),
  },
  run: {
    help: "Work on an issue in a copy of your git repository; your checkout is not changed",
    load: () => import("./cli/verbs/run.ts"),
  },
  mcp: {
    help: "Serve checks, probes and votes to a coding agent, by the Model Context Protocol",
    load: () => import("./cli/verbs/mcp.ts"),
  },
  doctor: {
    help: "Check this machine, or with --repo a repository; suggest a fix for each problem",
    load: () => import("./cli/verbs/doctor.ts"),
  },
  init: {
    help: "Set up a repository: the GitHub Action's workflow, or with --agent a coding agent",
    load: () => import("./cli/verbs/init.ts"),
  },
  hook: {
    help: "Hand a regression back to a coding agent, or stop a push; `init` sets it up",
    load: () => import("./cli/verbs/hook.ts"),
  },
  start: {
    help: "Run the GitHub App; the first time, create it in the browser",
    load: () => import("./cli/verbs/start.ts"),
  },
  forge: {
    help: "Start a local GitHub with the sample repository, to try the Action or the App",
    load: () => import("../lab/demo/forge-verb.ts"),
  },
} as const;

const records = {
  dashboard: {
    help: "Show a journal's runs, elections and spending in the browser",
    load: () => import("./cli/verbs/dashboard.ts"),
  },
  replay: {
    help: "Print a journal event by event, and check its hash chain",
    load: () => import("./cli/verbs/replay.ts"),
  },
  audit: {
    help: "Write the evidence of one run into a folder, for people and programs",
    load: () => import("./cli/verbs/audit.ts"),
  },
  flags: {
    help: "Say how often each red flag spoiled or marked a sample",
    load: () => import("../lab/flags/verb.ts"),
  },
  odds: {
    help: "Margins, chance of success, votes and cost; with --repo, promised and real errors",
    load: () => import("../lab/odds/verb.ts"),
  },
  move: {
    help: "Move the app's data from its SQLite folder to PostgreSQL, or back",
    load: () => import("./cli/verbs/move.ts"),
  },
  forget: {
    help: "Delete runs and webhooks from the app's data, by repository, installation or age",
    load: () => import("./cli/verbs/forget.ts"),
  },
} as const;

const benchmarks = {
  eval: {
    help: "Wrong merges, questions and cost on simulated issues, beside three baselines",
    load: () => import("../lab/eval/verb.ts"),
  },
  exercises: {
    help: "Ways to choose among a small model's answers to 40 exercises",
    load: () => import("../lab/exercises/verb.ts"),
  },
  hanoi: {
    help: "Towers of Hanoi, one election a move, with every vote in a durable journal",
    load: () => import("../lab/hanoi/verb.ts"),
  },
  scale: {
    help: "A tree of parts with thousands of simulated units, with crashes",
    load: () => import("../lab/scale/verb.ts"),
  },
  month: {
    help: "Replay a month of issues, people and faults on a local GitHub, and audit the threads",
    load: () => import("../lab/month/verb.ts"),
  },
  simulate: {
    help:
      "Whole runs with crashes, faults and lost webhooks; " +
      "any violation is printed with its seed",
    load: () => import("../lab/simulate/verb.ts"),
  },
  protocol: {
    help: "Check a model of a run with SPIN, and replay its trails through the real code",
    load: () => import("../lab/protocol/verb.ts"),
  },
  timing: {
    help: "Where a run's time goes, on your own issue with recorded answers",
    load: () => import("../lab/timing/verb.ts"),
  },
  webhooks: {
    help: "Signed webhooks into the durable inbox while a run votes in the same process",
    load: () => import("../lab/webhooks/verb.ts"),
  },
  cluster: {
    help: "Web and worker processes on PostgreSQL, with kills, crashes and a partition",
    load: () => import("../lab/cluster/verb.ts"),
  },
  "open-runs": {
    help: "Memory and start-up time of the app with thousands of open runs",
    load: () => import("../lab/open-runs/verb.ts"),
  },
} as const;

const verbs = { ...everyday, ...records, ...benchmarks };

const groups = [
  ["Try, set up and run", everyday],
  ["Inspect runs and manage their data", records],
] as const;

type Name = keyof typeof verbs;

const isName = (text: string): text is Name => Object.hasOwn(verbs, text);

/** Runs one verb and ends the process with its code: 0, or as `exitCode` says. */
export async function main(argv: readonly string[]): Promise<void> {
  guardSecrets();
  const terminal = openTerminal(argv);
  const giveUp = (error: unknown): never => process.exit(terminal.unexpected(error));
  process.on("uncaughtException", giveUp);
  process.stdout.on("error", (error: NodeJS.ErrnoException) =>
    error.code === "EPIPE" ? process.exit(exitCode.refused) : giveUp(error),
  );
  try {
    const code = await obey(argv, terminal);
    if (code > 128) process.exit(code);
    process.exitCode = code;
  } catch (error) {
    giveUp(error);
  }
}

/** @returns the exit code of a command that ended or was refused. Throws what nobody expected. */
export async function obey(argv: readonly string[], terminal: Terminal): Promise<number> {
  try {
    return await dispatch(argv, terminal);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    console.error(visible(asInvoked(error.message)));
    if (error instanceof Interrupted) return error.code;
    return error instanceof Misuse ? exitCode.misuse : exitCode.refused;
  }
}

async function dispatch(argv: readonly string[], terminal: Terminal): Promise<number> {
  const [name = "help", ...rest] = argv;
  if (["help", "--help", "-h"].includes(name)) {
    const [about] = rest;
    if (about === "benchmarks") return printGroup("Benchmarks", benchmarks);
    return about === undefined ? listVerbs() : await printHelp(parseName(about));
  }
  const known = parseName(name);
  const { verb } = await verbs[known].load();
  const values = valuesOf(verb, name, rest);
  if (values === null) return await printHelp(known);
  if (!["check", "vote", "run", "doctor"].includes(name)) return await verb.run(values, terminal);
  const { runWhereSandboxIs } = await import("./cli/container/run.ts");
  return await runWhereSandboxIs(name, verb, values, terminal);
}

function parseName(name: string): Name {
  if (isName(name)) return name;
  const near = nearestWord(name, Object.keys(verbs));
  const guess = near ? ` Did you mean \`${near}\`?` : "";
  throw new Misuse(
    `There is no command \`${name}\`.${guess} \`npm run quorum -- help\` lists them.`,
  );
}

/** @returns what the options say, or null when help is asked for. Throws Misuse. */
function valuesOf(verb: Verb, name: string, args: readonly string[]): OptionValues | null {
  try {
    const { values, positionals, tokens } = parseArgs({
      args: repeatOptions(verb, args),
      options: { ...verb.options, help: { type: "boolean" } },
      allowPositionals: verb.takesOperands === true,
      tokens: true,
    });
    if (values.help) return null;
    const wrong = optionProblem(verb, tokens);
    if (wrong !== null) throw new Misuse(`\`${name}\`: ${wrong}\n\n${helpAsInvoked(verb.usage)}`);
    const given = Object.fromEntries(
      Object.entries(values).map(([option, last]) => {
        const all = tokens.flatMap(
          (one) => ("name" in one && one.name === option && one.value) || [],
        );
        return [option, all.length > 1 ? all : last];
      }),
    );
    return verb.takesOperands ? { ...given, operands: positionals } : given;
  } catch (error) {
    const code = error instanceof Error ? Reflect.get(error, "code") : null;
    if (!String(code).startsWith("ERR_PARSE_ARGS")) throw error;
    const said = error instanceof Error ? error.message : "";
    throw new Misuse(`${optionErrorText(said, name, verb)}\n\n${helpAsInvoked(verb.usage)}`);
  }
}

/** Reads `--issue a b`, as a shell makes it of a pattern, as `--issue a --issue=b`. */
const repeatOptions = ({ options }: Verb, args: readonly string[]): string[] =>
  args.map((word, i) => {
    const at = args.findLastIndex((one, j) => j <= i && one.startsWith("-"));
    const [, name = "", hasValue] = /^--([\w-]+)(=)?/u.exec(args[at] ?? "") ?? [];
    return options[name]?.takesSeveral && i > at + (hasValue ? 0 : 1) ? `--${name}=${word}` : word;
  });

/** An option that is there twice, where only the last would count, or has a value of nothing. */
function optionProblem(
  { options }: Verb,
  tokens: readonly { kind: string; name?: string; value?: unknown }[],
) {
  const given = new Set<string>();
  for (const { kind, name, value } of tokens) {
    if (kind !== "option" || name === undefined) continue;
    if (given.has(name)) return `--${name} is given twice; give it once`;
    if (typeof value === "string" && value.trim() === "") return `--${name} needs a value`;
    if (!options[name]?.takesSeveral) given.add(name);
  }
  return null;
}

/** What is wrong with the options, from the words of node:util. */
function optionErrorText(said: string, name: string, verb: Verb): string {
  const unknown = /^Unknown option '(-+)([^']+)'/.exec(said);
  if (!unknown) return `\`${name}\`: ${rewordParseError(said)}`;
  const [, dashes = "--", option = ""] = unknown;
  if (verb.retiredOptions?.includes(option))
    return `\`${name}\` has no option \`--${option}\`; ${seeUpgradeStep(`--${option}`)}.`;
  const near = nearestWord(option, Object.keys(verb.options));
  const guess = near ? ` Did you mean \`--${near}\`?` : "";
  return `\`${name}\` has no option \`${dashes}${option}\`.${guess}`;
}

/** Node's words about a value where they help nobody; its own where there are none of ours. */
function rewordParseError(said: string): string {
  const [, option = ""] = /^Option '(--[\w-]+)/.exec(said) ?? [];
  if (/argument is ambiguous/.test(said))
    return `${option} needs a value; one that begins with a dash is written ${option}=VALUE`;
  if (/argument missing/.test(said)) return `${option} needs a value`;
  if (/does not take an argument/.test(said)) return `${option} takes no value`;
  const [, extra] = /^Unexpected argument '(.+?)'/.exec(said) ?? [];
  return extra === undefined ? said : `it takes no '${extra}': every value goes with an option`;
}

async function printHelp(command: Name): Promise<number> {
  const { verb } = await verbs[command].load();
  const rows = Object.entries(verb.options).map(
    ([name, { value, help }]) => [`--${name}${value ? ` ${value}` : ""}`, help] as const,
  );
  const width = Math.max(...rows.map(([left]) => left.length));
  const table = rows.map(([left, help]) => `  ${left.padEnd(width)}  ${help}`);
  console.log(`${verbs[command].help}\n\n${helpAsInvoked(verb.usage)}`);
  if (table.length > 0) console.log(`\n${table.join("\n")}`);
  return 0;
}

function printGroup(heading: string, group: Readonly<Record<string, { help: string }>>): number {
  console.log(`${heading}:`);
  for (const [name, { help }] of Object.entries(group)) console.log(`  ${name.padEnd(10)} ${help}`);
  return 0;
}

function listVerbs(): number {
  console.log(
    "Quorum turns an issue into a pull request that was examined, corrected and voted on.",
  );
  for (const [heading, group] of groups) printGroup(`\n${heading}`, group);
  console.log(`\nBenchmarks: ${Object.keys(benchmarks).join(" ")}`);
  console.log(asInvoked("\n`npm run quorum -- VERB --help` shows a command's options;"));
  console.log(asInvoked("`npm run quorum -- help benchmarks` describes the benchmarks."));
  return 0;
}
