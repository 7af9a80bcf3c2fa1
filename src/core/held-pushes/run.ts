// CI runs what is pushed. Where it has secrets, flagged code therefore waits for a person before
// its push, and not only before its merge.
import type { Winner } from "../election/outcome.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { isInWorkflows } from "../../features/withheld-patches/model.ts";
import { digest, type Sha } from "../kernel.ts";
import { isRiskyToRun } from "../red-flags/doubts.ts";
import type { FlaggedLine } from "../red-flags/flag.ts";
import type { EventOf } from "../run/event.ts";
import { withCiHistory, type Run } from "../run/state.ts";
import { markStatusStale } from "../run/unit/plan.ts";
import { electedPhaseOf, winnerOf } from "../run/unit/state.ts";
import { usesSandbox } from "../run/unit/terms.ts";
import { forwardByName } from "../run/child-runs.ts";
import { featureFlags } from "../pull-request/doubts.ts";

type PushedPatch = Pick<Winner, "code" | "tests" | "flags" | "flagged">;

export interface HeldPush extends Pick<Winner, "code" | "tests"> {
  /** What `/quorum approve` calls it. Any other code has another name. */
  readonly name: string;
  readonly flags: readonly string[];
  readonly lines: readonly FlaggedLine[];
  /** The workflows that it changes, and the files that one with secrets runs. */
  readonly ciFiles: readonly string[];
  readonly unit: number | null;
  /** A commit to which its edits apply. */
  readonly onto: Sha | null;
}

/** No package is expected to have such a name. */
export const isPushName = (name: string): boolean => /^push_[\da-f]{10}$/u.test(name);

type RunWork = Pick<Run, "started" | "units">;

/** Those that the run's work changes, or the unmerged work on which it began. */
export function changedWorkflowsOf({ started, units }: RunWork): readonly string[] {
  if (!started.pushesWorkflows) return [];
  const own = units.flatMap((state) => winnerOf(state)?.code ?? []);
  const paths = [...(started.ahead?.stack?.patches.flat() ?? []), ...own].map(({ path }) => path);
  const below = units.flatMap(({ child }) => child?.view?.workflows ?? []);
  return [...new Set([...paths.filter(isInWorkflows), ...below])];
}

/**
 * The secrets of other systems than GitHub Actions cannot be seen, so they are assumed. So are
 * those of a workflow that the run has changed.
 */
export const ciWithSecretsOf = (run: RunWork): readonly string[] => [
  ...new Set([
    ...(run.started.workflowsWithSecrets ?? []),
    ...(run.started.activeCi ?? []),
    ...(run.started.notifies ? changedWorkflowsOf(run) : []),
  ]),
];

/** Whether a change of the file waits without any red flag. A local run's pushes reach no CI. */
export const steersSecrets = ({ started }: Run, path: string): boolean =>
  (!!started.pushesWorkflows && !!started.notifies && isInWorkflows(path)) ||
  !!started.scriptsWithSecrets?.some((one) => `${path}/`.startsWith(`${one}/`));

/**
 * Null if the patch may be pushed.
 * @param unit the one that it is for, whose new packages are pushed with it.
 */
export function heldPushOf(
  run: Run,
  patch: PushedPatch & Partial<Pick<HeldPush, "onto">>,
  unit: number | null,
): HeldPush | null {
  const [{ code, tests, onto = null }, state] = [patch, run.units[unit ?? -1]];
  const edits = [...code, ...tests];
  const risky = [...patch.flags, ...featureFlags(state)].filter(isRiskyToRun);
  const ciFiles = [...new Set(edits.map(({ path }) => path))].filter((path) =>
    steersSecrets(run, path),
  );
  if (!ciFiles[0] && !(risky[0] && ciWithSecretsOf(run)[0])) return null;
  // Runs without an author have stored approvals whose names cover only the edits.
  const prepared = run.started.issueAuthor && unit !== null ? preparedFiles(run, unit) : [];
  const name = `push_${digest(JSON.stringify([...edits, ...prepared])).slice(0, 10)}`;
  const lines = (patch.flagged ?? []).filter(({ id }) => risky.includes(id));
  const held = { name, flags: risky, lines, ciFiles, code, tests, unit, onto };
  return run.ci.approvedPushes?.includes(name) ? null : held;
}

/** Nobody is asked about a winner before it has passed in the sandbox. */
export function heldPushOfUnit(run: Run, i: number): HeldPush | null {
  const phase = electedPhaseOf(run.units[i]);
  if (!phase?.won || phase.push || (usesSandbox(run) && phase.verifiedOnto === null)) return null;
  const onto = phase.verifiedOnto ?? run.units[i]?.best?.onto ?? null;
  return heldPushOf(run, { ...phase.won, onto }, i);
}

export function approvePushes(run: Run, event: EventOf<"approved">): Run {
  const names = event.packages ?? [];
  const approvedPushes = [...(run.ci.approvedPushes ?? []), ...names];
  return forwardByName(markStatusStale(withCiHistory(run, { approvedPushes })), names, event);
}
