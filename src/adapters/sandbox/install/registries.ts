// The operator's settings for installs: registries, limits and the cache folder. Only Quorum and
// its operator decide which registries an install may read.
import { isAbsolute, join } from "node:path";
import { unescape } from "node:querystring";
import { parse } from "yaml";
import { z } from "zod";
import { complaintsOn } from "../../../core/config/variables.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { causeOf } from "../../../engine/log.ts";
import { registerSecrets } from "../../../engine/secrets.ts";
import { npmRegistryUrl } from "../../../languages/tooling.ts";
import { proxiesIn } from "../../http.ts";
import { readLimited } from "../../read-limited.ts";
import { isExecutable } from "../find-tools.ts";
import { cacheFolder } from "./cache-folder.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** Requests below `url` are sent to the same place below `upstream`. Both end with a slash. */
export interface Route {
  readonly url: string;
  readonly upstream: string;
  /** The value of the Authorization header. */
  readonly authorization: string | null;
  /** Where else its answers may redirect to. */
  readonly redirects?: readonly Route[];
}

interface Registry extends Route {
  /** `owner/name` or `owner/*` in lower case; `*` is every repository. */
  readonly repositories: readonly string[];
}

const asPrefix = (url: string): string => new URL(url).href.replace(/\/?$/u, "/");
const prefix = z
  .string()
  .refine(
    (text) => /^https?:\/\/[^/@?#*]+(?:\/[^?#*]*)?$/u.test(text) && URL.canParse(text),
    "must be an http or https URL without credentials, a query or wildcards",
  )
  .transform(asPrefix);
const repository = z
  .string()
  .toLowerCase()
  .regex(/^(?:\*|[\w.-]+\/(?:\*|[\w.-]+))$/u, "must be owner/name, owner/* or *");

function registriesSchema(env: Environment) {
  const credential = z
    .string()
    .transform((text) => text.replace(/^\$\{(\w+)\}$/u, (_, name: string) => env[name] ?? ""))
    .pipe(
      z
        .string()
        .trim()
        .min(1, "is empty, or names a variable that is not set")
        .regex(/^[ -~]*$/u, "must be printable ASCII"),
    )
    .optional();
  const fields = {
    url: prefix,
    mirror: prefix.optional(),
    token: credential,
    username: credential,
    password: credential,
    authorization: credential,
    repositories: z.array(repository).min(1).optional(),
  };
  const error = `must be a mapping with no keys other than ${Object.keys(fields).join(", ")}`;
  return z.array(z.strictObject(fields, { error }), "must be a list");
}

type Entry = z.output<ReturnType<typeof registriesSchema>>[number];

/** Reads the operator's YAML file. A mistake never quotes it, because it holds credentials. */
export function parseRegistries(
  text: string,
  env: Environment,
): Result<readonly Registry[], readonly string[]> {
  let value: unknown;
  try {
    value = parse(text, { schema: "failsafe", logLevel: "error" });
  } catch {
    return no(["the file is not valid YAML"]);
  }
  const read = registriesSchema(env).safeParse(value ?? []);
  if (!read.success) {
    return no(
      read.error.issues.map(({ path: [index, key], message }) => {
        const place = index === undefined ? "the file" : `entry ${Number(index) + 1}`;
        return `${key === undefined ? "" : `${String(key)} of `}${place} ${message}`;
      }),
    );
  }
  const mistakes = read.data.flatMap((entry, index) => {
    const mistake = mistakeOf(entry);
    return mistake === null ? [] : [`entry ${index + 1} ${mistake}`];
  });
  if (mistakes.length > 0) return no(mistakes);
  registerSecrets(read.data.flatMap(secretsOf));
  return ok(
    read.data.map((entry) => ({
      url: entry.url,
      upstream: entry.mirror ?? entry.url,
      authorization: authorizationsOf(entry)[0] ?? null,
      repositories: entry.repositories ?? ["*"],
    })),
  );
}

const authorizationsOf = ({ token, username, password, authorization }: Entry): string[] => [
  ...(token ? [`Bearer ${token}`] : []),
  ...(username && password ? [`Basic ${btoa(`${username}:${password}`)}`] : []),
  ...(authorization ? [authorization] : []),
];

/** The password, and each header's value without its scheme. */
const secretsOf = (entry: Entry): string[] => [
  entry.password ?? "",
  ...authorizationsOf(entry).map((value) => value.replace(/^\w+ /u, "")),
];

function mistakeOf(entry: Entry): string | null {
  if (!entry.username !== !entry.password) return "needs both username and password";
  const count = authorizationsOf(entry).length;
  if (count === 0) return null;
  if (count > 1) return "has more than one of token, username and authorization";
  if (!entry.repositories) return 'has credentials, so it must list repositories (["*"] for all)';
  const { protocol, hostname } = new URL(entry.mirror ?? entry.url);
  const isLocal = ["localhost", "127.0.0.1", "[::1]"].includes(hostname);
  return protocol === "https:" || isLocal ? null : "has credentials, so it must use https";
}

/**
 * In order of precedence: the operator's registries, longest prefix first, then the public ones.
 * @param name `owner/name`; null in a local run, where every registry is the user's own.
 */
export function routesFor(
  registries: readonly Registry[],
  name: string | null,
  publicUrls: readonly string[],
): readonly Route[] {
  const names = ["*", name?.toLowerCase(), name?.toLowerCase().replace(/\/.*/u, "/*")];
  const own = registries.filter(
    ({ repositories }) => name === null || repositories.some((one) => names.includes(one)),
  );
  // A mirror's metadata links to the mirror itself.
  const mirrors = own.map((one) => ({ ...one, url: one.upstream }));
  return [
    ...[...own, ...mirrors].toSorted((a, b) => b.url.length - a.url.length),
    ...publicUrls.map(asPrefix).map((url) => ({
      ...publicRoute(url),
      ...(githubHosts.some((host) => url.startsWith(host.url)) && { redirects: githubHosts }),
    })),
  ];
}

const publicRoute = (url: string): Route => ({ url, upstream: url, authorization: null });

/** GitHub redirects to a repository's new name, and to the hosts of archives and releases. */
const githubHosts = [
  "https://github.com/",
  "https://codeload.github.com/",
  "https://raw.githubusercontent.com/",
  "https://objects.githubusercontent.com/",
  "https://release-assets.githubusercontent.com/",
].map(publicRoute);

/** The routes of a project that would read these public URLs. */
export const routesOf = (
  settings: InstallSettings,
  projectId: string,
  publicUrls: readonly string[],
): readonly Route[] =>
  routesFor(
    settings.registries,
    settings.isShared ? projectId : null,
    settings.allowsPublic ? publicUrls : [],
  );

/** @returns where a request goes; null if it is not allowed. */
export function routeRequest(
  routes: readonly Route[],
  url: URL,
): { route: Route; target: URL } | null {
  if (!/^https?:$/u.test(url.protocol) || mayTraverse(url.pathname)) return null;
  const asked = url.origin + url.pathname;
  for (const route of routes) {
    const stem = route.url.slice(0, -1);
    const rest = asked.slice(stem.length);
    if (!asked.startsWith(stem) || !separatorAfter(stem).test(rest)) continue;
    const target = URL.parse(route.upstream.slice(0, -1) + rest + url.search);
    return target?.origin === new URL(route.upstream).origin ? { route, target } : null;
  }
  const origin = aliases.get(url.origin);
  return origin ? routeRequest(routes, new URL(origin + url.pathname + url.search)) : null;
}

/** The other names of public registries, as Yarn and Pipenv write them. Operators configure one. */
const aliases = new Map([
  ["https://registry.yarnpkg.com", npmRegistryUrl],
  ["https://pypi.python.org", "https://pypi.org"],
]);

function separatorAfter(stem: string): RegExp {
  // The slash of a scoped package name is sent encoded.
  if (/\/@[^/]+$/u.test(stem)) return /^(?:\/|%2f)/iu;
  // A git repository has two names, with and without `.git`.
  return new URL(stem).pathname === "/" ? /^\//u : /^(?:\.git)?(?:\/|$)/u;
}

/** URL resolves plain dot segments, but servers also decode, fold or strip `;parameters`. */
function mayTraverse(path: string): boolean {
  try {
    const decoded = decodeURIComponent(path).normalize("NFKC");
    return /[%\\\p{Cc}]|\/\s*\.\.[.\s]*(?:[/;?#]|$)/u.test(decoded);
  } catch {
    return true;
  }
}

// The settings, as they are read from variables.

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
  const settings = {
    registries: registries.ok ? registries.value : [],
    allowsPublic: allowsPublic === "1",
    micromamba: micromamba || findOnPath("micromamba", text("PATH")),
    isShared: data !== null,
    outbound: proxiesIn(env),
    folder: join(cacheFolder(env, data), "dependencies"),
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
    return path === "" ? ok([]) : parseRegistries(readLimited(path).toString(), env);
  } catch (error) {
    const code = error instanceof Error && "code" in error ? error.code : causeOf(error);
    return no([`the file cannot be read (${String(code)})`]);
  }
}
