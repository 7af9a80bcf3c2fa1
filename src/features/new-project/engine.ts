// A repository without code: the assignment for a brief that also chooses a starter, and the trials
// of that starter's toolchain and test command.
import { isChild, pathsOf, type Unit } from "../../core/brief/brief.ts";
import type { TaskOf } from "../../core/election/election.ts";
import { no, ok, type Instant, type Result } from "../../core/kernel.ts";
import { statedRecipe } from "../../core/recipe/workflows.ts";
import { mayUseCiAlone } from "../../core/run/test-commands.ts";
import type { Tree } from "../../core/tree.ts";
import { controlTree } from "../../core/verify/forged-reports.ts";
import type { Sandbox, SandboxProject } from "../../core/verify/sandbox-port.ts";
import type { TestSettings } from "../../core/verify/test-command-order.ts";
import {
  shortCommandText,
  trialOf,
  type BaseTestFindings,
} from "../../core/verify/usable-test-command.ts";
import type { AgentAssignment, AgentContext } from "../../engine/agents/assignment.ts";
import { briefAssignment } from "../../engine/agents/brief.ts";
import { refuseReply } from "../../engine/agents/conversation.ts";
import { OutsideError } from "../../engine/ports.ts";
import { inspectStated } from "../../engine/verification/find-tests.ts";
import { runJob } from "../../engine/verification/run-sandbox.ts";
import { requireRan, type TrialSandbox } from "../../engine/verification/sandbox.ts";
import { languageOf } from "../../languages/table.ts";
import type { Starter } from "../../languages/tooling.ts";
import {
  oldestVersionOf,
  placeAfterSetup,
  readSetupUnit,
  readVersion,
  starterMissing,
  starterOf,
  withoutStarterLines,
  withStarter,
  type Choice,
} from "./model.ts";
import { starterRule } from "./prompts.ts";

export async function starterAssignment(
  task: TaskOf<"brief">,
  context: AgentContext,
): Promise<AgentAssignment> {
  // There is nothing to run examples or tests on.
  const job = await briefAssignment(task, { ...context, sandbox: null });
  const starter = { setup: readSetupUnit("") };
  return {
    ...job,
    memory: { ...job.memory, starter },
    asked: { ...job.asked, form: `${job.asked.form}\n${starterRule}` },
    async check(reply) {
      if (reply.mode !== "as it is") starter.setup = readSetupUnit(reply.body);
      const { setup } = starter;
      const checked = await job.check({ ...reply, body: withoutStarterLines(reply.body) });
      const { answer } = checked;
      if (answer.kind !== "brief" || answer.brief.kind !== "change") return checked;
      const { brief } = answer;
      if (!setup.ok) return refuseBrief(setup.error);
      if (setup.value === null) {
        const isUnverified = brief.units.some(isProgram) && !mayUseCiAlone(context.run.started);
        return isUnverified ? refuseBrief(starterMissing) : checked;
      }
      const units = placeAfterSetup(setup.value, brief.units);
      if (!units.ok) return refuseBrief(units.error);
      return { ...checked, answer: { ...answer, brief: { ...brief, units: units.value } } };
    },
  };
}

const isProgram = (unit: Unit): boolean =>
  isChild(unit) || pathsOf(unit).some((path) => languageOf(path) !== null);

const refuseBrief = (problem: string) =>
  refuseReply("format", problem, "Send the corrected brief, whole.");

/**
 * The tree with the starter's files and its project. The files name the toolchain that the sandbox
 * chooses when any supported one will do. Throws OutsideError where a retry may help.
 */
export async function setUpStarter(
  choice: Choice,
  tree: Tree,
  settings: TestSettings,
  place: { sandbox: Sandbox; project: SandboxProject; signal: AbortSignal; at: Instant },
): Promise<Result<{ tree: Tree; project: SandboxProject; version: string }, string>> {
  const { sandbox, signal, at } = place;
  const naming = (version: string) => {
    const manifests = withStarter(tree, choice, version);
    // The tests will have this recipe, and only a job with one gets a missing toolchain.
    const recipe = statedRecipe(manifests, settings);
    return { tree: manifests, project: { ...place.project, manifests, recipe }, version };
  };
  const { tree: first, project } = naming(oldestVersionOf(choice, at));
  const { command } = starterOf(choice).toolchain;
  const ended = await runJob(sandbox, { tree: first, project, command, limitMs: 60_000, signal });
  if (ended.kind === "unavailable" && ended.lasting) return no(ended.because);
  const outcome = requireRan(ended);
  const hasRun = outcome.kind === "finished" && outcome.code === 0;
  const version = readVersion(choice, hasRun ? outcome.output : "", at);
  return version.ok ? ok(naming(version.value)) : version;
}

/**
 * Tries a starter's test command before it verifies any unit. It must report the starter's test as
 * passed, and an added failing test as failed. Throws OutsideError where a retry may help.
 * @param project its base has the starter's files.
 */
export async function tryStarter(
  starter: Starter,
  project: SandboxProject,
  settings: TestSettings,
  sandbox: TrialSandbox,
): Promise<Result<BaseTestFindings, string>> {
  const test = { ...starter.test, source: `the ${starter.id} starter`, build: null };
  const { result } = await inspectStated({
    project,
    settings: { ...settings, inheritedTest: test },
    sandbox,
  });
  if (result.kind === "unavailable") throw new OutsideError(result.because, { outcome: "none" });
  if (result.kind !== "found") return no(result.because);
  const { findings, job } = result;
  const control = await sandbox.run({ ...job, tree: controlTree(job.tree) ?? job.tree });
  const { counts } = trialOf(test, requireRan(control));
  return findings.counts.passed > 0 && counts.failed > findings.counts.failed
    ? ok(findings)
    : no(
        `\`${shortCommandText(test)}\` does not report ` +
          "passing and failing tests in the new project",
      );
}
