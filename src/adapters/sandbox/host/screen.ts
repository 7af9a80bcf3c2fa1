// Which files of installed packages are withheld from jobs, because they hold credentials.
import { lstatSync, readFileSync } from "node:fs";
import { basename } from "node:path";

/** A dependency that was cloned keeps its remote's token in `.git`. */
const credentialFile =
  /^(?:\.(?:env|git(?:-credentials|config)?|netrc|npmrc|pypirc|yarnrc(?:\.yml)?)|pip\.conf)$/u;
/** Larger files are programs and data, not the settings or logs of an installer. */
const searchedBytesMax = 1024 * 1024;

export interface Screen {
  /** @param path of the host; a link is not followed. */
  withholds(path: string): boolean;
  holdsSecret(content: string | Uint8Array): boolean;
}

/** @param found told of each file that is withheld for its content. */
export function openScreen(secrets: readonly string[], found: (path: string) => void): Screen {
  const values = [...new Set(secrets)].map((secret) => Buffer.from(secret));
  const isSecret = (bytes: Buffer): boolean => values.some((value) => bytes.includes(value));
  return {
    holdsSecret: (content) => isSecret(Buffer.from(content)),
    withholds(path) {
      if (credentialFile.test(basename(path))) return true;
      if (values.length === 0) return false;
      const file = lstatSync(path);
      if (!file.isFile() || file.size > searchedBytesMax) return false;
      if (!isSecret(readFileSync(path))) return false;
      found(path);
      return true;
    },
  };
}
