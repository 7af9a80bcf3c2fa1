// Environments of conda-forge packages: made once, kept in the cache of installs, and mounted
// read-only. No repository's code runs while one is made, so repositories share them.
import { lstat, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { assert, no, ok, type Result } from "../../core/kernel.ts";
import type { JobSignal, PrepareFailure } from "../../core/verify/sandbox-port.ts";
import { keyOf, layerIn, makeCacheFolder, mountOf, takeEntry, whileHeld } from "./install/cache.ts";
import { openInstaller } from "./install/installer.ts";
import { routeRequest, routesFor, type InstallSettings, type Route } from "./install/registries.ts";
import * as micromamba from "./micromamba.ts";
import { leastOf, parseSpec, specWithin, type CondaSpec } from "./micromamba.ts";
import {
  combineProvisions,
  entriesOf,
  type Conda,
  type CondaEnvironment,
  type CondaRequest,
  type Mount,
  type Workbench,
} from "./provision.ts";
import type { Stage } from "./staging-folder.ts";

type Outcome<T> = Promise<Result<T, PrepareFailure>>;

/** On whose behalf the channel is read. */
interface Access {
  readonly routes: readonly Route[];
  /** Part of every key, so that nobody gets what only another's registries or credentials reach. */
  readonly scope: unknown;
  readonly signal: JobSignal | undefined;
}

/** A missing package may be published later, so even a lasting failure is forgotten after this. */
const failureLifeMs = 10 * 60_000;
/** The index is large, and is read only for an environment that is not in the cache. */
const indexLifeMs = 7 * 24 * 60 * 60_000;
const packagesMax = 50;
const searchResult = z.object({
  result: z.object({ pkgs: z.array(z.object({ version: z.string() })) }),
});

const micromambaMissing =
  "conda-forge is not used, because micromamba is not on PATH. Install micromamba 2.9 or newer " +
  "(https://mamba.readthedocs.io); in a workflow, add the step " +
  "`uses: mamba-org/setup-micromamba@v3`.";

const refuse = (because: string) => no({ because, lasting: true });
const condaKey = (...parts: unknown[]): string => keyOf(["conda", process.arch, parts]);

/** Keeps the cache's entries from eviction while a job has them mounted. */
export const withMountsHeld =
  (run: Workbench["run"]): Workbench["run"] =>
  (job, provision, into) =>
    whileHeld(entriesOf(provision), () => run(job, provision, into));

/** @returns the ways to the channel, or why there is none. A null id is a local run's. */
export function routesToChannel(
  settings: InstallSettings,
  id: string | null,
): Result<readonly Route[], PrepareFailure> {
  if (settings.micromamba === "off") {
    return refuse("conda-forge is not used, because QUORUM_MICROMAMBA is off.");
  }
  if (settings.micromamba === "") return refuse(micromambaMissing);
  const { channel } = micromamba;
  const routes = routesFor(settings.registries, id, settings.allowsPublic ? [channel] : []);
  if (routeRequest(routes, new URL(`${channel}noarch/`)) !== null) return ok(routes);
  return refuse(
    "conda-forge is not used, because QUORUM_PUBLIC_REGISTRIES is 0 and the file in " +
      `QUORUM_REGISTRIES_PATH does not list ${channel}.`,
  );
}

export function openConda(bench: Workbench, stage: Stage): Conda {
  const { settings } = bench;
  const channel = openChannel(bench, stage);

  async function provide(request: CondaRequest, access: Access): Outcome<CondaEnvironment> {
    const { label, main, isAlone = false, headers } = request;
    const specs = parseSpecs(request.packages ?? []);
    if (!specs.ok) return specs;
    const name = main && parseSpec(main.name);
    assert(/^[a-z\d]+$/u.test(label) && name !== null, "Quorum itself names an environment");
    const prefix = `/opt/conda/${label}`;
    const ranges = main?.ranges ?? ["*"];
    // A wider range is a substitute, which should be close to what was asked for.
    const least = leastOf(ranges[0] ?? "*");
    const nearby = least === null ? null : `<=${least.major}.${least.minor}`;
    let versions: Result<readonly string[], PrepareFailure> | undefined;
    for (const [index, range] of ranges.entries()) {
      const preferred = (index > 0 ? nearby : null) ?? main?.preferred ?? "*";
      const options = [specs.value, isAlone, ...(headers ? [headers] : [])];
      const key = condaKey(access.scope, prefix, name, range, preferred, ...options);
      const cached = await channel.find(key);
      if (cached !== null) return ok(await environmentIn(cached, prefix, name));
      const all = [...specs.value];
      if (name !== undefined) {
        // After a failure, the cache may still have one of the other ranges.
        versions ??= await channel.listVersions(name, access);
        const spec = versions.ok ? specWithin(name, versions.value, range, preferred) : null;
        if (spec === null) continue;
        all.unshift(spec);
      }
      const source = [...(name ? [`${name} ${range}`] : []), ...specs.value].join(", ");
      const command = micromamba.createCommand(prefix, all, request);
      const made = await channel.create(key, command, source, access);
      return made.ok ? ok(await environmentIn(made.value, prefix, name)) : made;
    }
    if (versions?.ok === false) return versions;
    const asked = ranges[0] === "*" ? "" : ` ${ranges[0]}`;
    return refuse(`conda-forge has no ${name}${asked} for this machine.`);
  }

  return {
    async provide(request, { id }, signal) {
      const routes = routesToChannel(settings, settings.isShared ? id : null);
      if (!routes.ok) return no({ ...routes.error, lacksConda: true });
      const scope = routes.value.map((one) => [one.url, one.upstream, one.authorization && id]);
      try {
        return await provide(request, { routes: routes.value, scope, signal });
      } catch (error) {
        const cause = error instanceof Error ? error.message : String(error);
        const remedy = "Check QUORUM_CACHE and QUORUM_MICROMAMBA.";
        return no({ because: `conda-forge cannot be used: ${cause}. ${remedy}`, lasting: false });
      }
    },
  };
}

function parseSpecs(texts: readonly string[]): Result<readonly CondaSpec[], PrepareFailure> {
  if (texts.length > packagesMax) {
    return refuse(`${texts.length} packages from conda-forge are more than ${packagesMax}.`);
  }
  const wrong = texts.find((text) => parseSpec(text) === null);
  if (wrong === undefined) {
    return ok([...new Set(texts.flatMap((text) => parseSpec(text) ?? []))].toSorted());
  }
  const quoted = JSON.stringify(wrong.slice(0, 100));
  return refuse(`${quoted} is not a conda-forge package. Write \`name\` or \`name=version\`.`);
}

async function environmentIn(
  entry: string,
  prefix: string,
  main: CondaSpec | undefined,
): Promise<CondaEnvironment> {
  const mount = mountOf(entry, micromamba.results.environment, prefix);
  // A package's Python ran there, and a mount would follow a link to any folder of the host.
  if (!(await lstat(mount.from)).isDirectory()) throw new Error(`${mount.from} is not a folder`);
  const versions = new Map<string, string>();
  for (const file of await readdir(join(mount.from, "conda-meta"))) {
    const [, name, version] = /^(.+)-([^-]+)-[^-]+\.json$/u.exec(file) ?? [];
    if (name !== undefined && version !== undefined) versions.set(name, version);
  }
  const version = (main && versions.get(main)) ?? null;
  const provision = combineProvisions({ mounts: [mount], path: [`${prefix}/bin`] });
  return { provision, prefix, version, versions };
}

/** The index, each search and each environment are one install each. */
function openChannel(bench: Workbench, stage: Stage) {
  const { settings } = bench;
  const installer = openInstaller(bench);
  let reachable: Promise<string> | undefined;
  let forgottenAt = Date.now();
  const tried = new Set<string>();

  /** @returns the entry's folder, which now counts as used; null if the cache does not have it. */
  async function find(key: string): Promise<string | null> {
    const folder = join(makeCacheFolder(settings.folder, bench.owner), key);
    return (await takeEntry(folder)) === null ? null : folder;
  }

  async function install(
    key: string,
    [command, source]: readonly [command: string, source: string],
    mounts: readonly Mount[],
    { routes, scope, signal }: Access,
  ): Outcome<string> {
    if (Date.now() - forgottenAt > failureLifeMs) {
      for (const one of tried) installer.forget(one);
      tried.clear();
      forgottenAt = Date.now();
    }
    tried.add(key);
    const registries = [micromamba.channel];
    const unused = { inputs: [], programs: [], env: {} };
    const task = {
      install: { command, source, manager: "conda-forge", registries, ...unused },
      tree: new Map(),
      toolchains: combineProvisions({ mounts }),
      routes,
      owner: [condaKey(scope)],
    };
    const result = await installer.obtain(key, task, signal);
    if (!result.ok) return result;
    if (result.value.isComplete) return ok(result.value.folder);
    installer.forget(key);
    return no({ because: result.value.warnings.join(" "), lasting: false });
  }

  const indexKey = ({ scope }: Access) => condaKey(scope, Math.floor(Date.now() / indexLifeMs));

  /** Runs a command that needs the client and the index. */
  async function create(key: string, command: string, source: string, access: Access) {
    const from = await (reachable ??= stage.reachable(settings.micromamba));
    const client = { from, at: micromamba.insideClient };
    const step = [micromamba.indexCommand, "its index"] as const;
    const index = await install(indexKey(access), step, [client], access);
    if (!index.ok) return index;
    const mounts = [client, mountOf(index.value, micromamba.results.index, micromamba.insideIndex)];
    return install(key, [command, source], mounts, access);
  }

  async function listVersions(name: CondaSpec, access: Access): Outcome<readonly string[]> {
    const command = micromamba.searchCommand(name);
    const entry = await create(condaKey(indexKey(access), name), command, name, access);
    if (!entry.ok) return entry;
    const text = await readFile(join(layerIn(entry.value).tree, micromamba.results.search), "utf8");
    return ok(searchResult.parse(JSON.parse(text)).result.pkgs.map(({ version }) => version));
  }

  return { find, create, listVersions };
}
