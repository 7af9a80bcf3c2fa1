// Contracts in the tries of agents: a brief's on today's code, and a unit's on each answer.
import { breachOffer, breachText } from "../prompts.ts";
import { spoiled } from "../../../core/prompts/reply.ts";
import type { Brief } from "../../../core/brief/brief.ts";
import { counterText, isMistyped, statesRule } from "../model/brief.ts";
import { triedToday, withContract } from "../model/brief.ts";
import { breachCause, wasAsked } from "../model/breaches.ts";
import type { Answer, Breach } from "../../../core/election/election.ts";
import { contractKey, contractsOf, hasContract } from "../run/binding.ts";
import { isByPerson } from "../run/edits.ts";
import { checkContracts } from "../engine.ts";
import { checkAll } from "./verification-contracts.ts";
import type { Workplace } from "../../../engine/agents/agents.ts";
import type { Checked, UnitContext } from "../../../engine/agents/assignment.ts";
import { failed } from "../../../engine/agents/patching.ts";
import { edited } from "../../../engine/agents/suites.ts";
import { whyUnsupported } from "../model/job.ts";
import { harnessFor } from "../../../core/comparison/harness.ts";

/** @param paths the files that the issue seems to be about, the likeliest first. */
export function offersContracts(
  issue: string,
  paths: readonly string[],
  place: Workplace,
): boolean {
  if (place.sandbox === null || !statesRule(issue)) return false;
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
      const [result] = sandbox ? await checkContracts(sandbox, tree, [one.contract]) : [];
      if (result) return triedToday(one, result, units, new Set(tree.keys()));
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
export async function refusedUnasked(context: UnitContext): Promise<Answer | null> {
  const { run, index, tree, sandbox } = context;
  if (sandbox === null) return null;
  const { broken } = await checkAll(sandbox, tree, contractsOf(run, index).filter(isByPerson));
  for (const { of, result } of broken) {
    if (result.kind !== "not run" || wasAsked(run.decisions, result.because)) continue;
    if (!isMistyped(of.contract, result, run.plan.units, new Set(tree.keys()))) continue;
    const about = { requirement: of.id, contract: contractKey(of), problem: result.because };
    const breach = { ...about, ran: false, key: "", passedTests: false, edits: [] };
    return { ...spoiled("check", breachCause(breach)), breaches: [breach] };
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
    check: async (usual: Checked): Promise<Checked> => {
      const [{ answer, feedback }, contracts] = [usual, contractsOf(run, index)];
      if (answer.kind !== "code" || sandbox === null || contracts.length === 0) return usual;
      const { broken } = await checkAll(sandbox, edited(tree, answer.edits), contracts);
      const [first] = broken;
      if (!first) return usual;
      const { of, result } = first;
      const ran = result.kind !== "not run";
      const breach: Breach = {
        requirement: of.id,
        contract: contractKey(of),
        ran,
        problem: ran ? counterText(result) : result.because,
        key: answer.key,
        passedTests: !feedback,
        edits: ran && !feedback ? answer.edits : [],
      };
      found.breaches = [...found.breaches.filter(({ key }) => key !== answer.key), breach];
      const out = { ...spoiled("check", breachCause(breach)), draft: answer.diff };
      // No edit would bring the library.
      if (!ran && result.cause === "library") return { answer: out };
      const problems = broken
        .slice(0, 3)
        .map((one) => breachText(one.of.id, one.of.contract, one.result));
      return failed(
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
