// The sandbox as one run uses it, and the project that decides a job's toolchains and dependencies.
// A command that ran on a tree is not run there again.
import { assert, ok } from "../../core/kernel.ts";
import { isSingle, mergedBaseOf } from "../../core/pull-request/state.ts";
import { recipeForTree } from "../../core/verify/recipe-for-tree.ts";
import { testTermsOf } from "../../core/run/base-tests.ts";
import type { Run } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { samplePart, withoutSetAside } from "../../core/verify/affected-tests.ts";
import type {
  Sandbox,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import {
  commandLimitMs,
  slowerMax,
  slowMachineFactor,
  testLimitMs,
} from "../../core/verify/time-limits.ts";
import { runScene, type SceneSite } from "../../features/application/engine/scenes.ts";
import { plannedStartOf } from "../../features/application/engine/start.ts";
import { withApplicationOf } from "../../features/application/model.ts";
import { applicationOf } from "../../features/application/run.ts";
import { Aborted } from "../loop/loaded-run.ts";
import { approvedManifestsFor } from "../tree/installed-trees.ts";
import type { Trees } from "../tree/trees.ts";
import { openJobOutcomes, processKey } from "./job-outcomes.ts";
import { withoutMachineFaults } from "./machine-faults.ts";
import {
  baseProject,
  isAlone,
  isPart,
  noSandboxError,
  withoutInstall,
  type RunSandbox,
  type TestScope,
  type TrialSandbox,
} from "./sandbox.ts";
import type { ScriptCheck } from "./test-script.ts";

const nothingPrepared = ok({ lines: [], warnings: [] });

interface JobUse {
  /** The id of the repository that the job belongs to. */
  readonly owner: number | null;
  readonly scope: TestScope;
  readonly isCommand?: boolean;
  /** Called for each start of the job. It counts those of the whole suite. */
  readonly tested: () => void;
  readonly metLimit: (limitMs: number) => void;
}

/** The job of the test command on some tree, and the same on its base. */
interface Suite {
  readonly job: SandboxJob;
  readonly base: SandboxJob;
  /** The jobs keep the limit with which the base was tried, so that they find its outcome. */
  readonly limitMs: number;
  readonly byExitCode: boolean;
}

export interface ActionSandbox extends RunSandbox {
  /** For trying test commands: `tests` reuses the outcome of the one that is chosen. */
  readonly trials: TrialSandbox;
  /** A command of the test script, which includes the build that it needs. */
  readonly step: ScriptCheck["run"];
  /** What the tree's own test script does besides the test command. */
  scriptOf(tree: Tree): Promise<ScriptCheck | undefined>;
  /** The tree's test command for people; undefined if it is that of the run's base. */
  ownCommandOf(tree: Tree): Promise<string | undefined>;
  /** Any job that is no run of the tests, exactly as it is given. */
  readonly probe: SceneSite["run"];
}

/**
 * @returns the sandbox of a run; `tested` is called for each run of its whole test suite, and
 * `metLimit` before tests that met their time limit are run again. Its jobs throw Aborted once
 * `signal` is aborted.
 */
export function openRunSandboxes(
  sandbox: Sandbox | null,
  projectOf?: (run: Run, tree: Tree) => Promise<SandboxProject>,
  commits?: Pick<Trees, "at" | "forAgents">,
): (
  run: Run,
  tested: () => void,
  signal?: AbortSignal,
  metLimit?: JobUse["metLimit"],
) => ActionSandbox {
  const outcomes = openJobOutcomes();

  /** What the base needed when it was last timed again, by repository and command. */
  const baseMs = new Map<string, number>();

  /** Counts those runs from 1. Jobs that began side by side share the next one. */
  let nextTiming = 1;

  /** Repositories whose outcomes were forgotten, so that none from the cache folder will do. */
  const doubted = new Set<JobUse["owner"]>();

  function runOnce(
    job: SandboxJob,
    time: number,
    use: JobUse,
    start = runJob,
  ): Promise<SandboxOutcome> {
    if (sandbox === null) return Promise.reject(noSandboxError());
    if (job.signal?.aborted) return Promise.reject(new Aborted());
    const [isBase, { owner, isCommand = false }] = [use.scope === "base", use];
    const mayReuseOutcome = isBase && time === 1 && !doubted.has(owner);
    let isOwn = false;
    const outcome = outcomes.once(job, { time, isBase, isCommand, owner }, () => {
      isOwn = true;
      use.tested();
      return start(sandbox, mayReuseOutcome ? { ...job, mayReuseOutcome } : job);
    });
    return outcome.catch((error: unknown) => {
      // The job may belong to other work, whose end does not concern this caller.
      if (error instanceof Aborted && !isOwn) return runOnce(job, time, use, start);
      throw error;
    });
  }

  /** Like `runOnce`, but what is remembered is the outcome without faults of the machine. */
  function runFairly(suite: Suite, time: number, use: JobUse): Promise<SandboxOutcome> {
    const { job, base, byExitCode, limitMs: usualMs } = suite;
    return runOnce(job, time, use, async (box, first) => {
      const [key, timing] = [`${use.owner} ${job.command}`, nextTiming];
      const again = (limitMs: number) => {
        use.tested();
        return runJob(box, { ...job, limitMs, isExclusive: true });
      };
      const baseAgain = async (limitMs: number) => {
        const alone = { ...base, limitMs, isExclusive: true };
        const outcome = await runOnce(alone, timing, { ...use, scope: "part" });
        nextTiming = Math.max(nextTiming, timing + 1);
        baseMs.set(key, outcome.kind === "finished" ? outcome.ms : 0);
        return outcome;
      };
      const isBase = processKey(job) === processKey(base);
      // The time that a retry got is given from the start, or each job would meet the limit first.
      const neededMs = Math.ceil(slowerMax * (baseMs.get(key) ?? 0));
      const limitMs = Math.min(Math.max(usualMs, neededMs), slowMachineFactor * usualMs);
      const outcome = await runJob(box, { ...first, limitMs });
      if (outcome.kind === "limit" && outcome.which === "wall") use.metLimit(limitMs);
      return withoutMachineFaults({
        outcome,
        limitMs: usualMs,
        byExitCode,
        again: isBase ? null : again,
        baseAgain,
      });
    });
  }

  return (run, tested, signal, metLimit = () => {}) => {
    const owner = run.started.repository?.id ?? null;
    const { test: command } = commandsOf(run);
    const { limits } = run.started.config;
    const test = run.baseTests.findings?.test;
    // Where a sample stands in for the suite, no job runs all of it.
    const of = (scope: TestScope, isWhole = !isPart(scope) && !test?.part): JobUse => ({
      owner,
      scope,
      tested: isWhole ? tested : () => {},
      metLimit,
    });
    const testMs = testLimitMs(limits, test);
    const commandMs = commandLimitMs(limits);
    async function recipeOf(tree: Tree) {
      const project = await projectOf?.(run, tree);
      const { head } = run.started.base;
      const first = project?.base.head === head ? undefined : await commits?.at(run, head);
      return { project, ...commandsOf(run, project, first) };
    }
    async function shared(tree: Tree, installsFrom = tree) {
      const { project, setup } = await recipeOf(installsFrom);
      return { tree, setup, signal, ...(project && { project }) };
    }
    const testJob = async (text: string, tree: Tree, scope: TestScope): Promise<SandboxJob> => ({
      ...(await shared(withoutSetAside(isPart(scope) ? tree : withSampledSuite(tree, run), test))),
      command: (await recipeOf(tree)).test ?? text,
      printsReport: true,
      limitMs: test?.time?.limitMs ?? testMs,
      // If the suite is too long, no run of the whole follows to show a broken build.
      ...(scope === "part" && !test?.part && { buildsOnDemand: true }),
      ...(isAlone(scope) && { isExclusive: true }),
    });
    const application = applicationOf(run);
    const toolchains = [...new Set(run.plan.units.flatMap((unit) => unit.toolchains ?? []))];
    const planned = toolchains[0] && { toolchains };
    const probe: SceneSite["run"] = (job, time) =>
      runOnce({ ...job, signal }, time, { ...of("part"), isCommand: true });
    const own: ActionSandbox = {
      probe,
      async scriptOf(tree) {
        const script = run.baseTests.findings && (await recipeOf(tree)).script;
        return script && { ...script, run: own.step };
      },
      async ownCommandOf(tree) {
        const { shown } = await recipeOf(tree);
        return shown === commandsOf(run).shown ? undefined : shown;
      },
      async install(tree) {
        const project = await projectOf?.(run, tree);
        return (project && (await sandbox?.prepare?.(project, signal))) ?? nothingPrepared;
      },
      async tests(tree, time, scope = "change", base, stop) {
        if (command === null) throw noSandboxError();
        const jobOn = async (one: Tree) => ({
          ...(await testJob(command, one, scope)),
          ...(stop && { signal: signal ? AbortSignal.any([signal, stop]) : stop }),
        });
        const [job, byExitCode] = [await jobOn(tree), test?.byExitCode ?? false];
        const suite = base && { job, base: await jobOn(base), byExitCode, limitMs: testMs };
        const use = of(scope);
        const outcome = await (suite ? runFairly(suite, time, use) : runOnce(job, time, use));
        if (suite && scope === "change" && time === 1) await outcomes.passOn(job, suite.base);
        return byExitCode ? { ...outcome, byExitCode } : outcome;
      },
      async knownTests(base) {
        const outcome =
          command === null ? null : outcomes.known(await testJob(command, base, "base"));
        return outcome && test?.byExitCode ? { ...outcome, byExitCode: true } : outcome;
      },
      async command({ isUnbuilt, isScene, installsFrom, ...job }, time, isPatient) {
        if (isScene) {
          assert(!!application && !!projectOf, "a scene has an application");
          const site = { application, settings: run.started.config, run: probe };
          const startOf = async (one: Tree) => commits && plannedStartOf(run, commits, one);
          return runScene(
            { ...site, startOf, projectOf: (one) => projectOf(run, one) },
            job.tree,
            time,
          );
        }
        const usualMs = limits.scriptSeconds * 1000 + 2 * (run.baseTests.findings?.buildMs ?? 0);
        const limitMs = isPatient ? slowMachineFactor * usualMs : usualMs;
        const build = isUnbuilt ? { setup: run.started.config.setup } : { buildsOnDemand: true };
        const use = { ...of("part"), isCommand: true };
        const terms = { ...(await shared(job.tree, installsFrom)), ...build, limitMs };
        return runOnce(
          { ...(job.programs?.includes("shell") && planned), ...job, ...terms },
          time,
          use,
        );
      },
      async step(command, tree, time, base) {
        // The base's time says nothing about what its script does besides the tests.
        const limitMs = Math.max(testMs, commandMs);
        // A step that starts with the build uses the kept one, unless it repeats a failure.
        const start = test?.build && `${test.build.command}; `;
        const isBuilt = start && !base && command.startsWith(start);
        const terms = isBuilt
          ? { command: command.slice(start.length), limitMs }
          : { command, setup: run.started.config.setup, limitMs };
        const jobOn = async (one: Tree) => ({
          ...(await shared(one)),
          ...terms,
          printsReport: true,
        });
        const use = of("part", command === test?.script?.whole?.command);
        if (!base) return runOnce(await jobOn(tree), time, use);
        const suite = {
          job: await jobOn(tree),
          base: await jobOn(base),
          byExitCode: true,
          limitMs,
        };
        return runFairly(suite, time, use);
      },
      async shell(name, tree, text, trees) {
        if (sandbox === null) throw noSandboxError();
        // The test command must work in a workspace as it does in a test job.
        const workspace = {
          name,
          start: trees && withoutSetAside(trees.start, test),
          mayLackEdits: true,
        };
        const terms = await shared(withoutSetAside(tree, test), trees?.installsFrom);
        const job = { ...terms, command: text, workspace };
        const from = trees?.installsFrom ?? tree;
        const project =
          job.project &&
          application &&
          withApplicationOf(from, job.project, application, run.started.config);
        return leaveOutSetAside(
          await runJob(sandbox, {
            ...job,
            ...planned,
            ...(project && { project }),
            limitMs: commandMs,
          }),
          test?.setAside,
        );
      },
      release: async (workspace) => sandbox?.release?.(workspace),
      async generate({ isBase, time = 1, ...job }) {
        const whole = { ...(await shared(job.tree)), ...job, workspace: { name: null } };
        const use = of(isBase ? "base" : "part", false);
        return runOnce({ ...whole, limitMs: commandMs }, time, use);
      },
      async online(job, from) {
        const whole = { ...(await shared(from)), ...job, setup: null, limitMs: commandMs };
        return runOnce(whole, 1, { ...of("part"), isCommand: true });
      },
      prove: (job) => runOnce({ ...job, signal }, 1, of("part")),
      trials: {
        run: (job) => runOnce({ ...job, signal }, 1, of("base")),
        probe: (job) => runOnce({ ...job, signal }, 1, of("part")),
        prepare: async (project) => (await sandbox?.prepare?.(project, signal)) ?? nothingPrepared,
      },
      forget(which) {
        if (which === undefined) doubted.add(owner);
        outcomes.forget(owner, which);
      },
    };
    return own;
  };
}

/** A workspace lacks these files, so a command that appends to one would replace all its tests. */
function leaveOutSetAside(outcome: SandboxOutcome, setAside?: readonly string[]): SandboxOutcome {
  if (!setAside || outcome.kind === "unavailable" || !outcome.files) return outcome;
  const { changes = [], refused = [] } = Object.groupBy(outcome.files.changes, ({ path }) =>
    setAside.includes(path) ? "refused" : "changes",
  );
  const cause = "it is set aside, and never run";
  const leftOut = [...outcome.files.leftOut, ...refused.map(({ path }) => ({ path, cause }))];
  return { ...outcome, files: { ...outcome.files, changes, leftOut } };
}

/** Where the whole suite is too long, its sample stands in for it. */
function withSampledSuite(tree: Tree, { baseTests: { findings }, started }: Run): Tree {
  if (!findings?.test.part) return tree;
  const suite = { command: findings.test.command, folder: started.project?.path };
  return withChanges(tree, samplePart(tree, suite).deletions);
}

/** Throws Aborted for a job that its signal ended, which says nothing about the tree. */
export async function runJob(sandbox: Sandbox, job: SandboxJob): Promise<SandboxOutcome> {
  const outcome = await sandbox.run(job);
  if (outcome.kind === "unavailable" && job.signal?.aborted) throw new Aborted();
  return outcome;
}

/** The project of every job that a run starts on a tree. */
export async function projectOf(
  run: Run,
  trees: Pick<Trees, "at">,
  of: Tree,
): Promise<SandboxProject> {
  const { repository, base, config, project: chosen } = run.started;
  assert(repository !== null, "a run with a sandbox has a repository");
  // Other issues of a backlog may have added packages while this one waited.
  const first = (isSingle(run) && run.started.parent && run.branch.head) || base.head;
  // A pull request that is kept up to date needs the dependencies of the base that it has.
  const head = mergedBaseOf(run) ?? first;
  const tree = await trees.at(run, head);
  const found = testTermsOf(run)?.recipe ?? run.started.inheritedRecipe;
  const manifests = await approvedManifestsFor(run, trees, tree, of);
  const plain = { ...baseProject(repository, { head, tree }, config, chosen?.path), manifests };
  const recipe =
    found?.toolchains || found?.install
      ? recipeForTree(
          found,
          await trees.at(run, base.head),
          { ...plain, recipe: found },
          of,
          config.recipe,
        )
      : found;
  const project = { ...plain, ...(recipe && { recipe }) };
  if (manifests !== tree) return project;
  // A run from before toolchain detection keeps the Node that its recorded results come from.
  const { kind, findings, withoutCode } = run.baseTests;
  if (kind !== "due" && kind !== "unusable" && !findings && !withoutCode)
    return { ...project, usesOwnNode: true };
  return findings?.withoutInstall ? withoutInstall(project) : project;
}
