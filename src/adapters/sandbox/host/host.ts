// What a project gets besides its installs: toolchains and native packages, a `.git`, and a local
// checkout's own packages.
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline, Readable } from "node:stream";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { decodeText } from "../../../core/text/encoding.ts";
import { storedContent } from "../../../core/text/file-content.ts";
import { parseStoredPath, type Tree } from "../../../core/tree.ts";
import { dependenciesOf } from "../../../core/verify/dependencies.ts";
import type { PrepareFailure, SandboxProject } from "../../../core/verify/sandbox-port.ts";
import { supportOf } from "../../../languages/table.ts";
import type { Install, ToolchainNeed } from "../../../languages/tooling.ts";
import { insideGit, insideHome, insideTree } from "../bubblewrap.ts";
import { systemFolders } from "../find-tools.ts";
import { makeReadable } from "../folders.ts";
import { holdFolder } from "../install/cache.ts";
import {
  combineProvisions,
  entriesOf,
  type HostProvision,
  type Mount,
  type Provision,
  type Workshop,
} from "../provision.ts";
import type { Stage } from "../staging-folder.ts";
import {
  openScreen,
  stageGenerated,
  stageInstalled,
  type InstalledPackages,
} from "./checkout-packages.ts";
import {
  oncePerKey,
  openToolchains,
  type CondaFetch,
  type HostNeed,
  type HostPart,
} from "./choose-toolchain-version.ts";
import { openDefaultToolchains } from "./default-toolchains.ts";
import { openExtraToolchains } from "./extra-toolchains.ts";

/** The checkout of a local run or of a workflow. */
export interface LocalCheckout {
  /** Absolute. */
  readonly path: string;
  readonly origin: Origin | null;
  /** The address of the repository that it was cloned from, without credentials. */
  readonly remote?: string | null;
  /** Only what agrees with the last commit. */
  readonly installed: readonly InstalledPackages[];
  /** Files that jobs get together with what is installed, unless their tree has them. */
  readonly generated?: Tree;
  /** The text of a committed file; null where there is none. */
  read(file: string): string | null;
}

/** The job of a GitHub Actions workflow that Quorum runs in. */
export interface HostWorkflow {
  /** Installed files that hold one of these values are withheld. */
  readonly secrets: readonly string[];
  /** Told once of each choice of a toolchain or of packages, and of each withheld file. */
  readonly tell: (line: string) => void;
}

interface HostOptions {
  /** The real path of Quorum's own Node. */
  readonly node: string;
  /** Says where toolchains are. */
  readonly env: NodeJS.ProcessEnv;
  readonly local: LocalCheckout | null;
  readonly workflow: HostWorkflow | null;
}

/** A result, and until when jobs use it. */
interface CachedProvision {
  readonly hosted: HostProvision;
  readonly until: number;
}

/** How long jobs do without a toolchain after conda-forge could not be reached. */
const outageMs = 5 * 60_000;
const installsNothing = { because: "`install.enabled` is false.", lasting: true };
const venvNeed = { program: "python3", version: null, hasPackages: true };

export function openHost(
  stage: Stage,
  { run, owner, conda }: Omit<Workshop, "host">,
  { node, env, local, workflow }: HostOptions,
): Workshop["host"] {
  const told = new Set<string>();
  const tell = (line: string): void => {
    if (!told.has(line)) workflow?.tell(line);
    told.add(line);
  };
  const screen = openScreen(workflow?.secrets ?? [], (path) =>
    tell(`withheld from tests, because it holds a secret: ${path}`),
  );
  const excluded = [insideTree, insideHome, ...(local === null ? [] : [local.path])];
  const toolchains = openToolchains(stage, run, { env, excluded }, node, workflow && screen);
  const defaultsBeside = openDefaultToolchains(stage, run, { env, excluded }, workflow && screen);
  const extraOf = openExtraToolchains(stage, toolchains);
  const repositoryOf = openRepositories(stage, local?.origin ?? null);
  const staged = oncePerKey<Partial<Provision>>();
  const byOptions = new Map<string, WeakMap<Tree, CachedProvision>>();

  /** Null if its interpreter does not start inside. */
  async function provide(one: InstalledPackages, path: string): Promise<Provision | null> {
    const python = one.language === "python" ? await toolchains.at(venvNeed, one.python) : {};
    if (python === null) return null;
    const layer = await staged(one.language, () => stageInstalled(stage, owner, path, one, screen));
    return combineProvisions(python, layer);
  }

  /** The checkout's own packages that serve the project, and the toolchains still to be chosen. */
  async function useInstalled(project: SandboxProject) {
    const parts: HostPart[] = [];
    const covered = new Set<string>();
    const dependencies = dependenciesOf(project);
    let needs = needsOf(project, dependencies);
    // A recipe's install would be mixed with the checkout's packages.
    if (local === null || project.recipe?.install || project.recipe?.python)
      return { parts, covered, needs };
    for (const one of local.installed) {
      const { tooling } = supportOf(one.language);
      const own = dependencies.find((its) => its.tooling === tooling);
      const { folder, installs = [], toolchains: builtWith = [] } = own ?? {};
      // The checkout's packages are those of its top.
      if (project.folder !== undefined && folder !== "") continue;
      const other = findDifferingInput(one, installs, project, local);
      const provision = other ? null : await provide(one, local.path);
      if (provision === null) {
        const why = other
          ? `the tree under test has another ${other}`
          : "its Python does not start";
        tell(`not used, because ${why}: ${one.summary}`);
        continue;
      }
      if (one.language === "python") needs = needs.filter(({ program }) => program !== "python3");
      const isBuiltWith = (need: HostNeed) =>
        builtWith.some(({ program }) => program === need.program);
      needs = needs.map((need) => (isBuiltWith(need) ? { ...need, prefersHost: true } : need));
      parts.push({ provision, lines: [`dependencies: ${one.summary}`], warnings: [] });
      for (const install of installs) covered.add(nameOf(install));
    }
    return { parts, covered, needs };
  }

  async function hosted(project: SandboxProject, fetch: CondaFetch): Promise<HostProvision> {
    const { parts, covered, needs } = await useInstalled(project);
    const files = parts.length > 0 ? local?.generated : undefined;
    const generated = files?.size
      ? await staged("generated", () => stageGenerated(stage, owner, files, screen))
      : {};
    const mayFetch = project.recipe !== undefined && project.install.enabled !== false;
    const source = mayFetch ? fetch : null;
    parts.unshift(...(await toolchains.chooseAll(needs, source, project.recipe !== undefined)));
    // Packages come last on PATH, because they may bring another Python or Node with them.
    const packages = await providePackages(project.recipe?.packages ?? [], source);
    if (packages.ok) parts.unshift(packages.value);
    parts.unshift(...(await defaultsBeside(parts)));
    for (const line of parts.flatMap((part) => [...part.lines, ...part.warnings])) tell(line);
    return {
      provision: combineProvisions(...parts.map(({ provision }) => provision), generated),
      lines: parts.flatMap(({ lines }) => lines),
      identities: parts.flatMap(({ identity, lines }) => identity ?? lines),
      warnings: parts.flatMap(({ warnings }) => warnings),
      lacks: parts.flatMap(({ lack }) => lack ?? []),
      failure: packages.ok ? null : packages.error,
      covers: (install) => covered.has(nameOf(install)),
    };
  }

  return async (project, { signal, isRetried = false, toolchains: wanted } = {}) => {
    const fetch: CondaFetch = (request) => conda.provide(request, project, signal);
    const { install, usesOwnNode, folder, recipe, manifests, id } = project;
    const options = JSON.stringify([id, install.enabled, usesOwnNode, folder, recipe]);
    const known = byOptions.get(options) ?? new WeakMap<Tree, CachedProvision>();
    byOptions.set(options, known);
    let found = isRetried ? null : takeIfValid(known.get(manifests));
    if (found === null) {
      found = await hosted(project, fetch);
      const until = found.lacks.every(({ lasting }) => lasting) ? Infinity : Date.now() + outageMs;
      const isSettled = !signal?.aborted && found.failure?.lasting !== false;
      if (isSettled) known.set(manifests, { hosted: found, until });
    }
    if (wanted?.[0]) {
      const source = install.enabled === false ? async () => no(installsNothing) : fetch;
      found = { ...found, extra: await extraOf(wanted, source) };
    }
    const git = await repositoryOf(project);
    if (!git.ok) return { ...found, warnings: [...found.warnings, git.error] };
    return { ...found, provision: combineProvisions(found.provision, { mounts: [git.value] }) };
  };
}

/** Marks its environments as used. @returns null if it has expired, or one of them was evicted. */
function takeIfValid(known: CachedProvision | undefined): HostProvision | null {
  if (known === undefined || known.until < Date.now()) return null;
  const entries = entriesOf(known.hosted.provision);
  for (const entry of entries) holdFolder(entry)();
  return entries.every((entry) => existsSync(entry)) ? known.hosted : null;
}

const nameOf = ({ manager, source }: Install): string => `${manager} ${source}`;

/** One for each program. The version that a recipe names replaces the detected one. */
function needsOf(
  project: SandboxProject,
  all: ReturnType<typeof dependenciesOf>,
): readonly HostNeed[] {
  const { install, usesOwnNode, recipe } = project;
  const needs = new Map<string, HostNeed>();
  for (const { installs, toolchains } of all) {
    const hasPackages = install.enabled !== false && installs.length > 0;
    for (const need of toolchains) needs.set(need.program, { ...need, hasPackages });
  }
  const add = (program: string, version: ToolchainNeed["version"]): void => {
    const known = needs.get(program) ?? { program, version, hasPackages: false };
    needs.set(program, { ...known, version: version ?? known.version });
  };
  if (recipe !== undefined) {
    for (const [program, range] of Object.entries(recipe.toolchains ?? {})) {
      add(program, range === "*" ? null : { range, source: recipe.source });
    }
    if (needs.has("mvn") || needs.has("gradle")) add("java", null);
  }
  return [...needs.values()].filter(({ program }) => !usesOwnNode || program !== "node");
}

/** A manifest or lockfile in which the project and the checkout's last commit differ. */
function findDifferingInput(
  one: InstalledPackages,
  installs: readonly Install[],
  project: SandboxProject,
  local: LocalCheckout,
) {
  const paths = new Set([...installs.flatMap(({ inputs }) => inputs), ...one.inputs]);
  return [...paths].find((name) => {
    const path = parseStoredPath(name);
    const content = path === null ? "" : (project.manifests.get(path)?.content ?? "");
    return decodeText(content) !== (local.read(name) ?? "");
  });
}

// The `.git` that jobs see has one commit, built from the base's tree, so nothing else is in it.

/** What a local checkout knows about its last commit. */
interface Origin {
  /** The commit object as text. */
  readonly commit: string;
  /** The nearest tag. */
  readonly tag: string | null;
}

/** Longer than a job may wait and run. */
const unusedMaxMs = 6 * 60 * 60 * 1000;
/** Fixed, so that a tree always gets the same commit; after 1980, which ZIP files require. */
const signature = "Quorum <quorum@localhost> 946684800 +0000";

/** @returns the mount for a project's base, or a sentence that says why there is none. */
function openRepositories(stage: Stage, origin: Origin | null) {
  const program = systemFolders.map((folder) => join(folder, "git")).find(existsSync);
  const kept = new Map<string, { from: string; failure: Promise<string | null>; usedAt: number }>();
  return async ({ id, base }: SandboxProject): Promise<Result<Mount, string>> => {
    if (program === undefined) return no("Tests get no `.git`, because git is not installed.");
    const key = `${id} ${base.head}`;
    const from = kept.get(key)?.from ?? stage.newFolder();
    const failure =
      kept.get(key)?.failure ??
      buildRepository(program, from, base.tree, origin).then(() => null, String);
    kept.set(key, { from, failure, usedAt: performance.now() });
    for (const [name, old] of kept) {
      if (performance.now() - old.usedAt < unusedMaxMs) continue;
      kept.delete(name);
      await rm(old.from, { recursive: true, force: true });
    }
    const why = await failure;
    return why === null ? ok({ from, at: insideGit }) : no(`Tests get no \`.git\`. ${why}`);
  };
}

async function buildRepository(program: string, folder: string, tree: Tree, origin: Origin | null) {
  const top = join(folder, "checkout/.git");
  const write = (name: string, text: string): void => writeFileSync(join(top, name), `${text}\n`);
  const git = (args: string, input: Iterable<string | Uint8Array> = []) =>
    outputOf(program, top, args.split(" "), input);
  for (const name of ["objects", "refs/tags", "info"])
    mkdirSync(join(top, name), { recursive: true });
  write("HEAD", "ref: refs/heads/main");
  write("config", "[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = false");
  write("info/exclude", "node_modules\n/.venv\n.quorum*");
  const packed = "-c pack.compression=1 -c fastimport.unpackLimit=0 fast-import --quiet --depth=0";
  const treeId = /[\da-f]{40}/u.exec(await git(packed, fastImportOf(tree)))?.[0];
  if (origin?.commit.startsWith(`tree ${treeId}\n`)) {
    const head = await git("hash-object -w --literally -t commit --stdin", [origin.commit]);
    write("refs/heads/main", head);
    if (/^tree .*\nparent /u.test(origin.commit)) write("shallow", head);
  }
  if (origin?.tag) {
    const tag = `tag ${origin.tag}\nfrom refs/heads/main^0\ntagger ${signature}\ndata 0\n`;
    await git("fast-import --quiet", [tag]);
  }
  await git("-c core.protectNTFS=false read-tree HEAD");
  // Jobs share the objects and copy only the rest.
  renameSync(join(top, "objects"), join(folder, "objects"));
  for (const name of ["info", "pack"]) mkdirSync(join(top, "objects", name), { recursive: true });
  write("objects/info/alternates", `${insideGit}/objects`);
  await makeReadable(folder);
}

/** The input of git-fast-import(1) for one commit; it answers with the id of the tree. */
function* fastImportOf(tree: Tree): Generator<string | Uint8Array> {
  yield `commit refs/heads/main\nmark :1\ncommitter ${signature}\ndata 5\nBase\n`;
  for (const [path, entry] of tree) {
    const [{ mode }, content] = [entry, storedContent(entry)];
    const quoted = `"${path.replace(/["\\]/gu, "\\$&").replaceAll("\n", "\\n")}"`;
    if (mode !== "160000") {
      yield `M ${mode} inline ${quoted}\ndata ${Buffer.byteLength(content)}\n`;
      yield content;
      yield "\n";
    } else if (typeof content === "string" && /^[\da-f]{40}$/u.test(content)) {
      yield `M ${mode} ${content} ${quoted}\n`;
    }
  }
  yield '\nls :1 ""\n';
}

/** Without the host's settings and without any file of the tree, git runs no filter or hook. */
function outputOf(
  program: string,
  top: string,
  args: readonly string[],
  input: Iterable<string | Uint8Array>,
): Promise<string> {
  const env = { GIT_DIR: top, GIT_CONFIG_NOSYSTEM: "1" };
  const all = ["-c", "core.logAllRefUpdates=false", ...args];
  return new Promise((resolve, reject) => {
    const { stdin } = execFile(program, all, { cwd: top, env }, (error, output, said) => {
      if (error === null) resolve(output.trim());
      else reject(new Error(said.trim().split("\n")[0] || error.message));
    });
    // If git stops reading, its exit code says why.
    if (stdin) pipeline(Readable.from(input), stdin, () => undefined);
  });
}

/**
 * A recipe's native libraries and programs, and the variables by which builds and tests find them.
 * @param fetch null if nothing may be installed.
 */
async function providePackages(
  packages: readonly string[],
  fetch: CondaFetch | null,
): Promise<Result<HostPart, PrepareFailure>> {
  const nothing = { provision: combineProvisions(), lines: [], warnings: [] };
  if (packages.length === 0) return ok(nothing);
  if (fetch === null) {
    const warning = "The recipe's packages are not installed, because `install.enabled` is false.";
    return ok({ ...nothing, warnings: [warning] });
  }
  const finder = existsSync("/usr/bin/pkg-config") ? [] : ["pkg-config"];
  const fetched = await fetch({ label: "packages", packages: [...packages, ...finder] });
  if (!fetched.ok) {
    const because = `The recipe's packages are missing. ${fetched.error.because}`;
    return no({ ...fetched.error, because });
  }
  const { provision, prefix, versions } = fetched.value;
  const env = {
    CPATH: `${prefix}/include`,
    LIBRARY_PATH: `${prefix}/lib`,
    // A process loads one copy of a library such as OpenSSL, and these packages need the newer one.
    LD_LIBRARY_PATH: `${prefix}/lib`,
    PKG_CONFIG_PATH: `${prefix}/lib/pkgconfig:${prefix}/share/pkgconfig`,
    CMAKE_PREFIX_PATH: prefix,
  };
  // The line is part of each install's key, so what was built against other versions is rebuilt.
  const names = packages.map((text) => /[\w.+-]+/u.exec(text.toLowerCase())?.[0] ?? text);
  const listed = names.map((name) => `${name} ${versions.get(name) ?? ""}`.trim()).join(", ");
  const lines = [`packages: ${listed} from conda-forge`];
  return ok({ provision: combineProvisions(provision, { env }), lines, warnings: [] });
}
