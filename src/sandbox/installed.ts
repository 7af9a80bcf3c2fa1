// What a developer has installed, as mounts for the inside. The host's own files are never written.
import { existsSync, mkdirSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { insideGoCache, insideHome, insideTree, type Mount } from "./command.ts";
import { holds, relocate } from "./relocate.ts";
import type { Stage } from "./stage.ts";
import { stageVenv, type Venv } from "./venv.ts";

export interface Installed {
  /** A node_modules folder that is mounted read-only at the tree's top. */
  readonly deps?: string;
  readonly venv?: Venv;
  /** Go's GOROOT. */
  readonly go?: string;
  /** A Go build cache of which every job gets a copy. */
  readonly goCache?: string;
  /** Rust's sysroot. */
  readonly rust?: string;
}

/** Where vite, vitest, babel, nyc and tsc write in node_modules; every job finds them empty. */
const caches = [".cache", ".tmp", ".vite", ".vite-temp", ".vitest"];
const cacheMb = 32;
/** Go compiles the standard library into its cache. */
const goCacheMb = 384;

/** @returns mounts in the order in which they are made. Throws when a folder cannot be read. */
export async function stageInstalled(stage: Stage, wanted: Installed): Promise<readonly Mount[]> {
  const { deps, venv, go, rust } = wanted;
  const goCache: Mount = { kind: "scratch", at: `${insideHome}/.cache`, sizeMb: goCacheMb };
  const from = wanted.goCache && (await stage.reachable(wanted.goCache, "go-cache"));
  return [
    ...(from ? [{ kind: "readOnly", from, at: insideGoCache, programs: null } as const] : []),
    ...(venv === undefined ? [] : await stageVenv(stage, venv)),
    ...(deps === undefined ? [] : await stageModules(stage, deps)),
    ...(go === undefined ? [] : [await stageToolchain(stage, go, "go"), goCache]),
    ...(rust === undefined ? [] : [await stageToolchain(stage, rust, "rust")]),
  ];
}

/** A mirror, because the caches need mount points that the host's folder may not have. */
async function stageModules(stage: Stage, deps: string): Promise<readonly Mount[]> {
  const from = await stage.mirror(deps, "deps", (path) => caches.includes(path));
  for (const cache of caches) mkdirSync(join(from, cache));
  divertBuildInfo(from);
  relocate(from, ".bin", /./u, [[dirname(deps), insideTree]]);
  const at = `${insideTree}/node_modules`;
  return [
    { kind: "readOnly", from, at, programs: `${at}/.bin` },
    ...caches.map((name): Mount => ({ kind: "scratch", at: `${at}/${name}`, sizeMb: cacheMb })),
  ];
}

/** `vitest --typecheck` has tsc write a file beside vitest's own code. */
function divertBuildInfo(mirror: string): void {
  const dist = join(mirror, "vitest/dist");
  if (!existsSync(dist) || !realpathSync(dist).startsWith(`${realpathSync(mirror)}/`)) return;
  for (const folder of [dist, join(dist, "chunks")]) {
    if (!holds(dist, relative(dist, folder))) continue;
    const file = join(folder, "tsconfig.tmp.tsbuildinfo");
    rmSync(file, { force: true });
    symlinkSync("/tmp/vitest.tsbuildinfo", file);
  }
}

/** A toolchain may share its prefix with other things: only these parts of it are shown. */
const toolchainPart = /^(?:bin|lib|libexec|pkg|src|go\.env|VERSION)(?:\/|$)/u;

async function stageToolchain(stage: Stage, root: string, name: string): Promise<Mount> {
  if (`${root}/`.startsWith("/usr/")) {
    return { kind: "readOnly", from: root, at: root, programs: `${root}/bin` };
  }
  const from = await stage.mirror(root, name, (path) => !toolchainPart.test(path));
  return { kind: "readOnly", from, at: `/opt/${name}`, programs: `/opt/${name}/bin` };
}
