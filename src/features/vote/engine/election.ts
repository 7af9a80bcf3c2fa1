// The election among solutions that others wrote. Its record is kept in memory.
import { findProbeFailure, harnessOfProbe } from "../../../core/comparison/given-probe.ts";
import { harnessOrShellFor } from "../../../core/comparison/harness.ts";
import {
  emptyElection,
  recordElectionEntry,
  todayKey,
  type Answer,
  type Cell,
  type DrawnSample,
  type Observation,
  type ObservationTask,
  type Task,
} from "../../../core/election/election.ts";
import { emptyExamination, examineSolutions, type Panels } from "../model/judgment.ts";
import { assert } from "../../../core/kernel.ts";
import { observeSteadily, runProbe } from "../../../engine/agents/probes.ts";
import { treeDigest } from "../../../engine/tree/digest.ts";
import type { CheckContext } from "../../check/engine/context.ts";
import { markByRule } from "../model/count.ts";
import type { Contender } from "./admit.ts";
import { askForBallot, askForScript } from "./agents.ts";
import type { Evidence } from "./evidence.ts";

function harnessOf(versions: readonly Contender[], { base, givenProbe }: CheckContext) {
  const sources = versions.flatMap((one) => one.context.changes.source.map(({ path }) => path));
  // A new file of some author must not choose the language, or be the example of an import.
  const paths = sources.toSorted((a, b) => Number(base.tree.has(b)) - Number(base.tree.has(a)));
  return givenProbe
    ? harnessOfProbe(givenProbe, base.tree, paths)
    : harnessOrShellFor(base.tree, paths);
}

/** Why the probe that came with the vote runs on no version; null if it does, or none came. */
export async function tryGivenProbe(versions: readonly Contender[], context: CheckContext) {
  const [harness, script] = [harnessOf(versions, context), context.givenProbe?.script];
  if (!harness || script === undefined) return null;
  const runs = [];
  for (const side of [
    context.base,
    ...versions.map((one) => ({ ...one.context.head, tree: one.code })),
  ]) {
    runs.push(await runProbe({ harness, script }, side));
    if (!findProbeFailure(runs, harness)) return null;
  }
  return findProbeFailure(runs, harness);
}

/**
 * @param context that of any candidate.
 * @returns a function that judges these versions. Called again, it asks only about what is new;
 * with `isByRule`, fixed rules judge that in place of ballots.
 */
export function openElection(
  issue: NonNullable<Panels["issue"]>,
  evidence: Evidence,
  context: CheckContext,
) {
  const { agent, base, givenProbe, onStep } = context;
  const cells = new Map<string, readonly Cell[]>();
  let example: string | undefined;
  let [election, before] = [emptyElection, emptyExamination];
  const outcomes = new Map<string, ReturnType<typeof base.sandbox.command>>();

  /** The author's try of a script counts as the first of its two runs. */
  function sideOf(version: Contender | null) {
    const { sandbox } = version?.context.head ?? base;
    const command: typeof sandbox.command = (job, time, isPatient) => {
      const key = JSON.stringify([treeDigest(job.tree), job.command, time, isPatient]);
      const outcome = outcomes.get(key) ?? sandbox.command(job, time, isPatient);
      outcomes.set(key, outcome);
      return outcome;
    };
    return { tree: version?.code ?? base.tree, sandbox: { command } };
  }

  return async function examine(versions: readonly Contender[], isByRule = agent === null) {
    const solutions = versions.map((one) => evidence.solutionOf(one));
    const harness = harnessOf(versions, context);
    const panels: Panels = {
      withTests: evidence.shared.length > 0,
      scripts: (agent || givenProbe) && harness ? 1 : 0,
      ballots: context.settings.vote.ballots,
      isJudgedByRule: isByRule && (before.rounds === 0 || agent === null),
      issue,
    };

    function answer(task: Task): Answer | Promise<Answer> {
      if (task.role === "script" && givenProbe) return { kind: "script", text: givenProbe.script };
      if (task.role === "script" && agent && harness) {
        return askForScript(task, harness, { context, agent, versions, sideOf });
      }
      assert(task.role === "review", "a vote asks only for scripts and ballots");
      if (agent && !isByRule) return askForBallot(task, context, agent);
      return { kind: "review", marks: task.findings.map((one) => markByRule(one, evidence.known)) };
    }
    async function runCalls(own: Contender | null, script: string | undefined) {
      const sides = [sideOf(own), sideOf(null)] as const;
      const rows = script && harness ? await observeSteadily({ harness, script }, ...sides) : [];
      // An agent's first row is the issue's own example, so a version that misses it is out.
      if (!givenProbe) example ??= rows[0]?.input;
      return [
        ...rows.map((row) => ({ script: Number(row.input !== example), ...row })),
        ...(await evidence.cellsOf(own)),
      ];
    }
    async function observe({ version, scripts }: ObservationTask): Promise<Observation> {
      const own = versions.find(({ solution }) => solution.key === version?.key) ?? null;
      const of = version?.key ?? todayKey;
      const shown = cells.get(of) ?? (await runCalls(own, scripts[0]));
      cells.set(of, shown);
      return { of, cells: shown, suites: own ? await evidence.runsOf(own) : [] };
    }

    // More of the existing tests may have run since the last call, or its ballots have failed.
    const isFailedBallot = ({ role, round }: DrawnSample) =>
      role === "review" && round >= before.rounds;
    election = {
      samples: election.samples.filter((one) => !isFailedBallot(one)),
      observations: [],
    };
    before = { ...before, suites: evidence.shared.map(({ suite }) => suite) };
    for (;;) {
      const next = examineSolutions(election, solutions, before, panels);
      if (next.kind === "examined") before = next;
      if (next.kind !== "open") return next;
      const role = !isByRule && next.tasks[0]?.role;
      if (role && !(role === "script" && givenProbe))
        onStep?.(`asking the model for ${role === "script" ? "a script" : "ballots"}`);
      const samples = next.tasks.map(async (task) => {
        const { role: own, round, n } = task;
        return { role: own, round, n, model: 0, answer: await answer(task) };
      });
      const entries = await Promise.all([...samples, ...next.observing.map(observe)]);
      election = entries.reduce(recordElectionEntry, election);
    }
  };
}
