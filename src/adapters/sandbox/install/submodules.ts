// Downloads the submodules that a project's trees lack, and puts them into the trees of its jobs.
// Each is an install of its own, so git runs once, in a sandbox and behind the registry proxy.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { memoizeWeakly, no, ok, type Result } from "../../../core/kernel.ts";
import {
  parseStoredPath,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../../../core/tree.ts";
import {
  prefixesOf,
  readGitmodules,
  repositoryAt,
  resolveSubmoduleUrl,
  submodulePathsIn,
} from "../../../core/verify/git-sources.ts";
import type { JobSignal, Sandbox, SandboxProject } from "../../../core/verify/sandbox-port.ts";
import { appTreeLimits, decodeContent, parseMode } from "../../../engine/tree/size-limits.ts";
import { shellWord } from "../../../languages/manifests.ts";
import type { Install } from "../../../languages/tooling.ts";
import { combineProvisions, type Workbench } from "../provision.ts";
import { layerIn, whileHeld } from "./cache.ts";
import { cacheKey, openInstaller, openSharedWork } from "./installer.ts";
import { mebibyte, routeRequest, routesOf } from "./registries.ts";

type Projects = Required<Pick<Sandbox, "run" | "prepare">>;

export interface SubmoduleOptions {
  /** The address of a project's own repository, against which relative URLs are resolved. */
  readonly remoteOf: (project: SandboxProject) => string | null;
  /** The path of the checkout, whose project id alone is not unique. */
  readonly checkout?: string | undefined;
  /** The trees come from a person's checkout, with the submodules that it has. */
  readonly isLocal: boolean;
  /** For all downloaded submodules of a project together, which are held in memory. */
  readonly limits?: Room | undefined;
}

interface Room {
  readonly downloads: number;
  readonly files: number;
  readonly bytes: number;
}

const usualLimits: Room = {
  downloads: 200,
  files: appTreeLimits.entriesMax,
  bytes: appTreeLimits.bytesMax,
};
const warningsMax = 5;

interface Supply {
  readonly projectId: string;
  /** Gives the submodules of a tree the contents that the project's own have at those paths. */
  readonly fill: (tree: Tree) => Tree;
  readonly lines: readonly string[];
  readonly warnings: readonly string[];
}

/** A submodule that cannot be had stays an empty folder, and `prepare` warns of it. */
export function withSubmoduleDownloads(
  projects: Projects,
  bench: Workbench,
  options: SubmoduleOptions,
): Projects {
  const download = openDownloader(bench, options);
  const supplies = new WeakMap<Tree, Supply>();

  /** Jobs keep what was found first, so that the base and its changes are tested alike. */
  async function supply(project: SandboxProject, isRetried: boolean, signal?: JobSignal) {
    const known = supplies.get(project.manifests);
    if (known?.projectId === project.id && !isRetried) return known;
    const found = await collect(project, options, (source, room) =>
      download({ ...source, project, room, isRetried, signal }),
    );
    if (!signal?.aborted) supplies.set(project.manifests, found);
    return found;
  }

  const filled = (project: SandboxProject, { fill }: Supply): SandboxProject => ({
    ...project,
    base: { ...project.base, tree: fill(project.base.tree) },
    manifests: fill(project.manifests),
  });

  return {
    async prepare(project, signal) {
      const found = await supply(project, true, signal);
      const prepared = await projects.prepare(filled(project, found), signal);
      if (!prepared.ok) {
        const because = [prepared.error.because, ...found.warnings].join(" ");
        return no({ ...prepared.error, because });
      }
      const { lines, warnings } = prepared.value;
      return ok({ lines: [...lines, ...found.lines], warnings: [...found.warnings, ...warnings] });
    },

    async run(job) {
      const { project, workspace } = job;
      if (!project || submodulePathsIn(project.manifests).length === 0) return projects.run(job);
      const found = await supply(project, false, job.signal);
      return projects.run({
        ...job,
        tree: found.fill(job.tree),
        project: filled(project, found),
        ...(workspace?.start && {
          workspace: { ...workspace, start: found.fill(workspace.start) },
        }),
      });
    },
  };
}

// Walks through the submodules of a project, and through those inside them.

interface Source {
  readonly url: string;
  readonly commit: string;
}

interface Download {
  readonly tree: Tree;
  readonly bytes: number;
}

async function collect(
  project: SandboxProject,
  { remoteOf, isLocal, limits = usualLimits }: SubmoduleOptions,
  download: (source: Source, room: Room) => Promise<Result<Download, string>>,
): Promise<Supply> {
  const room = { ...limits };
  const lines: string[] = [];
  const warnings: string[] = [];
  const remedy = isLocal ? " Or run `git submodule update --init --recursive` first." : "";

  async function obtain(url: string | null, commit: string): Promise<Result<Tree, string>> {
    if (project.install.enabled === false) return no("This run installs nothing.");
    if (url === null) return no("The base's .gitmodules must give it the full URL of a server.");
    if (room.downloads === 0) return no(`Quorum downloads only ${limits.downloads} submodules.`);
    room.downloads -= 1;
    const result = await download({ url, commit }, room);
    if (!result.ok) return result;
    room.files -= result.value.tree.size;
    room.bytes -= result.value.bytes;
    return ok(result.value.tree);
  }

  /** @param naming the tree whose .gitmodules counts. */
  async function complete(tree: Tree, naming: Tree, parent: string | null, folder: string) {
    const stated = readGitmodules(naming);
    const changes: Change[] = [];
    for (const path of submodulePathsIn(tree)) {
      const [entry, settings] = [tree.get(path), stated.get(path)];
      if (!entry || (settings?.isOptional && !entry.submodule)) continue;
      const url = settings ? resolveSubmoduleUrl(settings.url, parent) : null;
      const commit = String(entry.content);
      const found = entry.submodule ? ok(entry.submodule) : await obtain(url, commit);
      const name = `${folder}${path}${url === null ? "" : ` from ${url}`}`;
      if (!found.ok) {
        const problem = `The submodule ${name} is empty, so tests that need it will fail.`;
        warnings.push(`${problem} ${found.error}${remedy}`);
        continue;
      }
      if (!entry.submodule) lines.push(`submodule: ${name} at ${commit.slice(0, 7)}`);
      const inner = await complete(found.value, found.value, url, `${folder}${path}/`);
      const submodule = withChanges(found.value, inner);
      if (submodule !== entry.submodule) changes.push({ path, entry: { ...entry, submodule } });
    }
    return changes;
  }

  const changes = await complete(project.manifests, project.base.tree, remoteOf(project), "");
  // Caches are keyed by a tree's identity, so each tree is filled once.
  const fill = memoizeWeakly((tree: Tree) =>
    withChanges(
      tree,
      changes.filter(({ path, entry }) => {
        const own = tree.get(path);
        return own?.mode === "160000" && (!own.submodule || own.content === entry?.content);
      }),
    ),
  );
  const more = warnings.length - warningsMax;
  if (more > 0) warnings.splice(warningsMax, more, `${more} more submodules are empty.`);
  return { projectId: project.id, fill, lines, warnings };
}

// Downloads one commit. Git checks every object against its hash, and checks nothing out, so no
// attribute, hook or link of the submodule has an effect.

interface Request extends Source {
  readonly project: SandboxProject;
  readonly room: Room;
  readonly isRetried: boolean;
  readonly signal: JobSignal | undefined;
}

/** Leaves the list of the commit's files, and their contents in the same order. */
function installOf({ url, commit }: Source, limits: Room): Install {
  const repository = repositoryAt(url);
  const id = shellWord(commit);
  const lines = [
    "set -e; export GIT_DIR=~/repository; git init --quiet --bare --template=",
    `git fetch --quiet --no-tags --depth=1 --end-of-options ${shellWord(url)} ${id}`,
    `git ls-tree -rlz ${id} >~/list`,
    `git ls-tree -r ${id} | awk '$2 == "blob" { print $3 }' | git cat-file --batch= |`,
    `  head -c ${limits.bytes + 2 * limits.files} >~/contents`,
    'rm -rf "$GIT_DIR"',
  ];
  return {
    manager: "git",
    source: ".gitmodules",
    command: lines.join("\n"),
    registries: repository === null ? [] : prefixesOf(repository),
    inputs: [],
    programs: [],
    env: {},
  };
}

function openDownloader(bench: Workbench, options: SubmoduleOptions) {
  const { checkout = "", limits = usualLimits } = options;
  const installer = openInstaller(bench);
  const share = openSharedWork<Tree>();
  /** The commits of a repository share a submodule's files for as long as one of them is in use. */
  const known = new LRUCache<string, WeakRef<Tree>>({ max: 1000 });
  const tooLarge =
    `Downloaded submodules may have ${limits.files} files and ` +
    `${Math.ceil(limits.bytes / mebibyte)} MiB together.`;

  return async (request: Request): Promise<Result<Download, string>> => {
    const { url, project, room, signal } = request;
    const install = installOf(request, limits);
    const routes = routesOf(bench.settings, project.id, install.registries);
    const address = URL.parse(url);
    const entry = `\`- url: ${url.replace(/\.git$/u, "")}\``;
    if (address === null || routeRequest(routes, address) === null) {
      return no(`To allow it, add ${entry} to the file in QUORUM_REGISTRIES_PATH.`);
    }
    const task = { install, routes, tree: new Map(), toolchains: combineProvisions() };
    const key = cacheKey(task, [checkout, project.id]);
    if (request.isRetried) installer.forget(key);
    const result = await installer.obtain(key, task, signal);
    if (!result.ok) return no(result.error.because.replace(/\.?$/u, "."));
    return whileHeld([result.value.folder], async () => {
      const { home } = layerIn(result.value.folder);
      const files = await readList(home);
      const bytes = files.reduce((sum, { size }) => sum + size, 0);
      if (files.length > room.files || bytes > room.bytes) return no(tooLarge);
      const kept = known.get(key)?.deref();
      const tree = kept ?? (await share(key, signal, () => readContents(home, files)));
      if (tree === null) return no("The download was aborted.");
      known.set(key, new WeakRef(tree));
      return ok({ tree, bytes });
    });
  };
}

/** Source: Git documentation, git-ls-tree(1), "Output format". */
async function readList(folder: string) {
  const lines = (await readFile(join(folder, "list"), "utf8")).split("\0").filter(Boolean);
  return lines.map((line) => {
    const [bits = "", type, id = "", size] = line.split(/\s+/u, 4);
    const path = parseStoredPath(line.slice(line.indexOf("\t") + 1));
    const isBlob = type === "blob";
    return { path, mode: parseMode(bits), id, isBlob, size: isBlob ? Number(size) : 0 };
  });
}

/** Leaves out paths that git would not check out. Each content stands between line breaks. */
async function readContents(folder: string, files: Awaited<ReturnType<typeof readList>>) {
  const contents = await readFile(join(folder, "contents"));
  const tree = new Map<Path, Entry>();
  let end = -1;
  for (const { path, mode, id, isBlob, size } of files) {
    const start = end + 2;
    if (isBlob) end = start + size;
    const file = isBlob
      ? decodeContent(contents.subarray(start, end), appTreeLimits)
      : { content: id };
    if (path !== null && mode !== null) tree.set(path, { mode, ...file });
  }
  return tree;
}
