// The npm packages in a release: their licences, and native parts checked against the lockfile.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";

/** For GitHub's Linux runners. Only this machine's is installed, so they are downloaded. */
export const nativePackages = ["x64", "arm64"].map((cpu) => `@oxc-parser/binding-linux-${cpu}-gnu`);

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, "utf8"));
const locked = z.object({ version: z.string(), integrity: z.string(), license: z.string() });

function lockEntry(root: string, folder: string) {
  const lock = z.object({ packages: z.record(z.string(), z.unknown()) });
  return locked.parse(lock.parse(readJson(join(root, "package-lock.json"))).packages[folder]);
}

export const versionIn = (folder: string): string =>
  z.object({ version: z.string() }).parse(readJson(join(folder, "package.json"))).version;

/** The folder of the package that a file belongs to; null for Quorum's own. */
export const packageOf = (path: string): string | null =>
  /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? null;

/** Throws when a package is not the lockfile's version. */
export function licenceText(root: string, folders: readonly string[]): string {
  const sections = folders.map((folder) => {
    const { version, license } = lockEntry(root, folder);
    const name = folder.replace(/.*node_modules\//, "");
    if (versionIn(join(root, folder)) !== version) {
      throw new Error(`The installed ${name} is not the lockfile's ${version}. Run \`npm ci\`.`);
    }
    const texts = readdirSync(join(root, folder))
      .filter((file) => /^(?:licen[cs]e|notice|copying|thirdpartynotices)/i.test(file))
      .map((file) => readFileSync(join(root, folder, file), "utf8").trim());
    return [`${name} ${version} (${license})`, ...texts].join("\n\n");
  });
  return `${sections.join(`\n\n${"-".repeat(80)}\n\n`)}\n`;
}

/**
 * Unpacks a package into the bundle. Throws when it does not have the lockfile's hash.
 * @param download gives the tarball of `name@version`.
 */
export function addPackage(root: string, bundle: string, name: string, download = npmPack): void {
  const folder = `node_modules/${name}`;
  const { version, integrity } = lockEntry(root, folder);
  const tarball = download(`${name}@${version}`);
  if (`sha512-${hash("sha512", tarball, "base64")}` !== integrity) {
    throw new Error(`The download of ${name}@${version} does not match package-lock.json.`);
  }
  mkdirSync(join(bundle, folder), { recursive: true });
  execFileSync("tar", ["-xzf", "-", "--strip-components=1"], {
    cwd: join(bundle, folder),
    input: tarball,
  });
}

function npmPack(spec: string): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-pack-"));
  try {
    const args = ["pack", "--ignore-scripts", "--loglevel=error", spec];
    const file = execFileSync("npm", args, { cwd, encoding: "utf8" }).trim();
    return readFileSync(join(cwd, file));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
