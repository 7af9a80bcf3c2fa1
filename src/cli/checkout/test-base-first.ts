// Tests the base before a run starts, because even the model's self-check is paid for. A suite that
// takes long goes on inside the run, beside its agents.
import { machineClock } from "../../adapters/clock.ts";
import { asksQuestion } from "../../core/brief/issue.ts";
import { no, ok } from "../../core/kernel.ts";
import { findingLines } from "../../core/report/evidence.ts";
import { flat } from "../../core/report/markdown.ts";
import { projectText } from "../../core/report/run-conditions.ts";
import type { Tree } from "../../core/tree.ts";
import type {
  JobSignal,
  PrepareFailure,
  Sandbox,
  SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import { resultText } from "../../core/verify/usable-test-command.ts";
import { processKey, shareJobs } from "../../engine/verification/job-outcomes.ts";
import { trialPatienceMs, watchLongTrials } from "../../engine/verification/long-trial.ts";
import { findVerifiers, orWeakerEvidence } from "../../engine/verification/tests-or-provers.ts";
import { untilAborted } from "../../engine/wait.ts";
import { openCacheFile, openLocalSetups } from "../setup-agent.ts";
import { Refusal } from "../verb.ts";
import type { Checkout } from "./checkout.ts";
import { readScoped } from "./last-commit.ts";
import { stoppableSandbox, type ProjectScope } from "./project.ts";
import { rememberSideJobs } from "./side-jobs.ts";

/**
 * Throws Refusal if no command can verify changes, unless a setup agent may find one or the issue
 * may need only an answer.
 * @param test the value of `--test`.
 * @param meanwhile is called when tests start.
 * @returns what was found, and a sandbox that gives the run these outcomes instead of repeating the
 * jobs.
 */
export async function preflight(
  checkout: Checkout,
  { test, ...scope }: ProjectScope & { readonly test: string | null },
  sandbox: Sandbox,
  stop: AbortSignal,
  meanwhile: (base: Tree) => void,
): Promise<{
  readonly lines: readonly string[];
  readonly sandbox: Sandbox;
  /** The run has yet to find the tests, or to see them end. */
  readonly isOpen?: true;
}> {
  const { project, settings, notes } = await readScoped(checkout, scope, test);
  const tried = openCacheFile(checkout, ".jobs.json", { isQuiet: true });
  const sideJobs = rememberSideJobs(sandbox, tried);
  const { recording, replaying, handOver } = openReplay(sandbox, sideJobs.sandbox);
  const long = Promise.withResolvers<null>();
  const watch = watchLongTrials(machineClock, trialPatienceMs, () => long.resolve(null));
  const trying: typeof watch.trying = (...trial) => {
    meanwhile(project.base.tree);
    watch.trying(...trial);
  };
  const trials = stoppableSandbox(recording, stop);
  const means = { known: openLocalSetups(checkout) };
  const search = findVerifiers(project, settings, trials, { ...watch, trying }, means).then(
    (found) => (found.shortfall ? found : orWeakerEvidence(found, settings, trials)),
  );
  const result = await Promise.race([search, long.promise]).finally(() => watch.end());
  const named = settings.project ? [`project: ${projectText(settings.project)}`] : [];
  handOver();
  if (result === null) return { lines: named, sandbox: replaying, isOpen: true };
  sideJobs.finish(result.kind === "found" && !result.shortfall ? result.job : null);
  if (result.kind === "empty") return { lines: [], sandbox };
  const noteLines = notes.map((note) => `note: ${flat(note, 800)}`);
  if (result.shortfall !== undefined) {
    const lines = [
      ...noteLines,
      ...(result.kind === "found" ? [`tests on the base: ${resultText(result.findings)}`] : []),
      `detection is not enough: ${flat(result.shortfall, 1500)}`,
      "a setup agent will look for a recipe within the run's budget; later runs reuse it",
    ];
    return { lines: [...named, ...lines], sandbox: replaying, isOpen: true };
  }
  const mayAnswer = result.kind === "unusable" && scope.issue && asksQuestion(scope.issue);
  if (result.kind !== "found" && result.kind !== "proofs" && !mayAnswer) {
    const because = flat(result.because, 1500).replace(/\.$/u, "");
    throw new Refusal(
      [
        `Quorum cannot verify changes: ${because}.`,
        ...noteLines,
        "Quorum made no model calls. Nothing was started.",
      ].join("\n"),
    );
  }
  const lines =
    result.kind === "found"
      ? findingLines(result.findings)
      : ("lines" in result ? result.lines : []).map((line) => flat(line, 500));
  return { lines: [...named, ...lines], sandbox: replaying };
}

/**
 * `replaying` gives each outcome and each failed install of `recording` once more, also of jobs
 * that are still running. After `handOver`, `recording` starts nothing.
 */
function openReplay(sandbox: Sandbox, searching: Sandbox) {
  const share = shareJobs();
  const [before, during] = [share(searching), share(sandbox)];
  const recorded = new Set<string>();
  const handedOver = new AbortController();
  const failures = new Map<string, PrepareFailure>();
  const keyOf = ({ recipe, folder }: SandboxProject): string => JSON.stringify([recipe, folder]);
  const prepare = async (by: Sandbox, project: SandboxProject, signal?: JobSignal) =>
    (await by.prepare?.(project, signal)) ?? ok({ lines: [], warnings: [] });
  const recording: Sandbox = {
    ...sandbox,
    async run(job) {
      handedOver.signal.throwIfAborted();
      recorded.add(processKey(job));
      return before.run({ ...job, mayReuseOutcome: true });
    },
    async prepare(project, signal) {
      handedOver.signal.throwIfAborted();
      const prepared = await prepare(searching, project, signal);
      if (!prepared.ok && prepared.error.lasting) failures.set(keyOf(project), prepared.error);
      return prepared;
    },
  };
  const replaying: Sandbox = {
    ...sandbox,
    async run(job) {
      if (!recorded.delete(processKey(job))) return sandbox.run(job);
      // A run that ends does not wait for a job that was started before it.
      const outcome = await untilAborted(during.run(job), job.signal);
      return outcome ?? { kind: "unavailable", because: "the run has ended" };
    },
    async prepare(project, signal) {
      const failure = failures.get(keyOf(project));
      failures.delete(keyOf(project));
      return failure ? no(failure) : prepare(sandbox, project, signal);
    },
  };
  return { recording, replaying, handOver: () => handedOver.abort() };
}
