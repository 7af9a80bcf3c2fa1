// Runs contracts in the sandbox: on today's code for a brief, on each answer of a unit, and in a
// verification.
import type { Brief } from "../../core/brief/brief.ts";
import { harnessFor } from "../../core/comparison/harness.ts";
import { breachCause, wasProblemAsked } from "../../core/election/breaches.ts";
import type { Answer, Breach } from "../../core/election/election.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { followsPlan } from "../../core/run/early-solutions.ts";
import { isGated } from "../../core/run/state.ts";
import type { Tree } from "../../core/tree.ts";
import type { Workplace } from "../../engine/agents/agents.ts";
import type { UnitContext } from "../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../engine/agents/conversation.ts";
import { failTry } from "../../engine/agents/patching.ts";
import { OutsideError } from "../../engine/ports.ts";
import {
  requireRan,
  type EndedOutcome,
  type RunSandbox,
} from "../../engine/verification/sandbox.ts";
import { testVerdict } from "../../engine/verification/suite-run.ts";
import type { Judgement } from "../../engine/verification/verify-winner.ts";
import {
  assessContractToday,
  counterExampleText,
  isMistyped,
  statesRule,
  withContract,
} from "./model/brief.ts";
import type { Contract, ContractNotRun, ContractResult } from "./model/contract.ts";
import { contractJob, readContractResult, whyUnsupported } from "./model/job.ts";
import { resultText } from "./model/parse-and-write.ts";
import { breachOffer, breachText } from "./prompts.ts";
import { isContractByPerson } from "./run/edits.ts";
import { contractKey, contractsOf, hasContract, type ContractedRequirement } from "./run/record.ts";

/**
 * A contract has a job of its own, so it has the whole time limit and is not run twice on a tree.
 * Throws OutsideError where the sandbox cannot run the job.
 */
export async function checkContract(
  sandbox: Pick<RunSandbox, "command">,
  tree: Tree,
  contract: Contract,
): Promise<ContractResult> {
  const job = contractJob(tree, contract);
  if (!job.ok) return job.error;
  const resultOf = async (time: number) => {
    const outcome = requireRan(await sandbox.command(job.value, time));
    const isWhole = outcome.kind === "finished" && outcome.code === 0;
    return (isWhole ? readContractResult(outcome.output) : null) ?? missingResultOf(outcome);
  };
  const first = await resultOf(1);
  return isOutage(first) ? await resultOf(2) : first;
}

/** Whether a result says nothing about the contract or the code, and may differ later. */
const isOutage = (result: ContractResult): result is ContractNotRun & { cause: "registry" } =>
  result.kind === "not run" && result.cause === "registry";

/** Why a job has no result. */
function missingResultOf(outcome: EndedOutcome): ContractNotRun {
  const limits = { wall: "time (`limits.scriptSeconds`)", memory: "memory", output: "output" };
  const last = outcome.output.trim().slice(-400).toWellFormed().replace(/\s+/gu, " ");
  const because =
    outcome.kind === "limit"
      ? `The job exceeded its limit of ${limits[outcome.which]}.`
      : `The job ended with code ${outcome.code} and no result.${last && ` It printed: ${last}`}`;
  return { kind: "not run", cause: "stopped", because };
}

// Contracts in the tries of agents: a brief's on today's code, and a unit's on each answer.

/**
 * A contract binds every solver to one agent's reading, so it is only for plans that they follow
 * or that a person approves.
 * @param paths the files that the issue seems to be about, the likeliest first.
 */
export function offersContracts(
  issue: string,
  paths: readonly string[],
  place: Workplace,
): boolean {
  const mayBind = followsPlan(place.run) || isGated(place.run);
  if (place.sandbox === null || !mayBind || !statesRule(issue)) return false;
  const source = paths.find((path) => harnessFor(place.tree, [path]));
  return source !== undefined && whyUnsupported(source) === null;
}

/** The requirements without the contracts that cannot bind, and doubts for the brief's author. */
export async function tryBriefContracts(
  { requirements, units }: Extract<Brief, { readonly kind: "change" }>,
  { tree, sandbox }: Workplace,
) {
  const tried = await Promise.all(
    requirements.map(async (one) => {
      if (!hasContract(one)) return { requirement: one, doubts: [] };
      const result = sandbox && (await checkContract(sandbox, tree, one.contract));
      if (result) return assessContractToday(one, result, units, new Set(tree.keys()));
      const note = "A contract was left out: nothing can be run here.";
      return { requirement: withContract(one, null, note), doubts: [] };
    }),
  );
  return {
    requirements: tried.map(({ requirement }) => requirement),
    doubts: tried.flatMap(({ doubts }) => doubts),
  };
}

/**
 * Runs people's contracts on the unit's base, so that a typo in one costs no code from a model.
 * @returns the answer in place of that code; null if all can run, or a person has kept them.
 */
export async function refuseMistypedContracts(context: UnitContext): Promise<Answer | null> {
  const { run, index, tree, sandbox } = context;
  if (sandbox === null) return null;
  const written = contractsOf(run, index).filter(isContractByPerson);
  const { broken } = await checkAllContracts(sandbox, tree, written);
  for (const { of, result } of broken) {
    if (result.kind !== "not run" || wasProblemAsked(run.answeredQuestions, result.because))
      continue;
    if (!isMistyped(of.contract, result, run.plan.units, new Set(tree.keys()))) continue;
    const about = { requirement: of.id, contract: contractKey(of), problem: result.because };
    const breach = { ...about, ran: false, key: "", passedTests: false, edits: [] };
    return { ...spoilSample("check", breachCause(breach)), breaches: [breach] };
  }
  return null;
}

/** The contracts of one sample of code: `check` ends each try, `finish` records the refusals. */
export function contractTries(context: UnitContext) {
  const { run, index, tree, sandbox } = context;
  const found = { breaches: [] as readonly Breach[] };
  return {
    found,
    /** @param usual the try so far. No answer counts that a contract has not passed. */
    check: async (usual: CheckedAnswer): Promise<CheckedAnswer> => {
      const [{ answer, feedback }, contracts] = [usual, contractsOf(run, index)];
      if (answer.kind !== "code" || sandbox === null || contracts.length === 0) return usual;
      const patched = treeAfterEdits(tree, answer.edits);
      const { broken } = await checkAllContracts(sandbox, patched, contracts);
      const [first] = broken;
      if (!first) return usual;
      const { of, result } = first;
      const ran = result.kind !== "not run";
      const breach: Breach = {
        requirement: of.id,
        contract: contractKey(of),
        ran,
        problem: ran ? counterExampleText(result) : result.because,
        key: answer.key,
        passedTests: !feedback,
        edits: ran && !feedback ? answer.edits : [],
      };
      found.breaches = [...found.breaches.filter(({ key }) => key !== answer.key), breach];
      const out = { ...spoilSample("check", breachCause(breach)), draft: answer.diff };
      // No edit can install the missing library, so the author gets no feedback.
      if (!ran && result.cause === "library") return { answer: out };
      const problems = broken
        .slice(0, 3)
        .map((one) => breachText(one.of.id, one.of.contract, one.result));
      return failTry(
        out,
        [...(feedback ? [feedback.problem] : []), ...problems].join("\n\n"),
        breachOffer,
      );
    },
    finish: (answer: Answer): Answer =>
      found.breaches.length > 0 && (answer.kind === "code" || answer.kind === "spoiled")
        ? { ...answer, breaches: found.breaches }
        : answer,
  };
}

// Contracts in a verification: code passes only if each of them ran and held.

/** Counter-examples come first in `broken`. Throws OutsideError if sandbox or registry fail. */
export async function checkAllContracts(
  sandbox: RunSandbox,
  tree: Tree,
  all: readonly ContractedRequirement[],
) {
  const pairs = await Promise.all(
    all.map(async (of) => ({ of, result: await checkContract(sandbox, tree, of.contract) })),
  );
  const outage = pairs.map(({ result }) => result).find(isOutage);
  if (outage) {
    sandbox.forget();
    throw new OutsideError(outage.because, { outcome: "none" });
  }
  const broken = pairs.flatMap(({ of, result }) => (result.kind === "holds" ? [] : { of, result }));
  return {
    held: pairs.flatMap(({ of, result }) => (result.kind === "holds" ? { of, result } : [])),
    broken: broken.toSorted((a, b) => a.result.kind.localeCompare(b.result.kind)),
  };
}

/**
 * Starts the contracts on a tree, so that they run beside its tests.
 * @returns what gives the verdict of those tests, or a failure if they passed and a contract broke.
 */
export function startContracts(
  sandbox: RunSandbox,
  tree: Tree,
  all: readonly ContractedRequirement[],
): (judged: Judgement) => Promise<Judgement> {
  const checking = checkAllContracts(sandbox, tree, all);
  // An outage matters only once the tests have passed.
  const ended = checking.catch(() => null);
  return async (judged) => {
    await ended;
    if (judged.verdict !== "passed" || all.length === 0) return judged;
    const { held, broken } = await checking;
    const lines = broken.map(({ of, result }) => `the contract of ${of.id}: ${resultText(result)}`);
    if (lines.length > 0) return testVerdict("failed", lines.join("\n"), judged.tests);
    const results = held.map(({ of, result }) => ({ contract: contractKey(of), result }));
    return { ...judged, contracts: { held: results } };
  };
}
