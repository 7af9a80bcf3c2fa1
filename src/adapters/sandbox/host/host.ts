// What a project gets besides its installs: toolchains and native packages, a `.git`, and a local
// checkout's own packages.
import { existsSync } from "node:fs";
import { decodeText } from "../../../core/text/encoding.ts";
import { supportOf } from "../../../languages/table.ts";
import type { Install, ToolchainNeed } from "../../../languages/tooling.ts";
import { parseStoredPath, type Tree } from "../../../core/tree.ts";
import { dependenciesOf } from "../../../core/verify/dependencies.ts";
import type { Project } from "../../../core/verify/sandbox-port.ts";
import { insideHome, insideTree } from "../bubblewrap.ts";
import { providePackages } from "./packages.ts";
import { hold } from "../install/cache.ts";
import { combined, type Hosted, type Provision, type Workshop } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { type Installed, stageGenerated, stageInstalled } from "./installed.ts";
import { once } from "./once.ts";
import { openRepositories, type Origin } from "./repository.ts";
import { openScreen } from "./screen.ts";
import { type Fetch, type Need, openToolchains, type Part } from "./toolchains.ts";

/** The checkout of a local run or of a workflow. */
export interface Local {
  /** Absolute. */
  readonly path: string;
  readonly origin: Origin | null;
  /** Only what agrees with the last commit. */
  readonly installed: readonly Installed[];
  /** Files that jobs get together with what is installed, unless their tree has them. */
  readonly generated?: Tree;
  /** The text of a committed file; null where there is none. */
  read(file: string): string | null;
}

/** The job of a GitHub Actions workflow that Quorum runs in. */
export interface Workflow {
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
  readonly local: Local | null;
  readonly workflow: Workflow | null;
}

/** A result, and until when jobs use it. */
interface Known {
  readonly hosted: Hosted;
  readonly until: number;
}

/** How long jobs do without a toolchain after conda-forge could not be reached. */
const outageMs = 5 * 60_000;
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
  const toolchains = openToolchains(stage, run, { env, excluded }, node, workflow && { screen });
  const repositoryOf = openRepositories(stage, local?.origin ?? null);
  const staged = once<Partial<Provision>>();
  const byOptions = new Map<string, WeakMap<Tree, Known>>();

  /** Null if its interpreter does not start inside. */
  async function provide(one: Installed, { path }: Local): Promise<Provision | null> {
    const python = one.language === "python" ? await toolchains.at(venvNeed, one.python) : {};
    if (python === null) return null;
    const layer = await staged(one.language, () => stageInstalled(stage, owner, path, one, screen));
    return combined(python, layer);
  }

  /** The checkout's own packages that serve the project, and the toolchains still to be chosen. */
  async function useInstalled(project: Project) {
    const parts: Part[] = [];
    const covered = new Set<string>();
    const dependencies = dependenciesOf(project);
    let needs = needsOf(project, dependencies);
    // A recipe's install would be mixed with the checkout's packages.
    for (const one of project.recipe?.install ? [] : (local?.installed ?? [])) {
      const { tooling } = supportOf(one.language);
      const own = dependencies.find((its) => its.tooling === tooling);
      const { folder, installs = [], toolchains: builtWith = [] } = own ?? {};
      // The checkout's packages are those of its top.
      if (project.folder !== undefined && folder !== "") continue;
      const other = local && differing(one, installs, project, local);
      const provision = local && !other ? await provide(one, local) : null;
      if (provision === null) {
        const why = other
          ? `the tree under test has another ${other}`
          : "its Python does not start";
        tell(`not used, because ${why}: ${one.summary}`);
        continue;
      }
      if (one.language === "python") needs = needs.filter(({ program }) => program !== "python3");
      const isBuiltWith = (need: Need) => builtWith.some(({ program }) => program === need.program);
      needs = needs.map((need) => (isBuiltWith(need) ? { ...need, prefersHost: true } : need));
      parts.push({ provision, lines: [`dependencies: ${one.summary}`], warnings: [] });
      for (const install of installs) covered.add(nameOf(install));
    }
    return { parts, covered, needs };
  }

  async function hosted(project: Project, fetch: Fetch): Promise<Hosted> {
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
    for (const line of parts.flatMap((part) => [...part.lines, ...part.warnings])) tell(line);
    return {
      provision: combined(...parts.map(({ provision }) => provision), generated),
      lines: parts.flatMap(({ lines }) => lines),
      identities: parts.flatMap(({ identity, lines }) => identity ?? lines),
      warnings: parts.flatMap(({ warnings }) => warnings),
      lacks: parts.flatMap(({ lack }) => lack ?? []),
      failure: packages.ok ? null : packages.error,
      covers: (install) => covered.has(nameOf(install)),
    };
  }

  return async (project, { signal, isRetried = false } = {}) => {
    const { install, usesOwnNode, folder, recipe, manifests, id } = project;
    const options = JSON.stringify([id, install.enabled, usesOwnNode, folder, recipe]);
    const known = byOptions.get(options) ?? new WeakMap<Tree, Known>();
    byOptions.set(options, known);
    let found = isRetried ? null : takeIfValid(known.get(manifests));
    if (found === null) {
      found = await hosted(project, (request) => conda.provide(request, project, signal));
      const until = found.lacks.every(({ lasting }) => lasting) ? Infinity : Date.now() + outageMs;
      const isSettled = !signal?.aborted && found.failure?.lasting !== false;
      if (isSettled) known.set(manifests, { hosted: found, until });
    }
    const git = await repositoryOf(project);
    if (!git.ok) return { ...found, warnings: [...found.warnings, git.error] };
    return { ...found, provision: combined(found.provision, { mounts: [git.value] }) };
  };
}

/** Marks its environments as used. @returns null if it has expired, or one of them was evicted. */
function takeIfValid(known: Known | undefined): Hosted | null {
  if (known === undefined || known.until < Date.now()) return null;
  const entries = known.hosted.provision.mounts.flatMap(({ entry }) => entry ?? []);
  for (const entry of entries) hold(entry)();
  return entries.every((entry) => existsSync(entry)) ? known.hosted : null;
}

const nameOf = ({ manager, source }: Install): string => `${manager} ${source}`;

/** One for each program. The version that a recipe names replaces the detected one. */
function needsOf(project: Project, all: ReturnType<typeof dependenciesOf>): readonly Need[] {
  const { install, usesOwnNode, recipe } = project;
  const needs = new Map<string, Need>();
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
function differing(one: Installed, installs: readonly Install[], project: Project, local: Local) {
  const paths = new Set([...installs.flatMap(({ inputs }) => inputs), ...one.inputs]);
  return [...paths].find((name) => {
    const path = parseStoredPath(name);
    const content = path === null ? "" : (project.manifests.get(path)?.content ?? "");
    return decodeText(content) !== (local.read(name) ?? "");
  });
}
