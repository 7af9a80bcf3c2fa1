// Gives jobs the servers of their recipe: the programs, a copy of prepared data, and host names.
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, extname, join } from "node:path";
import { assert, no, ok, type Result } from "../../../core/kernel.ts";
import { packageFile } from "../../../core/package-files.ts";
import { servicesMax, type Service } from "../../../core/recipe/recipe.ts";
import type {
  JobSignal,
  PrepareFailure,
  SandboxProject,
} from "../../../core/verify/sandbox-port.ts";
import { insideNode } from "../bubblewrap.ts";
import { makeFolders, makeReadable } from "../folders.ts";
import {
  evictFromCache,
  keyOf,
  layerIn,
  makeCacheFolder,
  mountOf,
  publishDraft,
  takeEntry,
  withDraft,
} from "../install/cache.ts";
import { openSharedWork, remember } from "../install/installer.ts";
import { widerRangesOf } from "../micromamba.ts";
import {
  combineProvisions,
  type HostingOptions,
  type Provision,
  type Workshop,
} from "../provision.ts";
import { archOf } from "../seccomp.ts";
import { mysqlSocket, serviceKinds } from "./database-setups.ts";
import { assemblePreload } from "./preload.ts";
import type { Server } from "./server.ts";

/** A service whose programs are there. */
interface PlannedService {
  readonly service: Service;
  readonly server: Server;
  /** The folder inside that holds its settings and its prepared data. */
  readonly place: string;
  readonly bin: string;
  readonly mounts: Provision["mounts"];
  /** Names its prepared data in the cache. */
  readonly key: string;
}

const inside = "/opt/services";
const controlSource = packageFile("src/adapters/sandbox/services/control.ts");
const controlName = `control.m${extname(controlSource).slice(1)}`;
const startLimitMs = 2 * 60_000;
const prepareLimitMs = 5 * 60_000;
const notInstalled = "It is not installed, because `install.enabled` is false.";

const portOf = ({ kind, port }: Service): number => port ?? serviceKinds[kind].port;

/** The job's variables are meant for its tests, and could redirect Node or a server. */
const controlCommand = (
  verb: "prepare" | "start" | "stop" | '"$1"',
  all: readonly PlannedService[],
): string =>
  [`/usr/bin/env -i ${insideNode} --no-warnings ${inside}/common/${controlName} ${verb}`]
    .concat(all.map(({ place }) => place))
    .join(" ");

/** @returns what is wrong with a service's values, as a sentence; null if nothing is. */
function findFault(service: Service, earlier: readonly Service[]): string | null {
  const port = portOf(service);
  if (earlier.length >= servicesMax) return `A job can have at most ${servicesMax} services.`;
  if (!Number.isInteger(port) || port < 1024 || port > 65_535) {
    return `Its port is ${port}, but a job can only open those from 1024 to 65535.`;
  }
  if (earlier.some((other) => portOf(other) === port)) {
    return `Another service has its port ${port}. All share one address, so give it another port.`;
  }
  const host = service.hosts?.find((name) => !/^\w[\w.-]{0,252}$/u.test(name));
  if (host !== undefined) return `${JSON.stringify(host)} is not a host name.`;
  const { user, password, rootPassword, databases = [] } = service;
  return [user, password, rootPassword, ...databases].some((text) => /\p{Cc}/u.test(text ?? ""))
    ? "Its user, password or database has a line break or another control character."
    : null;
}

function describeService({ service, server }: PlannedService): string {
  const hosts = ["localhost", ...(service.hosts ?? [])].map((host) => `${host}:${server.port}`);
  return `service: ${server.name} at ${[...new Set(hosts)].join(", ")}`;
}

/** What every server needs inside. */
function listCommonFiles(): StagedFiles {
  const arch = archOf(process.arch);
  assert(arch !== null, "a sandbox is open on an unknown processor");
  return {
    [controlName]: readFileSync(controlSource),
    "preload.so": assemblePreload(arch),
  };
}

/** What lets the job's own programs find the servers. */
function listClientFiles(all: readonly PlannedService[]): StagedFiles {
  const names = new Set(["localhost", ...all.flatMap(({ service }) => service.hosts ?? [])]);
  const line = [...names].join(" ");
  const clients = all.toReversed().flatMap(({ service, bin, mounts }) => {
    const { clients: programs, clientEnv = "" } = serviceKinds[service.kind];
    return programs
      .filter((name) => mounts.some(({ from }) => existsSync(join(from, "bin", name))))
      .map((name) => [`bin/${name}`, `#!/bin/sh\n${clientEnv} exec ${bin}/${name} "$@"\n`]);
  });
  return {
    hosts: `127.0.0.1 ${line} sandbox\n::1 localhost\n`,
    ...Object.fromEntries(clients),
    // A scene stops them while it puts the demo data in their place.
    "bin/quorum-services": `#!/bin/sh\nexec ${controlCommand('"$1"', all)}\n`,
    // Libraries that were built for Debian look for the sockets here, all others in /tmp.
    "run/postgresql": { link: "/tmp" },
    "run/mysqld/mysqld.sock": { link: mysqlSocket },
  };
}

export function openServices(workshop: Workshop) {
  const stage = openStagedFiles(workshop.folder);
  const share = openSharedWork<Result<string, PrepareFailure>>();
  /** Jobs do without a server whose data could not be prepared; the next run tries again. */
  const failures = new Map<string, PrepareFailure>();
  const common = () => ({ from: stage("common", listCommonFiles), at: `${inside}/common` });

  async function plan(
    service: Service,
    earlier: readonly Service[],
    project: SandboxProject,
    signal?: JobSignal,
  ): Promise<Result<PlannedService, PrepareFailure>> {
    const fault = project.install.enabled === false ? notInstalled : findFault(service, earlier);
    if (fault !== null) return no({ because: fault, lasting: true });
    const kind = serviceKinds[service.kind];
    const isTooOld = Number.parseInt(service.version ?? "", 10) < Number(kind.oldest);
    const ranges = widerRangesOf((isTooOld ? kind.oldest : service.version) || "*");
    const twins = earlier.filter((other) => other.kind === service.kind).length;
    const label = twins === 0 ? service.kind : `${service.kind}${twins + 1}`;
    const packages = [...kind.packages, ...(service.extensions ?? [])];
    const wanted = { label, main: { name: kind.main, ranges }, packages };
    const programs = await workshop.conda.provide(wanted, project, signal);
    if (!programs.ok) return programs;
    const { prefix, version, provision } = programs.value;
    // A workspace keeps this folder, and must not meet the data of another recipe in it.
    const folder = `/tmp/.services/${keyOf([service, version]).slice(0, 16)}`;
    const [place, bin, port] = [`${inside}/${label}`, `${prefix}/bin`, portOf(service)];
    const site = { service, port, bin, isFirst: twins === 0, data: `${folder}/data` };
    const { files, placed = {}, ...rest } = kind.setUp({ ...site, settings: `${place}/settings` });
    const server = { ...rest, name: `${kind.name} ${version ?? ""}`.trim(), port, folder };
    const all = { ...files, "server.json": JSON.stringify(server) };
    const key = keyOf([project.id, provision.mounts, all]);
    const from = stage(key, () => all);
    const own = [
      { from, at: `${place}/settings` },
      ...Object.entries(placed).map(([name, at]) => ({ from: join(from, name), at })),
    ];
    return ok({ service, server, place, bin, key, mounts: [...provision.mounts, ...own] });
  }

  /** @returns the cache's folder with the data, which the server itself makes, once. */
  async function prepareData(planned: PlannedService, signal: AbortSignal) {
    const cache = makeCacheFolder(workshop.settings.folder, workshop.owner);
    const folder = join(cache, planned.key);
    if ((await takeEntry(folder)) !== null) return ok(folder);
    await evictFromCache(cache, workshop.settings.cacheBytesMax);
    return withDraft(cache, async (draft): Promise<Result<string, PrepareFailure>> => {
      const command = controlCommand("prepare", [planned]);
      const job = { tree: new Map(), command, limitMs: prepareLimitMs, signal };
      const provision = combineProvisions({ mounts: [common(), ...planned.mounts] });
      const outcome = await workshop.run(job, provision, layerIn(draft));
      if (outcome.kind === "unavailable") return no({ because: outcome.because, lasting: false });
      if (outcome.kind === "limit") {
        const because = `It reached the sandbox's ${outcome.which} limit while it started.`;
        return no({ because, lasting: outcome.which !== "wall" });
      }
      if (outcome.code !== 0) return no({ because: `${outcome.output.trim()}.`, lasting: true });
      // Jobs run under several uids.
      await makeReadable(draft);
      await publishDraft(draft, folder, []);
      return ok(folder);
    });
  }

  async function withData(planned: PlannedService, isRetried: boolean, signal?: JobSignal) {
    const known = isRetried ? undefined : failures.get(planned.key);
    if (known !== undefined) return no(known);
    failures.delete(planned.key);
    const data = await share(planned.key, signal, (stop) => prepareData(planned, stop));
    if (data === null) return no({ because: "Its start was aborted.", lasting: false });
    if (!data.ok) {
      if (data.error.lasting) remember(failures, planned.key, data.error);
      return data;
    }
    const mount = mountOf(data.value, ".", `${planned.place}/data`);
    return ok({ ...planned, mounts: [...planned.mounts, mount] });
  }

  function provisionOf(all: readonly PlannedService[]): Partial<Provision> {
    if (all.length === 0) return {};
    const from = stage(`clients of ${all.map(({ key }) => key).join()}`, () =>
      listClientFiles(all),
    );
    const places = [
      ["hosts", "/etc/hosts"],
      ["run", "/run"],
      ["run", "/var/run"],
      [".", `${inside}/clients`],
    ] as const;
    return {
      mounts: [
        common(),
        ...all.flatMap(({ mounts }) => mounts),
        ...places.map(([name, at]) => ({ from: join(from, name), at })),
      ],
      path: [`${inside}/clients/bin`],
      servers: {
        start: controlCommand("start", all),
        stop: controlCommand("stop", all),
        startLimitMs,
      },
    };
  }

  /** The provision is without the services that failed. */
  return async function serve(
    project: SandboxProject,
    { isRetried = false, signal }: HostingOptions,
  ) {
    const services = project.recipe?.services ?? [];
    const results = await Promise.all(
      services.map(async (service, index) => {
        const planned = await plan(service, services.slice(0, index), project, signal);
        const result = planned.ok ? await withData(planned.value, isRetried, signal) : planned;
        if (result.ok) return result;
        const kind = serviceKinds[service.kind].name;
        const subject = `${kind}, a service from ${project.recipe?.source}`;
        return no({
          ...result.error,
          because: `Tests cannot have ${subject}. ${result.error.because}`,
        });
      }),
    );
    const ready = results.flatMap((result) => (result.ok ? [result.value] : []));
    const failed = results.flatMap<PrepareFailure>((result) => (result.ok ? [] : [result.error]));
    const failure = {
      ...failed.find(({ lacksConda }) => lacksConda),
      because: failed.map(({ because }) => because).join(" "),
      lasting: failed.every(({ lasting }) => lasting),
      unserved: services.filter((_, index) => !results[index]?.ok),
    };
    return {
      provision: provisionOf(ready),
      lines: ready.map(describeService),
      failure: failed.length > 0 ? failure : null,
    };
  };
}

/** By relative path. Every file can be executed; a link's target is a path inside the sandbox. */
export type StagedFiles = Readonly<Record<string, string | Buffer | { readonly link: string }>>;

/**
 * Writes folders of Quorum's own files for jobs to mount, each once for a sandbox.
 * @returns a function that gives the folder of a key, and lists its files only the first time.
 */
export function openStagedFiles(parent: string) {
  const staged = new Map<string, string>();
  return function stage(key: string, list: () => StagedFiles): string {
    const known = staged.get(key);
    if (known !== undefined) return known;
    const folder = mkdtempSync(join(parent, "files-"));
    chmodSync(folder, 0o755);
    for (const [name, content] of Object.entries(list())) {
      const path = join(folder, name);
      makeFolders(folder, dirname(name));
      if (typeof content === "object" && "link" in content) {
        symlinkSync(content.link, path);
      } else {
        writeFileSync(path, content);
        chmodSync(path, 0o755);
      }
    }
    staged.set(key, folder);
    return folder;
  };
}
