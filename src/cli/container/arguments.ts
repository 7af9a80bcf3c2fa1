// What a command's container gets: the engine's arguments, and the host's variables and servers.
import { insideHostname } from "../../adapters/sandbox/bubblewrap.ts";
import type { Environment } from "../../service/settings.ts";
import type { Mount } from "./paths.ts";

export interface Engine {
  /** On PATH. It may be a `docker` that is Podman. */
  readonly program: string;
  readonly kind: "docker" | "podman";
  /** The container's root is then the person on the host. */
  readonly isRootless: boolean;
  readonly isX64: boolean;
}

/** A port of the host's loopback. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface Container {
  readonly name: string;
  readonly image: string;
  /** Null on Windows. */
  readonly user: { readonly uid: number; readonly gid: number } | null;
  readonly mounts: readonly Mount[];
  readonly addresses: readonly Address[];
}

/** The volume that keeps installs, recipes and the day's spending. Every user may write there. */
export const homeFolder = "/var/tmp";

/** What the sandbox needs in a container; docs/deployment.md gives the reasons. */
const sandboxOptions = {
  docker: ["seccomp=unconfined", "apparmor=unconfined", "systempaths=unconfined"],
  // Its seccomp profile can stay, in a container that has the sandbox's host name already.
  podman: ["apparmor=unconfined", "unmask=/proc/*"],
} as const;

/** Root gives each job a user of its own, and then has to read, remove and kill what that owns. */
const rootCapabilities = "CHOWN DAC_OVERRIDE FOWNER KILL SETGID SETUID".split(" ");

/** Both engines read `--mount` as a line of CSV. */
function mountOption({ from, at, isWritable }: Mount): string {
  const fields = [
    "type=bind",
    `source=${from}`,
    `target=${at}`,
    ...(isWritable ? [] : ["readonly"]),
  ];
  const quote = (field: string) =>
    /[",\n]/u.test(field) ? `"${field.replaceAll('"', '""')}"` : field;
  return `--mount=${fields.map(quote).join(",")}`;
}

/** They hold no variable and no argument of the command: those go through standard input. */
export function runArguments(engine: Engine, container: Container): readonly string[] {
  const { name, image, user, mounts, addresses } = container;
  // Whoever is the person on the host can read their files, and leaves results that they own.
  const { uid, gid } = user === null || engine.isRootless ? { uid: 0, gid: 0 } : user;
  const security = ["no-new-privileges", "label=disable", ...sandboxOptions[engine.kind]];
  const hasLowPort = addresses.some(({ port }) => port < 1024);
  return [
    ["run", "--rm", "--interactive", `--name=${name}`, "--pull=never", "--no-healthcheck"],
    // Requests to a model server on the host pass through standard output, with their key.
    ["--log-driver=none", "--read-only", `--user=${uid}:${gid}`, "--cap-drop=ALL"],
    uid === 0 ? rootCapabilities.map((one) => `--cap-add=${one}`) : [],
    `--hostname=${insideHostname}`,
    security.map((one) => `--security-opt=${one}`),
    hasLowPort ? ["--sysctl=net.ipv4.ip_unprivileged_port_start=0"] : [],
    [`--volume=quorum-cache-${uid}:${homeFolder}`, "--volume=/tmp", "--workdir=/tmp"],
    mounts.map(mountOption),
    ["--entrypoint=tini", image, "--", "node", "/opt/quorum/dist/src/cli/container/relay.js"],
  ].flat();
}

const passed = /^(?:(?:QUORUM|OPENAI|ANTHROPIC)_\w+|(?:GH|GITHUB)_TOKEN|GITHUB_API_URL)$/u;
const passedToo = /^(?:(?:https?|no)_proxy|LOG_LEVEL|TERM)$/iu;
/** These name files or programs of the host, or belong to the App. */
const leftOut =
  /_FILE$|^QUORUM_(?:CACHE|DATA|IMAGE|DATABASE_URL|DASHBOARD_\w+)$|^QUORUM_MICROMAMBA$/u;

/** @param registries the text of the registries file, which may name variables with credentials. */
export function passedVariables(env: Environment, registries: string): Record<string, string> {
  const isPassed = (name: string, value: string): boolean =>
    registries.includes(`\${${name}}`) ||
    (name === "QUORUM_MICROMAMBA" && !/[/\\]/u.test(value)) ||
    ((passed.test(name) || passedToo.test(name)) && !leftOut.test(name));
  return Object.fromEntries(
    Object.entries(env).flatMap(([name, value]) =>
      value !== undefined && isPassed(name, value) ? [[name, value]] : [],
    ),
  );
}

const loopback =
  /(https?:\/\/)(?:[^\s/@,]*@)?(localhost|127(?:\.\d+){3}|\[::1\])(?::(\d+))?(?![\w.-])/giu;

/** The servers on the host's loopback that the variables or the registries file name. */
export function loopbackAddresses(env: Environment, registries: string): readonly Address[] {
  const urls = Object.entries(env).flatMap(([name, value = ""]) => {
    if (/^https?_proxy$/iu.test(name)) return value.includes("://") ? value : `http://${value}`;
    return name.endsWith("_URL") ? value : [];
  });
  const found = new Map<string, Address>();
  const text = [...urls, registries].join("\n");
  for (const [, scheme = "", name = "", given] of text.matchAll(loopback)) {
    const host = name.toLowerCase().replace(/^\[|\]$/gu, "");
    const port = Number(given ?? (/s/iu.test(scheme) ? 443 : 80));
    const key = `${host.replace("localhost", "127.0.0.1")} ${port}`;
    if (port < 65_536 && !found.has(key)) found.set(key, { host, port });
  }
  return [...found.values()];
}
