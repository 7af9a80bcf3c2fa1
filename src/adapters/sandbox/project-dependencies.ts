// Gives each job what its project needs: the host's toolchains and the layers of its installs.
import { no, ok } from "../../core/kernel.ts";
import type { Tree } from "../../core/tree.ts";
import { installsOf } from "../../core/verify/dependencies.ts";
import {
  dependencyRepositoriesOf,
  prefixesOf,
  submodulePathsIn,
} from "../../core/verify/git-sources.ts";
import {
  cachedMark,
  type PrepareFailure,
  type Sandbox,
  type SandboxJob,
  type SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import type { Install } from "../../languages/tooling.ts";
import { holdFolder, layerIn } from "./install/cache.ts";
import { environmentOf, runOnline, withoutProxySettings } from "./install/install.ts";
import { cacheKey, openInstaller } from "./install/installer.ts";
import { routesOf } from "./install/registries.ts";
import { unavailableOutcome } from "./job.ts";
import {
  libraryInstall,
  libraryInstalls,
  withLibraryFiles,
  withoutLibrary,
  withPrograms,
} from "./programs.ts";
import {
  combineProvisions,
  type HostingOptions,
  type Provision,
  type Workshop,
} from "./provision.ts";
import { openBrowser, type Browser } from "./services/browser.ts";
import { openServices } from "./services/services.ts";
import type { RunFromSnapshot } from "./snapshots/snapshots.ts";
import { abortedOutcome } from "./supervise.ts";

function managerInstallOf(install: Install): readonly Install[] {
  const { managerOnly: command, manager, registries, programs, env } = install;
  const source = "its registry";
  return command ? [{ command, source, manager, registries, programs, env, inputs: [] }] : [];
}

/** Renews installed copies of local packages before the build reads them, and after it. */
function withRefresh(job: SandboxJob): SandboxJob {
  const steps = job.project ? installsOf(job.project).flatMap(({ refresh }) => refresh ?? []) : [];
  if (steps.length === 0) return job;
  const all = job.setup ? [...steps, job.setup, ...steps] : steps;
  return { ...job, setup: all.map((step) => `(${step}\n)`).join(" && ") };
}

const joinFailures = (all: readonly PrepareFailure[]): PrepareFailure => ({
  because: all.map(({ because }) => because).join(" "),
  output: all.flatMap(({ output }) => output ?? []).join("\n"),
  lasting: all.every(({ lasting }) => lasting),
});

function routesWithSources(bench: Workshop, project: SandboxProject, urls: readonly string[]) {
  const sources = dependencyRepositoriesOf(project).flatMap(prefixesOf);
  return routesOf(bench.settings, project.id, [...urls, ...sources]);
}

/** An install or a build without a submodule must not be taken for one with it. */
const presentSubmodules = (tree: Tree): readonly string[] =>
  submodulePathsIn(tree).flatMap((path) => {
    const { content, submodule } = tree.get(path) ?? {};
    return submodule ? [`${path} ${String(content)}`, ...presentSubmodules(submodule)] : [];
  });

async function planFor(
  workshop: Workshop,
  checkout: string,
  project: SandboxProject,
  { browser, ...options }: HostingOptions & { readonly browser: Browser },
) {
  const host = await workshop.host(project, options);
  const all = installsOf(project);
  const missing = all.filter((install) => !host.covers(install));
  const covered = all.filter((install) => !missing.includes(install));
  const wanted = [...missing, ...covered.flatMap(managerInstallOf)];
  const owner = [checkout, project.id];
  const scope = [...owner, ...host.identities, ...host.provision.path];
  scope.push(...presentSubmodules(project.manifests));
  const taskOf = (install: Install, tree = install.tree ?? project.manifests) => {
    const routes = routesWithSources(workshop, project, install.registries);
    const env = { ...browser.installEnv, ...project.recipe?.env };
    const task = { install, routes, tree, toolchains: host.provision, env, owner };
    return { task, key: cacheKey(task, scope) };
  };
  const tasks = (project.install.enabled === false ? [] : wanted).map((one) => taskOf(one));
  return { host, browser, missing, covered, tasks, taskOf, scope };
}

/**
 * After a lasting failure, which `prepare` reports, jobs run without that install.
 * @param checkout the path of a local run's checkout, whose id alone is not unique.
 */
export function openProjects(
  workshop: Workshop,
  runBuilt: RunFromSnapshot,
  checkout = "",
): Required<Pick<Sandbox, "run" | "prepare">> {
  const installer = openInstaller(workshop);
  const [serve, browserOf] = [openServices(workshop), openBrowser(workshop.folder)];
  const plan = async (project: SandboxProject, options?: HostingOptions) =>
    planFor(workshop, checkout, project, { ...options, browser: await browserOf(project) });

  /** A library that cannot be installed stops no job: the repository may have its own copy. */
  async function library(job: SandboxJob, project: SandboxProject, releases: (() => void)[]) {
    const install = libraryInstall(job);
    if (install === undefined) return {};
    if (project.install.enabled === false) {
      return withoutLibrary({ because: "This run installs nothing.", lasting: true });
    }
    const { key, task } = (await plan(project)).taskOf(install, new Map());
    const result = await installer.obtain(key, task, job.signal);
    if (!result.ok) return withoutLibrary(result.error);
    releases.push(holdFolder(result.value.folder));
    return { layers: [layerIn(result.value.folder)] };
  }

  return {
    async prepare(project, signal) {
      const options = { signal, isRetried: true };
      const { host, browser, missing, tasks, taskOf } = await plan(project, options);
      if (host.failure !== null) return no(host.failure);
      // Tests may run after a failed install, so it must not hide that a service is missing.
      const served = await serve(project, options);
      if (served.failure !== null) return no(served.failure);
      const lines = [...host.lines, ...browser.lines];
      const warnings = [...host.warnings, ...browser.warnings];
      if (missing.length > tasks.length) {
        warnings.push("Dependencies are not installed, because `install.enabled` is false.");
      }
      const libraries = libraryInstalls.map((install) => taskOf(install, new Map()));
      for (const { key } of [...tasks, ...libraries]) installer.forgetUnlessFresh(key);
      const failures: PrepareFailure[] = [];
      for (const { key, task } of tasks) {
        const result = await installer.obtain(key, task, signal);
        if (!result.ok) {
          failures.push(result.error);
          // Jobs go on without this install, so the tests may fail for the lack of a later one.
          if (result.error.lasting) continue;
          break;
        }
        const { manager, source } = task.install;
        lines.push(`install: ${manager}, from ${source}${result.value.isCached ? cachedMark : ""}`);
        warnings.push(...result.value.warnings);
      }
      // A toolchain that is missing, or has another version, is the likely cause.
      if (failures.length > 0) return no(joinFailures([...host.lacks, ...failures]));
      return ok({ lines: [...lines, ...served.lines], warnings });
    },

    async run(given) {
      const job = withPrograms(withLibraryFiles(given));
      const { project, signal, toolchains } = job;
      if (project === undefined) return workshop.run(job, combineProvisions());
      const { host, browser, covered, tasks, scope } = await plan(project, { signal, toolchains });
      const served = await serve(project, { signal });
      if (signal?.aborted) return abortedOutcome;
      if (host.failure?.lasting === false) return unavailableOutcome(host.failure.because);
      if (served.failure?.lasting === false) return unavailableOutcome(served.failure.because);
      const provisions: Partial<Provision>[] = [
        host.extra ?? {},
        host.provision,
        served.provision,
        { env: project.recipe?.env ?? {} },
        // It comes later, because a workflow's paths to a browser are those of another machine.
        browser.provision,
        ...covered.map(environmentOf),
      ];
      const releases: (() => void)[] = [];
      try {
        for (const { key, task } of tasks) {
          const result = await installer.obtain(key, task, signal);
          if (signal?.aborted) return abortedOutcome;
          if (!result.ok && result.error.lasting) continue;
          if (!result.ok)
            return { kind: "unavailable", because: result.error.because, lasting: false };
          const { folder } = result.value;
          releases.push(holdFolder(folder));
          provisions.push({ ...environmentOf(task.install), layers: [layerIn(folder)] });
        }
        provisions.push(await library(job, project, releases));
        const provision = combineProvisions(...provisions);
        if (!job.registries) return await runBuilt(withRefresh(job), provision, scope);
        const registries = [job, ...installsOf(project)].flatMap((one) => one.registries ?? []);
        // The variables of installs would keep the package manager offline.
        const env = { ...host.provision.env, ...withoutProxySettings(project.recipe?.env) };
        const routes = routesWithSources(workshop, project, registries);
        return await runOnline(workshop, { ...job, registries }, { ...provision, env }, routes);
      } finally {
        for (const release of releases) release();
      }
    },
  };
}
