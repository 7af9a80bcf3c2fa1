// Where Quorum keeps installs, and what it remembers of checkouts.
import { homedir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";

/** @param data the App's data folder; null for a local command. */
export function cacheFolder(env: NodeJS.ProcessEnv, data: string | null): string {
  const text = (name: string): string => env[name]?.trim() ?? "";
  const userCache = (): string =>
    isAbsolute(text("XDG_CACHE_HOME"))
      ? join(text("XDG_CACHE_HOME"), "quorum")
      : join(text("HOME") || homedir(), ".cache/quorum");
  return resolve(text("QUORUM_CACHE") || (data ?? userCache()));
}
