// Builds the Dockerfile with buildah, in a store of its own, and reads the result.
import { cpSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { root, run } from "./programs.ts";

const strings = z.array(z.string());
const configuration = z.object({
  User: z.string(),
  Env: strings,
  WorkingDir: z.string(),
  Entrypoint: strings,
  Cmd: strings,
  Healthcheck: z.object({ Test: strings }),
});

export interface Image extends z.infer<typeof configuration> {
  /** The folder that holds its files. */
  readonly files: string;
  /** Arguments for buildah that run a command in it. */
  readonly buildahRun: readonly string[];
}

export const storeIn = (folder: string): readonly string[] =>
  ["--root", join(folder, "store"), "--runroot", join(folder, "run")] as const;

/**
 * @param base null builds on a stand-in.
 * @param caches keeps the layers in `folder` for the next call, which makes this one slower.
 */
export async function buildImage(
  folder: string,
  base: string | null,
  caches: boolean,
): Promise<Image> {
  const buildah = (...args: string[]) => run("buildah", ...storeIn(folder), ...args);
  const npmCache = await run("npm", "config", "get", "cache");
  mkdirSync(npmCache, { recursive: true });
  const hasStandIn = (await buildah("images")).includes("stand-in");
  if (base === null && !hasStandIn) {
    const container = await buildah("from", "scratch");
    await fillStandIn(await buildah("mount", container));
    await buildah("config", "--env", "PATH=/usr/local/bin:/usr/sbin:/usr/bin", container);
    await buildah("commit", "--rm", container, "stand-in");
  }
  await buildah(
    ..."build --isolation chroot --format docker --tag quorum".split(" "),
    `--layers=${caches}`,
    `--build-arg=BASE=${base ?? "localhost/stand-in"}`,
    ...(base === null ? ["--build-arg=MICROMAMBA=localhost/stand-in"] : []),
    `--volume=${npmCache}:/root/.npm`,
    root,
  );
  const inspected: unknown = JSON.parse(await buildah("inspect", "--type", "image", "quorum"));
  const { Docker } = z.object({ Docker: z.object({ config: configuration }) }).parse(inspected);
  const container = await buildah("from", "quorum");
  return {
    ...Docker.config,
    files: await buildah("mount", container),
    buildahRun: [...storeIn(folder), "run", "--isolation", "chroot", container, "--"],
  };
}

/** Minimal Debian with this machine's Node, npm and micromamba, where their images have them. */
async function fillStandIn(files: string): Promise<void> {
  const slim = ["doc", "info", "locale", "man"].map((name) => `path-exclude=/usr/share/${name}/*`);
  const options = ["--quiet", "--variant=minbase", ...slim.map((one) => `--dpkgopt=${one}`)];
  await run("mmdebstrap", ...options, "bookworm", files);
  const local = join(files, "usr/local");
  cpSync(process.execPath, join(local, "bin/node"));
  const npm = join(realpathSync(await run("which", "npm")), "../..");
  cpSync(npm, join(local, "lib/node_modules/npm"), { recursive: true, dereference: true });
  for (const name of ["npm", "npx"]) {
    symlinkSync(`../lib/node_modules/npm/bin/${name}-cli.js`, join(local, "bin", name));
  }
  cpSync(await run("which", "micromamba"), join(files, "usr/bin/micromamba"), {
    dereference: true,
  });
  // The build reaches the npm registry as this machine does.
  const settings = [`registry=${await run("npm", "config", "get", "registry")}`];
  const certificates = process.env["NODE_EXTRA_CA_CERTS"];
  if (certificates) {
    cpSync(certificates, join(files, "root/ca.pem"), { dereference: true });
    settings.push("cafile=/root/ca.pem");
  }
  writeFileSync(join(files, "root/.npmrc"), `${settings.join("\n")}\n`);
}

export async function sizeOf({ files }: Image): Promise<string> {
  const megabytes = async (folder: string, filter: string): Promise<number> => {
    const bytes = await run("sh", "-c", `tar -cC "$0" . | ${filter} | wc -c`, join(files, folder));
    return Math.round(Number(bytes) / 1e6);
  };
  const sizes = [megabytes(".", "cat"), megabytes(".", "gzip -1"), megabytes("opt/quorum", "cat")];
  const [all, compressed, own] = await Promise.all(sizes);
  return `${all} MB, ${compressed} MB with gzip -1; Quorum and its packages are ${own} MB`;
}
