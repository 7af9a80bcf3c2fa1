// A probe alone should cost little more than its calls. So it first runs without an install, a
// build or a search for tests, and gets those only if it shows that it needs them.
import { isShellScript } from "../../../core/comparison/harness.ts";
import { digest } from "../../../core/kernel.ts";
import { statedRecipe } from "../../../core/recipe/workflows.ts";
import { textAt } from "../../../core/tree.ts";
import { testCandidates } from "../../../core/verify/test-command-order.ts";
import { withoutInstall } from "../../../engine/verification/sandbox.ts";
import { supportAt } from "../../../languages/table.ts";
import {
  openCheckContext,
  sortChanges,
  type CheckContext,
  type CheckedChange,
  type CheckMeans,
  type Suites,
} from "./context.ts";
import { observeGivenProbe, type ObservedProbe } from "./given-probe.ts";
import { failsNow } from "./regressions-and-causes.ts";
import { findSuites } from "./suites.ts";

const noSuites: Suites = { base: null, head: null, problem: null };
const lack = /cannot find|could not resolve|module named|ImportError|NotFoundError|ENOENT/iu;
const bareNote = "The probe lacked no package, so none was installed, not even an optional one.";

/** The same for changes that install and test alike. */
function keyOf(change: CheckedChange): string {
  const { project, settings, head } = change;
  const manifests = sortChanges(change).manifests.map((path) => textAt(head, path));
  const stated = [testCandidates(head, settings), statedRecipe(head, settings)];
  return digest(JSON.stringify([project.base.head, project.folder, settings, manifests, stated]));
}

/** As `findSuites`, but a process that stays searches only once for its probes. */
export async function findSuitesOnce(change: CheckedChange, means: CheckMeans): Promise<Suites> {
  const suites = means.knownSuites?.get(keyOf(change)) ?? (await findSuites(change, means));
  means.knownSuites?.clear();
  if (suites.base && suites.head) means.knownSuites?.set(keyOf(change), suites);
  return suites;
}

/** @returns null if the plain way has to decide, or is ready anyway. */
export async function probeWithoutSetup(
  change: CheckedChange,
  means: CheckMeans,
): Promise<{ context: CheckContext; given: ObservedProbe } | null> {
  const { givenProbe, project, settings } = change;
  const { manifests, source, tests } = sortChanges(change);
  // A compiler needs the packages in any case.
  const isInterpreted = source.every(({ path }) => supportAt(path)?.variation);
  if (!givenProbe || !source[0] || manifests[0] || settings.setup) return null;
  if (isShellScript(givenProbe.script) || means.knownSuites?.has(keyOf(change))) return null;
  const context = openCheckContext(
    { ...change, project: isInterpreted ? withoutInstall(project) : project },
    means,
    noSuites,
  );
  const given = await observeGivenProbe(givenProbe, context);
  const lacks = [given.before, given.after].map(
    ({ ended, noise, rows }) =>
      !ended || lack.test([noise, ...rows.map(({ result }) => result)].join()),
  );
  // The change's tests show which new failures it intends.
  const needsTests = tests.length > 0 && given.seen.some(failsNow);
  // If no changed line ran, the probe may have loaded an old build.
  if (given.failure || lacks.includes(true) || needsTests || !context.coverage.sum()?.ran)
    return null;
  if (context.doubts.length > 0) return null;
  if (isInterpreted) context.notes.push(bareNote);
  return { context, given };
}
