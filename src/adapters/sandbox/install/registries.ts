// The registries that an install may read. The list comes from Quorum and its operator only.
import { parse } from "yaml";
import { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { npm } from "../../../languages/registries.ts";
import { registerSecrets } from "../../../engine/secrets.ts";

/** Requests below `url` are sent to the same place below `upstream`. Both end with a slash. */
export interface Route {
  readonly url: string;
  readonly upstream: string;
  /** The value of the Authorization header. */
  readonly authorization: string | null;
}

export interface Registry extends Route {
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

function schema(env: Readonly<Record<string, string | undefined>>) {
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

type Entry = z.output<ReturnType<typeof schema>>[number];

/** Reads the operator's YAML file. A mistake never quotes it, because it holds credentials. */
export function parseRegistries(
  text: string,
  env: Readonly<Record<string, string | undefined>>,
): Result<readonly Registry[], readonly string[]> {
  let value: unknown;
  try {
    value = parse(text, { schema: "failsafe", logLevel: "error" });
  } catch {
    return no(["the file is not valid YAML"]);
  }
  const read = schema(env).safeParse(value ?? []);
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
    ...publicUrls.map(asPrefix).map((url) => ({ url, upstream: url, authorization: null })),
  ];
}

/** @returns where a request goes; null if it is not allowed. */
export function resolve(routes: readonly Route[], url: URL): { route: Route; target: URL } | null {
  if (!/^https?:$/u.test(url.protocol) || mayTraverse(url.pathname)) return null;
  const asked = url.origin + url.pathname;
  for (const route of routes) {
    const stem = route.url.slice(0, -1);
    const rest = asked.slice(stem.length);
    // The slash of a scoped package name is sent encoded.
    const separator = /\/@[^/]+$/u.test(stem) ? /^(?:\/|%2f)/iu : /^\//u;
    if (!asked.startsWith(stem) || !separator.test(rest)) continue;
    const target = URL.parse(route.upstream.slice(0, -1) + rest + url.search);
    return target?.origin === new URL(route.upstream).origin ? { route, target } : null;
  }
  // Yarn's default registry is an alias of npm's, so operators have only one to configure.
  const isYarn = url.origin === "https://registry.yarnpkg.com";
  return isYarn ? resolve(routes, new URL(npm + url.pathname + url.search)) : null;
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
