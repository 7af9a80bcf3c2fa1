// Runs the tests under the recipe that the repository states. Nobody asked for the services and
// variables of a workflow, so they never stop tests that work without them.
import { statedRecipe } from "../../core/recipe/stated.ts";
import type { Recipe } from "../../core/recipe/recipe.ts";
import { listed } from "../../core/verify/verdict.ts";
import { isWorthRepeating, type Inspection, type Progress } from "./inspect-base.ts";
import {
  inspectWith,
  withNotes,
  type Bench,
  type Tried,
} from "../../features/setup-agent/engine/check.ts";

/** The findings hold the recipe that worked. */
export async function inspectStated(bench: Bench, progress: Progress = {}): Promise<Tried> {
  const stated = statedRecipe(bench.project.base.tree, bench.settings);
  const first = await inspectWith(stated, bench, progress);
  const failure = first.result;
  if (!("unserved" in failure) || bench.settings.recipe?.services) {
    return tryWithoutVariables(first, stated, bench, progress);
  }
  const { services: all = [], ...rest } = stated;
  const services = all.filter((one) => !failure.unserved?.includes(one));
  const recipe = { ...rest, ...(services.length > 0 && { services }) };
  // The settings decide whether a workflow's calls of a database client are taken.
  const settings = { ...bench.settings, recipe: { ...bench.settings.recipe, services } };
  const reduced = { ...bench, settings };
  const second = await inspectWith(recipe, reduced, progress);
  const tried = await tryWithoutVariables(second, recipe, reduced, progress);
  const both = { report: `${first.report}\n${tried.report}`, lacksServices: first.lacksServices };
  if (tried.result.kind === "found") {
    const warning = `${failure.because} Tests that need it verify nothing.`;
    return { ...tried, ...both, result: withNotes(tried.result, [warning]) };
  }
  const kind = failure.kind === "unavailable" ? failure.kind : tried.result.kind;
  const because = `${failure.because} Without it: ${tried.result.because}`;
  return { ...tried, ...both, result: { ...tried.result, kind, because } };
}

/** A variable may point to a server that is missing, or turn on tests that need a network. */
async function tryWithoutVariables(
  tried: Tried,
  { env, ...recipe }: Recipe,
  bench: Bench,
  progress: Progress,
): Promise<Tried> {
  const { result } = tried;
  if (!env || bench.settings.recipe?.env || !mayImprove(result, bench)) return tried;
  const plain = await inspectWith(recipe, bench, progress);
  if (!isBetter(plain.result, result)) return tried;
  const names = listed(Object.keys(env));
  const warning = `Tests do better without the workflow's variables, so these are unset: ${names}.`;
  return { ...plain, result: withNotes(plain.result, [warning]) };
}

function mayImprove(result: Inspection, { settings }: Bench): boolean {
  if (result.kind !== "found")
    return result.kind === "unusable" && !result.unserved && !result.isSlow;
  // The first limit is long, so it is spent twice only on a command that a person chose.
  if (result.findings.test.part) return settings.test !== null;
  return result.findings.counts.failed > 0 && isWorthRepeating(result.trial);
}

function isBetter(plain: Inspection, stated: Inspection): boolean {
  if (plain.kind !== "found") return false;
  const { test, counts } = plain.findings;
  // Tests that only the variables bring to light must not give way to none.
  if (test.isBuildOnly || counts.passed === 0) return false;
  if (stated.kind !== "found") return true;
  if (test.part ?? stated.findings.test.part) return !test.part;
  const before = stated.findings.counts;
  return counts.passed >= before.passed && counts.failed < before.failed;
}
