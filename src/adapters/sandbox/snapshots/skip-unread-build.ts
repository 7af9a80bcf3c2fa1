// Spares a job on a changed tree its build if it reads none of the output. The command runs beside
// the base's output, whose access times then show what was read.
import { isUtf8 } from "node:buffer";
import { randomBytes } from "node:crypto";
import { chmodSync, lstatSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { Change, Tree } from "../../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { missesFile } from "../../../core/verify/test-report.ts";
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

/** A job on a changed tree. `run` adds the base's output and the list of it. */
interface WatchedJob {
  readonly job: SandboxJob;
  readonly base: Tree;
  readonly changes: readonly Change[];
  readonly folder: string;
  /** Files of the output that the tree's own build would write just so. They may be read. */
  readonly current: readonly string[];
  readonly run: (job: SandboxJob) => Promise<SandboxOutcome>;
}

/** @returns null if the tree's own build might give another outcome. */
export async function runUnbuilt({ job, base, changes, folder, current, run }: WatchedJob) {
  const mark = randomBytes(16).toString("hex");
  const command = `(${job.command}\n); code=$?; printf ${mark}
    xargs -0r stat --printf '%X %n\\0' <${insideList} 2>/dev/null; exit $code`;
  const outcome = await run({ ...job, setup: resetTimes, command });
  if (outcome.kind !== "finished") return null;
  const [output = "", times] = outcome.output.split(mark);
  const mayAddOutput = changes.some(
    ({ path }) => !isTestPath(path, base) && !(base.has(path) && supportAt(path)),
  );
  if (times === undefined || missesFile.test(output) || (outcome.code !== 0 && mayAddOutput)) {
    return null;
  }
  const found = new Set([...times.split("\0"), ...current.map((at) => `0 ${insideTree}/${at}`)]);
  const listed = (await readFile(join(folder, listFile), "utf8")).split("\0").slice(0, -1);
  return listed.every((path) => found.has(`0 ${path}`)) ? { ...outcome, output } : null;
}
