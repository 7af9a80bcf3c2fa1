// Every command. Parsing, permissions, `/quorum help` and the documentation use this table. It
// begins with what a command is, and the readers of arguments that the command line shares.
import { contractMistakeClause, readWrittenContract } from "../../features/contracts/run/edits.ts";
import { isAnswerLine, mayHoldAnswers } from "../open-points/model.ts";
import type { PlanEdit } from "../plan-edits/model.ts";
import { tokensMax, usdMax } from "../config/settings.ts";
import { no, ok, type Result } from "../kernel.ts";
import { prose } from "../report/markdown.ts";
import type { CommandEvent, CommandOrigin } from "../run/event.ts";
import type { BudgetAmount } from "../run/spend.ts";
import { candidatesMax, candidatesMin } from "./candidates.ts";

/** What somebody may do in a repository, ascending. */
export type AccessLevel = "none" | "read" | "triage" | "write" | "admin";

/** What a command does, once its sender is authorized. */
export type CommandEffect =
  | { readonly kind: "tell"; readonly event: CommandEvent }
  /** `isConfirmed`: also if the issue has an open pull request. */
  | { readonly kind: "start"; readonly mode: "plan" | "auto"; readonly isConfirmed?: true }
  | { readonly kind: "check" }
  /** Without numbers, among the pull requests that would close the issue. */
  | { readonly kind: "vote"; readonly pulls: readonly number[] }
  /** `nth` counts the findings of a check from 1; null for all that need a fix. */
  | { readonly kind: "fixFindings"; readonly nth: number | null }
  | { readonly kind: "ping" }
  | { readonly kind: "config" }
  | { readonly kind: "report"; readonly about: "status" | "why" }
  | { readonly kind: "help"; readonly verb: string | null };

/** The arguments are invalid; `problem` says what is wrong with them. */
interface CommandMisuse {
  readonly kind: "misused";
  readonly problem: string;
  /** What to do, where the sender probably wants something that the command is not for. */
  readonly instead?: string;
}

export interface Command {
  readonly verb: string;
  /** How it is written, arguments included: `reject [reason]`. */
  readonly usage: string;
  readonly needs: AccessLevel;
  /** One sentence for `/quorum help` and the manual. */
  readonly help: string;
  /** Its arguments go on to the next command or the end of the comment, uncut. */
  readonly multiline?: true;
  /** The same, but only for these of the lines below it. `above` is the last that it took. */
  readonly takesLine?: (line: string, args: string, above: string) => boolean;
  /** @param args the text after the verb, trimmed; at most 500 characters unless multiline. */
  effect(args: string, sent: CommandOrigin): CommandEffect | CommandMisuse;
}

/** An answer goes into every later prompt; a longer one is refused, never cut. */
const answerCharsMax = 4000;

/** Why the text cannot answer any question; null if it can. */
export function answerProblem(text: string): string | null {
  if (text.trim() === "") return "it needs the letter of an option, or your own words";
  return text.length > answerCharsMax
    ? `an answer may have at most ${answerCharsMax} characters`
    : null;
}

/** The names in a list with spaces or commas, without backticks and a final full stop. */
export const namesIn = (text: string): readonly string[] =>
  text.replace(/[.!]$/, "").match(/[^\s,`]+/gu) ?? [];

const number = String.raw`(?:[1-9]\d{0,2}(?:,\d{3})+|\d+)(?:\.\d{1,6})?|\.\d{1,6}`;
const inDollars = new RegExp(String.raw`^(?:(?:us)?\$|usd)? ?(${number}) ?(?:\$|usd|dollars?)?$`);
const inTokens = new RegExp(`^(${number}) ?([km]?) ?tokens?$`);

/** Reads `10`, `$2.50`, `10 USD`, `500k tokens` or `2 per unit`; the error says what is wrong. */
export function parseBudget(text: string): Result<BudgetAmount, string> {
  const whole = text.trim().toLowerCase().replace(/\s+/g, " ").replace(/\.$/, "");
  const sum = whole.replace(/ per unit$/, "");
  const scope = sum === whole ? "run" : "unit";
  const [, digits, scale] = inDollars.exec(sum) ?? inTokens.exec(sum) ?? [];
  if (digits === undefined) {
    return no(
      "it needs the new total in US dollars or tokens, such as `10`, `2.50` or `500k tokens`",
    );
  }
  const exponent = scale === "m" ? 6 : scale === "k" ? 3 : 0;
  const amount = Number(`${digits.replaceAll(",", "")}e${exponent}`);
  if (scale === undefined) {
    return amount > 0 && amount <= usdMax
      ? ok({ limit: `${scope}Usd`, amount })
      : no(`the amount must be above 0 and at most ${usdMax} dollars`);
  }
  return Number.isInteger(amount) && amount > 0 && amount <= tokensMax
    ? ok({ limit: `${scope}Tokens`, amount })
    : no(`tokens must be a whole number from 1 to ${tokensMax}`);
}

const tell = (event: CommandEvent): CommandEffect => ({ kind: "tell", event });

const misused = (problem: string): CommandMisuse => ({ kind: "misused", problem });

const noArguments = (args: string, effect: CommandEffect): CommandEffect | CommandMisuse =>
  args === "" ? effect : misused("it takes no arguments");

// The commands that edit a plan.

const leadingId =
  /^(?:[\s,;&+>→`*]|->|\b(?:and|with|then)\b)*(?:units? ?|[u#])?(\d{1,9})(?![\w-])/iu;

/** The ids that a text starts with, such as `U2, 3 and `u4``, and what follows them. */
function idsIn(text: string, max = Infinity): { units: readonly string[]; rest: string } {
  const units: string[] = [];
  let rest = text;
  for (let id = leadingId.exec(rest); id && units.length < max; id = leadingId.exec(rest)) {
    units.push(`u${Number(id[1])}`);
    rest = rest.slice(id[0].length);
  }
  return { units, rest: rest.replace(/^[`*]*[\s.,:;!]*/u, "") };
}

const notForPulls: CommandMisuse = {
  kind: "misused",
  problem: "it only joins units of a plan, as in `merge u1 u2`",
  instead:
    "To accept finished work, merge the pull request on GitHub. Quorum merges those of units " +
    "by itself, and `/quorum why` shows what they wait for.",
};

const unitListCommand = (
  verb: PlanEdit["verb"],
  least: number,
  example: string,
  help: string,
): Command => ({
  verb,
  usage: `${verb} <units>`,
  needs: "write",
  help,
  effect(args, sent) {
    const { units, rest } = idsIn(args);
    if (verb === "merge" && units.length < 2) return notForPulls;
    return new Set(units).size >= least && rest === ""
      ? tell({ kind: "planEdited", ...sent, verb, units })
      : misused(`it takes only ids of units, as in \`${verb} ${example}\``);
  },
});

const planCommands: readonly Command[] = [
  unitListCommand("drop", 1, "u2", "Takes units and their requirements out of the plan."),
  unitListCommand("merge", 2, "u1 u2", "Makes one unit of several in the plan."),
  {
    verb: "split",
    usage: "split <unit> [how]",
    needs: "write",
    help: "Has agents split a unit of the plan, in the way that you describe.",
    multiline: true,
    effect(args, sent) {
      const { units, rest: how } = idsIn(args, 1);
      if (units.length === 0) return misused("it needs the id of a unit, as in `split u2`");
      const problem = how && answerProblem(how);
      if (problem) return misused(problem);
      return tell({ kind: "planEdited", ...sent, verb: "split", units, how });
    },
  },
  unitListCommand("reorder", 2, "u2 u1", "Builds these units of the plan one after the other."),
];

// The command that sets or removes the contract of a requirement.

const contractFormProblem =
  "it needs the id of a requirement, as in `contract R1`, and then the contract on the lines " +
  "below, or the word `remove`";

const contractExample = `For example:

\`\`\`text
 /quorum contract R1
 function: src/math.js#clamp
 input x: integer -9..9
 input max: integer 0..9
 ensures: result <= max
\`\`\``;

const contractCommand: Command = {
  verb: "contract",
  usage: "contract <requirement> <contract or remove>",
  needs: "write",
  help: "Sets what must hold for all inputs of a function. The contract spans several lines.",
  multiline: true,
  effect(args, sent) {
    const [head, number] = /^[`*]{0,2}r?(\d{1,4})(?![\w-])[`*]{0,2}[:,]?/iu.exec(args) ?? [];
    const text = args.slice(head?.length).replace(/^[ \t]*\n|^ +/u, "");
    if (head === undefined || text.trim() === "")
      return { kind: "misused", problem: contractFormProblem, instead: contractExample };
    const edit = { kind: "contractEdited", ...sent, requirement: `R${Number(number)}` } as const;
    if (/^`?(?:remove|delete|none)`?[.!]?(?:\n|$)/iu.test(text.trim())) {
      return tell({ ...edit, contract: null });
    }
    // Words around a code block are for people.
    const [, block] = text.split(/^ {0,3}```[\w ]*$/mu);
    const read = readWrittenContract(block?.replace(/^\n/u, "") ?? text);
    return read.ok
      ? tell({ ...edit, contract: read.value })
      : {
          kind: "misused",
          problem: prose(contractMistakeClause(read.error), 600),
          instead: contractExample,
        };
  },
};

// All commands, in the order of the help.

export const commands: readonly Command[] = [
  {
    verb: "run",
    usage: "run [plan|auto] [anyway]",
    needs: "write",
    help: "Starts a run. `plan` waits for approval of the plan; `auto` does not.",
    effect(args) {
      const [all, word] = /^(?:(plan|auto)(?: +|$))?(?:anyway)?$/.exec(args) ?? [];
      if (all === undefined) return misused("its arguments are `plan` or `auto`, then `anyway`");
      const mode = word === "auto" ? word : "plan";
      return { kind: "start", mode, ...(all.endsWith("anyway") && { isConfirmed: true }) };
    },
  },
  {
    verb: "approve",
    usage: "approve [names] [answers]",
    needs: "write",
    help: "Approves the plan with answers such as `1b`, packages, a push, or a missed target.",
    takesLine: (line, _, above) => isAnswerLine(line, above),
    effect(args, sent) {
      if (mayHoldAnswers(args)) {
        const problem = answerProblem(args);
        return problem ? misused(problem) : tell({ kind: "approved", ...sent, text: args });
      }
      const packages = namesIn(args);
      return tell({ kind: "approved", ...sent, ...(packages.length > 0 && { packages }) });
    },
  },
  {
    verb: "reject",
    usage: "reject [package] [reason]",
    needs: "write",
    help: "Rejects the plan or a new package. With a reason, agents write a new plan.",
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
    help: "Overrules decisions, as in `1b 4b`, or answers a question. It can span several lines.",
    multiline: true,
    // A letter alone on its line is the whole answer.
    takesLine: (_, args) => !/^(?:Q\d+-\w+:? +)?\(?[a-z][.)]?$/iu.test(args),
    effect(args, sent) {
      // The same for a letter on the next line: replies by email have more below it.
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
    verb: "vote",
    usage: "vote [#12 #15]",
    needs: "write",
    help: "Compares the pull requests for an issue, or those named, and elects one.",
    effect(args) {
      const words = args.split(/[\s,]+|\b(?:and|or|vs\.?)\s/iu).filter(Boolean);
      const numbers = words.map((one) => Number(/^#?(\d{1,9})\.?$/u.exec(one)?.[1]));
      const pulls = [...new Set(numbers)];
      if (pulls.some((one) => !(one > 0))) return misused("it takes the numbers of pull requests");
      const isFit = pulls.length >= candidatesMin && pulls.length <= candidatesMax;
      return isFit || args === ""
        ? { kind: "vote", pulls }
        : misused(`it takes ${candidatesMin} to ${candidatesMax} pull requests`);
    },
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
    help: "Stops all work until you retry, and delivers the best result so far as a draft.",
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
    help: "Sets the budget to a new total, such as `30` dollars, and resumes work it blocked.",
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

/** @returns the command of exactly this verb, or null. */
export const commandOf = (verb: string): Command | null =>
  commands.find((one) => one.verb === verb) ?? null;
