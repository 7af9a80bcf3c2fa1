// A vote is the election of a run, on solutions that others wrote. Its record is kept in memory.
import { issueText } from "../../../core/brief/issue.ts";
import { harnessOrShellFor } from "../../../core/comparison/harness.ts";
import type { RuledFinding } from "../../../core/election/ballot-verdicts.ts";
import {
  candidatesOf,
  resultsIn,
  type Candidate,
} from "../../../core/election/classes-and-ties.ts";
import {
  emptyElection,
  recordElectionEntry,
  todayKey,
  type Answer,
  type Observation,
  type ObservationTask,
  type Task,
} from "../../../core/election/election.ts";
import { emptyExamination, examineSolutions, type Panels } from "../../../core/election/examine.ts";
import { questionOn } from "../../../core/election/question.ts";
import { assert } from "../../../core/kernel.ts";
import { capitalize } from "../../../core/report/numbers.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import type { Sandbox, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { observeSteadily } from "../../../engine/agents/probes.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { jobKey } from "../../../engine/verification/sandbox.ts";
import type { CheckContext, CheckedChange, CheckMeans } from "../../check/engine/context.ts";
import { firstTestsOf } from "../../check/engine/suites.ts";
import { countVote, markByRule } from "../model/count.ts";
import { undecided, type VoteResult } from "../model/result.ts";
import { findScratch } from "../model/scratch.ts";
import { chooseRows, leftOut, rankColumn, type Column } from "../model/standings.ts";
import { askForBallot, askForScript } from "./agents.ts";
import { admitCandidate, gatherEvidence, type Evidence } from "./evidence.ts";

/** A candidate's files on top of the base, or why it has none. */
export type Entrant =
  | { readonly name: string; readonly tree: Tree }
  | { readonly name: string; readonly because: string };

interface Poll extends Omit<CheckedChange, "head" | "description"> {
  readonly issue: Parameters<typeof issueText>[0];
  readonly entrants: readonly Entrant[];
}

type Admitted = Awaited<ReturnType<typeof admitCandidate>>;

/** Throws OutsideError where the model or the sandbox fails. */
export async function holdVote(poll: Poll, given: CheckMeans): Promise<VoteResult> {
  const means = { ...given, sandbox: sharingBaseJobs(given.sandbox) };
  const cleaned = poll.entrants.map((one) => withoutScratch(one, poll));
  const entrants = cleaned.map(({ entrant }) => entrant);
  const admitted = await admitAll({ ...poll, entrants }, means);
  const contenders = admitted.filter((one) => "solution" in one);
  const [first] = contenders;
  if (!first) {
    const candidates = admitted.flatMap((one) => ("because" in one ? leftOut(one) : []));
    return { ...undecided("Every candidate is left out."), candidates };
  }
  const { base, problem } = first.suites;
  const untested = base ? [] : [`The tests do not run on the base: ${problem}`];
  if (untested[0] && means.agent === null) return undecided(untested[0]);

  const evidence = await gatherEvidence(contenders, means);
  const examined = await examine(poll, evidence, first.context);
  if (examined.kind === "blocked") return undecided(`${capitalize(examined.cause)}.`);
  const candidates = candidatesOf(evidence.solutions, examined.ruled);
  const result = resultOf(admitted, candidates, examined, evidence, means.agent !== null);
  const doubts = contenders.flatMap(({ context }) => context.doubts);
  const scratch = cleaned.flatMap(({ note }) => note ?? []);
  return { ...result, notes: [...new Set([...untested, ...scratch, ...doubts])] };
}

/** Each candidate asks for the same tests on the base. */
function sharingBaseJobs(sandbox: Sandbox): Sandbox {
  const known = new Map<string, SandboxOutcome>();
  return {
    ...sandbox,
    async run(job) {
      if (!job.mayReuseOutcome) return await sandbox.run(job);
      const outcome = known.get(jobKey(job)) ?? (await sandbox.run(job));
      if (outcome.kind !== "unavailable") known.set(jobKey(job), outcome);
      return outcome;
    },
  };
}

function withoutScratch(entrant: Entrant, { project, issue }: Poll) {
  if (!("tree" in entrant)) return { entrant };
  const { name, tree } = entrant;
  const base = project.base.tree;
  const paths = findScratch(base, changesBetween(base, tree), issueText(issue));
  if (paths.length === 0) return { entrant };
  const deletions = paths.map((path) => ({ path, entry: null }));
  const note = `${name} adds files that nothing uses, which were left out: ${shortList(paths)}.`;
  return { entrant: { name, tree: withChanges(tree, deletions) }, note };
}

async function admitAll({ issue, entrants, ...terms }: Poll, means: CheckMeans) {
  const description = issueText(issue);
  const changes = entrants.map((one) =>
    "tree" in one ? { name: one.name, change: { ...terms, description, head: one.tree } } : one,
  );
  const first = changes.flatMap((one) => ("change" in one ? firstTestsOf(one.change) : []));
  const existing = [...new Set(first)].filter((path) => terms.project.base.tree.has(path));
  const admitted: Admitted[] = [];
  for (const one of changes) {
    if ("change" in one) means.onStep?.(`running the existing tests on ${one.name}`);
    admitted.push(
      "change" in one ? await admitCandidate(one.name, one.change, existing, means) : one,
    );
  }
  return admitted;
}

/** Does what the election waits for, until every finding has its ruling. */
async function examine({ issue }: Poll, evidence: Evidence, context: CheckContext) {
  const { agent, base, onStep } = context;
  const { versions, solutions } = evidence;
  const sources = versions.flatMap((one) => one.context.changes.source.map(({ path }) => path));
  // A scratch script of some author must not choose the language, or be the example of an import.
  const paths = sources.toSorted((a, b) => Number(base.tree.has(b)) - Number(base.tree.has(a)));
  const harness = harnessOrShellFor(base.tree, paths);
  const panels: Panels = {
    testAuthors: 0,
    withTests: solutions.some(({ suite }) => suite),
    scripts: agent && harness ? 1 : 0,
    ballots: context.settings.vote.ballots,
    observes: true,
    read: false,
    settlesByBallot: agent !== null,
    judgesByIssue: true,
    issue,
  };

  function answer(task: Task): Answer | Promise<Answer> {
    if (task.role === "script" && agent && harness) {
      return askForScript(task, harness, { context, agent, versions });
    }
    assert(task.role === "review", "a vote asks only for scripts and ballots");
    if (agent) return askForBallot(task, { context, agent, versions });
    return { kind: "review", marks: task.findings.map((one) => markByRule(one, evidence.known)) };
  }
  async function observe({ version, scripts: [script] }: ObservationTask): Promise<Observation> {
    const own = versions.find(({ solution }) => solution.key === version?.key);
    const side = own ? { ...own.context.head, tree: own.code } : base;
    const rows = script && harness ? await observeSteadily({ harness, script }, side, base) : [];
    const of = version?.key ?? todayKey;
    const cells = [...rows.map((row) => ({ script: 1, ...row })), ...evidence.cellsOf(of)];
    return { of, cells, suites: own ? evidence.runsOf(own) : [] };
  }

  for (let election = emptyElection; ;) {
    const next = examineSolutions(election, solutions, emptyExamination, panels);
    if (next.kind !== "open") return next;
    const role = agent && next.tasks[0]?.role;
    if (role) onStep?.(`asking the model for ${role === "script" ? "a script" : "ballots"}`);
    const samples = next.tasks.map(async (task) => {
      const { role: own, round, n } = task;
      return { role: own, round, n, model: 0, answer: await answer(task) };
    });
    const entries = await Promise.all([...samples, ...next.observing.map(observe)]);
    election = entries.reduce(recordElectionEntry, election);
  }
}

const columnOf = (one: Admitted, candidates: readonly Candidate[]): Column => {
  if (!("solution" in one)) return one;
  const candidate = candidates.find(({ patch }) => patch.key === one.solution.key);
  assert(candidate !== undefined, "every solution is a candidate");
  return { name: one.name, flags: one.solution.flags, candidate };
};

const unshown =
  "No test and no call shows that the best candidate changes anything. " +
  "A test that fails today would help, or a model.";

function resultOf(
  admitted: readonly Admitted[],
  candidates: readonly Candidate[],
  examined: { readonly ruled: readonly RuledFinding[]; readonly scripts: readonly string[] },
  evidence: Evidence,
  isJudged: boolean,
): VoteResult {
  const { ruled } = examined;
  const count = countVote(candidates, ruled, isJudged);
  const { best, tie } = count;
  const columns = admitted.map((one) => columnOf(one, candidates));
  const isShown = ({ findings, patch }: Candidate): boolean =>
    isJudged ||
    evidence.passesNewTests(patch.key) ||
    resultsIn(findings).some(({ result, today }) => result !== today);
  const because = !best
    ? "Every candidate is refused or left out."
    : tie
      ? "The best candidates differ, and nothing that was tried decides between them."
      : isShown(best)
        ? null
        : unshown;
  const own = columns.find((one) => "candidate" in one && one.candidate === best);
  const winner = because === null ? (own?.name ?? null) : null;
  const open = tie ?? (isJudged ? best?.findings.find((one) => one.verdict === "open") : undefined);
  const scripts = ["", ...examined.scripts];
  return {
    verdict: !best ? "refused" : winner === null ? "undecided" : "elected",
    winner,
    because,
    question: open ? questionOn(open, candidates, scripts).text : null,
    candidates: columns.map((one) => rankColumn(one, count, winner)),
    rows: chooseRows(ruled, open, columns, { ...evidence, scripts }),
    notes: [],
  };
}
