// Finds Docker or Podman, and gets the image that has this version of Quorum.
import { execFile, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { packageFile, packageText } from "../../core/package-files.ts";
import { Refusal } from "../verb.ts";
import type { Engine } from "./arguments.ts";

const answerMs = 30_000;

interface Answer {
  readonly kind: "ok" | "failed" | "missing";
  /** The output, or else the first line of the error. */
  readonly text: string;
}

export const ask = (program: string, args: readonly string[]): Promise<Answer> =>
  new Promise((resolve) => {
    execFile(program, args, { timeout: answerMs, windowsHide: true }, (error, out, said) => {
      if (error === null) return resolve({ kind: "ok", text: out });
      const text = said.trim().split(/\r?\n/u, 1)[0] || "it gives no answer";
      resolve({ kind: error.code === "ENOENT" ? "missing" : "failed", text });
    });
  });

const podmanInfo = z.object({
  host: z.object({ arch: z.string(), security: z.object({ rootless: z.boolean() }) }),
});
const dockerInfo = z.object({
  OSType: z.literal("linux"),
  Architecture: z.string(),
  SecurityOptions: z.array(z.string()).nullish(),
  ProductLicense: z.string().optional(),
});

/** @returns null for an engine that runs no Linux containers. */
function parseEngine(program: string, text: string): Engine | null {
  const info: unknown = JSON.parse(/^\{.*\}/msu.exec(text)?.[0] ?? "null");
  const podman = podmanInfo.safeParse(info).data?.host;
  if (podman) {
    const isX64 = podman.arch === "amd64";
    return { program, kind: "podman", isRootless: podman.security.rootless, isX64 };
  }
  const docker = dockerInfo.safeParse(info).data;
  if (!docker) return null;
  const isRootless = docker.SecurityOptions?.includes("name=rootless") === true;
  // Docker's client may talk to Podman, which then ignores Docker's way to unmask /proc.
  const kind = docker.ProductLicense === "Apache-2.0" ? "podman" : "docker";
  return { program, kind, isRootless, isX64: /x86_64|amd64/u.test(docker.Architecture) };
}

const ways = {
  docker: "Start Docker Desktop or the Docker service, with Linux containers.",
  podman: "On macOS and Windows, run `podman machine start`, and `podman machine init` before it.",
} as const;

/** The first that runs. Throws Refusal with what to install or start. */
export async function findEngine(): Promise<Engine> {
  const problems: string[] = [];
  for (const [program, way] of Object.entries(ways)) {
    const { kind, text } = await ask(program, ["info", "--format", "{{json .}}"]);
    const engine = kind === "ok" ? parseEngine(program, text) : null;
    if (engine) return engine;
    if (kind === "missing") continue;
    const because = kind === "ok" ? "it runs no Linux containers" : text;
    problems.push(`${program} cannot be used (${because}). ${way}`);
  }
  const need = "Quorum runs your code only in a sandbox, which here needs a container.";
  const install =
    "Install Docker (https://docs.docker.com/get-docker/) or Podman (https://podman.io).";
  const instead =
    process.platform === "linux" && !process.env["QUORUM_IMAGE"]
      ? ["Or install bubblewrap, which needs none: `apt-get install bubblewrap`, or with `dnf`."]
      : [];
  throw new Refusal([need, ...(problems.length > 0 ? problems : [install]), ...instead].join(" "));
}

const manifest = z.object({
  version: z.string(),
  /** A release names its published image here. */
  config: z.object({ image: z.string().optional() }).optional(),
});

export const ownManifest = () => manifest.parse(JSON.parse(packageText("package.json")));

/** Changes with every file that the image is built from. */
export function digestOfContext(top: string): string {
  const digest = createHash("sha256");
  function add(name: string): void {
    const found = statSync(join(top, name), { throwIfNoEntry: false });
    if (found?.isFile()) digest.update(`\0${name}\0`).update(readFileSync(join(top, name)));
    if (!found?.isDirectory()) return;
    for (const below of readdirSync(join(top, name)).toSorted()) add(`${name}/${below}`);
  }
  const ignored = readFileSync(join(top, ".dockerignore"), "utf8");
  for (const [name] of ignored.matchAll(/(?<=^!)\S+/gmu)) add(name);
  return digest.digest("hex").slice(0, 12);
}

/**
 * The image that QUORUM_IMAGE names, else a release's own, else one that is built from this copy of
 * Quorum. Throws Refusal.
 */
export async function provideImage(engine: Engine, stop: AbortSignal): Promise<string> {
  const { program } = engine;
  const has = async (image: string) =>
    (await ask(program, ["image", "inspect", "--format", "{{.Id}}", image])).kind === "ok";
  async function succeeds(note: string, ...args: readonly string[]): Promise<boolean> {
    stop.throwIfAborted();
    console.error(note);
    // Standard output is the command's result alone.
    const child = spawn(program, args, { stdio: ["ignore", 2, 2], signal: stop });
    const [code] = await once(child, "close").finally(() => stop.throwIfAborted());
    return code === 0;
  }
  const pull = (image: string) => succeeds(`downloading the image ${image}, once`, "pull", image);

  const named = process.env["QUORUM_IMAGE"]?.trim();
  if (named) {
    if (/^\w/u.test(named) && ((await has(named)) || (await pull(named)))) return named;
    throw new Refusal(`${program} cannot get the image ${named}. Correct or unset QUORUM_IMAGE.`);
  }
  const { version, config } = ownManifest();
  // Releases are for x64, and the sandbox's filter of system calls does not work under emulation.
  const published = engine.isX64 ? config?.image : undefined;
  if (published && (await has(published))) return published;
  const top = dirname(packageFile("Dockerfile"));
  const own = `localhost/quorum:${version.replaceAll("+", "-")}-${digestOfContext(top)}`;
  if (await has(own)) return own;
  if (published && (await pull(published))) return published;
  const note = `building the image ${own}, once for this version; that takes some minutes`;
  if (await succeeds(note, "build", `--tag=${own}`, top)) return own;
  throw new Refusal(
    `${program} could not build Quorum's image; its output is above. The build needs Docker Hub, ` +
      "Debian's packages and npm. QUORUM_IMAGE can name an image that was built elsewhere.",
  );
}
