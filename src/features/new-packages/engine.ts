// Prepares a unit's files: those of its starter, and the manifests with its approved packages.
import { no, ok, type Result } from "../../core/kernel.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { homeOf } from "../../core/verify/dependencies.ts";
import type { Sandbox, SandboxProject } from "../../core/verify/sandbox-port.ts";
import { causeIn } from "../../core/verify/usable-test-command.ts";
import type { Performer } from "../../engine/actions/context.ts";
import { OutsideError, type Repository } from "../../engine/ports.ts";
import { digestAt } from "../../engine/tree/digest.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { withFiles } from "../../engine/tree/trees.ts";
import { projectOf, runJob } from "../../engine/verification/run-sandbox.ts";
import { noSandboxError } from "../../engine/verification/sandbox.ts";
import { formatPackage, type Package } from "../../languages/packages.ts";
import { packagingOf } from "../../languages/table.ts";
import {
  runManager,
  updateLockfiles,
  withWritten,
  type Online,
} from "../dependency-changes/engine.ts";
import { withFileText } from "../dependency-changes/model.ts";
import { setUpStarter, tryStarter } from "../new-project/engine.ts";
import { packagesFor, starterOf } from "../new-project/model.ts";
import { additionOf, advisoryQuery, type AdvisoryCheck, type PreparedFile } from "./model.ts";

const limitMs = 600_000;

export const prepareFiles: Performer<"prepareFiles"> = async (
  action,
  { run, trees, ports, sandbox, github, signal, now },
) => {
  if (ports.sandbox === null) throw noSandboxError();
  const tree = await trees.at(run, action.onto);
  const place = { sandbox: ports.sandbox, project: await projectOf(run, trees, tree), signal };
  const { starter, packages: planned = [] } = run.plan.units[action.unit] ?? {};
  const event = () =>
    ({ ...action, kind: "filesPrepared", at: now(), files: [], because: null }) as const;
  const setUp =
    starter && (await setUpStarter(starter, tree, run.started.config, { ...place, at: now() }));
  if (setUp?.ok === false) return [{ ...event(), because: setUp.error }];
  const { tree: start, project } = setUp?.value ?? { ...place, tree };
  const packages = starter && setUp ? packagesFor(starter, planned, setUp.value.version) : planned;
  const made = await addPackages(start, packages, { ...place, project });
  if (!made.ok) return [{ ...event(), because: made.error }];
  const advisories = await checkAdvisories(github, packages, start, made.value);
  if (!starter) return [{ ...event(), files: made.value, advisories }];
  const after = withChanges(start, made.value);
  const ready = { ...project, base: { ...project.base, tree: after }, manifests: after };
  const tried = await tryStarter(starterOf(starter), ready, run.started.config, sandbox.trials);
  if (tried.ok)
    return [{ ...event(), files: filesBetween(tree, after), findings: tried.value, advisories }];
  sandbox.forget();
  return [{ ...event(), because: tried.error }];
};

const filesBetween = (before: Tree, after: Tree): readonly PreparedFile[] =>
  changesBetween(before, after).flatMap(({ path, entry }) =>
    typeof entry?.content === "string"
      ? { path, entry: { ...entry, content: entry.content }, replaces: digestAt(before, path) }
      : [],
  );

interface InstallContext {
  readonly sandbox: Sandbox;
  readonly project: SandboxProject;
  readonly signal: AbortSignal;
}

/**
 * The manifests and lockfiles with the packages, once they install; otherwise why they do not.
 * Throws OutsideError where a retry may help.
 */
async function addPackages(
  before: Tree,
  packages: readonly Package[],
  place: InstallContext,
): Promise<Result<readonly PreparedFile[], string>> {
  const { sandbox, project, signal } = place;
  const after = await withPackages(before, packages, place);
  if (!after.ok) return after;
  const files = filesBetween(before, after.value);
  const manifests = withFiles(project.manifests, files);
  const installed = await sandbox.prepare?.({ ...project, manifests }, signal);
  signal.throwIfAborted();
  if (!installed || installed.ok) return ok(files);
  const { because, lasting } = installed.error;
  if (!lasting) throw new OutsideError(because, { outcome: "none" });
  const names = packages.map(({ name }) => name).join(", ") || "the project";
  return no(`${names} cannot be installed: ${because}`);
}

/** The packages join their manifests, and then the lockfiles follow. */
export async function withPackages(
  before: Tree,
  packages: readonly Package[],
  { sandbox, project, signal }: InstallContext,
): Promise<Result<Tree, string>> {
  const online: Online = (job) => runJob(sandbox, { ...job, project, limitMs, signal });
  let tree = before;
  const additions = [];
  for (const one of packages) {
    const addition = additionOf(tree, one, homeOf(project, one.manifest));
    if (!addition.ok) return no(`${one.name} cannot be added: ${addition.error}`);
    const { text, command, lockfiles = [] } = addition.value;
    if (text !== undefined) tree = withFileText(tree, one.manifest, text);
    if (command) additions.push({ ...one, command, lockfiles });
  }
  if (additions.length === 0) return updateLockfiles(online, before, tree);
  const files = additions.flatMap(({ manifest, lockfiles }) => [manifest, ...lockfiles]);
  const written = await runManager(online, tree, {
    commands: additions.map(({ command }) => command),
    registries: additions.flatMap(({ manifest }) => packagingOf(manifest)?.registries ?? []),
    files,
  });
  if (written.ok)
    return updateLockfiles(online, before, withWritten(before, tree, written.value), files);
  const { at, output } = written.error;
  const name = additions[at]?.name ?? "a package";
  // The first error is often just a code.
  const about = output.split("\n").filter((line) => line.includes(name));
  const causes = new Set([causeIn(output), causeIn(about.join("\n")) || []].flat());
  return no(`${name} cannot be added: ${[...causes].join(" · ")}`);
}

const foundMax = 10;

/**
 * Looks up advisories for the versions that new packages resolved to. A failed look-up never holds
 * the unit up.
 * @param files what adding the packages made of `before`.
 */
export async function checkAdvisories(
  { advisories }: Pick<Repository, "advisories">,
  packages: readonly Package[],
  before: Tree,
  files: readonly PreparedFile[],
): Promise<readonly AdvisoryCheck[]> {
  const check = async (one: Package): Promise<AdvisoryCheck> => {
    const query = advisoryQuery(one, before, files);
    const about = { package: formatPackage(one), versions: query?.versions ?? [], found: [] };
    if (!advisories) return { ...about, unchecked: "a local run does not ask GitHub" };
    if (query === null) return { ...about, unchecked: "its version is not fixed" };
    try {
      return { ...about, found: (await advisories(query)).slice(0, foundMax) };
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      return { ...about, unchecked: "GitHub's advisory database could not be read" };
    }
  };
  const checks = [];
  for (const one of packages) checks.push(await check(one));
  return checks;
}
