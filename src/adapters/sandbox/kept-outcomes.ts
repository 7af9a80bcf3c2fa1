// Keeps the outcome of a commit's suite in the cache folder, for later runs and other processes.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { namesWith } from "../../core/verify/usable-test-command.ts";
import { treeDigest } from "../../engine/tree/digest.ts";
import { jobKey } from "../../engine/verification/sandbox.ts";
import { keyOf, makeCacheFolder, publishDraft, readRecord, withDraft } from "./install/cache.ts";
import { entriesOf } from "./provision.ts";
import type { Builder } from "./snapshots/build.ts";
import type { RunFromSnapshot } from "./snapshots/snapshots.ts";
import { openFingerprints } from "./snapshots/store.ts";

const recordFile = "outcome.json";
const common = {
  output: z.string(),
  setupChars: z.number().exactOptional(),
  ms: z.number(),
  savedMs: z.number().default(0),
};
const record = z.discriminatedUnion("kind", [
  z.object({ ...common, kind: z.literal("finished"), code: z.number() }),
  z.object({ ...common, kind: z.literal("limit"), which: z.literal("wall") }),
]);
const dayMs = 86_400_000;
/** A quicker suite is repeated, because a fresh result is worth that much. */
const slowMs = 500;

/**
 * Many failures suggest that the machine lacks something, which its owner may install. No key shows
 * that, so such an outcome is not kept.
 */
function isWorthKeeping(outcome: SandboxOutcome, job: SandboxJob): boolean {
  if (outcome.kind === "limit") return job.isTimeBoxed === true && outcome.which === "wall";
  if (outcome.kind !== "finished" || outcome.ms < slowMs) return false;
  const report = readOutcome(outcome);
  const [passed, failed] = [namesWith(report, "passed"), namesWith(report, "failed")];
  return report.complete && passed.length > 10 * failed.length;
}

/** A cache that cannot be read or written only costs the time of the job. */
export function withKeptOutcomes(
  run: RunFromSnapshot,
  builder: Pick<Builder, "folder" | "owner" | "generated" | "settings">,
): RunFromSnapshot {
  const fingerprintOf = openFingerprints(builder.folder);

  async function placeOf(...[job, provision, scope]: Parameters<RunFromSnapshot>) {
    const cache = makeCacheFolder(builder.settings.folder, builder.owner);
    const key = keyOf([
      // Tests may depend on the date, so an outcome serves only on its own day.
      [recordFile, Math.floor(Date.now() / dayMs), process.arch, ...scope],
      [jobKey(job), treeDigest(builder.generated), job.env, provision.env, provision.path],
      entriesOf(provision),
      await Promise.all(provision.layers.map(fingerprintOf)),
    ]);
    return { cache, folder: join(cache, key) };
  }

  return async (job, provision, scope) => {
    const mayReuse = job.mayReuseOutcome && !job.isExclusive && !job.workspace;
    const place = mayReuse ? await placeOf(job, provision, scope).catch(() => null) : null;
    if (place === null) return run(job, provision, scope);
    const known = await readRecord(join(place.folder, recordFile), record);
    if (known?.kind === "finished") {
      return { ...known, savedMs: known.ms, ranMs: known.ms - known.savedMs };
    }
    if (known && job.isTimeBoxed) return { ...known, savedMs: known.ms };
    const outcome = await run(job, provision, scope);
    if (!isWorthKeeping(outcome, job)) return outcome;
    await withDraft(place.cache, async (draft) => {
      await writeFile(join(draft, recordFile), JSON.stringify(outcome), { mode: 0o600 });
      await publishDraft(draft, place.folder, []);
    }).catch(() => null);
    return outcome;
  };
}
