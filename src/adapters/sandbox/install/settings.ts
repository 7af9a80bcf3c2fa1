// The operator's settings for installs: registries, limits and the cache folder.
import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { unescape } from "node:querystring";
import { complaintsOn } from "../../../core/config/variables.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { registerSecrets } from "../../../engine/secrets.ts";
import { proxiesIn } from "../../http.ts";
import { isExecutable } from "../tools.ts";
import { parseRegistries, type Registry } from "./registries.ts";

type Environment = Readonly<Record<string, string | undefined>>;

export interface InstallSettings {
  readonly registries: readonly Registry[];
  readonly allowsPublic: boolean;
  /** The path of the program that reads conda-forge; "off"; or empty if there is none. */
  readonly micromamba: string;
  /** Whether several owners are served, so that a registry's `repositories` apply. */
  readonly isShared: boolean;
  /** The operator's own proxy; empty for none. */
  readonly outbound: Readonly<Record<"httpProxy" | "httpsProxy" | "noProxy", string>>;
  readonly folder: string;
  readonly limitMs: number;
  readonly installBytesMax: number;
  readonly cacheBytesMax: number;
}

export const variables = {
  QUORUM_REGISTRIES_PATH: "YAML file that lists private registries, mirrors and their credentials",
  QUORUM_PUBLIC_REGISTRIES:
    "1, the default, lets installs read their package manager's public registries; 0 does not",
  QUORUM_MICROMAMBA:
    "absolute path of the micromamba that fetches toolchains and servers from conda-forge, or " +
    "`off`; by default the one on PATH",
  QUORUM_INSTALL_SECONDS: "seconds that one install may take; default 900",
  QUORUM_INSTALL_MB: "MiB of disk that one install may take; default 5000",
  QUORUM_CACHE_MB: "MiB above which the least recently used installs are removed; default 20000",
  QUORUM_CACHE:
    "folder that holds `dependencies` and local `recipes`; default QUORUM_DATA for the app, " +
    "otherwise `quorum` in XDG_CACHE_HOME or ~/.cache",
} as const;

export const mebibyte = 1024 * 1024;

/**
 * @param given overrides the process's variables, which otherwise apply: a program that embeds
 * Quorum is still bound by the machine's proxy and registry rules.
 * @param data the App's data folder; null for a local command.
 * @returns the settings, or one sentence for each mistake.
 */
export function readInstallSettings(
  given: Environment,
  data: string | null,
): Result<InstallSettings, readonly string[]> {
  const env = { ...process.env, ...given };
  const { mistakes, complain } = complaintsOn(variables);
  const text = (name: string): string => env[name]?.trim() ?? "";
  const count = (name: keyof typeof variables, standard: number): number => {
    if (!/^(?:[1-9]\d{0,5})?$/u.test(text(name))) complain(name, "must be from 1 to 999999");
    return Number(text(name) || standard);
  };
  const registries = readRegistries(text("QUORUM_REGISTRIES_PATH"), env);
  for (const mistake of registries.ok ? [] : registries.error) {
    complain("QUORUM_REGISTRIES_PATH", `cannot be used: ${mistake}`);
  }
  const allowsPublic = text("QUORUM_PUBLIC_REGISTRIES") || "1";
  if (!/^[01]$/u.test(allowsPublic)) complain("QUORUM_PUBLIC_REGISTRIES", "is neither 0 nor 1");
  const micromamba = text("QUORUM_MICROMAMBA").replace(/^(?:off|0|false|no)$/iu, "off");
  if (!["", "off"].includes(micromamba) && !(isAbsolute(micromamba) && isExecutable(micromamba))) {
    complain("QUORUM_MICROMAMBA", "is neither `off` nor the absolute path of a program");
  }
  const userCache = (): string =>
    isAbsolute(text("XDG_CACHE_HOME"))
      ? join(text("XDG_CACHE_HOME"), "quorum")
      : join(text("HOME") || homedir(), ".cache/quorum");
  const settings = {
    registries: registries.ok ? registries.value : [],
    allowsPublic: allowsPublic === "1",
    micromamba: micromamba || findOnPath("micromamba", text("PATH")),
    isShared: data !== null,
    outbound: proxiesIn(env),
    folder: resolve(text("QUORUM_CACHE") || (data ?? userCache()), "dependencies"),
    limitMs: count("QUORUM_INSTALL_SECONDS", 900) * 1000,
    installBytesMax: count("QUORUM_INSTALL_MB", 5000) * mebibyte,
    cacheBytesMax: count("QUORUM_CACHE_MB", 20_000) * mebibyte,
  };
  const { httpProxy, httpsProxy } = settings.outbound;
  registerSecrets([httpProxy, httpsProxy].flatMap(passwordsIn));
  return mistakes.length > 0 ? no(mistakes) : ok(settings);
}

/** Empty if it is not there. */
function findOnPath(program: string, path: string): string {
  const folders = path.split(":").filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, program)).find(isExecutable) ?? "";
}

function passwordsIn(url: string): readonly string[] {
  const password = URL.parse(url)?.password ?? "";
  return [password, unescape(password)];
}

function readRegistries(path: string, env: Environment): ReturnType<typeof parseRegistries> {
  try {
    return path === "" ? ok([]) : parseRegistries(readFileSync(path, "utf8"), env);
  } catch (error) {
    const code = error instanceof Error && "code" in error ? error.code : "unknown";
    return no([`the file cannot be read (${String(code)})`]);
  }
}
