// Finds the files of the host that a command reads or writes, and gives each a place in the
// container.
import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join, resolve, sep } from "node:path";
import { readLimited } from "../../adapters/read-limited.ts";
import { cacheFolder } from "../../adapters/sandbox/install/cache-folder.ts";
import { causeOf } from "../../engine/log.ts";
import { openCheckout } from "../checkout/checkout.ts";
import { worktreesOf } from "../checkout/elsewhere.ts";
import { git, gitText } from "../checkout/git.ts";
import { decodeTypedText } from "../typed-text.ts";
import { callersFolder } from "../terminal.ts";
import { operandsOf, Refusal, textOf, textsOf, type OptionValues } from "../verb.ts";
import { requireGit } from "../versions.ts";
import { lastingTmpdir } from "./host.ts";
import { fewestMounts, insidePath, type Mount } from "./paths.ts";

const inside = (path: string): string => insidePath(path, process.platform);
const isPipe = (path: string): boolean => !statSync(path).isFile() && !statSync(path).isDirectory();

/** Colima shares only the home folder with its containers, and so not the temporary one. */
function sharedFolder(): string {
  if (process.platform === "linux") return lastingTmpdir();
  const folder = join(cacheFolder(process.env, null), "container");
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

export type Files = ReturnType<typeof openFiles>;

/** Each method that shows something returns its path in the container. */
export function openFiles() {
  const mounts: Mount[] = [];
  const created: string[] = [];
  let scratch: string | null = null;
  function show(path: string, isWritable = false): string {
    if (!existsSync(path)) return inside(path);
    const from = realpathSync.native(path);
    mounts.push({ from, at: inside(from), isWritable });
    return inside(from);
  }
  function writeScratch(name: string, content: string | Buffer): string {
    scratch ??= realpathSync.native(mkdtempSync(join(sharedFolder(), "quorum-files-")));
    const file = join(mkdtempSync(join(scratch, "file-")), name);
    writeFileSync(file, content);
    return file;
  }
  return {
    show,
    /** Also takes a pipe, as from `<(git diff)`, which cannot be mounted. */
    showFile: (path: string): string =>
      show(
        existsSync(path) && isPipe(path)
          ? writeScratch(basename(path), readLimited(path, 32 * 1024 * 1024))
          : path,
      ),
    /** Shows another text in place of a file. */
    replace(path: string, text: string): void {
      mounts.push({ from: writeScratch(basename(path), text), at: inside(path) });
    },
    /** Throws Refusal. @param isOwn the folder exists, but goes at the end if it is empty. */
    showWritable(folder: string, isOwn = false): string {
      try {
        if (mkdirSync(folder, { recursive: true }) !== undefined || isOwn) created.push(folder);
      } catch (error) {
        throw new Refusal(`${folder} cannot be used (${causeOf(error)}). Name a writable folder.`);
      }
      return show(folder, true);
    },
    mounts: () => fewestMounts(mounts, process.platform),
    close(): void {
      if (scratch !== null) rmSync(scratch, { recursive: true, force: true });
      for (const folder of created.splice(0)) {
        if (existsSync(folder) && readdirSync(folder).length === 0) rmdirSync(folder);
      }
    },
  };
}

function gitPath(folder: string, ...args: readonly string[]): string | null {
  const said = git(folder, "rev-parse", "--path-format=absolute", ...args);
  return said.ok ? realpathSync.native(said.value.replace(/\r?\n$/u, "")) : null;
}

/** Git names other folders by their paths on the host, so those files are replaced. */
function showRepository(files: Files, folder: string): string {
  // Without a repository, this throws the same refusal as the command would.
  const own = gitPath(folder, "--git-dir") ?? openCheckout(folder).path;
  const common = gitPath(folder, "--git-common-dir") ?? own;
  const top = gitPath(folder, "--show-toplevel") ?? own;
  for (const one of [top, own, common]) files.show(one);
  showBorrowedObjects(files, join(common, "objects"), new Set());
  // Git would take the files of a worktree within the checkout for new ones, if it lost its link.
  const within = worktreesOf(folder)
    .map(({ path }) => path)
    .filter((path) => path.startsWith(`${top}${sep}`));
  for (const path of [top, ...within]) {
    const link = join(path, ".git");
    const target =
      lstatSync(link, { throwIfNoEntry: false })?.isFile() && gitPath(path, "--git-dir");
    if (target) files.replace(link, `gitdir: ${inside(target)}\n`);
  }
  return top;
}

function showBorrowedObjects(files: Files, objects: string, seen: Set<string>): void {
  const list = join(objects, "info/alternates");
  if (seen.has(list) || !existsSync(list)) return;
  seen.add(list);
  const others = (readFileSync(list, "utf8").match(/^[^#\r\n].*/gmu) ?? [])
    .map((line) => resolve(objects, line))
    .flatMap((path) => (existsSync(path) ? realpathSync.native(path) : []));
  files.replace(list, others.map((path) => `${files.show(path)}\n`).join(""));
  for (const other of others) showBorrowedObjects(files, other, seen);
}

/** The person's own git settings that decide what counts as changed, as variables. */
function gitVariables(files: Files, top: string): Record<string, string> {
  const get = (...args: readonly string[]) => gitText(top, "config", "--get", ...args);
  const usual = join(process.env["XDG_CONFIG_HOME"] || join(homedir(), ".config"), "git/ignore");
  const ignored = resolve(top, get("--type=path", "core.excludesFile") || usual);
  const settings = Object.entries({
    // The host's git has accepted the owner, who may be another one inside.
    "safe.directory": "*",
    // Owners and inodes differ from those in the index, and would make every file look touched.
    "core.checkStat": "minimal",
    "core.autocrlf": get("core.autocrlf") ?? "false",
    "core.excludesFile": files.showFile(ignored),
  });
  return Object.fromEntries([
    ["GIT_CONFIG_COUNT", String(settings.length)],
    ...settings.flatMap(([key, value], i) => [
      [`GIT_CONFIG_KEY_${i}`, key],
      [`GIT_CONFIG_VALUE_${i}`, value],
    ]),
  ]);
}

function showOperand(files: Files, path: string): string {
  if (existsSync(join(path, ".git"))) return inside(showRepository(files, path));
  // A folder of that name is no candidate, so the name is that of a branch.
  return existsSync(path) && statSync(path).isDirectory() ? inside(path) : files.showFile(path);
}

/** The screenshots and logs that an issue names. Its folder may be the person's whole home. */
function showAttachments(files: Files, issue: string): void {
  const text = decodeTypedText(readLimited(issue)) ?? "";
  for (const entry of readdirSync(dirname(issue), { withFileTypes: true })) {
    const name = entry.isDirectory() ? `${entry.name}/` : entry.name;
    const isPlain = (entry.isFile() || entry.isDirectory()) && !name.startsWith(".");
    const isNamed = [name, encodeURI(name)].some((one) => text.includes(one));
    if (isPlain && isNamed) files.show(join(dirname(issue), entry.name));
  }
}

/** Shows what a command's options and variables name. Throws Refusal. */
export function showNamedFiles(files: Files, verb: string, given: OptionValues) {
  const isJudging = verb === "check" || verb === "vote";
  const values = { ...given };
  const env: Record<string, string> = {};
  const repo = textOf(given, "repo") ?? (isJudging ? "." : null);
  if (repo !== null) {
    requireGit();
    const top = showRepository(files, resolve(isJudging ? callersFolder() : ".", repo));
    values["repo"] = inside(verb === "doctor" ? realpathSync.native(repo) : top);
    Object.assign(env, gitVariables(files, top));
    const settings = join(top, ".github");
    const isFolder = lstatSync(settings, { throwIfNoEntry: false })?.isDirectory() ?? true;
    if (given["write"] && isFolder) files.showWritable(settings);
  }
  for (const [name, folder] of Object.entries({
    issue: ".",
    answers: ".",
    turn: ".",
    probe: callersFolder(),
  })) {
    const shown = textsOf(given, name).map((file) =>
      file === "-" ? file : files.showFile(resolve(folder, file)),
    );
    if (shown.length > 0) values[name] = shown.length > 1 ? shown : shown[0];
  }
  for (const issue of verb === "run" ? textsOf(given, "issue") : []) {
    if (existsSync(issue) && statSync(issue).isFile())
      showAttachments(files, realpathSync.native(issue));
  }
  const keep = textOf(given, "keep");
  if (keep !== null) values["keep"] = files.showWritable(resolve(keep));
  for (const name of ["QUORUM_REGISTRIES_PATH", "NODE_EXTRA_CA_CERTS"]) {
    const file = process.env[name]?.trim();
    if (file) env[name] = files.showFile(resolve(file));
  }
  const operands = Object.fromEntries(
    operandsOf(given).map((name) => [name, showOperand(files, resolve(callersFolder(), name))]),
  );
  const hasResults = verb === "vote" || given["fix"] || (verb === "run" && keep === null);
  const results = hasResults
    ? files.showWritable(mkdtempSync(join(sharedFolder(), "quorum-")), true)
    : null;
  return { values, env, operands, results };
}
