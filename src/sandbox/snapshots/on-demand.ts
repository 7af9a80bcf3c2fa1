// Spares a job on a changed tree its build if it reads nothing that the build writes. The command
// runs beside the base's output, whose access times then show whether it was read.
import { randomBytes } from "node:crypto";
import { chmodSync, lstatSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { supportAt } from "../../core/language/table.ts";
import { isTestPath } from "../../core/redflag/paths.ts";
import type { Change, Tree } from "../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { insideHome, insideTree } from "../command.ts";
import { walk } from "../folders.ts";
import { layerIn } from "../install/cache.ts";
import type { Mount } from "../provision.ts";

/** Setting a file's time copies it into the job's memory. */
const [filesMax, bytesMax] = [5000, 32 * 1024 * 1024];
const listFile = "output.list";
const insideList = "/opt/output.list";

/** Writes the paths of a snapshot's output, as jobs see them. @returns false if it is too large. */
export async function listOutput(folder: string): Promise<boolean> {
  const { tree, home } = layerIn(folder);
  const paths: Buffer[] = [];
  let bytes = 0;
  for (const [top, inside] of Object.entries({ [tree]: insideTree, [home]: insideHome })) {
    await walk(top, (path) => {
      const entry = lstatSync(path);
      if (!entry.isFile()) return;
      bytes += entry.size;
      const below = path.subarray(Buffer.byteLength(top));
      paths.push(Buffer.concat([Buffer.from(inside), below, Buffer.of(0)]));
    });
  }
  if (paths.length > filesMax || bytes > bytesMax) return false;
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

/**
 * @param run runs a job on the changed tree, with the base's output and the list of it.
 * @returns null if the outcome might be another after a build.
 */
export async function runUnbuilt(
  job: SandboxJob,
  { base, changes }: { readonly base: Tree; readonly changes: readonly Change[] },
  run: (job: SandboxJob) => Promise<SandboxOutcome>,
): Promise<SandboxOutcome | null> {
  const mark = randomBytes(16).toString("hex");
  const command = `(${job.command}\n); code=$?
    xargs -0r stat -c %X <${insideList} 2>&1 | grep -qvx 0 || printf ${mark}; exit $code`;
  const outcome = await run({ ...job, setup: resetTimes, command });
  if (outcome.kind !== "finished" || !outcome.output.endsWith(mark)) return null;
  const mayAddOutput = changes.some(
    ({ path }) => !isTestPath(path, base) && !(base.has(path) && supportAt(path)),
  );
  if (missesFile.test(outcome.output) || (outcome.code !== 0 && mayAddOutput)) return null;
  return { ...outcome, output: outcome.output.slice(0, -mark.length) };
}
