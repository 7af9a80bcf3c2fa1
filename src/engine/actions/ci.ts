// Reads CI on one commit: what is still to come, then the checks.
import {
  ciSummary,
  nothingUpcoming,
  readCi,
  reliesOnSkip,
  type Checks,
} from "../../core/gate/checks.ts";
import { confirm, type CiReading } from "../../core/gate/confirm.ts";
import type { Sha } from "../../core/kernel.ts";
import type { GitHubContext } from "./context.ts";

interface Asked {
  readonly head: Sha;
  /** The previous reading, which may be of another commit. */
  readonly last: (CiReading & { readonly head: Sha }) | null;
  /** False where the sandbox gates: then CI is not waited for, but a failure counts. */
  readonly demanded: boolean;
}

/** Throws OutsideError when GitHub cannot be read. */
export async function pollCi(
  { head, last, demanded }: Asked,
  { run, github, now }: GitHubContext,
): Promise<CiReading & { readonly failed: Checks }> {
  const { config, pace } = run.started;
  const { required } = config.checks;
  const named = required.length > 0 ? readCi(await github.checks(head), required) : null;
  // A required job that one workflow run skipped may have yet to start in another.
  const asks = demanded && (named === null || reliesOnSkip(named));
  // In this order: a workflow that ends between the two reads must not hide its last check.
  const { running, certain } = asks ? await github.upcoming(head) : nothingUpcoming;
  const verdict = named && !asks ? named : readCi(await github.checks(head), required, running);
  const because = ciSummary(verdict);
  if (verdict.kind === "red") return { ci: "red", because, failed: verdict.failed };
  if (!demanded) return { ci: "green", because: "the sandbox gates this unit", failed: [] };
  if (verdict.kind === "pending" || certain) return { ci: verdict.kind, because, failed: [] };
  const waitMs = Math.ceil(pace.lookMs / 4);
  return { ...confirm(because, last?.head === head ? last : null, now(), waitMs), failed: [] };
}
