// Runs package managers with a network, so that lockfiles follow the manifests of a change.
import { installSettings } from "../../core/config/settings.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import { extendEdits } from "../../core/prompts/draft.ts";
import { editsBetween } from "../../core/patch/between.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { isBuildFile, isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { parsePath, withChanges, type Path, type Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { tailOf } from "../../core/verify/test-baseline.ts";
import { causeIn } from "../../core/verify/usable-test-command.ts";
import type { Workplace } from "../../engine/agents/agents.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { requireRan, type RunSandbox } from "../../engine/verification/sandbox.ts";
import {
  inSections,
  readSections,
  readText,
  shellWord,
  subtree,
} from "../../languages/manifests.ts";
import { supportedLanguages } from "../../languages/table.ts";
import { unapprovedDependencies } from "./run.ts";
import {
  isBlank,
  isManagedLockfile,
  lockAt,
  resetLockfile,
  treeToLock,
  withFileText,
} from "./model.ts";

export type Online = (
  job: Parameters<NonNullable<RunSandbox["online"]>>[0],
) => Promise<SandboxOutcome>;

interface ManagerJob {
  readonly commands: readonly string[];
  readonly registries: readonly string[];
  /** Whatever else the commands write is dropped. */
  readonly files: readonly string[];
}

/**
 * All commands run in one job, so that each sees what those before it wrote. Throws OutsideError
 * where a retry may help.
 * @returns the texts of the files that exist afterwards, or the output of the command that failed.
 */
export async function runManager(
  online: Online,
  tree: Tree,
  { commands, registries, files }: ManagerJob,
): Promise<Result<ReadonlyMap<Path, string>, { readonly at: number; readonly output: string }>> {
  const paths = [...new Set(files)].flatMap((name) => parsePath(name) ?? []);
  const foreign = paths.find((path) => tree.get(path)?.encoding);
  if (foreign) return no({ at: 0, output: `${foreign} is not in UTF-8` });
  const reads = paths.map((path) => `test ! -e ${shellWord(path)} || cat ${shellWord(path)}`);
  const ended = await online({ tree, registries, command: inSections([...commands, ...reads]) });
  if (ended.kind === "unavailable" && ended.lasting) return no({ at: 0, output: ended.because });
  const outcome = requireRan(ended);
  const sections = readSections(outcome.output, commands.length + reads.length);
  if (sections === null) {
    const cause = outcome.kind === "limit" ? `${outcome.which} limit` : causeIn(outcome.output);
    return no({ at: 0, output: `the package manager did not finish: ${cause}` });
  }
  const at = sections.findIndex(({ code }) => code !== 0);
  if (at >= 0) return no({ at, output: sections[at]?.output ?? "" });
  const texts = paths.map(
    (path, i) => [path, sections[commands.length + i]?.output ?? ""] as const,
  );
  return ok(new Map(texts.filter(([path, text]) => text !== "" || tree.has(path))));
}

/** The tree with the files that a package manager wrote. */
export const withWritten = (base: Tree, tree: Tree, texts: ReadonlyMap<Path, string>): Tree =>
  [...texts].reduce((all, [path, text]) => {
    const finished = lockAt(tree, path)?.finish?.(text, readText(base, path) ?? "");
    return withFileText(all, path, finished ?? text);
  }, tree);

/** Requirements files can constrain each other in a circle. */
const jobsMax = 40;

/**
 * Brings each file up to date whose manifests declare something else than in `base`.
 * @param settled the files that a package manager has written since.
 */
export async function updateLockfiles(
  online: Online,
  base: Tree,
  start: Tree,
  settled: readonly string[] = [],
): Promise<Result<Tree, string>> {
  const basisIn = (one: Tree, path: Path) => JSON.stringify([lockAt(one, path)?.basis]);
  const paths = [...start.keys()].filter((path) => !settled.includes(path) && lockAt(start, path));
  const tried = new Map(paths.map((path) => [path, base.has(path) && basisIn(base, path)]));
  const failures = new Map<Path, string>();
  let tree = start;
  // One file may be compiled from another, so it gets a new try after that one has changed.
  for (let jobs = 0; jobs < jobsMax; jobs += 1) {
    const now = tree;
    const path = paths.find((one) => basisIn(now, one) !== tried.get(one));
    const lock = path && lockAt(tree, path);
    if (!path || !lock) break;
    const { command, registries, lockfiles = [], sources } = lock;
    const seen = treeToLock(base, changesBetween(base, tree), sources);
    // Some managers cannot read an empty lockfile.
    const clear = isBlank(tree, path) ? `rm ${shellWord(path)}; ` : "";
    const job = { commands: [clear + command], registries, files: [path, ...lockfiles] };
    const written = await runManager(online, seen, job);
    if (written.ok) [tree] = [withWritten(base, tree, written.value), failures.delete(path)];
    else failures.set(path, written.error.output);
    tried.set(path, basisIn(tree, path));
  }
  const [[path, output] = []] = failures;
  return path
    ? no(`the package manager cannot update ${path}:\n${tailOf(output ?? "")}`)
    : ok(tree);
}

/** Undefined where nothing is installed. Lockfiles are then protected files like any other. */
function onlineOf({ run, sandbox, tree: base }: Workplace): Online | undefined {
  const online = sandbox?.online?.bind(sandbox);
  if (!online || !installSettings(run.started.config).enabled) return undefined;
  function toolchainsIn(tree: Tree): string {
    const project = subtree(tree, run.started.project?.path ?? "");
    return JSON.stringify(supportedLanguages.map(({ tooling }) => tooling?.toolchains?.(project)));
  }
  // Manifests without their lockfile cannot be installed, so they only decide the toolchains.
  return (job) => online(job, toolchainsIn(job.tree) === toolchainsIn(base) ? base : job.tree);
}

/** Whether the package manager writes this file, so that an author's text of it is not used. */
const isManaged = (place: Workplace, after: Tree, path: Path): boolean =>
  isManagedLockfile(place.tree, after, path) && onlineOf(place) !== undefined;

/** Probes install a draft's lockfiles, so no name that an author writes may get into one. */
export const refuseLockfileEdit = (place: Workplace, after: Tree | undefined, path: Path) =>
  after && isManaged(place, after, path) && !isBlank(after, path)
    ? `${path} is written by the package manager when you answer, so edit only the manifests. ` +
      "To get a lockfile that does not exist yet, create it empty."
    : null;

/** An answer that also spells out a lockfile is not sent back for that. */
export function withoutLockfileTexts(place: Workplace, draft: Tree, edits: readonly Edit[]) {
  if (!edits.some(({ path }) => isProtectedPath(path))) return edits;
  // An agent's edits may not apply, which the draft then tells it.
  const after = treeAfterEdits(draft, extendEdits(draft, [], edits, () => null).edits);
  const { own = [], managed = [] } = Object.groupBy(edits, ({ path }) =>
    isManaged(place, after, path) ? "managed" : "own",
  );
  const created = managed.flatMap(({ path }) =>
    draft.has(path) ? [] : resetLockfile(draft, after, path),
  );
  const kept = [...own, ...editsBetween(draft, withChanges(draft, created))];
  return kept.length > 0 ? kept : edits;
}

interface LockedEdits {
  readonly edits: readonly Edit[];
  /** The lockfiles that have changed. */
  readonly locked: readonly Path[];
}

/**
 * The edits with what the package manager makes of them, in place of all earlier edits of
 * lockfiles.
 * @param beside the answer's other half, whose imports count too.
 * @returns the problem if the manager fails, or if the edits have a package that needs a person.
 */
export async function lockEdits(
  place: Workplace,
  edits: readonly Edit[],
  beside: readonly Edit[] = [],
): Promise<Result<LockedEdits, string>> {
  if (!edits.some(({ path }) => isProtectedPath(path))) return ok({ edits, locked: [] });
  const [{ run, tree: base }, online] = [place, onlineOf(place)];
  const refuseNew = (tree: Tree) => {
    const names = unapprovedDependencies(run, [base], tree)
      .filter(({ path }) => !isBuildFile(path))
      .map(({ name, role }) => (role ? `${name} (${role})` : name));
    const listed = shortList([...new Set(names)]);
    const advice = "Do without, or answer only `needs package: name, why`.";
    return names.length > 0
      ? no(`no maintainer has named or approved ${listed}.\n${advice}`)
      : null;
  };
  const start = treeAfterEdits(base, beside);
  const written = treeAfterEdits(start, edits);
  const refusal = refuseNew(written);
  if (refusal || !online) return refusal ?? ok({ edits, locked: [] });
  const lockfilesIn = (tree: Tree) =>
    changesBetween(start, tree).flatMap(({ path }) =>
      isManagedLockfile(base, tree, path) ? path : [],
    );
  const resets = lockfilesIn(written).map((path) => resetLockfile(base, written, path));
  const updated = await updateLockfiles(online, base, withChanges(written, resets));
  if (!updated.ok) return updated;
  const own = edits.filter(({ path }) => !isManagedLockfile(base, written, path));
  const kept = applyEdits(start, own).ok ? own : [];
  const all = [...kept, ...editsBetween(treeAfterEdits(start, kept), updated.value)];
  // A file with hashes must also list what its packages need.
  return refuseNew(updated.value) ?? ok({ edits: all, locked: lockfilesIn(updated.value) });
}
