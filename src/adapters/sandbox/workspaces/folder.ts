// One workspace's folder: how it is made, how a command runs in it, and how its size is bounded.
import { lchownSync, mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Tree } from "../../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { insideGit } from "../bubblewrap.ts";
import { bytesIn, entriesIn, makeFolders, revealFolders } from "../folders.ts";
import {
  combineProvisions,
  type HostUser,
  type KeptFolders,
  type Provision,
} from "../provision.ts";
import { ageFiles, explainUnwritten } from "../write-tree.ts";
import {
  endBackground,
  endUnfit,
  handOverCommand,
  handOverEdits,
  nextMountOf,
  type Background,
} from "./background.ts";
import {
  foldersOf,
  hasSameBytes,
  litterPatterns,
  readChanges,
  recordRewritten,
  restoreAccess,
  scanFiles,
  syncFiles,
  topmostNew,
  type WorkspaceFiles,
} from "./changed-files.ts";

/** What workspaces need from the sandbox around them. */
export interface WorkspaceSite {
  newFolder(): string;
  /** Runs the job's command in the folder. Unless it is `unavailable`, no process runs on. */
  launch(job: SandboxJob, provision: Provision, kept: KeptFolders): Promise<SandboxOutcome>;
  canOverlay(): Promise<boolean>;
  readonly owner: HostUser;
  /** Files that every job finds, unless its tree has one of that name. */
  readonly generated: Tree;
  readonly spaceMaxMb: number;
  readonly memoryMaxMb: number;
}

export interface WorkspaceFolder {
  readonly top: string;
  readonly files: WorkspaceFiles;
  /** New files and folders of `setup`. They are build output, whoever changes them later. */
  readonly built: Set<string>;
  readonly background: Background;
  layers: KeptFolders["layers"];
  /** The disk that it takes, and the most that it may take. */
  bytes: number;
  bytesMax: number;
  /** False once it cannot serve another command. */
  isUsable: boolean;
  isNew: boolean;
}

type CommandOutcome = Exclude<SandboxOutcome, { kind: "unavailable" }>;

const mebibyte = 1024 * 1024;
const preparingLimitMs = 10 * 60_000;
const setupOutputCharsMax = 4000;
/** Linux takes no argument of 128 KiB. */
const commandBytesMax = 127 * 1024;
/** File times advance in steps of up to this length. */
const clockTickMs = 10;
const lostNote = "[The processes that earlier commands left running have ended.]\n";
const keptNames = ["tree", "home", "tmp"];

/** As much as a test job's tree, HOME and /tmp hold together. */
export const shareBytes = ({ spaceMaxMb }: Pick<WorkspaceSite, "spaceMaxMb">): number =>
  2 * spaceMaxMb * mebibyte;

export function makeWorkspaceFolder(site: WorkspaceSite): WorkspaceFolder {
  const top = realpathSync(site.newFolder());
  for (const name of [...keptNames, "tree-work", "home-work"]) {
    mkdirSync(join(top, name), { mode: 0o700 });
    if (site.owner) lchownSync(join(top, name), site.owner.uid, site.owner.gid);
  }
  makeFolders(top, "next");
  const files = {
    root: join(top, "tree"),
    owner: site.owner,
    held: new Map(),
    stamps: new Map(),
    rewritten: new Map(),
  };
  const state = { layers: "none", bytes: 0, bytesMax: 0, isUsable: true, isNew: true } as const;
  return { top, files, built: new Set(), background: {}, ...state };
}

/** Thrown by a step after which the job has no verdict. */
class Unavailable extends Error {
  readonly outcome: Extract<SandboxOutcome, { kind: "unavailable" }>;
  constructor(outcome: Unavailable["outcome"]) {
    super(outcome.because);
    this.outcome = outcome;
  }
}

/** One job in one folder. */
interface Visit {
  readonly site: WorkspaceSite;
  readonly folder: WorkspaceFolder;
  readonly job: SandboxJob;
  readonly provision: Provision;
}

/** After an `unavailable` outcome or an error, nobody knows what the folder holds. */
export async function runInFolder(visit: Visit): Promise<SandboxOutcome> {
  const { site, folder, job, provision } = visit;
  const { isNew } = folder;
  folder.isNew = false;
  try {
    const hasLost = await endUnfit(folder.background, job, provision);
    if (isNew) await attachLayers(visit);
    if (isNew) await startRepository(visit);
    const tree = site.generated.size === 0 ? job.tree : new Map([...site.generated, ...job.tree]);
    await sync(visit, tree);
    if (isNew && provision.snapshot) {
      await ageFiles(tree, folder.files.root, provision.snapshot.ages);
      // This renews the stamps, which the new times changed.
      await scan(visit);
    }
    const before = isNew ? await runSetup(visit) : "";
    const mayPause = Boolean(job.workspace?.name) && !job.registries;
    const outcome =
      refuseCommand(job.command) ?? (await runWatched(visit, withPython(job), mayPause));
    const files = await readChanges(folder.files, job.tree, await scan(visit));
    const after = await checkSpace(visit);
    const output = (hasLost ? lostNote : before) + outcome.output + after;
    const stays = folder.isUsable && folder.background.paused && { hasProcesses: true as const };
    return { ...outcome, output, files: { ...files, isNew, ...stays } };
  } catch (error) {
    if (error instanceof Unavailable) return error.outcome;
    throw error;
  }
}

const scan = ({ folder, provision }: Visit) =>
  scanFiles(
    folder.files,
    provision.layers.map(({ tree }) => tree),
    folder.built,
  );

async function sync({ folder, job }: Visit, tree: Tree): Promise<void> {
  const { top, files, background } = folder;
  // Only a command that runs applies what is handed over.
  if (refuseCommand(job.command)) await endBackground(background);
  await (background.paused ? handOverEdits(top, files, tree) : syncFiles(files, tree)).catch(
    (error: unknown) => {
      throw new Unavailable({ kind: "unavailable", ...explainUnwritten(error) });
    },
  );
}

/** Runs a step of Quorum's own. */
function launch(
  { site, folder, job, provision }: Visit,
  command: string,
  layers: KeptFolders["layers"],
) {
  const step = { ...job, command, setup: null, limitMs: preparingLimitMs };
  return site.launch(step, { ...provision, servers: undefined }, { top: folder.top, layers });
}

function requireSuccess(outcome: SandboxOutcome, step: string): void {
  if (outcome.kind === "unavailable") throw new Unavailable(outcome);
  if (outcome.kind === "finished" && outcome.code === 0) return;
  const because = `The workspace did not get ${step}: ${outcome.output.trim().slice(-300)}.`;
  throw new Unavailable({ kind: "unavailable", because });
}

/** Overlays need support by the kernel and by both file systems, which only a try shows. */
async function attachLayers(visit: Visit): Promise<void> {
  if (visit.provision.layers.length === 0) return;
  const tried = (await visit.site.canOverlay()) ? await launch(visit, "true", "overlay") : null;
  if (tried?.kind === "finished") visit.folder.layers = "overlay";
  else requireSuccess(await launch(visit, "true", "copy"), "its dependencies");
}

/** Gives the folder a `.git` whose HEAD is the tree that the agent started from. */
async function startRepository(visit: Visit): Promise<void> {
  const { folder, job, provision } = visit;
  if (!job.project || !provision.mounts.some(({ at }) => at === insideGit)) return;
  const [base, start] = [job.project.base.tree, job.workspace?.start ?? job.tree];
  await sync(visit, start);
  const paths = [
    ...[...base.keys()].filter((path) => !start.has(path)),
    ...[...start].flatMap(([path, entry]) =>
      entry.mode === "160000" || hasSameBytes(entry, base.get(path)) ? [] : [path],
    ),
  ];
  // No command has been in the folder yet, so this is no link.
  const list = join(folder.top, "tmp/changed");
  writeFileSync(list, paths.map((path) => `${path}\0`).join(""), { flag: "wx" });
  if (visit.site.owner) lchownSync(list, visit.site.owner.uid, visit.site.owner.gid);
  const settings = [
    "[user]",
    "name = Quorum",
    "email = quorum@localhost",
    "[core]",
    "editor = true",
  ];
  const script = `
    cp -a ${insideGit}/checkout/. . || exit
    echo '${settings.join("\n")}' >> .git/config
    echo '${litterPatterns.join("\n")}' >> .git/info/exclude
    if [ -s /tmp/changed ]; then
      git update-index --add --remove --replace -z --stdin < /tmp/changed &&
        git commit --quiet --message 'Earlier work'
    fi
    rm /tmp/changed`;
  requireSuccess(await launch(visit, script, "none"), "its .git");
}

/** @returns what the command's output must say about it. */
async function runSetup(visit: Visit): Promise<string> {
  const { site, folder, job } = visit;
  folder.bytes = await measureIdleSpace(folder.top);
  folder.bytesMax = folder.bytes + shareBytes(site);
  if (!job.setup) return "";
  // It runs as in a test job, so not in the agents' shell.
  const { workspace, ...plain } = job;
  const outcome = await runWatched(visit, { ...plain, command: job.setup });
  const tracked = foldersOf(folder.files.held.keys());
  const touched = await scan(visit);
  for (const { path } of touched) {
    if (!folder.files.held.has(path)) folder.built.add(topmostNew(path, tracked));
  }
  // A generator's folder has no name, and everything that its command writes is reported.
  if (workspace?.name) {
    const edits = changesBetween(workspace.start ?? job.tree, job.tree);
    const edited = new Set<string>(edits.map(({ path }) => path));
    await recordRewritten(
      folder.files,
      touched.filter(({ path }) => !edited.has(path)),
    );
    await commitRewritten(visit);
  }
  if (outcome.kind === "finished" && outcome.code === 0) return "";
  const how =
    outcome.kind === "limit"
      ? `reached its ${outcome.which} limit`
      : `failed with exit code ${outcome.code}`;
  const end = outcome.output.slice(-setupOutputCharsMax).trimEnd();
  return `[The setup command ${how}. Its output ends with:]\n${end}\n[Your command's output:]\n`;
}

/** Keeps the work of `setup` out of the agent's `git diff`. If git fails, that only shows more. */
async function commitRewritten(visit: Visit): Promise<void> {
  const paths = [...visit.folder.files.rewritten.keys()].map(shellWord).join(" ");
  const script = `git update-index -- ${paths} &&
    git -c core.hooksPath=/dev/null commit --quiet --message 'Build output'`;
  if (paths === "" || refuseCommand(script)) return;
  const outcome = await launch(visit, script, "none");
  if (outcome.kind === "unavailable") throw new Unavailable(outcome);
}

/** Many systems lack `python`. Scripts do not inherit a function, so they run as in a test job. */
function withPython(job: SandboxJob): SandboxJob {
  if (!/\bpython\s/u.test(job.command)) return job;
  const alias = 'command -v python >/dev/null || python() { python3 "$@"; }';
  return { ...job, command: `${alias}; ${job.command}` };
}

function refuseCommand(command: string): CommandOutcome | null {
  if (!command.includes("\0") && Buffer.byteLength(command) <= commandBytesMax) return null;
  const output = "[The command did not run: it has a zero byte, or is longer than 127 KiB.]\n";
  return { kind: "finished", code: 126, output, ms: 0 };
}

async function runWatched(
  { site, folder, provision }: Visit,
  job: SandboxJob,
  mayPause = false,
): Promise<CommandOutcome> {
  const { top, layers, bytes, bytesMax, background } = folder;
  if (mayPause) await handOverCommand(top, job.command);
  const given = mayPause ? combineProvisions(provision, { mounts: [nextMountOf(top)] }) : provision;
  const done = new AbortController();
  // A write in the tick of a file's stamp would not change that stamp.
  await sleep(clockTickMs);
  const stop = await watchSpace(
    top,
    { bytes, bytesMax, shareBytes: shareBytes(site) },
    done.signal,
  );
  const outcome = await site
    .launch({ ...job, setup: null }, given, { top, layers, stop, ...(mayPause && { background }) })
    .finally(() => done.abort());
  if (outcome.kind === "unavailable") throw new Unavailable(outcome);
  for (const name of keptNames) restoreAccess(join(top, name));
  if (!stop.aborted) return outcome;
  folder.isUsable = false;
  const why =
    stop.reason === "machine"
      ? "the machine's disk is nearly full"
      : "it wrote too much to the disk";
  return { ...outcome, output: `${outcome.output}\n[The command was killed, because ${why}.]` };
}

/** @returns what the command's output must say about it. */
async function checkSpace({ site, folder }: Visit): Promise<string> {
  folder.bytes = await (folder.background.paused ? measureSpace : measureIdleSpace)(folder.top);
  if (folder.bytes > folder.bytesMax) folder.isUsable = false;
  if (folder.isUsable) return "";
  return (
    `\n[Commands may add ${shareBytes(site) / mebibyte} MiB to a workspace. To free space, its ` +
    "ignored files, /tmp and HOME were deleted. The other changes are kept.]\n"
  );
}

// A workspace's folder outlasts each command, so it cannot be a file system of a fixed size as
// that of a test job is. Its size is watched instead, as memory is.

const pollMs = 50;
/** Polling reads only the disk's free space, in which deletions elsewhere can hide growth. */
const measureEveryMs = 3000;
/** The journal may be on the same disk. */
const freeBytesMin = 200 * 1024 * 1024;
/** Empty files take no blocks, but use up the disk's inodes. */
const entryBytes = 4096;
/** Other commands and programs write to the disk too, but hardly more than this meanwhile. */
const sharesMax = 8;
const lossBytesMin = 8 * 1024 ** 3;

async function measureSpace(folder: string): Promise<number> {
  const [bytes, entries] = await Promise.all([bytesIn(folder), entriesIn(folder)]);
  return Math.max(bytes, entries * entryBytes);
}

/** For a folder in which no process lives. A command may have made parts of it unreadable. */
export async function measureIdleSpace(folder: string): Promise<number> {
  if (process.getuid?.() !== 0) await revealFolders(folder);
  return measureSpace(folder);
}

async function readDisk(folder: string) {
  const { bavail, bsize, ffree } = await statfs(folder);
  return { free: bavail * bsize, entries: ffree };
}

/**
 * Starts watching a folder.
 * @param space what the folder takes now, the most that it may take, and one command's share.
 * @returns a signal that is aborted, when the command must end. Its reason says whose space
 * ran out: "workspace" or "machine".
 */
export async function watchSpace(
  folder: string,
  space: { readonly bytes: number; readonly bytesMax: number; readonly shareBytes: number },
  done: AbortSignal,
): Promise<AbortSignal> {
  const stop = new AbortController();
  const first = await readDisk(folder);
  let last = { ...first, bytes: space.bytes, at: performance.now() };
  let isMeasuring = false;

  async function look(): Promise<void> {
    const disk = await readDisk(folder);
    const lossSince = (then: typeof disk): number =>
      Math.max(then.free - disk.free, (then.entries - disk.entries) * entryBytes);
    if (disk.free < freeBytesMin && lossSince(first) > 0) stop.abort("machine");
    // Files that are deleted but open, or in unreadable folders, show only here.
    if (lossSince(first) > Math.max(sharesMax * space.shareBytes, lossBytesMin))
      stop.abort("workspace");
    const isDue = performance.now() - last.at > measureEveryMs;
    if (isMeasuring || (!isDue && last.bytes + lossSince(last) <= space.bytesMax)) return;
    isMeasuring = true;
    void measureSpace(folder).then((bytes) => {
      [last, isMeasuring] = [{ ...disk, bytes, at: performance.now() }, false];
      if (bytes > space.bytesMax && !done.aborted) stop.abort("workspace");
    });
  }

  void (async () => {
    while (await sleep(pollMs, true, { signal: done }).catch(() => false)) {
      await look().catch(() => undefined);
    }
  })();
  return stop.signal;
}
