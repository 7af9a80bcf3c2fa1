// Finds the installations of a toolchain on the host. Nothing of a repository is run for it.
import { execFile } from "node:child_process";
import { globSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import semver from "semver";
import { resolved } from "../tools.ts";
import { homes, kitOf } from "./kits.ts";

export interface Search {
  readonly env: NodeJS.ProcessEnv;
  /** Folders whose programs are never used, such as the checkout. */
  readonly excluded: readonly string[];
}

/** The installation's folder, given the real path of its program. */
export const rootOf = (file: string): string => dirname(dirname(file));

/** `npm run` puts these in front of the user's PATH. */
const addedByNpm = /\/(?:node_modules\/\.bin|node-gyp-bin)\/?$/u;
const shim = /\/shims\/[^/]+$|\/(?:rustup|volta-shim|mise|snap)$/u;

const isAllowed = (path: string, { excluded }: Search): boolean =>
  !excluded.some((folder) => `${path}/`.startsWith(`${folder}/`));

const userPath = (search: Search): readonly string[] =>
  (search.env["PATH"] ?? "")
    .split(":")
    .filter((one) => one.startsWith("/") && !addedByNpm.test(one) && isAllowed(one, search));

/**
 * The real path of the program that a step such as actions/setup-node put on PATH; null if none
 * did. Those steps add folders of the tool cache, which an image's own PATH does not have.
 */
export function setUpByWorkflow(program: string, env: NodeJS.ProcessEnv): string | null {
  const cache = env["RUNNER_TOOL_CACHE"];
  if (!cache) return null;
  const folders = userPath({ env, excluded: [] }).filter((one) => one.startsWith(`${cache}/`));
  return folders.map((one) => resolved(join(one, program))).find((file) => file !== null) ?? null;
}

/** Yields real paths of the program: those on PATH in order, then others, the newest first. */
export async function* installationsOf(program: string, search: Search): AsyncGenerator<string> {
  for (const file of filesOf(program, search)) {
    const real = resolved(file);
    if (real === null || !isAllowed(real, search)) continue;
    const found = shim.test(real) ? await behindShim(program, file, search) : real;
    if (found !== null && isAllowed(found, search)) yield found;
  }
}

function* filesOf(program: string, search: Search): Generator<string> {
  const { env } = search;
  const { plugins, places, variants = [] } = kitOf(program);
  const path = [...userPath(search), "/usr/local/bin", "/usr/bin"];
  // Maven and Gradle prefer it to PATH, too.
  if (program === "java" && env["JAVA_HOME"]?.startsWith("/")) {
    yield join(env["JAVA_HOME"], "bin/java");
  }
  for (const folder of path) yield join(folder, program);
  const managed = plugins.flatMap((name) =>
    ["$MISE_DATA_DIR", "$ASDF_DATA_DIR"].map((top) => `${top}/installs/${name}/*`),
  );
  for (const place of [...places, ...managed]) {
    const [, name, pattern = ""] = /^(?:\$(\w+))?\/(.*)$/u.exec(`${place}/bin/${program}`) ?? [];
    const usual = name && homes[name] && join(env["HOME"] ?? "", homes[name]);
    const top = name === undefined ? "/" : env[name] || usual;
    if (top?.startsWith("/")) yield* matches(top, [pattern]);
  }
  for (const folder of path) yield* matches(folder, variants).filter((file) => !shim.test(file));
}

const matches = (cwd: string, patterns: readonly string[]): readonly string[] =>
  globSync([...patterns], { cwd })
    .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
    .map((name) => join(cwd, name));

async function behindShim(program: string, file: string, search: Search): Promise<string | null> {
  const [name, ...args] = kitOf(program).locate ?? [];
  const said = name === undefined ? "" : await outputOf(join(dirname(file), name), args, search);
  const real = said.startsWith("/") ? resolved(said) : null;
  if (real === null || !statSync(real).isDirectory()) return real;
  return resolved(join(real, "bin", basename(file)));
}

/** @returns three numbers; null if the installation is incomplete or does not run. */
export async function versionOf(program: string, file: string, search: Search) {
  const { version, versionIn } = kitOf(program);
  try {
    const said = versionIn?.(rootOf(file)) ?? (await outputOf(file, [version], search));
    return semver.coerce(/\d+\.\d+(?:\.\d+)?/u.exec(said)?.[0] ?? said)?.version ?? null;
  } catch {
    return null;
  }
}

/** Runs outside the checkout, whose settings could name a program to download or to run. */
function outputOf(file: string, args: readonly string[], search: Search): Promise<string> {
  const offline = { GOTOOLCHAIN: "local", RUSTUP_AUTO_INSTALL: "0", MISE_OFFLINE: "1" };
  const env = { ...search.env, ...offline, PATH: userPath(search).join(":") };
  return new Promise((resolve) => {
    execFile(file, args, { cwd: "/", env, timeout: 20_000 }, (error, output) =>
      resolve(error === null ? output.trim() : ""),
    );
  });
}
