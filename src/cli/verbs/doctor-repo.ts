// `doctor --repo`: what a run would find out about a repository, printed as it becomes known.
import { lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readLimited } from "../../adapters/read-limited.ts";
import { settingsPaths } from "../../core/config/file.ts";
import type { Config } from "../../core/config/settings.ts";
import { settingsFileWith, staysDetected } from "../../core/config/write.ts";
import { shortSha } from "../../core/kernel.ts";
import { recipeLines, recipeWarnings } from "../../core/recipe/recipe.ts";
import { statedRecipe } from "../../core/recipe/workflows.ts";
import { flat, visible } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import {
  ciRows,
  commandRows,
  doctorRowOf,
  doctorRowText,
  isRepeatedRow,
  limitRows,
  projectRows,
  redRows,
  staticRows,
  trialRow,
  type DoctorRow,
} from "../../core/report/terminal/doctor.ts";
import { noCodeText } from "../../core/report/terminal/live.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { openSteps } from "../../core/verify/skipped-steps.ts";
import { baselineOf, steadyBaseline } from "../../core/verify/test-baseline.ts";
import type { PreparedNotes, Sandbox, SandboxProject } from "../../core/verify/sandbox-port.ts";
import {
  testCandidates,
  type TestCommand,
  type TestSettings,
} from "../../core/verify/test-command-order.ts";
import {
  namesWith,
  shortCommandText,
  trialOf,
  type BaseTestFindings,
  type Trial,
} from "../../core/verify/usable-test-command.ts";
import type { SetupMeans, SetupNotes } from "../../engine/verification/find-tests.ts";
import { findVerifiers, type Verifiers } from "../../engine/verification/tests-or-provers.ts";
import type { Inspection } from "../../engine/verification/try-test-commands.ts";
import { setupSource } from "../../features/setup-agent/model.ts";
import { subtree } from "../../languages/manifests.ts";
import { openCheckout, type Checkout } from "../checkout/checkout.ts";
import { settingsOf } from "../checkout/settings.ts";
import { gitFields } from "../checkout/git.ts";
import { readScoped } from "../checkout/last-commit.ts";
import { provisionsOf } from "../checkout/packages-and-generated-files.ts";
import { openLocalSandbox, requireLinux, stoppableSandbox } from "../checkout/project.ts";
import { runInterruptibly } from "../interrupt.ts";
import { withSetupMeans } from "../setup-agent.ts";
import { Misuse, numberOf, Refusal, textOf, type OptionValues } from "../verb.ts";
import { requireGit } from "../versions.ts";

/** Since the process started. By then the command has ended, or says what it waits for. */
const quickMs = 9000;

/** @returns 0 if a run could verify changes, else 1. Throws Refusal. Only `--model` costs money. */
export const doctorRepo = (repo: string, values: OptionValues): Promise<number> =>
  runInterruptibly(async (interrupt) => {
    requireLinux();
    interrupt.next("The same command continues with the installs that finished.");
    const runs = numberOf(values, "runs", { min: 1, max: 100, whole: true }, 0);
    const model = textOf(values, "model");
    if (model !== null && model !== "openai") {
      throw new Misuse(
        `--model is "openai", not "${model}": no answer book can set a repository up.`,
      );
    }
    requireGit();
    const checkout = openCheckout(repo);
    const [test, name] = [textOf(values, "test"), textOf(values, "project")];
    const others = name === null ? Object.keys(settingsOf(checkout).projects ?? {}) : [];
    if (values["write"] && name !== null) {
      throw new Refusal("--write sets the commands of the whole repository; omit it or --project.");
    }
    // What prevents writing is said before the tests take their time.
    if (values["write"]) settingsFileOf(checkout);
    const screen = openScreen(values["json"] === true);
    try {
      screen.show(repositoryRow(checkout));
      const [folder = ""] = values["write"] ? [] : gitFields(repo, "rev-parse", "--show-prefix");
      const read = await readScoped(checkout, { project: name, folder: folder.slice(0, -1) }, test);
      screen.show(...projectRows(read.settings.project, others));
      screen.show(...read.notes.map((note) => ({ name: "note", text: flat(note, 800) })));
      const result = await examineRepository(
        { checkout, ...read, runs, screen, hasModel: model !== null },
        interrupt.signal,
      );
      const findings = result.kind === "found" ? result.findings : null;
      if (findings && values["write"]) {
        const detected = testCandidates(read.project.base.tree, settingsOf(checkout));
        screen.show(writeSettings(checkout, findings, detected));
      }
      const verdict = verdictOn(result);
      const ready = verdict.name === "ready";
      const json = { ready, verdict: verdict.text, rows: screen.rows, findings };
      console.log(values["json"] ? JSON.stringify(json) : `\n${doctorRowText(verdict)}`);
      return ready ? 0 : 1;
    } finally {
      screen.close();
    }
  });

/** Ends the command where no sandbox can be had. Throws the obstacle, unless JSON is asked for. */
export function reportObstacle(obstacle: Error, values: OptionValues): number {
  if (!values["json"]) throw obstacle;
  console.log(
    JSON.stringify({ ready: false, verdict: obstacle.message, rows: [], findings: null }),
  );
  return 1;
}

function verdictOn(result: Verifiers): DoctorRow {
  switch (result.kind) {
    case "found": {
      const { test } = result.findings;
      const [checks, skipped] = [test.checks?.length ?? 0, openSteps(test).length];
      const others = checks > 0 ? `, and with ${many(checks, "check")}` : "";
      const rest = skipped > 0 ? ` It skips ${many(skipped, "step")} of CI, named above.` : "";
      const text = `Quorum verifies changes with ${meansOf(test)}${others}.${rest}`;
      return { name: "ready", text };
    }
    case "proofs":
      return { name: "ready", text: "Quorum verifies proofs." };
    case "empty":
      return { name: "ready", text: `${noCodeText}.` };
    case "unusable":
    case "unavailable":
      return { name: "not ready", text: `${result.because.replace(/\.$/u, "")}.` };
  }
}

function meansOf(test: TestCommand): string {
  const command = `\`${shortCommandText(test)}\``;
  if (test.isBuildOnly)
    return `${shortCommandText(test) === "" ? "" : `${command}, `}the comparison and your review`;
  if (test.part) return `the affected tests of ${command}`;
  return test.byExitCode ? `the exit code of ${command}` : command;
}

function openScreen(isJson: boolean) {
  const rows: DoctorRow[] = [];
  let activity = "reading the repository";
  const remind = (): void => {
    console.error(
      doctorRowText({ name: "…", text: `still ${activity}; wait for the rest, or press Ctrl-C` }),
    );
    timer = setTimeout(remind, 60_000);
  };
  let timer = setTimeout(remind, Math.max(0, quickMs - performance.now()));
  const show = (...more: readonly DoctorRow[]): void => {
    rows.push(...more);
    if (!isJson) more.forEach((row) => console.log(doctorRowText(row)));
  };
  return {
    rows,
    show,
    showNew: (...more: readonly DoctorRow[]) =>
      show(...more.filter((row) => !rows.some((one) => isRepeatedRow(row, one)))),
    doing: (what: string) => void (activity = what),
    close: () => clearTimeout(timer),
  };
}

interface Examination {
  readonly checkout: Checkout;
  readonly project: SandboxProject;
  readonly settings: Config & TestSettings;
  /** Whether a setup agent may be paid. */
  readonly hasModel: boolean;
  /** 0: up to three, if they are quick. */
  readonly runs: number;
  readonly screen: ReturnType<typeof openScreen>;
}

const repositoryRow = ({ path, head, dirty }: Checkout): DoctorRow => ({
  name: "repository",
  text: `${path} at ${shortSha(head)}${dirty ? ", without its uncommitted changes" : ""}`,
});

async function examineRepository(examination: Examination, stop: AbortSignal): Promise<Verifiers> {
  const { checkout, project, settings, screen } = examination;
  const first = testCandidates(project.base.tree, settings).slice(0, 1);
  const setup =
    settings.setup === null
      ? []
      : [{ name: "setup", text: `${flat(settings.setup, 80)} (from the settings)` }];
  const recipe = statedRecipe(project.base.tree, settings);
  const stated = preparedRows({ lines: recipeLines(recipe), warnings: recipeWarnings(recipe) });
  screen.show(
    ...staticRows({ ...project, recipe }),
    ...stated,
    ...setup,
    ...first.flatMap(commandRows),
  );
  screen.doing("starting the sandbox");
  const sandbox = await openLocalSandbox(provisionsOf(checkout));
  try {
    const box = stoppableSandbox(sandbox, stop);
    const onStep = (step: string) =>
      screen.doing(`waiting for the setup agent, which ${flat(step, 100)}`);
    const onCost = (text: string) => screen.show({ name: "setup agent", text });
    const doctor = { ...examination, config: settings, sandbox: box, stop, onStep, onCost };
    const result = await withSetupMeans(doctor, (means) => runTests(examination, box, means));
    if (result.shortfall !== undefined) screen.show(agentRow(result));
    return result;
  } finally {
    await sandbox.close();
  }
}

function agentRow({ kind, shortfall = "" }: Verifiers & SetupNotes): DoctorRow {
  const why = kind === "found" ? `${flat(shortfall, 300)}. ` : "";
  const offer =
    "A run, or this command with `--model openai`, lets a setup agent look for a recipe";
  return { name: "setup agent", text: `${why}${offer}. That is paid for once.` };
}

const preparedRows = ({ lines, warnings }: PreparedNotes): readonly DoctorRow[] => [
  ...lines.map(doctorRowOf),
  ...warnings.map((text) => ({ name: "note", text })),
];

async function runTests(examination: Examination, sandbox: Sandbox, means: SetupMeans) {
  const { project, settings, screen } = examination;
  const listedTrials: Trial[] = [];
  // A candidate after one that works is shown only if it is chosen.
  const isSearching = (): boolean => listedTrials.every(({ problem }) => problem !== null);
  const installing = "installing dependencies (once)";
  screen.doing(settings.provers ? "running the prover" : installing);
  const progress: Parameters<typeof findVerifiers>[3] = {
    settingUp(why) {
      screen.show({ name: "setup agent", text: `is asked, because ${flat(why, 300)}` });
      screen.doing("waiting for the model");
    },
    proving(lines) {
      screen.show(...lines.map(doctorRowOf));
      screen.doing(installing);
    },
    prepared: (prepared) => screen.showNew(...preparedRows({ ...prepared, warnings: [] })),
    trying(test) {
      // The first command was shown before the install; each later result needs its own.
      const show = listedTrials.length === 0 || test.part ? screen.showNew : screen.show;
      if (isSearching()) show(...commandRows(test));
      screen.doing(`running ${test.part ? "a sample of " : ""}${shortCommandText(test)}`);
    },
    tried(trial) {
      screen.doing(
        trial.problem === null
          ? "running the formatters, linters and type checks"
          : "looking for tests that run",
      );
      if (!isSearching()) return;
      listedTrials.push(trial);
      screen.show(trialRow(trial));
    },
  };
  const result = await findVerifiers(project, settings, sandbox, progress, means);
  if (result.kind === "proofs") screen.showNew(...result.lines.map(doctorRowOf));
  if (result.kind !== "found") return result;
  const { findings, trial } = result;
  if (!listedTrials.includes(trial)) {
    const rows = commandRows(trial.test);
    const latest = screen.rows.findLast(({ name }) => name === rows.at(-1)?.name);
    screen.show(...(latest?.text === rows.at(-1)?.text ? [] : rows), trialRow(trial));
  }
  const problems = listedTrials.flatMap(({ problem }) => problem ?? []);
  screen.doing("repeating the tests to find flaky ones");
  screen.show(...(await redAndFlakyRows(result, sandbox, examination.runs)));
  const warnings = findings.warnings.filter((text) => !problems.some((one) => text.endsWith(one)));
  screen.showNew(
    ...recipeLines(findings.recipe).map(doctorRowOf),
    ...preparedRows({ ...findings, warnings }),
    ...ciRows(findings.test),
    ...limitRows(subtree(project.base.tree, project.folder ?? ""), findings),
  );
  return result;
}

async function redAndFlakyRows(
  { job, trial }: Extract<Inspection, { kind: "found" }>,
  sandbox: Sandbox,
  runs: number,
): Promise<readonly DoctorRow[]> {
  const hasTime = (): boolean => performance.now() + 1.5 * trial.outcome.ms < quickMs;
  let baseline = baselineOf(trial.report);
  const rows = (text: string) => [
    ...redRows(namesWith(baseline, "failed")),
    { name: "flaky", text },
  ];
  let done = 1;
  for (; runs === 0 ? done < 3 && hasTime() : done < runs; done += 1) {
    const outcome = await sandbox.run(job);
    if (outcome.kind === "unavailable") return rows(`not checked: ${outcome.because}`);
    const { report, problem } = trialOf(trial.test, outcome);
    if (!report.complete || outcome.kind === "limit") return rows(`in run ${done + 1}, ${problem}`);
    baseline = steadyBaseline(baseline, report);
  }
  if (done === 1) return rows("not checked; --runs 3 repeats the tests");
  return rows(`${shortList(baseline.flaky) || "none"} in ${done} runs`);
}

/** The work tree's settings file, or the name of a new one. Links are never written through. */
function settingsFileOf(checkout: Checkout): { name: string; bytes: Uint8Array | null } {
  const entry = (name: string) => lstatSync(join(checkout.path, name), { throwIfNoEntry: false });
  const folder = dirname(settingsPaths[0]);
  if (entry(folder)?.isDirectory() === false) {
    throw new Refusal(
      `${folder} is a file or a link, so --write cannot create the settings there.`,
    );
  }
  const [name, second] = settingsPaths.filter((one) => entry(one) ?? checkout.read(one) !== null);
  if (name === undefined) return { name: settingsPaths[0], bytes: null };
  if (second) throw new Refusal(`--write needs one settings file: delete ${name} or ${second}.`);
  if (entry(name)?.isFile() !== true) {
    throw new Refusal(`${name} is deleted or is no regular file, so --write cannot add to it.`);
  }
  return { name, bytes: readLimited(join(checkout.path, name)) };
}

function writeSettings(
  checkout: Checkout,
  findings: BaseTestFindings,
  candidates: readonly TestCommand[],
): DoctorRow {
  const { name, bytes } = settingsFileOf(checkout);
  const pinsCommands = !staysDetected(findings.test, candidates);
  const needsCommands = [findings.test, findings.test.build].some(
    (one) => one?.source === setupSource,
  );
  const { checks = [] } = findings.test;
  // A written recipe replaces the agent's stored answer, and so must have its checks.
  const recipe = checks.some(({ source }) => source === setupSource)
    ? { ...findings.recipe, source: setupSource, checks: checks.map(({ command }) => command) }
    : findings.recipe;
  const written = settingsFileWith(bytes, { ...findings, recipe, pinsCommands, needsCommands });
  const refusal = (because: string) =>
    new Refusal(`The settings were not written: ${visible(because)}`);
  if (!written.ok) throw refusal(`${name}: ${written.error.join("; ")}`);
  const { added } = written.value;
  if (bytes !== null && added.length === 0) {
    return {
      name: "settings",
      text: `nothing to add to ${name}; --write never overwrites a setting`,
    };
  }
  const file = join(checkout.path, name);
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, written.value.bytes, { flag: bytes === null ? "wx" : "w" });
  } catch (error) {
    throw refusal(error instanceof Error ? error.message : String(error));
  }
  const what = bytes === null ? `wrote ${name}` : `added ${added.join(", ")} to ${name}`;
  return { name: "settings", text: `${what}; commit it to use it` };
}
