// Spares a job on a changed tree the steps of its build whose output it does not read. The command
// runs beside the base's output, whose access times then show what was read.
import { isUtf8 } from "node:buffer";
import { randomBytes } from "node:crypto";
import { chmodSync, lstatSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { Change, Tree } from "../../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { withFiles } from "../../../languages/supervisor.ts";
import { supportAt } from "../../../languages/table.ts";
import { insideHome, insideTree } from "../bubblewrap.ts";
import { walkFolder } from "../folders.ts";
import { layerIn } from "../install/cache.ts";
import type { Mount } from "../provision.ts";

/** Setting a file's time copies it into the job's memory. */
const [filesMax, bytesMax] = [5000, 32 * 1024 * 1024];
/** Each call of npm adds a log, and each of Vitest reads how long the last one's files took. */
const bookkeeping = /\/\.npm\/_logs\/|\/\.vite(?:st)?\/(?:.*\/)?results\.json$/u;
const listFile = "output.list";
const insideList = "/opt/output.list";
const outdatedFile = ".quorum-outdated";

/** Writes the paths of a snapshot's output, as jobs see them. @returns whether it could. */
export async function listOutput(folder: string): Promise<boolean> {
  const { tree, home } = layerIn(folder);
  const paths: Buffer[] = [];
  let bytes = 0;
  for (const [top, inside] of Object.entries({ [tree]: insideTree, [home]: insideHome })) {
    await walkFolder(top, (path) => {
      const entry = lstatSync(path);
      if (!entry.isFile() || bookkeeping.test(String(path))) return;
      bytes += entry.size;
      const below = path.subarray(Buffer.byteLength(top));
      paths.push(Buffer.concat([Buffer.from(inside), below, Buffer.of(0)]));
    });
  }
  if (paths.length > filesMax || bytes > bytesMax || !paths.every(isUtf8)) return false;
  writeFileSync(join(folder, listFile), Buffer.concat(paths));
  chmodSync(join(folder, listFile), 0o644);
  return true;
}

export const listMount = (folder: string): Mount => ({
  from: join(folder, listFile),
  at: insideList,
});

/** Fails on a file system that does not record reads. */
const resetTimes = `
  probe=${insideTree}/.quorum-probe; echo >$probe
  xargs -0 touch -c -a -d @0 $probe <${insideList} && read -r _ <$probe &&
    [ "$(stat -c %X $probe)" != 0 ] && rm $probe`;

/** The command may have looked for output that only the changed tree's build writes. */
const missesFile = new RegExp(
  "Cannot find (?:module|package)|ENOENT|No such file|No module named|" +
    "(?:Failed|Unable) to (?:resolve|load)|: not found",
  "u",
);

/** A part of `setup`, and the files of the output that it writes on the base. */
export interface BuildStep {
  readonly command: string;
  readonly files: ReadonlySet<string>;
}

/** A job on a changed tree. `run` adds the base's output and the list of it. */
export interface WatchedJob {
  readonly job: SandboxJob;
  readonly base: Tree;
  readonly changes: readonly Change[];
  readonly folder: string;
  readonly run: (job: SandboxJob) => Promise<SandboxOutcome>;
}

const outputIn = async (folder: string): Promise<readonly string[]> =>
  (await readFile(join(folder, listFile), "utf8")).split("\0").slice(0, -1);

/**
 * Builds the base again step by step, to learn which step writes which files.
 * @returns no steps if they do not work on their own, or hand each other files that do not last.
 */
export async function traceSteps(
  { job, base, folder, run }: WatchedJob,
  commands: readonly string[],
): Promise<readonly BuildStep[]> {
  // The pause lets the clock of the file system advance.
  const traced = commands.map(
    (command) => `touch /tmp/quorum-step; sleep 0.02; (${command}\n) >/dev/null 2>&1 || exit
      find ${insideTree} ${insideHome} -name .git -prune -o -type f -cnewer /tmp/quorum-step -print0
      printf '//\\0'`,
  );
  const setup = `xargs -0r rm <${insideList}`;
  const outcome = await run({ ...job, tree: base, setup, command: traced.join("\n") });
  if (outcome.kind !== "finished" || outcome.code !== 0) return [];
  const output = new Set(await outputIn(folder));
  const written = outcome.output.split("//\0").map((one) => one.split("\0").slice(0, -1));
  if (written.flat().some((path) => path.startsWith(insideTree) && !output.has(path))) return [];
  return commands.map((command, index) => ({ command, files: new Set(written[index]) }));
}

/**
 * Runs only these steps before the command, after removing what they wrote on the base.
 * @returns the outcome and the files of the list that were read or renewed; null if the whole
 * build might give another outcome, no matter which files were read.
 */
export async function runAfterSteps(steps: readonly BuildStep[], watched: WatchedJob) {
  const { job, base, changes, folder, run } = watched;
  const mark = randomBytes(16).toString("hex");
  const outdated = steps.flatMap(({ files }) => [...files]).join("\0");
  const setup = [
    resetTimes,
    `xargs -0r rm -f <${outdatedFile} && rm ${outdatedFile}`,
    ...steps.map(({ command }) => `(${command}\n)`),
  ].join(" && ");
  const command = `(${job.command}\n); code=$?; printf ${mark}
    xargs -0r stat --printf '%X %n\\0' <${insideList} 2>/dev/null; exit $code`;
  const tree = withFiles(job.tree, { [outdatedFile]: outdated });
  const outcome = await run({ ...job, tree, setup, command });
  if (outcome.kind !== "finished") return null;
  const [output = "", times] = outcome.output.split(mark);
  const mayAddOutput = changes.some(
    ({ path }) => !isTestPath(path, base) && !(base.has(path) && supportAt(path)),
  );
  if (times === undefined || missesFile.test(output) || (outcome.code !== 0 && mayAddOutput)) {
    return null;
  }
  const found = new Set(times.split("\0"));
  const used = (await outputIn(folder)).filter((path) => !found.has(`0 ${path}`));
  return { outcome: { ...outcome, output }, used };
}

/** The chosen steps and all that write one of the files; null if only the whole build will do. */
export function stepsWriting(
  paths: readonly string[],
  steps: readonly BuildStep[],
  chosen: readonly BuildStep[],
): readonly BuildStep[] | null {
  const needed = steps.filter(
    (step) => chosen.includes(step) || paths.some((path) => step.files.has(path)),
  );
  const isKnown = paths.every((path) => needed.some(({ files }) => files.has(path)));
  const hasChosen = chosen.every((step) => needed.includes(step));
  return isKnown && hasChosen && needed.length < steps.length ? needed : null;
}
