// What the steps of a check share: the change, its sides in the sandbox, and the lines that ran.
import { markLines, reportOf } from "../../../core/comparison/coverage.ts";
import type { GivenProbe } from "../../../core/comparison/given-probe.ts";
import { findMoves } from "../../../core/comparison/moved-files.ts";
import { withMoves } from "../../../core/patch/apply.ts";
import { findOwnCrash } from "../../../core/comparison/own-crashes.ts";
import { compareTrees, findHunks } from "../../../core/comparison/undo-one-edit.ts";
import {
  findUpdatedPackages,
  type UpdatedPackage,
} from "../../../core/comparison/updated-packages.ts";
import type { Config } from "../../../core/config/settings.ts";
import { isDocument } from "../../../core/context/documents.ts";
import { hasNoCallers } from "../../../core/context/vendored-files.ts";
import { memoizeWeakly } from "../../../core/kernel.ts";
import type { Syntax } from "../../../core/patch/syntax-port.ts";
import { statedRecipe } from "../../../core/recipe/workflows.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { fileNameOf, textAt, type Path, type Tree } from "../../../core/tree.ts";
import { testsReaching } from "../../../core/verify/affected-tests.ts";
import { installsOf } from "../../../core/verify/dependencies.ts";
import type {
  Sandbox,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../../core/verify/sandbox-port.ts";
import type { TestSettings } from "../../../core/verify/test-command-order.ts";
import { slowMachineFactor, testLimitMs } from "../../../core/verify/time-limits.ts";
import type { CallModel } from "../../../engine/agents/agents.ts";
import type { SavedConversation } from "../../../engine/loop/conversations.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import type { SetupMeans } from "../../../engine/verification/find-tests.ts";
import { openJobOutcomes, type JobOutcomes } from "../../../engine/verification/job-outcomes.ts";
import type { ComparedChange, ProbeJob } from "../../../languages/scripts.ts";
import { supportAt } from "../../../languages/table.ts";
import type { FoundTests } from "../../setup-agent/engine/check.ts";
import type { CheckResult, Coverage, WrittenProbe } from "../model.ts";

export interface CheckedChange {
  /** Its base is the merge base. */
  readonly project: SandboxProject;
  readonly settings: Config & TestSettings;
  readonly head: Tree;
  /** What its author says about it, with the issues that it names. */
  readonly description: string;
  /** What was asked for. With it, agents also report faults and decisions. */
  readonly issue?: string | undefined;
  /** Otherwise the change runs with the dependencies of the base. */
  readonly trustsManifests: boolean;
  /** The whole suite runs, and not only the test files that reach the change. */
  readonly runsAllTests?: boolean;
  /** Only the nearest tests run, and they are varied briefly. A probe replaces both. */
  readonly isQuick?: boolean;
  readonly givenProbe?: GivenProbe | undefined;
  /** The test files on which commands are tried, in place of those nearest to this change. */
  readonly firstTests?: readonly Path[];
  /** Of an old change: the day after its last commit. */
  readonly writtenBy?: string | undefined;
  /** Those that found something in an earlier commit of this change. */
  readonly probes?: readonly WrittenProbe[];
}

export interface CheckAgent {
  /** @param name of a conversation, such as `vote 1`. */
  call(name: string): CallModel;
  saved?(name: string): SavedConversation;
  /** Unknown to the change's author. */
  readonly seed: string;
  readonly windowTokens: number | null;
  isShortOfMoney(): boolean;
  /** Whether an error of `call` ends only the agents' work, so that what is proved is reported. */
  isLasting?(error: Error): boolean;
}

export interface CheckMeans {
  readonly sandbox: Sandbox;
  readonly syntax: Syntax;
  readonly setup?: SetupMeans;
  readonly agent: CheckAgent | null;
  /** What an earlier probe of this process has found out. */
  readonly knownSuites?: Map<string, Suites>;
  readonly baseOutcomes?: JobOutcomes;
  readonly onStep?: (step: string) => void;
  /** Hears what runs within a step. */
  readonly onWork?: (work: string) => void;
  /** Remembers the commands that were tried on the base in vain. `finish` names the chosen one. */
  readonly sideJobs?: { readonly sandbox: Sandbox; finish(chosen: SandboxJob | null): void };
}

/**
 * What the engine asks of its agents for a pull request, beside `Agents`. They bring the parser.
 */
export interface Checker {
  /** Throws OutsideError where the model or the sandbox fails. Absent in simulations. */
  check?(change: CheckedChange, means: Omit<CheckMeans, "syntax">): Promise<CheckResult>;
}

/** Languages that Quorum cannot parse. Only shell probes compare them. */
const otherCode = /\.(?:sh|bash|kt|scala|cs|swift|dart|lua|p[lm]|exs?|erl|hs|zig|sql|vue|svelte)$/u;

/** The changed files by kind. `product` is all that may matter to callers. */
export const sortChanges = memoizeWeakly(({ project, head }: CheckedChange) => {
  const base = project.base.tree;
  const all = changesBetween(base, head);
  const isTest = (path: Path): boolean => isTestPath(path, base.has(path) ? base : head);
  const others = all.filter(({ path }) => !isTest(path));
  const product = others.filter(({ path }) => !isDocument(path) && !path.startsWith(".github/"));
  const isProgram = (path: Path) => textAt(base, path)?.startsWith("#!") || otherCode.test(path);
  const source = product.filter(
    ({ path }) => (supportAt(path) || isProgram(path)) && !isProtectedPath(path),
  );
  const inputs = installsOf({ ...project, manifests: head }).flatMap((one) => one.inputs);
  const moves = findMoves(base, all);
  return {
    all,
    tests: all.filter(({ path }) => isTest(path)),
    others,
    product,
    source,
    manifests: all.map(({ path }) => path).filter((path) => inputs.includes(path)),
    moves,
    /** The base with each moved file at its new path. */
    movedBase: withMoves(base, moves),
  };
});

/** The head's test files that may reach the change, nearest first. */
export const nearTestsOf = memoizeWeakly((change: CheckedChange): readonly Path[] => {
  const { all, movedBase } = sortChanges(change);
  const changed = all.map(({ path }) => path);
  return testsReaching({ base: movedBase, tree: change.head, changed }, change.project.folder);
});

/** Some sources that name a changed data file, such as a template. */
function findReaders(data: readonly Path[], head: Tree): readonly Path[] {
  const names = data
    .filter((path) => !isProtectedPath(path) && !hasNoCallers(path, head))
    .map(fileNameOf)
    .slice(0, 20);
  return [...head.keys()]
    .filter((path) => names.some((name) => supportAt(path) && textAt(head, path)?.includes(name)))
    .filter((path) => !isTestPath(path, head) && !isProtectedPath(path))
    .slice(0, 5);
}

/** Each side's tests; null where they do not run. Both are one object if they run alike. */
export interface Suites {
  readonly base: FoundTests | null;
  readonly head: FoundTests | null;
  /** Why the base has none, or else why the change has none. */
  readonly problem: string | null;
}

export interface CheckJob extends ProbeJob {
  /** It runs without the project's build. Both sides must, or their results cannot be compared. */
  readonly isUnbuilt?: boolean;
}

export type CheckContext = ReturnType<typeof openCheckContext>;

export function openCheckContext(change: CheckedChange, means: CheckMeans, suites: Suites) {
  const { settings, head } = change;
  const base = change.project.base.tree;
  const changes = sortChanges(change);
  const { moves, movedBase } = changes;
  const hunks = changes.product.flatMap(({ path }) => findHunks(movedBase, head, path));
  const sources = changes.source.map(({ path }) => path);
  const data = changes.product.map(({ path }) => path).filter((path) => !sources.includes(path));
  const updated: readonly UpdatedPackage[] = findUpdatedPackages(base, head, changes.manifests);
  const compared = compareTrees(base, head, [...sources, ...findReaders(data, head)], moves);

  const [report, outcomes] = [openReport(), openJobOutcomes()];
  function noteCrash(outcome: SandboxOutcome): SandboxOutcome {
    const crash = outcome.kind === "unavailable" ? null : findOwnCrash(outcome.output);
    if (crash !== null) report.keepCrash(crash);
    return outcome;
  }
  function openSide(tree: Tree, manifests: Tree, own: FoundTests | null) {
    // Without tests of its own, a side still needs a recipe and a build for its probes.
    const found = own ?? suites.base ?? suites.head;
    const project = found?.job.project ?? {
      ...change.project,
      recipe: statedRecipe(base, settings),
    };
    const terms = { project: { ...project, manifests }, setup: found?.job.setup ?? settings.setup };
    const buildMs = found?.findings.buildMs ?? 0;
    const limitMs = settings.limits.scriptSeconds * 1000 + 2 * buildMs;
    const jobOf = ({ isUnbuilt, ...job }: CheckJob, isPatient: boolean): SandboxJob => ({
      ...job,
      ...terms,
      ...(isUnbuilt && { setup: null }),
      buildsOnDemand: true,
      limitMs: isPatient ? slowMachineFactor * limitMs : limitMs,
    });
    const command = async (job: CheckJob, _time = 1, isPatient = false) =>
      noteCrash(await means.sandbox.run(jobOf(job, isPatient)));
    /** Runs each job once, however many agents and claims need it. */
    async function once(given: CheckJob, time = 1, isPatient = false) {
      // The base's second run is never an earlier check's, so that it shows what the clock changes.
      const known = (tree === base && time === 1 && means.baseOutcomes) || outcomes;
      const job = jobOf(given, isPatient);
      return noteCrash(await known.once(job, { time }, () => means.sandbox.run(job)));
    }
    const tests = own && {
      command: own.job.command,
      limitMs: testLimitMs(settings.limits, own.findings.test),
      /** Test files that would keep the others from running. `withoutSetAside` deletes them. */
      setAside: own.findings.test.setAside ?? [],
    };
    return { tree, terms, tests, buildMs, sandbox: { command }, remembering: { command: once } };
  }
  return {
    ...change,
    ...means,
    suites,
    changes,
    /** From the new path of each moved file to its old one. */
    moves,
    /** A quick check compares nothing but the caller's probe, if it has no model. */
    isProbeOnly: change.isQuick === true && !!change.givenProbe && means.agent === null,
    /** The head's test files that may reach the change, nearest first. */
    nearTests: nearTestsOf(change),
    /** Packages and submodules with another version, and the source files that use them. */
    updated,
    hunks,
    compared,
    base: openSide(base, base, suites.base),
    head: openSide(head, change.trustsManifests ? head : base, suites.head),
    coverage: openCoverage(compared, means.syntax),
    ...report,
  };
}

const crashesMax = 3;
const crashDoubt =
  "A program of Quorum's own crashed, so the comparison is incomplete. The fault is Quorum's, " +
  "and not in your change or your tests. Please report it with the trace.";

/** What the steps have to say besides their findings. */
function openReport() {
  const [doubts, crashes]: [string[], string[]] = [[], []];
  return {
    notes: [] as string[],
    /** Why the change cannot pass, even if no regression is found. */
    doubts,
    crashes,
    /** One of Quorum's programs has crashed, so the change cannot pass. */
    keepCrash(trace: string): void {
      if (crashes.length === 0) doubts.unshift(crashDoubt);
      if (crashes.length < crashesMax && !crashes.includes(trace)) crashes.push(trace);
    },
  };
}

function openCoverage(compared: ComparedChange, syntax: Syntax) {
  const marked = markLines(compared, syntax, true);
  const reached = new Set<string>();
  let reports = "";
  let comparedReports = "";
  let isUsable = true;
  const hasRun = (path: string, line: number): boolean => reached.has(`${line} ${path}`);
  function read(output: string): void {
    // Each job may run another part of a line, and prints its report last.
    reports += `\n${output.slice(-200_000)}`;
    for (const [path, lines] of marked.read(reports)) {
      for (const line of lines) reached.add(`${line} ${path}`);
    }
  }
  return {
    hasRun,
    fileLoadedBy: marked.fileLoadedBy,
    effectOf: marked.effectOf,
    namedIn: marked.namedIn,
    holdsCode: marked.holdsCode,
    childMarkers: marked.childMarkers,
    isKnown: (): boolean => isUsable,
    /** Also those in which a call hung or threw. */
    linesIn: (output: string) => marked.read(output, "some"),
    /** The changed lines that results with these markers would leave uncompared. */
    unreachedBy: (markers: Iterable<number>) => marked.uncompared(reportOf(new Set(markers))),
    /** The head with the markers. */
    tree: (): Tree => (isUsable ? marked.tree : compared.head),
    watch: (job: ProbeJob): ProbeJob => (isUsable ? marked.watch(job) : job),
    /** For code that does not work with the markers. */
    giveUp: (): void => void (isUsable = false),
    read,
    /** As `read`, for code that ran for results which were observed on both sides. */
    readCompared(output: string): void {
      read(output);
      comparedReports += `\n${output.slice(-200_000)}`;
    },
    sum(): Required<Coverage> | null {
      if (!isUsable) return null;
      const unreached = marked.unreached(reports);
      const uncompared = marked.uncompared(comparedReports);
      const lines = [...marked.lines.values()].flat().length;
      const without = (left: typeof unreached) => lines - left.flatMap((one) => one.lines).length;
      return {
        lines,
        ran: without(unreached),
        unreached,
        compared: without(uncompared),
        uncompared,
      };
    },
  };
}
