// Turns what a developer has installed in a checkout into layers, without its credentials and with
// its paths adapted to the sandbox. The checkout is never written.
import {
  chmodSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Tree } from "../../../core/tree.ts";
import { insideTree } from "../bubblewrap.ts";
import { changeOwner, makeFolders, mirrorFolder } from "../folders.ts";
import type { HostUser, Layer } from "../provision.ts";
import type { Stage } from "../staging-folder.ts";
import { writeTree } from "../write-tree.ts";
import { rootOf } from "./find-installed-toolchains.ts";

/** Folders are relative to the checkout. */
export type InstalledPackages = {
  readonly summary: string;
  /** Files that decide what is installed, whether the checkout has them or not. */
  readonly inputs: readonly string[];
} & (
  | { readonly language: "javascript"; readonly folders: readonly string[] }
  | {
      readonly language: "python";
      /** Null for packages that were installed into the interpreter itself. */
      readonly folder: string | null;
      /** The real path of the interpreter that it was made from. */
      readonly python: string;
    }
);

/** Bundlers keep the values of `.env` files in their caches. */
const mayHoldSecrets = (path: string): boolean => /^\.(?:cache|vite)$/u.test(path);

/** Throws when a folder cannot be read. */
export async function stageInstalled(
  stage: Stage,
  owner: HostUser,
  checkout: string,
  installed: InstalledPackages,
  screen: SecretScreen,
): Promise<{ readonly layers: readonly Layer[]; readonly path: readonly string[] }> {
  const layer = { tree: stage.newFolder(), home: stage.newFolder() };
  const copy = async (from: string, folder: string, without: (path: string) => boolean) => {
    makeFolders(layer.tree, folder);
    await mirrorFolder(realpathSync(from), join(layer.tree, folder), {
      without: (path) => without(path) || screen.withholds(join(from, path)),
      // A job can change only files that are its own, and the originals must keep their owner.
      mayLink: ({ uid, gid }) => !owner && uid === process.getuid?.() && gid === process.getgid?.(),
      retarget: (target) =>
        target.startsWith(`${checkout}/`) ? insideTree + target.slice(checkout.length) : target,
    });
    return join(layer.tree, folder);
  };
  if (installed.language === "python") {
    const { folder, python } = installed;
    const original = folder === null ? rootOf(python) : join(checkout, folder);
    const made = await copy(original, folder ?? ".venv", folder === null ? isNoPackage : isLeftOut);
    adaptVenv(made, { original, checkout, python });
  } else {
    for (const folder of installed.folders) {
      const made = await copy(join(checkout, folder), folder, mayHoldSecrets);
      relocate(made, ".bin", /./u, [[checkout, insideTree]]);
    }
  }
  for (const folder of [layer.tree, layer.home]) await changeOwner(folder, owner);
  const programs = installed.language === "python" ? ".venv/bin" : "node_modules/.bin";
  return { layers: [layer], path: [`${insideTree}/${programs}`] };
}

/** Throws when a file cannot be written. */
export async function stageGenerated(
  stage: Stage,
  owner: HostUser,
  files: Tree,
  screen: SecretScreen,
) {
  const layer = { tree: stage.newFolder(), home: stage.newFolder() };
  const harmless = [...files].filter(([, { content }]) => !screen.holdsSecret(content));
  const unwritten = await writeTree(new Map(harmless), layer.tree);
  if (unwritten !== null) throw new Error(unwritten.because);
  for (const folder of [layer.tree, layer.home]) await changeOwner(folder, owner);
  return { layers: [layer] };
}

// Files of installed packages that hold credentials are withheld from jobs.

/** A dependency that was cloned keeps its remote's token in `.git`. */
const credentialFile =
  /^(?:\.(?:env|git(?:-credentials|config)?|netrc|npmrc|pypirc|yarnrc(?:\.yml)?)|pip\.conf)$/u;
/** Larger files are programs and data, not the settings or logs of an installer. */
const searchedBytesMax = 1024 * 1024;

export interface SecretScreen {
  /** @param path of the host; a link is not followed. */
  withholds(path: string): boolean;
  holdsSecret(content: string | Uint8Array): boolean;
}

/** @param found told of each file that is withheld for its content. */
export function openScreen(
  secrets: readonly string[],
  found: (path: string) => void,
): SecretScreen {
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

// A checkout's Python environment is adapted so that it imports the tree under test.

/** People keep passwords in pip.conf and in activation scripts; neither is needed. */
const neededPath = /^(?:pyvenv\.cfg$|(?:bin|include|lib|lib64|share|src)(?:\/|$))/u;
const activation = /^bin\/(?:pre|post)?(?:de)?activate/iu;
const interpreter = /^bin\/python[\d.]*$/u;
const editable = /\.(?:pth|egg-link)$|^_.*\.py$/u;

/** A line of a .pth file: site-packages is the last of `sys.path` when the first of them is run. */
const treeFirst = `import sys; sys.path[-1:-1] = ["${insideTree}/src", "${insideTree}"]\n`;

const isLeftOut = (path: string): boolean =>
  !neededPath.test(path) || activation.test(path) || interpreter.test(path);

/** Of an interpreter's folder, the packages and their programs make an environment. */
const isNoPackage = (path: string): boolean =>
  !/^bin(?:\/|$)|^lib(?:\/python[^/]+(?:\/site-packages(?:\/.*)?)?)?$/u.test(path) ||
  isLeftOut(path);

interface Origin {
  /** A virtual environment at the top of the checkout, or the interpreter's own folder. */
  readonly original: string;
  readonly checkout: string;
  readonly python: string;
}

/** Makes the mirror of an environment work inside. Throws when it cannot be read. */
function adaptVenv(from: string, { original: folder, checkout, python }: Origin): void {
  if (!holdsFolder(from, "bin")) throw new Error(`${folder} has no folder bin of its own`);
  const at = `${insideTree}/${basename(from)}`;
  const moves = [
    [realpathSync(folder), at],
    [checkout, insideTree],
  ] as const;
  relocate(from, "bin", /./u, moves);
  for (const version of readdirSync(join(from, "lib"))) {
    const site = `lib/${version}/site-packages`;
    if (!holdsFolder(from, site)) continue;
    relocate(from, site, editable, moves);
    if (hasLocalCopy(join(from, site))) replaceFile(join(from, site, "00-tree.pth"), treeFirst);
  }
  for (const name of readdirSync(join(folder, "bin"))) {
    if (interpreter.test(`bin/${name}`)) symlinkSync(python, join(from, "bin", name));
  }
  const file = join(folder, "pyvenv.cfg");
  const settings = existsSync(file)
    ? readFileSync(file, "utf8")
    : "home =\ninclude-system-site-packages = false\n";
  const home = `home = ${dirname(python)}`;
  replaceFile(join(from, "pyvenv.cfg"), settings.replace(/^home *=.*$/mu, home));
  if (basename(from) !== ".venv") symlinkSync(basename(from), join(dirname(from), ".venv"));
}

/** Whether `pip install .` left a copy of the code, which would be tested instead (PEP 610). */
function hasLocalCopy(site: string): boolean {
  return readdirSync(site).some((name) => {
    const record = join(site, name, "direct_url.json");
    const text = existsSync(record) ? readFileSync(record, "utf8") : "";
    return text.includes('"file://') && !/"editable": ?true/u.test(text);
  });
}

// A mirror's files may be hard links to the host's, so each is replaced and never written to.

const scriptBytesMax = 256 * 1024;

/** Whether a folder lies in the mirror itself, with no link on the way that could lead out. */
function holdsFolder(mirror: string, folder: string): boolean {
  const path = join(realpathSync(mirror), folder);
  return existsSync(path) && realpathSync(path) === path;
}

/** Puts a new file, which everybody may read and run, in place of whatever has this name. */
function replaceFile(path: string, text: string): void {
  rmSync(path, { force: true });
  writeFileSync(path, text, { flag: "wx" });
  chmodSync(path, 0o755);
}

/**
 * Rewrites the absolute paths that an installer left in the small text files of one folder.
 * @param moves folders of the host and where they are inside; the first that fits counts.
 */
function relocate(
  mirror: string,
  folder: string,
  names: RegExp,
  moves: readonly (readonly [host: string, inside: string])[],
): void {
  if (!holdsFolder(mirror, folder)) return;
  const hosts = moves.map(([host]) => RegExp.escape(host));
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
