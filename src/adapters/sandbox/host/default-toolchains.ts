// The toolchains that every project gets without asking: the user's C compiler, and those that
// links in /usr lead to. Jobs see all of /usr, so only installations elsewhere need to be shown.
import { globSync, statSync, symlinkSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { insideHome, insideNode, insideTree } from "../bubblewrap.ts";
import { isExecutable, realPathOf } from "../find-tools.ts";
import { linkOrCopy } from "../folders.ts";
import { combineProvisions, type Provision, type Workshop } from "../provision.ts";
import { isTraversable, type Stage } from "../staging-folder.ts";
import type { SecretScreen } from "./checkout-packages.ts";
import {
  mountInstallation,
  mountsOf,
  oncePerKey,
  type HostPart,
} from "./choose-toolchain-version.ts";
import {
  findCompiler,
  findLinkedPrograms,
  rootOf,
  sharedFolders,
  versionOf,
  type ToolchainSearch,
} from "./find-installed-toolchains.ts";

const compilerNames = "cc c++ cpp gcc g++ gcov gcc-ar gcc-nm gcc-ranlib".split(" ");
const target = "{x86_64,aarch64}*-linux*";
/** Patterns of what jobs see. The folder may hold credentials or be shared with other things. */
const compilerParts = [
  `bin/{${compilerNames.join()},clang,clang++}{,-[0-9]*}`,
  `bin/{as,ld,ld.*,lld,${target}-*}`,
  "{lib,lib64,libexec}/{gcc,clang,bfd-plugins}",
  "{lib,lib64}/{*.so,*.so.*,*.a,*.o,*.spec,*.modules.json}",
  "include/c++",
  `${target}/{bin,include,lib,lib64,sysroot}`,
];
/** An installation whose folder holds one of these would hide it. */
const sandboxPaths = [insideNode, insideHome, insideTree, "/tmp", "/etc"];

interface DefaultToolchain extends HostPart {
  /** The folder that its mounts cover; null if it has none. */
  readonly root: string | null;
}

const contains = (folder: string, path: string): boolean =>
  join(path, "/").startsWith(join(folder, "/"));
const hidesSandbox = (root: string): boolean => sandboxPaths.some((path) => contains(root, path));

/** @returns a function that gives those which leave the folders of a project's own parts alone. */
export function openDefaultToolchains(
  ownStage: Stage,
  run: Workshop["run"],
  search: ToolchainSearch,
  screen: SecretScreen | null,
): (own: readonly HostPart[]) => Promise<readonly HostPart[]> {
  const stage = withoutPublicMirrors(ownStage);
  const once = oncePerKey<readonly (DefaultToolchain | null)[]>();

  /** Null if it does not start inside. */
  async function exposeCompiler(file: string, root: string): Promise<Provision | null> {
    if (hidesSandbox(root)) return null;
    const mounts = await mountsOf(stage, root, globSync(compilerParts, { cwd: root }));
    const links = sharedFolders.includes(dirname(file))
      ? {}
      : putOnPath(stage, dirname(file), root);
    const provision = combineProvisions({ mounts }, links);
    const command = `${basename(file)} --version`;
    const outcome = await run({ tree: new Map(), command, limitMs: 30_000 }, provision);
    return outcome.kind === "finished" && outcome.code === 0 ? provision : null;
  }

  async function provideCompiler(): Promise<DefaultToolchain | null> {
    const found = await findCompiler(search);
    if (found === null) return null;
    const { file, root } = found;
    const exposed = await exposeCompiler(file, root).catch(() => null);
    if (exposed !== null) {
      const identity = `cc ${await versionOf("cc", file, search)} from ${root}`;
      return { root, provision: exposed, identity, lines: [], warnings: [] };
    }
    // A wrapper in /usr/local/bin would otherwise hide the system's compiler.
    const provision = combineProvisions(putOnPath(stage, "/usr/bin", "/usr"));
    const warnings = [`${file} does not start in the sandbox.`];
    return { root: null, provision, lines: [], warnings };
  }

  async function provideLinked(program: string, file: string): Promise<DefaultToolchain | null> {
    const root = rootOf(file);
    const version = hidesSandbox(root) ? null : await versionOf(program, file, search);
    if (version === null) return null;
    const mounts = await mountInstallation(stage, program, file, false, screen);
    const identity = `${program} ${version} from ${root}`;
    return { root, provision: combineProvisions({ mounts }), identity, lines: [], warnings: [] };
  }

  const provideAll = () =>
    Promise.all([
      provideCompiler(),
      // An installation that cannot be read must not stop the projects that never use it.
      ...findLinkedPrograms(search).map(({ program, file }) =>
        provideLinked(program, file).catch(() => null),
      ),
    ]);

  return async (own) => {
    const added: HostPart[] = [];
    for (const one of await once("all", provideAll)) {
      if (one === null) continue;
      const { root } = one;
      const taken = [...own, ...added].flatMap(({ provision }) => provision.mounts);
      if (root === null || !taken.some(({ at }) => contains(root, at) || contains(at, root)))
        added.push(one);
    }
    return added;
  };
}

/** These toolchains have thousands of files, so what everybody may read is not mirrored. */
const withoutPublicMirrors = (stage: Stage): Stage => ({
  ...stage,
  reachable: async (path, unneeded) =>
    isTraversable(path) && (statSync(path).mode & 0o004) !== 0
      ? path
      : stage.reachable(path, unneeded),
});

/** Gives jobs a folder's compiler programs, and nothing else of it. Wrappers are copied. */
function putOnPath(stage: Stage, folder: string, root: string): Partial<Provision> {
  const links = { from: stage.newFolder(), at: "/opt/toolchains/cc" };
  for (const name of compilerNames) {
    const file = realPathOf(join(folder, name));
    if (file === null || !isExecutable(file)) continue;
    const isShown = contains(join(root, "bin"), file) || contains("/usr", file);
    (isShown ? symlinkSync : linkOrCopy)(file, join(links.from, name));
  }
  return { mounts: [links], path: [links.at] };
}
