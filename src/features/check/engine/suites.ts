// Finds how each side of a change installs and runs its tests. Commands are tried on the test files
// that are nearest to the change, so that a long suite need not run for this.
import { statedRecipe } from "../../../core/recipe/workflows.ts";
import type { Path } from "../../../core/tree.ts";
import { charsIn, samplePart, suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { namesOtherSources, submodulePathsIn } from "../../../core/verify/git-sources.ts";
import type { Sandbox, SandboxJob, SandboxProject } from "../../../core/verify/sandbox-port.ts";
import { testCandidates, type TestCommand } from "../../../core/verify/test-command-order.ts";
import { shortCommandText, type Trial } from "../../../core/verify/usable-test-command.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { findTests, isUsable, type SetupMeans } from "../../../engine/verification/find-tests.ts";
import type { Inspection } from "../../../engine/verification/try-test-commands.ts";
import {
  nearTestsOf,
  sortChanges,
  type CheckContext,
  type CheckedChange,
  type CheckMeans,
  type Suites,
} from "./context.ts";

/** Throws OutsideError where the model or the sandbox fails. */
export async function findBaseTests(change: CheckedChange, means: CheckMeans) {
  const { sideJobs } = means;
  const sandbox = sideJobs?.sandbox ?? means.sandbox;
  const base = await searchTests("base", change.project, change, { ...means, sandbox });
  sideJobs?.finish(base.kind === "found" ? base.job : null);
  return base;
}

/** Throws OutsideError where the model or the sandbox fails. */
export async function findSuites(
  change: CheckedChange,
  means: CheckMeans,
  known?: Inspection,
): Promise<Suites> {
  const { project, head, trustsManifests } = change;
  const { setup } = means;
  const base = known ?? (await findBaseTests(change, means));

  // A stranger's change never chooses the recipe, or the places that packages come from.
  const mayChoose = trustsManifests && !namesOtherSources(project, head);
  const searchHead = () => {
    const own = { ...project, base: { ...project.base, tree: head }, manifests: head };
    return searchTests("change", own, change, {
      ...means,
      ...(setup && { setup: readOnly(setup) }),
    });
  };
  if (base.kind !== "found") {
    const mayBeRepaired = base.kind === "empty" || (base.kind === "unusable" && !base.isSlow);
    const own = mayChoose && mayBeRepaired ? await searchHead() : null;
    return { base: null, head: own?.kind === "found" ? own : null, problem: base.because };
  }
  const hasCommand = keepsCommand(base.findings.test, change);
  if (!mayChoose || (hasCommand && keepsRecipe(change))) return { base, head: base, problem: null };
  const own = await searchHead();
  if (own.kind === "found") return { base, head: own, problem: null };
  // A change that breaks every test leaves no command that works, and the old one shows that.
  return hasCommand
    ? { base, head: base, problem: null }
    : { base, head: null, problem: own.because };
}

/** Whether the search would come to the same command with the change. */
function keepsCommand(chosen: TestCommand, { project, head, settings }: CheckedChange): boolean {
  const keyOf = ({ command, build }: TestCommand) => JSON.stringify([command, build?.command]);
  const before = testCandidates(project.base.tree, settings).map(keyOf);
  const after = testCandidates(head, settings).map(keyOf);
  const tried = Math.max(1, before.indexOf(keyOf(chosen)) + 1);
  return before.slice(0, tried).join() === after.slice(0, tried).join();
}

const keepsRecipe = ({ project, head, settings }: CheckedChange): boolean =>
  JSON.stringify(statedRecipe(project.base.tree, settings)) ===
  JSON.stringify(statedRecipe(head, settings));

/** Uses the recipes that are known, but neither pays for one nor records one. */
const readOnly = ({ known }: SetupMeans): SetupMeans => ({
  known: { read: () => known.read(), keep: () => {} },
});

const [editedMax, nearestMax, nearestCharsMax] = [10, 3, 40_000];

/** The test files that run first, whatever time they take, by their paths on both sides. */
export function firstTestsOf(change: CheckedChange): readonly Path[] {
  const { project, head } = change;
  const { tests, moves } = sortChanges(change);
  const changed = new Set(tests.map(({ path }) => path));
  const near = nearTestsOf(change);
  const edited = near.filter((path) => changed.has(path)).slice(0, editedMax);
  const others = near.filter((path) => !changed.has(path)).slice(0, nearestMax);
  const nearest = others.filter(
    (_, i) => i === 0 || charsIn(head, others.slice(0, i + 1)) <= nearestCharsMax,
  );
  const moved = new Set(moves.values());
  const deleted = suiteFilesIn(project.base.tree, project.folder)
    .filter((path) => !head.has(path) && !moved.has(path))
    .slice(0, editedMax);
  return [...edited, ...edited.flatMap((path) => moves.get(path) ?? []), ...nearest, ...deleted];
}

const partsMsMax = 240_000;

/**
 * Tries the nearest test files, then those with a sample of the others, and at last the whole
 * suite. Some commands need all their files, and a setup agent's recipe must hold for all of them.
 */
async function searchTests(
  side: "base" | "change",
  project: SandboxProject,
  change: CheckedChange,
  { sandbox: given, setup, onWork }: CheckMeans,
): Promise<Inspection> {
  const settings = {
    ...change.settings,
    format: false,
    lint: false,
    wantsOnlyTests: true,
  } as const;
  const { tree } = project.base;
  const all = suiteFilesIn(tree, project.folder);
  let [isInstalled, spentMs] = [false, 0];
  const once = preparingOnce(given);
  async function search(testFiles: readonly Path[] | undefined, means: SetupMeans | undefined) {
    const sandbox = {
      ...once,
      run: (job: SandboxJob) => given.run({ ...job, mayReuseOutcome: true }),
      probe: (job: SandboxJob) => given.run(job),
    };
    const progress = {
      prepared: () => void (isInstalled = true),
      tried: ({ outcome }: Trial) => void (spentMs += outcome.ms),
      trying: (test: TestCommand) =>
        onWork?.(testingText(side, test, testFiles?.length ?? all.length, all.length)),
    };
    onWork?.(`installing the packages of the ${side}`);
    const found = await findTests(
      { project, settings: { ...settings, testFiles }, sandbox, writtenBy: change.writtenBy },
      progress,
      means,
    );
    if (found.kind === "unavailable") throw new OutsideError(found.because, { outcome: "none" });
    return found.kind === "unusable" && spentMs > partsMsMax
      ? { ...found, isSlow: true as const }
      : found;
  }

  const first = (change.firstTests ?? firstTestsOf(change)).filter((path) => all.includes(path));
  const sample = samplePart(tree, { command: "", folder: project.folder }).files;
  const wider = [...new Set([...first, ...sample])];
  const parts = change.runsAllTests ? [] : [first, ...(wider.length > first.length ? [wider] : [])];
  for (const files of parts.filter(({ length }) => length > 0 && length < all.length)) {
    const found = await search(files, setup && readOnly(setup));
    const needsAgent = found.shortfall !== undefined && setup?.agent !== undefined;
    if (isUsable(found) && !needsAgent) return found;
    // More test files do not help where the install fails, and cost too much where a few are slow.
    const isHopeless = !isInstalled || spentMs > partsMsMax;
    if (isHopeless && found.kind !== "found" && !needsAgent) return found;
    if (!isInstalled) break;
  }
  return search(undefined, setup);
}

/** Each `prepare` repeats an install that lacks a download, which a wider search does not cure. */
function preparingOnce(sandbox: Sandbox): Sandbox {
  const prepare = sandbox.prepare?.bind(sandbox);
  if (!prepare) return sandbox;
  const known = new Map<string, ReturnType<typeof prepare>>();
  return {
    ...sandbox,
    prepare(project, signal) {
      const key = JSON.stringify([project.recipe, project.install]);
      const prepared = known.get(key) ?? prepare(project, signal);
      known.set(key, prepared);
      return prepared;
    },
  };
}

export function testingText(side: string, test: TestCommand, files: number, all: number): string {
  const which = files < all ? `${files} of ${all} test files` : "all tests";
  return `running ${which} on the ${side}: ${shortCommandText(test)}`;
}

/** @returns why the change may lack a package or a submodule that it names. */
export async function installChange(context: CheckContext): Promise<string | null> {
  const { head, changes, suites, sandbox, trustsManifests, onWork } = context;
  const submodules = submodulePathsIn(head.tree).filter((path) =>
    changes.all.some((one) => one.path === path),
  );
  if (changes.manifests.length + submodules.length === 0) return null;
  if (!trustsManifests) {
    return "The change edits a manifest or a submodule, but ran with the base's packages.";
  }
  onWork?.("installing the packages of the change");
  const prepared = await sandbox.prepare?.(head.terms.project);
  if (prepared?.ok === false) return prepared.error.because;
  // A submodule that cannot be downloaded stays empty, of which the sandbox only warns.
  const isMissing = submodules.some((path) => !head.tree.get(path)?.submodule);
  const known = suites.base?.findings.warnings ?? [];
  const warnings = prepared?.value.warnings.filter((one) => !known.includes(one)) ?? [];
  return isMissing && warnings.length > 0 ? warnings.join(" ") : null;
}
