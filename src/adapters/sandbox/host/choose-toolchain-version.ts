// Chooses a repository's toolchain: the version that it names, from the host or else from
// conda-forge; failing that, the nearest one.
import { existsSync, globSync, lstatSync, readlinkSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import semver from "semver";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { PreparedNotes, PrepareFailure } from "../../../core/verify/sandbox-port.ts";
import type { ToolchainNeed } from "../../../languages/tooling.ts";
import { insideNode } from "../bubblewrap.ts";
import { linkOrCopy, makeFolders, mirrorFolder } from "../folders.ts";
import { leastOf, widerRangesOf } from "../micromamba.ts";
import {
  combineProvisions,
  type CondaEnvironment,
  type CondaRequest,
  type Mount,
  type Provision,
  type Workshop,
} from "../provision.ts";
import type { Stage } from "../staging-folder.ts";
import type { SecretScreen } from "./checkout-packages.ts";
import {
  findWorkflowProgram,
  installationsOf,
  kitOf,
  rootOf,
  versionOf,
  type ToolchainSearch,
} from "./find-installed-toolchains.ts";

export interface HostPart extends PreparedNotes {
  readonly provision: Provision;
  /** What is provided, where its line also says who asked for it. */
  readonly identity?: string | null;
  /** Of a toolchain. */
  readonly version?: string | undefined;
  /** The warning that the version which was asked for is missing. */
  readonly lack?: PrepareFailure;
}

/** Gets an environment from conda-forge for one project. */
export type CondaFetch = (
  request: CondaRequest,
) => Promise<Result<CondaEnvironment, PrepareFailure>>;

/** The versions of Node that Quorum's own scripts run on. */
const helperRange = "^22.20 || >=24";
const otherPlatforms = /^openssl\/archs\/(?!linux-(?:x86_64|aarch64))/u;
const largeFileBytes = 8 * 1024 * 1024;
const linksOf = (program: string): string => `/opt/toolchains/${program}`;

export interface HostNeed extends ToolchainNeed {
  /** The project has packages of its own, so it needs none that are installed globally. */
  readonly hasPackages: boolean;
  /** The checkout's packages were built with the host's, so any version of the host comes first. */
  readonly prefersHost?: boolean;
}

interface ChosenToolchain {
  /** Its folder on the host, or "conda-forge". */
  readonly origin: string;
  readonly version: string;
  readonly provision: Provision;
  /** Its program, if the host has it. */
  readonly file?: string;
}

/** The best that the host has. */
interface HostMatch {
  readonly asked: ToolchainNeed;
  readonly chosen: ChosenToolchain | null;
  /** The ranges that would be closer to the request, and that the host has nothing for. */
  readonly closer: readonly string[];
  /** Programs that do not start inside. */
  readonly broken: ReadonlySet<string>;
}

/**
 * @param ownNode the real path of the Node that every job has anyway.
 * @param screen given only in a workflow job, whose own choice of a toolchain comes first.
 */
export function openToolchains(
  stage: Stage,
  run: Workshop["run"],
  search: ToolchainSearch,
  ownNode: string,
  screen: SecretScreen | null,
) {
  const versions = oncePerKey<string | null>();
  const exposed = oncePerKey<Provision | null>();
  const searches = oncePerKey<HostMatch>();

  /** Null if it does not start inside, as when its libraries lie elsewhere on the host. */
  async function provide(
    { program, hasPackages }: HostNeed,
    file: string,
  ): Promise<Provision | null> {
    // In a package, it has no npm beside it, and only its headers to add.
    if (file === ownNode && file.includes("/node_modules/")) {
      return combineProvisions({ mounts: hasPackages ? await mountOwnHeaders() : [] });
    }
    const provision = await exposeInstallation(stage, program, file, hasPackages, screen);
    const { version, versionIn } = kitOf(program);
    if (file.startsWith("/usr/") || versionIn) return provision;
    const command = `${linksOf(program)}/${program} ${version}`;
    const outcome = await run({ tree: new Map(), command, limitMs: 30_000 }, provision);
    return outcome.kind === "finished" && outcome.code === 0 ? provision : null;
  }

  /** Native addons are compiled against them. The package `node` has them in a dependency. */
  async function mountOwnHeaders(): Promise<readonly Mount[]> {
    const cwd = rootOf(ownNode);
    const [headers] = globSync("{,node_modules/node-linux-*/}include/node", { cwd });
    if (headers === undefined) return [];
    const from = await stage.reachable(join(cwd, headers), otherPlatforms);
    return [{ from, at: join(rootOf(insideNode), "include/node") }];
  }

  async function* candidates(program: string): AsyncGenerator<string> {
    yield* installationsOf(program, search);
    if (program === "node") yield ownNode;
  }

  const at = (need: HostNeed, file: string) =>
    exposed(`${need.hasPackages} ${file}`, () => provide(need, file));

  const versionAt = (program: string, file: string) =>
    versions(file, () => versionOf(program, file, search));

  async function findOnHost(need: HostNeed): Promise<HostMatch> {
    const { program } = need;
    const broken = new Set<string>();
    // The workflow's packages were built for it, and it is what the repository's CI would use.
    const setUp = screen && findWorkflowProgram(program, search.env);
    const its = setUp && (await versionAt(program, setUp));
    if (setUp && its) {
      const provision = await at(need, setUp);
      const asked = { program, version: { range: its, source: "the workflow" } };
      const chosen = provision && { origin: rootOf(setUp), version: its, provision };
      if (chosen) return { asked, chosen, closer: [], broken };
      broken.add(setUp);
    }
    return findInRanges(need, rangesFor(need), broken);
  }

  async function findInRanges(need: HostNeed, ranges: readonly string[], broken: Set<string>) {
    const closer: string[] = [];
    for (const range of ranges) {
      for await (const file of candidates(need.program)) {
        const [origin, version] = [rootOf(file), await versionAt(need.program, file)];
        if (version === null || !satisfies({ origin, version }, range)) continue;
        const provision = await at(need, file);
        if (provision)
          return { asked: need, chosen: { origin, version, provision, file }, closer, broken };
        broken.add(file);
      }
      closer.push(range);
    }
    return { asked: need, chosen: null, closer, broken };
  }

  /** This version and no other, without the links by which jobs find their project's. */
  async function exactly(
    program: string,
    range: string,
    fetch: CondaFetch,
  ): Promise<Result<ChosenToolchain, string>> {
    const need = { program, version: null, hasPackages: true };
    const search = () => findInRanges(need, [range], new Set());
    const { chosen } = await searches(`exactly ${program} ${range}`, search);
    if (chosen !== null) {
      const { mounts, path } = chosen.provision;
      const own = {
        mounts: mounts.filter((one) => one.at !== linksOf(program)),
        path: path.filter((one) => one !== linksOf(program)),
      };
      const inside = chosen.file === ownNode && { file: insideNode };
      return ok({ ...chosen, ...inside, provision: { ...chosen.provision, ...own } });
    }
    const fetched = await fetchToolchain(program, [range], fetch);
    if (fetched.ok && fetched.value) return ok(fetched.value);
    const cause = fetched.ok ? "" : ` ${fetched.error.because}`;
    return no(`This machine has no ${kitOf(program).title} ${range}.${cause}`);
  }

  /** @param fetch null if only the host's toolchains may be used. */
  async function choose(given: HostNeed, fetch: CondaFetch | null): Promise<HostPart> {
    const need = withRequirement(given);
    const found = await searches(JSON.stringify(need), () => findOnHost(need));
    if (fetch === null || (need.prefersHost && found.chosen !== null) || willDo(found))
      return describeChoice(found, null);
    const fetched = await fetchToolchain(need.program, found.closer, fetch);
    if (!fetched.ok) return describeChoice(found, fetched.error);
    return describeChoice({ ...found, chosen: fetched.value ?? found.chosen }, null);
  }

  /** A runtime that is too new for the tool that it has to run is replaced by an older one. */
  async function chooseAll(
    needs: readonly HostNeed[],
    fetch: CondaFetch | null,
    fitsRuntimes: boolean,
  ) {
    const parts = await Promise.all(needs.map((need) => choose(need, fetch)));
    for (const [i, tool] of fitsRuntimes ? needs.entries() : []) {
      const { title, runtime } = kitOf(tool.program);
      const place = needs.findIndex(({ program }) => program === runtime?.program);
      const [need, own, its] = [needs[place], parts[i]?.version, parts[place]?.version];
      if (!runtime || !need || !own || !its) continue;
      const [, newest] =
        Object.entries(runtime.newest).find(([r]) => semver.satisfies(own, r)) ?? [];
      if (newest === undefined || semver.major(its) <= newest) continue;
      const least = leastOf(need.version?.range ?? "*")?.major ?? Infinity;
      const range = `${least <= newest ? `>=${least} ` : ""}<=${newest}`;
      parts[place] = await choose(
        { ...need, version: { range, source: `${title} ${own}` } },
        fetch,
      );
    }
    return parts;
  }

  return { at, chooseAll, exactly };
}

/** The part of a range from the manifest's oldest version on, if the range has such a part. */
function raiseToRequired(range: string, { required }: ToolchainNeed): string {
  const [own, least] = [
    semver.validRange(range) && semver.minVersion(range),
    leastOf(required?.range ?? "*"),
  ];
  if (!own || least === null || semver.gte(own, least)) return range;
  const floor = `>=${least.version}`;
  const parts = range.split(/ *\|\| */u).map((one) => (one === "*" ? floor : `${one} ${floor}`));
  const possible = parts.filter((one) => leastOf(one) !== null);
  return possible.length > 0 ? possible.join(" || ") : range;
}

/** A file or a workflow often names only a line, such as 3.13, whose first releases are too old. */
function withRequirement(need: HostNeed): HostNeed {
  const { version, required } = need;
  if (version === null || required === undefined) return need;
  const range = raiseToRequired(version.range, need);
  const source = `${version.source} with ${required.source}`;
  return range === version.range ? need : { ...need, version: { range, source } };
}

/** From the range that is asked for to any version. Those that the manifest allows come first. */
function rangesFor(need: ToolchainNeed): readonly string[] {
  const wider = widerRangesOf(need.version?.range ?? "*");
  return [...new Set([...wider.map((range) => raiseToRequired(range, need)), ...wider])];
}

const willDo = ({ asked: { version }, chosen }: HostMatch): boolean =>
  chosen !== null &&
  [version?.range ?? "*", version?.ifInstalled ?? []].flat().some((one) => satisfies(chosen, one));

/** @returns null if there is nothing to ask conda-forge for. */
async function fetchToolchain(
  program: string,
  closer: readonly string[],
  fetch: CondaFetch,
): Promise<Result<ChosenToolchain | null, PrepareFailure>> {
  const { conda, env } = kitOf(program);
  const ranges = closer.filter((range) => semver.validRange(range) !== null);
  if (conda === undefined || ranges.length === 0) return ok(null);
  const { name, preferred, isAlone, packages = [], linker = [], withCompiler, root = "" } = conda;
  const hasCompiler = existsSync("/usr/bin/cc");
  const fetched = await fetch({
    label: program,
    main: { name, ranges, preferred },
    packages: [...packages, ...(hasCompiler ? [] : linker)],
    isAlone,
    headers: conda.headers,
  });
  if (!fetched.ok) return fetched;
  const { provision, prefix, version } = fetched.value;
  const hasRoot = provision.mounts.some(({ from }) => existsSync(join(from, root)));
  return ok({
    origin: "conda-forge",
    version: semver.coerce(version)?.version ?? "0.0.0",
    provision: combineProvisions(
      provision,
      { env: env?.(hasRoot ? join(prefix, root) : prefix) ?? {} },
      { env: (hasCompiler && withCompiler) || {} },
    ),
  });
}

/** A channel, such as rustup's `nightly`, is the start of the installation's name. */
const satisfies = (
  { origin, version }: Omit<ChosenToolchain, "provision">,
  range: string,
): boolean => semver.satisfies(version, range) || basename(origin).startsWith(`${range}-`);

/** @param failure why conda-forge gave nothing better. */
function describeChoice(match: HostMatch, failure: PrepareFailure | null): HostPart {
  const { asked, chosen, broken } = match;
  const { title } = kitOf(asked.program);
  const { range, source } = asked.version ?? { range: "*", source: null };
  const warnings = [...broken].map((file) => `${file} does not start in the sandbox.`);
  const isTooOld =
    chosen !== null && asked.program === "node" && !semver.satisfies(chosen.version, helperRange);
  const provision = combineProvisions(
    chosen?.provision ?? {},
    isTooOld ? { env: { QUORUM_NODE: insideNode } } : {},
  );
  const line = chosen && `toolchain: ${title} ${chosen.version} from ${chosen.origin}`;
  if (chosen !== null && willDo(match)) {
    const reason = source === null ? "" : ` (${source} asks for ${range})`;
    return { provision, identity: line, lines: [line + reason], warnings, version: chosen.version };
  }
  const missing = source === null ? title : `${source} asks for ${title} ${range}, which`;
  const because = [
    `${missing} was not found${chosen ? `; tests run with ${chosen.version}` : ""}.`,
    ...(failure === null ? [] : [failure.because.replace(/\.?$/u, ".")]),
    `Install ${failure === null ? "it" : title} on the machine that runs Quorum,`,
    "then start Quorum again.",
  ].join(" ");
  // Another patch release hardly explains a failed install.
  const isNear = chosen !== null && satisfies(chosen, range.replace(/^(\d+\.\d+)\.\d+$/u, "$1"));
  const lack = isNear && !failure ? {} : { lack: { because, lasting: failure?.lasting ?? true } };
  const lines = line === null ? [] : [line];
  return { provision, lines, warnings: [...warnings, because], ...lack, version: chosen?.version };
}

/**
 * Shows an installation to jobs at its own path, because programs find their libraries by it.
 * Throws when the installation cannot be read.
 * @param file the real path of the program.
 * @param screen for packages that were installed into it; null shows them as they are.
 */
async function exposeInstallation(
  stage: Stage,
  program: string,
  file: string,
  hasPackages: boolean,
  screen: SecretScreen | null,
): Promise<Provision> {
  const { aliases = [], companions = [], env } = kitOf(program);
  const links = { from: stage.newFolder(), at: linksOf(program) };
  for (const name of [program, ...aliases]) symlinkSync(file, join(links.from, name));
  // A folder of the system would hide the other toolchains.
  const isShared = /^\/usr(?:\/local)?\/bin$/u.test(dirname(file));
  for (const name of isShared ? companions : []) {
    symlinkSync(join(dirname(file), name), join(links.from, name));
  }
  return combineProvisions({
    mounts: [links, ...(await mountInstallation(stage, program, file, hasPackages, screen))],
    path: isShared ? [links.at] : [dirname(file), links.at],
    env: env?.(rootOf(file)) ?? {},
  });
}

export async function mountInstallation(
  stage: Stage,
  program: string,
  file: string,
  hasPackages: boolean,
  screen: SecretScreen | null,
): Promise<readonly Mount[]> {
  const { system = [], parts, globals, packages } = kitOf(program);
  if (file.startsWith("/usr/")) return system.filter(existsSync).map((at) => ({ from: at, at }));
  const [root, unneeded] = [rootOf(file), hasPackages ? globals : undefined];
  const paths = [relative(root, file), ...globSync([...parts], { cwd: root })];
  const mounts = await mountsOf(stage, root, paths, unneeded);
  if (screen && packages) {
    for (const part of globSync(packages, { cwd: root })) {
      mounts.push(await mountScreened(stage, join(root, part), screen, unneeded));
    }
  }
  return mounts;
}

async function mountScreened(stage: Stage, at: string, screen: SecretScreen, unneeded?: RegExp) {
  const from = stage.newFolder();
  const without = (path: string): boolean =>
    unneeded?.test(join(basename(at), path)) === true || screen.withholds(join(at, path));
  await mirrorFolder(at, from, { without });
  return { from, at };
}

/**
 * Folders are mounted one by one; files and links by way of a folder that holds only them. A large
 * file of another user is mounted too, because it cannot be linked and a copy would take long.
 */
export async function mountsOf(
  stage: Stage,
  root: string,
  parts: readonly string[],
  unneeded?: RegExp,
) {
  const outline = stage.newFolder();
  const mounts: Mount[] = [{ from: outline, at: root }];
  for (const part of new Set(parts)) {
    const [at, made] = [join(root, part), join(outline, part)];
    const entry = lstatSync(at);
    makeFolders(outline, entry.isDirectory() ? part : dirname(part));
    if (entry.isDirectory()) mounts.push({ from: await stage.reachable(at, unneeded), at });
    else if (entry.isSymbolicLink()) symlinkSync(readlinkSync(at), made);
    else if (entry.size < largeFileBytes || entry.uid === process.getuid?.()) linkOrCopy(at, made);
    else {
      writeFileSync(made, "");
      mounts.push({ from: await stage.reachable(at), at });
    }
  }
  return mounts;
}

/** Does a piece of work once per key. Work that failed is done again. */
export function oncePerKey<T>(): (key: string, work: () => Promise<T>) => Promise<T> {
  const started = new Map<string, Promise<T>>();
  return (key, work) => {
    const result = started.get(key) ?? work();
    started.set(key, result);
    result.catch(() => started.delete(key));
    return result;
  };
}
