// Runs what may reach package registries, within limits of time and disk: an install in a sandbox
// of its own, or an online job.
import { statfs } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { withSubmodules } from "../../../core/checkout/files.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Tree } from "../../../core/tree.ts";
import type {
  PrepareFailure,
  SandboxJob,
  SandboxOutcome,
} from "../../../core/verify/sandbox-port.ts";
import type { Install } from "../../../languages/tooling.ts";
import { insideHome, insideTree } from "../bubblewrap.ts";
import { bytesIn, makeWritable, removePaths } from "../folders.ts";
import { combineProvisions, type Provision, type Workbench, type Workshop } from "../provision.ts";
import { layerIn, type Downloads } from "./cache.ts";
import {
  describeFailedBuilds,
  describeLeftOut,
  describeProblems,
  describeScripts,
  describeWantedAddresses,
  failureOf,
  hasOutage,
  installFailure,
  tooLargeFailure,
} from "./explain-failure.ts";
import { mebibyte, type Route } from "./registries.ts";

export interface InstallTask {
  readonly install: Install;
  readonly tree: Tree;
  readonly toolchains: Provision;
  readonly routes: readonly Route[];
  /** The recipe's variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** Names the repository. Installs with the same owner share their downloads. */
  readonly owner?: readonly string[];
}

interface Attempt {
  readonly draft: string;
  readonly signal: AbortSignal;
  readonly downloads: Downloads | undefined;
}

interface InstallResult {
  readonly warnings: readonly string[];
  /** False if a download failed and the package manager carried on without it. */
  readonly isComplete: boolean;
  /** A build failed or a download was refused, which the operator may be able to change. */
  readonly hasGaps: boolean;
}

const mismatch = /integrity|checksum|hash mismatch|do not match the hashes/iu;
const diskCheckMs = 3000;
/** The journal may be on the same disk. */
const freeBytesMin = 200 * mebibyte;

/** What jobs need to use an install, apart from its files. */
export const environmentOf = ({ programs, env }: Install) => ({
  path: programs.map((one) =>
    one.startsWith("~/") ? insideHome + one.slice(1) : `${insideTree}/${one}`,
  ),
  env,
});

/** A workflow's own proxy or certificates would keep the package manager from Quorum's proxy. */
export const withoutProxySettings = (env: Readonly<Record<string, string>> = {}) =>
  Object.fromEntries(
    Object.entries(env).filter(
      ([name]) => !/(?<!use_env_)proxy$|_(?:ca|cafile|cert|cert_dir)$/iu.test(name),
    ),
  );

/** On success, the draft's layer holds what the install added, and none of the tree's own files. */
export async function runInstall(
  workshop: Workbench,
  { install, tree, toolchains, routes, env: stated }: InstallTask,
  { draft, signal, downloads }: Attempt,
): Promise<Result<InstallResult, PrepareFailure>> {
  // Loaded on demand: most starts install nothing.
  const { withRegistries } = await import("./registry-proxy.ts");
  const [{ settings }, layer] = [workshop, layerIn(draft)];
  const stop = new AbortController();
  const job = { tree, limitMs: settings.limitMs, signal: AbortSignal.any([signal, stop.signal]) };
  const { path, env } = environmentOf(install);
  const own = { path, env: withoutProxySettings(stated) };
  const run = (command: string, more: Partial<Provision>) =>
    workshop.run({ ...job, command }, combineProvisions(toolchains, own, more), layer);

  /** A proxy without routes relays nothing, and tells which addresses the scripts wanted. */
  async function build(): Promise<Result<readonly string[], PrepareFailure>> {
    if (install.build === undefined) return ok([]);
    const offline = { routes: [], outbound: settings.outbound };
    // A script that hangs is ended and named before the limit would end the whole install.
    const seconds = String(Math.ceil((settings.limitMs / 1000) * 0.8));
    const variables = { ...env, QUORUM_BUILD_SECONDS: seconds };
    const { outcome, problems } = await withRegistries(
      workshop,
      offline,
      install.build,
      (command, access) => run(command, combineProvisions({ env: variables }, access)),
    );
    const wishes = describeWantedAddresses(outcome, problems, routes);
    const causes = ["The build after the download failed.", ...wishes];
    const failure = failureOf(install, outcome, settings, causes);
    return failure === null ? ok([...describeFailedBuilds(outcome), ...wishes]) : no(failure);
  }

  async function steps(): Promise<Result<InstallResult, PrepareFailure>> {
    const network = { routes, outbound: settings.outbound, downloads };
    const { outcome, problems } = await withRegistries(workshop, network, install.command, run);
    const causes = describeProblems(install, problems, settings);
    const failure = failureOf(install, outcome, settings, causes, hasOutage(problems));
    if (failure !== null) {
      // A private registry may have replaced a file. The retry downloads it again.
      const isStale = mismatch.test(failure.output ?? "") && (await downloads?.discardUsed());
      return no(isStale ? { ...failure, lasting: false } : failure);
    }
    const built = await build();
    if (!built.ok) return built;
    if (install.precompile !== undefined) await run(install.precompile, { env });
    await makeWritable(draft);
    await removePaths(layer.tree, withSubmodules(tree).keys());
    const failedBuilds = [
      ...describeLeftOut(outcome),
      ...describeFailedBuilds(outcome),
      ...built.value,
    ];
    return ok({
      warnings: [
        ...describeScripts(install, "output" in outcome ? outcome.output : ""),
        ...failedBuilds,
        ...causes.map((text) => `${install.manager} finished without some downloads. ${text}`),
      ],
      isComplete: !hasOutage(problems),
      hasGaps:
        failedBuilds.length > 0 || [...problems.values()].some(({ kind }) => kind !== "blocked"),
    });
  }

  async function watchDisk(): Promise<PrepareFailure | null> {
    for (;;) {
      const isRunning = await sleep(diskCheckMs, true, { signal: stop.signal }).catch(() => false);
      const bytes = await bytesIn(draft);
      if (bytes > settings.installBytesMax) return tooLargeFailure(install, settings);
      const disk = await statfs(draft).catch(() => null);
      if (disk !== null && disk.bavail * disk.bsize < freeBytesMin) {
        return installFailure(install, "The disk is full. Free space or set QUORUM_CACHE.", false);
      }
      if (!isRunning) return null;
    }
  }

  const end = (): void => stop.abort();
  const [result, overflow] = await Promise.all([steps().finally(end), watchDisk().finally(end)]);
  return overflow === null ? result : no(overflow);
}

/**
 * Runs a job that reaches package registries as an install does. Nothing that it writes is cached.
 * If it fails because of the proxy or a registry, it is `unavailable`, with the cause.
 */
export async function runOnline(
  workshop: Workshop,
  job: SandboxJob,
  provision: Provision,
  routes: readonly Route[],
): Promise<SandboxOutcome> {
  const { withRegistries } = await import("./registry-proxy.ts");
  const { outcome, problems } = await withRegistries(
    workshop,
    { routes, outbound: workshop.settings.outbound },
    job.command,
    (command, access) => workshop.run({ ...job, command }, combineProvisions(provision, access)),
  );
  // Package managers succeed without optional packages that they cannot reach, and lock the rest.
  const hasSucceeded = outcome.kind === "finished" && outcome.code === 0 && !hasOutage(problems);
  if (hasSucceeded && !job.workspace)
    return { ...outcome, output: withoutMirrors(outcome.output, routes, job.tree) };
  const wanted = { registries: job.registries ?? [] };
  const because = describeProblems(wanted, problems, workshop.settings).join(" ");
  if (because === "") return outcome;
  // An agent reads the cause and tries something else.
  if (job.workspace && "output" in outcome)
    return { ...outcome, output: `${outcome.output}\n[${because}]` };
  return { kind: "unavailable", because, lasting: !hasOutage(problems) };
}

/** A mirror may put its own address into a lockfile. That stays only if the repository uses it. */
function withoutMirrors(output: string, routes: readonly Route[], tree: Tree): string {
  const isUsed = (url: string) =>
    [...tree.values()].some(({ content }) => typeof content === "string" && content.includes(url));
  return routes
    .filter(
      ({ url, upstream }) => url !== upstream && output.includes(upstream) && !isUsed(upstream),
    )
    .reduce((text, { url, upstream }) => text.replaceAll(upstream, url), output);
}
