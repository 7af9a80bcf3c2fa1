// Where the programs that build a sandbox are, and where npm is.
import { accessSync, constants, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { no, ok, orElse } from "../../core/kernel.ts";

/** The tools are looked for only here, because somebody else may be able to set PATH. */
export const systemFolders = ["/usr/bin", "/bin", "/usr/sbin", "/sbin", "/usr/local/bin"] as const;

/** @returns the absolute paths of all four programs, or the name of the first that is missing. */
export function findTools(folders: readonly string[]) {
  const find = (name: string): string | undefined =>
    folders.map((folder) => join(folder, name)).find(isExecutable);
  const [bwrap, prlimit, setpriv, timeout] = ["bwrap", "prlimit", "setpriv", "timeout"].map(find);
  if (bwrap === undefined) return no("bwrap");
  if (prlimit === undefined) return no("prlimit");
  if (setpriv === undefined) return no("setpriv");
  if (timeout === undefined) return no("timeout");
  return ok({ bwrap, prlimit, setpriv, timeout });
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * The package folder of an npm that the inside cannot find by itself under /usr/bin: the one that
 * started us, the one beside Node, or the first in PATH. Null when there is none, or no need.
 */
export function npmFolder(node: string, env: NodeJS.ProcessEnv): string | null {
  const started = env["npm_execpath"];
  const path = (env["PATH"] ?? "").split(":");
  const places = [dirname(node), ...path].filter((folder) => folder.startsWith("/"));
  const launchers = [...(started ? [started] : []), ...places.map((f) => join(f, "npm"))];
  for (const launcher of launchers) {
    const script = realPathOf(launcher);
    if (script === null || !script.endsWith("/npm/bin/npm-cli.js")) continue;
    return script.startsWith("/usr/") && isExecutable("/usr/bin/npm")
      ? null
      : dirname(dirname(script));
  }
  return null;
}

/** The real path; null if there is none. */
export function realPathOf(path: string): string | null {
  return orElse(() => realpathSync(path), null);
}
