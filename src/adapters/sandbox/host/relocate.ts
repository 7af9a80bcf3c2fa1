// Changes files of a mirror. They are hard links to the host's: each is replaced, never written to.
import {
  chmodSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";

const scriptBytesMax = 256 * 1024;

/** Whether a folder lies in the mirror itself, with no link on the way that could lead out. */
export function holds(mirror: string, folder: string): boolean {
  const path = join(realpathSync(mirror), folder);
  return existsSync(path) && realpathSync(path) === path;
}

/** Puts a new file, which everybody may read and run, in place of whatever has this name. */
export function replaceFile(path: string, text: string): void {
  rmSync(path, { force: true });
  writeFileSync(path, text, { flag: "wx" });
  chmodSync(path, 0o755);
}

/**
 * Rewrites the absolute paths that an installer left in the small text files of one folder.
 * @param moves folders of the host and where they are inside; the first that fits counts.
 */
export function relocate(
  mirror: string,
  folder: string,
  names: RegExp,
  moves: readonly (readonly [host: string, inside: string])[],
): void {
  if (!holds(mirror, folder)) return;
  const hosts = moves.map(([host]) => host.replace(/[\\^$.*+?()[\]{}|]/gu, "\\$&"));
  const paths = new RegExp(`(?<![\\w./-])(?:${hosts.join("|")})(?![\\w.-])`, "gu");
  const inside = new Map(moves);
  for (const name of readdirSync(join(mirror, folder)).filter((one) => names.test(one))) {
    const path = join(mirror, folder, name);
    const file = lstatSync(path);
    if (!file.isFile() || file.size > scriptBytesMax) continue;
    const text = readFileSync(path, "utf8");
    const moved = text.replace(paths, (host) => inside.get(host) ?? host);
    if (moved !== text && !text.includes("\0")) replaceFile(path, moved);
  }
}
