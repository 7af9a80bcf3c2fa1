// Starts the image as a container runtime does, for machines on which none can run.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync, mkdtempSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Image } from "./image.ts";

export interface Options {
  readonly env?: Readonly<Record<string, string>>;
  /** A folder to mount read-only at /run/secrets. */
  readonly secrets?: string;
  /** Masks a part of /proc, as runtimes do by default. */
  readonly isMasked?: boolean;
}

export interface Container {
  /** Standard output and error so far. */
  output(): string;
  readonly code: Promise<number | null>;
  hasEnded(): boolean;
  /** Signals its process 1. */
  signal(name: NodeJS.Signals): void;
}

/** Its own process ids and mounts, a read-only root and a noexec /tmp. The network is shared. */
const enter = `
  files=$1 data=$2 secrets=$3 masked=$4 folder=$5; shift 5
  mount --bind "$files" "$files"; cd "$files"
  mount -t proc proc proc; mount --rbind /dev dev
  [ -z "$masked" ] || mount --bind /dev/null proc/keys
  mount -t tmpfs -o noexec,nosuid,nodev tmpfs tmp; mount --bind "$data" data
  [ -z "$secrets" ] || mount --bind -o ro,X-mount.mkdir "$secrets" run/secrets
  pivot_root . media; umount --lazy /media; mount -o remount,bind,ro /
  cd "$folder"; exec "$@"`;

const running = new Set<Container>();

/** Runs a command as the image's user, without capabilities and with a new volume at /data. */
export function startContainer(image: Image, command: readonly string[], options: Options = {}) {
  const [uid = "", gid = ""] = image.User.split(":");
  const data = mkdtempSync(join(dirname(image.files), "volume-"));
  chownSync(data, Number(uid), Number(gid));
  const env = Object.entries(options.env ?? {}).map(([name, value]) => `${name}=${value}`);
  const args = [
    ["--mount", "--pid", "--kill-child", "sh", "-ec", enter, "sh", image.files, data],
    [options.secrets ?? "", options.isMasked ? "1" : "", image.WorkingDir],
    ["setpriv", `--reuid=${uid}`, `--regid=${gid}`, "--clear-groups", "--no-new-privs"],
    ["--bounding-set=-all", "--pdeathsig=KILL", "env", "-i", ...image.Env, ...env, ...command],
  ];
  const child = spawn("unshare", args.flat());
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  const container: Container = {
    output: () => output,
    code: once(child, "close").then(() => {
      running.delete(container);
      return child.exitCode;
    }),
    hasEnded: () => !running.has(container),
    signal(name) {
      if (child.exitCode !== null) return;
      const first = Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, "utf8"));
      if (first > 0) process.kill(first, name);
    },
  };
  running.add(container);
  return container;
}

export async function runContainer(image: Image, command: readonly string[], options?: Options) {
  const container = startContainer(image, command, options);
  return { code: await container.code, output: container.output() };
}

export async function killContainers(): Promise<void> {
  for (const container of running) container.signal("SIGKILL");
  await Promise.all([...running].map(({ code }) => code));
}
