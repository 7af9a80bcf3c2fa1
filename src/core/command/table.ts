// Every command. Parsing, permissions, `/quorum help` and the documentation use this table.
import type { CommandEvent } from "../run/event.ts";
import { answerProblem, namesIn, parseBudget } from "./arguments.ts";
import type { Command, Effect, Misused } from "./command.ts";
import { planCommands } from "./plan.ts";
import { contractCommand } from "./contract.ts";

export const commands: readonly Command[] = [
  {
    verb: "run",
    usage: "run [plan|auto] [anyway]",
    needs: "write",
    help: "Starts a run. `plan` waits for approval of the brief; `auto` does not.",
    effect(args) {
      const [all, word] = /^(?:(plan|auto)(?: +|$))?(?:anyway)?$/.exec(args) ?? [];
      if (all === undefined) return misused("its arguments are `plan` or `auto`, then `anyway`");
      const mode = word === "auto" ? word : "plan";
      return { kind: "start", mode, ...(all.endsWith("anyway") && { isConfirmed: true }) };
    },
  },
  {
    verb: "approve",
    usage: "approve [packages]",
    needs: "write",
    help: "Approves the brief and the named packages, or work that misses a measured target.",
    effect(args, sent) {
      const packages = namesIn(args);
      return tell({ kind: "approved", ...sent, ...(packages.length > 0 && { packages }) });
    },
  },
  {
    verb: "reject",
    usage: "reject [package] [reason]",
    needs: "write",
    help: "Rejects the brief or a new package. With a reason, agents write a new brief.",
    multiline: true,
    effect(args, sent) {
      if (args === "") return tell({ kind: "rejected", ...sent, because: "no reason given" });
      const problem = answerProblem(args);
      if (problem) return misused(problem);
      return tell({ kind: "rejected", ...sent, because: args, replans: true });
    },
  },
  ...planCommands,
  contractCommand,
  {
    verb: "choose",
    usage: "choose <letter or your own words>",
    needs: "write",
    help: "Answers Quorum's question. The answer can span several lines.",
    multiline: true,
    effect(args, sent) {
      // A letter alone on its line is the whole answer: replies by email have more below it.
      const text = /^(?:Q\d+-\w+:? +)?\(?[a-z][.)]?(?= *\n)/iu.exec(args)?.[0] ?? args;
      const problem = answerProblem(text);
      return problem ? misused(problem) : tell({ kind: "chosen", ...sent, unit: null, text });
    },
  },
  {
    verb: "check",
    usage: "check",
    needs: "write",
    help: "Runs a pull request beside its base, and reports what changes for callers.",
    effect: (args) => noArguments(args, { kind: "check" }),
  },
  {
    verb: "fix",
    usage: "fix [finding number|what to change]",
    needs: "write",
    help: "Fixes a check's findings. With one or more lines of text, changes a run's pull request.",
    multiline: true,
    effect(args, sent) {
      const [all, nth] = /^(?:#?(\d{1,3})\.?)?$/.exec(args) ?? [];
      if (all !== undefined) return { kind: "fixFindings", nth: nth ? Number(nth) : null };
      const problem = answerProblem(args);
      return problem ? misused(problem) : tell({ kind: "fixRequested", ...sent, text: args });
    },
  },
  {
    verb: "status",
    usage: "status",
    needs: "triage",
    help: "Shows the status of the run and its units.",
    effect: (args) => noArguments(args, { kind: "report", about: "status" }),
  },
  {
    verb: "why",
    usage: "why",
    needs: "triage",
    help: "Explains what the run is waiting for and what you can do next.",
    effect: (args) => noArguments(args, { kind: "report", about: "why" }),
  },
  {
    verb: "stop",
    usage: "stop",
    needs: "write",
    help: "Stops all model calls, pushes and merges until you retry.",
    effect: (args, sent) => noArguments(args, tell({ kind: "stopped", ...sent })),
  },
  {
    verb: "retry",
    usage: "retry",
    needs: "write",
    help: "Resumes a blocked or stopped run.",
    effect: (args, sent) => noArguments(args, tell({ kind: "retried", ...sent })),
  },
  {
    verb: "budget",
    usage: "budget <amount> [tokens] [per unit]",
    needs: "write",
    help: "Raises the budget to a new total, such as `10` dollars, and resumes work it blocked.",
    effect(args, sent) {
      const parsed = parseBudget(args);
      return parsed.ok
        ? tell({ kind: "budgetRaised", ...sent, ...parsed.value })
        : misused(parsed.error);
    },
  },
  {
    verb: "config",
    usage: "config",
    // It may publish settings from a private repository of the account.
    needs: "write",
    help: "Shows the settings that a new run would get, and the files that they come from.",
    effect: (args) => noArguments(args, { kind: "config" }),
  },
  {
    verb: "ping",
    usage: "ping",
    needs: "triage",
    help: "Checks that Quorum receives your comments, and shows your access.",
    effect: (args) => noArguments(args, { kind: "ping" }),
  },
  {
    verb: "help",
    usage: "help [command]",
    needs: "triage",
    help: "Lists the commands, or explains one.",
    effect: (args) =>
      /^[a-z]{0,20}$/.test(args)
        ? { kind: "help", verb: args || null }
        : misused("the argument must be the name of one command"),
  },
];

const tell = (event: CommandEvent): Effect => ({ kind: "tell", event });

const misused = (problem: string): Misused => ({ kind: "misused", problem });

const noArguments = (args: string, effect: Effect): Effect | Misused =>
  args === "" ? effect : misused("it takes no arguments");

/** @returns the command of exactly this verb, or null. */
export const commandOf = (verb: string): Command | null =>
  commands.find((one) => one.verb === verb) ?? null;

/** The manual's table, generated from the commands; each row ends without a line break. */
export function commandTable(): string {
  const rows = commands.map((one) => {
    const usage = one.usage.replaceAll("|", "\\|");
    return `| \`/quorum ${usage}\` | ${one.needs} | ${one.help} |`;
  });
  return ["| command | needs at least | what it does |", "|---|---|---|", ...rows].join("\n");
}
