// `run`: an issue from a file on the user's own git repository, worked on a copy of it.
import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync } from "node:fs";
import { join, resolve } from "node:path";
import { machineClock } from "../../adapters/clock.ts";
import { namesIn, parseBudget } from "../../core/command/table.ts";
import { shortSha } from "../../core/kernel.ts";
import { visible } from "../../core/report/markdown.ts";
import { diffHint, endingText, interruptedText } from "../ending.ts";
import type { BudgetAmount } from "../../core/run/spend.ts";
import type { FollowUp } from "../../core/run/started.ts";
import { openCheckout, type Checkout } from "../checkout/checkout.ts";
import { provisionsOf, type Provisions } from "../checkout/packages-and-generated-files.ts";
import { openLocalSandbox, requireLinux } from "../checkout/project.ts";
import { settingsOf } from "../checkout/settings.ts";
import { preflight } from "../checkout/test-base-first.ts";
import { resultsFolder } from "../container/host.ts";
import { openCostHistory } from "../cost-history.ts";
import { findKeptRun } from "../follow-up.ts";
import { runInterruptibly } from "../interrupt.ts";
import { withTitle } from "../issue-file.ts";
import { backlogOf, joinIssues, seriesLines, seriesOf, type IssueSeries } from "../issue-series.ts";
import { localSources } from "../issue-sources.ts";
import { readAhead } from "../local-engine.ts";
import {
  gitHost,
  graceMs,
  waitAtMost,
  workLocally,
  writeResults,
  type LocalWork,
} from "../local-run.ts";
import { chooseModel, requireCapableModels, type ChosenModel } from "../model.ts";
import { openProgress } from "../progress.ts";
import {
  readInputs,
  requireSameInputs,
  writeInputs,
  type PackageChoices,
  type RunInputs,
} from "../resume.ts";
import { openLocalSetups } from "../setup-agent.ts";
import { openDialog } from "../terminal-questions.ts";
import { asInvoked } from "../terminal.ts";
import { openTiming, testCommands } from "../timing.ts";
import { flag, Misuse, option, textOf, type OptionValues, type Verb } from "../verb.ts";
import { requireGit } from "../versions.ts";

const say = (line: string): void => console.log(visible(line));

/** Stands between a run and its model and sandbox, to measure them. */
export type RunObserver = Pick<ReturnType<typeof openTiming>, "model" | "sandbox">;

export const verb = {
  usage:
    "npm run quorum -- run --repo PATH --issue FILE.md [--test 'npm test'] [--model openai]\n" +
    "npm run quorum -- run --repo PATH --issue FILE.md --model book --answers FILE",
  options: {
    repo: option("PATH", "the git repository; its last commit is copied"),
    issue: {
      type: "string",
      value: "FILE.md",
      takesSeveral: true,
      help: "the issue, with its title in the first line; several files or a folder are a backlog",
    },
    test: option("CMD", "test command to use instead of the repository's own"),
    project: option("NAME", "one of the `projects` of the settings; by default the issue chooses"),
    model: option("NAME", "`book` or `openai`; by default the book where one is given"),
    answers: option("FILE", "the answer book for `--model book`"),
    keep: option(
      "FOLDER",
      "folder for the copy and the journal, new or with a run to resume; else a temporary one",
    ),
    budget: option(
      "AMOUNT",
      "the run's total budget in dollars; with --keep it raises that of a kept run",
    ),
    approve: option(
      "NAMES",
      "with --keep: approves a new project, packages or units, separated by commas",
    ),
    reject: option("NAME", "with --keep: rejects a new package or project"),
    choose: option(
      "ANSWER",
      "with --keep: overrules decisions, as in '1b 4b', or answers a question",
    ),
    timing: flag("at the end, show where the time went"),
  },
  run: (values, terminal, observer?: RunObserver) =>
    runInterruptibly(async (interrupt) => {
      requireLinux();
      requireGit();
      const repo = textOf(values, "repo");
      if (repo === null) throw new Misuse("Which repository? Give --repo PATH.");
      const checkout = openCheckout(repo);
      const series = seriesOf(values);
      const config = settingsOf(checkout);
      const [test, project] = [textOf(values, "test"), textOf(values, "project")];
      const provisions = provisionsOf(checkout);
      const options = optionsOf(values, { checkout, series, judge: test ?? config.test });
      const timing = values["timing"] === true ? openTiming() : null;
      const progress = openProgress(machineClock);
      const doing = <T>(what: string, job: () => Promise<T>) =>
        progress.during(() => ({ activities: [what] }), job);
      const opened = await doing("testing the sandbox", () => openLocalSandbox(provisions));
      const sandbox = (timing ?? observer)?.sandbox(opened) ?? opened;
      const ended = new AbortController();
      const ahead = readAhead(ended.signal);
      try {
        interrupt.signal.throwIfAborted();
        const stop = interrupt.signal;
        let ready: Pick<Work, "sandbox" | "hasShownFindings"> = { sandbox };
        const testBase = async (): Promise<void> => {
          printInputs(checkout, provisions);
          say("installing any dependencies and testing the base, which can take minutes");
          const scope = { test, project, issue: joinIssues(series.issue, series.parts) };
          let activities = ["installing any dependencies"];
          const testing: typeof ahead.start = (base) => {
            activities = ["running the tests on the base"];
            ahead.start(base);
          };
          const tested = await progress.during(
            () => ({ activities }),
            () => preflight(checkout, scope, sandbox, stop, testing),
          );
          tested.lines.forEach(say);
          ready = { sandbox: tested.sandbox, hasShownFindings: !tested.isOpen };
        };
        const chosen = await doing("checking the model", () =>
          chooseModel(
            values,
            options.inputs.seed,
            null,
            stop,
            options.saved !== null,
            testBase,
            (timing ?? observer)?.model,
          ),
        );
        try {
          interrupt.signal.throwIfAborted();
          requireCapableModels(chosen, config);
          if (ready.hasShownFindings === undefined) printInputs(checkout, provisions);
          say(`answers come from ${chosen.summary}`);
          const folder = prepareFolder(options, chosen.models);
          const next = resumeHint(folder, options.keep !== null);
          terminal.keeps(folder, next);
          interrupt.next(next);
          console.log(`the copy and the journal are kept in ${folder}`);
          if (options.keep === null) say(`to resume after a crash, add --keep ${folder}`);
          seriesLines(series).forEach(say);
          const given = { checkout, series, test, folder, options, chosen, stop };
          const reading = await doing("reading the code", () => ahead.open());
          const { run, reviews } = await workOnIssue({ ...given, ...ready, reading, progress });
          if (timing) console.log(`\n${timing.report(testCommands(run))}`);
          return run.phase.kind === "done" && reviews.length === 0 ? 0 : 1;
        } finally {
          chosen.close();
        }
      } finally {
        ended.abort();
        await waitAtMost(graceMs, sandbox.close());
      }
    }),
} satisfies Verb;

interface RunOptions {
  /** What `--keep` names, or the folder of a follow-up in it. */
  readonly keep: string | null;
  /** As the folder says where it holds a run, and as the new one is to be otherwise. */
  readonly inputs: Omit<RunInputs, "models">;
  readonly saved: RunInputs | null;
  /** What `--choose` says. */
  readonly choice: string | null;
  /** Present if that starts a follow-up. */
  readonly followsUp?: FollowUp;
  readonly packages: PackageChoices;
  readonly budget: BudgetAmount | null;
}

/** Throws Refusal when the folder holds another run, or something else. */
function optionsOf(
  values: OptionValues,
  now: {
    readonly checkout: Checkout;
    readonly series: IssueSeries;
    /** Null if it is detected; a kept run then continues with the command that it has. */
    readonly judge: string | null;
  },
): RunOptions {
  const given = textOf(values, "keep");
  const choice = textOf(values, "choose");
  const found = given === null ? null : findKeptRun(resolve(given), now.checkout, choice);
  const keep = found?.merged ?? found?.folder ?? null;
  const saved = keep === null ? null : readInputs(keep);
  if (choice !== null && saved === null) {
    throw new Misuse(
      "--choose answers the question or the decisions of a kept run. Give its folder with --keep.",
    );
  }
  const approve = namesIn(textOf(values, "approve") ?? "");
  const packages = { approve, reject: textOf(values, "reject") };
  if ((approve.length > 0 || packages.reject !== null) && saved === null) {
    throw new Misuse("--approve and --reject are for a kept run. Give its folder with --keep.");
  }
  const wanted = process.env["QUORUM_SEED"]?.trim();
  const seed = wanted || saved?.seed || randomBytes(8).toString("hex");
  const { path: repo, head } = now.checkout;
  const { issue, parts } = now.series;
  const texts = { ...issue, parts: parts[0] && parts.map((one) => one.issue) };
  const inputs = {
    repo,
    head,
    ...texts,
    project: textOf(values, "project") ?? undefined,
    judge: now.judge ?? saved?.judge ?? "the detected command",
    seed,
  };
  // A follow-up has today's commit and settings.
  const fixed = found?.followsUp ? { ...texts, project: inputs.project } : inputs;
  if (keep !== null && saved !== null) requireSameInputs(keep, saved, fixed);
  const options = { keep, inputs, saved, choice, packages, budget: amountOf(values) };
  if (!found?.followsUp) return options;
  return { ...options, keep: found.folder, saved: null, followsUp: found.followsUp };
}

function amountOf(values: OptionValues): BudgetAmount | null {
  const text = textOf(values, "budget");
  if (text === null) return null;
  const parsed = parseBudget(text);
  if (!parsed.ok) throw new Misuse(`--budget was not used: ${parsed.error}.`);
  return parsed.value;
}

/** The run's folder, with its inputs saved. Throws Refusal for a change to or from a book. */
function prepareFolder({ keep, inputs, saved }: RunOptions, models: readonly string[]): string {
  if (keep !== null && saved !== null) {
    requireSameInputs(keep, saved, { models: [...models] });
    return keep;
  }
  const folder = keep ?? mkdtempSync(join(resultsFolder(), "quorum-run-"));
  mkdirSync(folder, { recursive: true });
  writeInputs(folder, { ...inputs, models: [...models] });
  return folder;
}

/** How to resume an unfinished run. */
const resumeHint = (folder: string, kept: boolean): string =>
  kept
    ? `The same command resumes the run, in ${folder}.`
    : `The same command with --keep ${folder} resumes the run.`;

interface Work extends Pick<LocalWork, "sandbox" | "hasShownFindings" | "reading" | "progress"> {
  readonly checkout: Checkout;
  readonly series: IssueSeries;
  readonly test: string | null;
  readonly folder: string;
  readonly options: RunOptions;
  readonly chosen: ChosenModel;
  readonly stop: AbortSignal;
}

async function workOnIssue({ checkout, series, folder, options, chosen, ...rest }: Work) {
  const { seed } = options.inputs;
  const sourcesOf = (issueFile: string) =>
    localSources({ issueFile, checkout, folder }, process.env);
  const host = gitHost(folder, checkout, {
    project: options.inputs.project ?? null,
    sources: sourcesOf(series.file),
    followsUp: options.followsUp,
    readBacklog: () => backlogOf(series, sourcesOf),
  });
  const dialog = openDialog(rest.stop);
  const approves: LocalWork["approves"] = (text, name, review) =>
    dialog.approves(review ? `${text}\n${diffHint(review, host.dir)}` : text, name);
  const local: LocalWork = {
    ...rest,
    issue: withTitle(series.issue),
    folder,
    model: chosen.model,
    models: chosen.models,
    seed: `run-${seed}`,
    choice: options.choice,
    packages: options.packages,
    budget: options.budget,
    ...(process.stdin.isTTY && { ...dialog, approves }),
    say,
    onInterrupt([run, ...children]) {
      const text = run && interruptedText(run, { repo: checkout.path, git: host.dir, children });
      if (text) console.log(`\n${text}\n`);
    },
    setups: openLocalSetups(checkout),
    hasSetupAgent: !chosen.model.isBook,
    ...(chosen.model.isBook ? {} : { costs: openCostHistory(process.env, say) }),
  };
  const { run, question, reviews, children, close } = await workLocally(local, host);
  await close();
  const journal = join(folder, "journal.db");
  const kept = options.keep !== null;
  const place = { repo: checkout.path, git: host.dir, journal, seed, folder, kept, question };
  writeResults(run, place);
  console.log(`\n${asInvoked(endingText(run, { ...place, reviews, children }))}`);
  return { run, reviews };
}

/** Prints the run's inputs before the first sample. */
function printInputs(checkout: Checkout, given: Provisions): void {
  const lines = [
    `a copy of ${checkout.path} at ${shortSha(checkout.head)}`,
    ...(checkout.dirty ? ["note: uncommitted changes are not part of the copy"] : []),
    "code runs only in the sandbox; workflows are not run here",
    ...given.lines,
  ];
  console.log(visible(lines.join("\n")));
}
