// What a project gets from the host: toolchains, a `.git`, and a local checkout's own packages.
import { decodeText } from "../../core/encoding.ts";
import { supportOf } from "../../core/language/table.ts";
import type { Install } from "../../core/project/tooling.ts";
import { parseStoredPath, type Tree } from "../../core/tree.ts";
import { dependenciesOf } from "../../core/verify/dependencies.ts";
import type { Project } from "../../core/verify/sandboxing.ts";
import { insideHome, insideTree } from "../command.ts";
import { combined, type Hosted, type Provision, type Workshop } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { type Installed, stageGenerated, stageInstalled } from "./installed.ts";
import { once } from "./once.ts";
import { openRepositories, type Origin } from "./repository.ts";
import { openScreen } from "./screen.ts";
import { openToolchains, type Part } from "./toolchains.ts";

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

const venvNeed = { program: "python3", version: null, hasPackages: true };

export function openHost(
  stage: Stage,
  { run, owner }: Pick<Workshop, "run" | "owner">,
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
  const byOptions = new Map<string, WeakMap<Tree, Hosted>>();

  /** Null if its interpreter does not start inside. */
  async function provide(one: Installed, { path }: Local): Promise<Provision | null> {
    const python = one.language === "python" ? await toolchains.at(venvNeed, one.python) : {};
    if (python === null) return null;
    const layer = await staged(one.language, () => stageInstalled(stage, owner, path, one, screen));
    return combined(python, layer);
  }

  async function hosted(project: Project): Promise<Hosted> {
    const parts: Part[] = [];
    const covered = new Set<string>();
    const dependencies = dependenciesOf(project);
    let needs = needsOf(project, dependencies);
    // A recipe's install would be mixed with the checkout's packages.
    for (const one of project.recipe?.install ? [] : (local?.installed ?? [])) {
      const { tooling } = supportOf(one.language);
      const { folder, installs = [] } = dependencies.find((its) => its.tooling === tooling) ?? {};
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
      parts.push({ provision, lines: [`dependencies: ${one.summary}`], warnings: [] });
      for (const install of installs) covered.add(nameOf(install));
    }
    const files = parts.length > 0 ? local?.generated : undefined;
    const generated = files?.size
      ? await staged("generated", () => stageGenerated(stage, owner, files, screen))
      : {};
    parts.unshift(...(await Promise.all(needs.map(toolchains.choose))));
    for (const line of parts.flatMap((part) => [...part.lines, ...part.warnings])) tell(line);
    return {
      provision: combined(...parts.map(({ provision }) => provision), generated),
      lines: parts.flatMap(({ lines }) => lines),
      warnings: parts.flatMap(({ warnings }) => warnings),
      covers: (install) => covered.has(nameOf(install)),
    };
  }

  return async (project) => {
    const options = `${project.install.enabled} ${project.usesOwnNode} ${project.folder} ${JSON.stringify(project.recipe)}`;
    const known = byOptions.get(options) ?? new WeakMap<Tree, Hosted>();
    byOptions.set(options, known);
    const found = known.get(project.manifests) ?? (await hosted(project));
    known.set(project.manifests, found);
    const git = await repositoryOf(project);
    if (!git.ok) return { ...found, warnings: [...found.warnings, git.error] };
    return { ...found, provision: combined(found.provision, { mounts: [git.value] }) };
  };
}

const nameOf = ({ manager, source }: Install): string => `${manager} ${source}`;

/** One for each program. */
function needsOf({ install, usesOwnNode }: Project, all: ReturnType<typeof dependenciesOf>) {
  const needs = all.flatMap(({ installs, toolchains }) => {
    const hasPackages = install.enabled !== false && installs.length > 0;
    return toolchains.map((need) => ({ ...need, hasPackages }));
  });
  const distinct = [...new Map(needs.map((need) => [need.program, need])).values()];
  return distinct.filter(({ program }) => !usesOwnNode || program !== "node");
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
