// One look at a repository: whether the Action is at work there. Where it is not, that takes one
// request outside the API's rate limit, and its failure keeps the App from nothing.
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { causeOf } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { Denied } from "../api/denials.ts";
import { journalRef, readRefs } from "../action/journal-ref.ts";
import { gitUrl } from "../repository/git-protocol.ts";
import { boundedRef, mebibyte } from "./bounded.ts";
import { readRecord, writeRecord } from "./record.ts";
import { finish, takeOver, type Known, type Steps, type TakeoverParts } from "./takeover.ts";
import { commitUsesAction, treeUsesAction } from "../trigger/workflow.ts";

export type Standing =
  | { readonly kind: "free" }
  /** GitHub refuses the App everything in this repository. */
  | { readonly kind: "denied"; readonly because: string }
  | { readonly kind: "waiting"; readonly until: Instant }
  | { readonly kind: "refused"; readonly because: string };

/**
 * Where no job has begun a journal, how to find a workflow that would.
 * - journal: not at all
 * - workflows: by reading those files
 * - tree: in the whole tree, which a run is about to read anyway
 */
export type Need = "journal" | "workflows" | "tree";

export interface Looked extends Known {
  workflow?: { readonly commit: Sha; readonly usesAction: boolean };
  refused?: { readonly journal: Sha | null; readonly because: string; readonly until: Instant };
}

type Looking = Steps & { readonly known: Looked };

const free = { kind: "free" } as const;
/** A refusal may be GitHub's and pass, so it is not kept for good. */
const refusedMs = 240_000;

/** Throws OutsideError when the Action may be at work and GitHub fails. */
export async function look(steps: Looking, need: Need): Promise<Standing> {
  const { known, place, home, log } = steps;
  const { id: repository } = place.repository;
  const record = readRecord(home.store, repository);
  const refs = await readBoth(steps).catch(async (error: unknown) => {
    if (!(error instanceof OutsideError) || record?.step === "claiming") throw error;
    if (error instanceof Denied) return error;
    if (!known.settled && (await isExpected(steps, need))) throw error;
    log.debug({ repository, because: causeOf(error) }, "the Action's journal was not looked for");
    return null;
  });
  if (refs === null) return free;
  if (refs instanceof Denied) return { kind: "denied", because: refs.message };
  const [journal = null, head = null] = refs;
  const isWanted = () => hasWorkflow(steps, head, need);
  if (journal === null && record?.step === "claiming") {
    writeRecord(home.store, repository, { ...record, step: "done" });
  }
  if (journal === null ? await isWanted() : journal !== known.settled) {
    const standing = await advance(steps, journal, isWanted);
    if (standing.kind !== "free") return standing;
  }
  await finish(steps);
  return free;
}

async function advance(steps: Looking, journal: Sha | null, isWanted: () => Promise<boolean>) {
  const { known, context, place, log } = steps;
  const { refused } = known;
  if (refused?.journal === journal && refused.until > context.clock.now()) {
    return { kind: "refused", because: refused.because } as const;
  }
  try {
    known.settled = undefined;
    const until = await takeOver(steps, isWanted);
    return until === null ? free : ({ kind: "waiting", until } as const);
  } catch (error) {
    if (!(error instanceof OutsideError) || !error.lasting) throw error;
    const because = error.message;
    log.warn({ repository: place.repository.id, because }, "the Action's journal was refused");
    known.refused = { journal, because, until: context.clock.now() + refusedMs };
    return { kind: "refused", because } as const;
  }
}

const readBoth = (steps: Looking) =>
  readRefs(steps.api(steps.place.repository), gitUrl(steps.apiUrl), [journalRef, "HEAD"]);

/** Without the refs: whether a workflow is known, or is found where a run would start. */
async function isExpected(steps: Looking, need: Need): Promise<boolean> {
  const { context, place, known } = steps;
  if (need !== "tree") return known.workflow?.usesAction === true;
  const head = await context.repository(place.repository).head(place.defaultBranch).catch(orNull);
  return await hasWorkflow(steps, head, need);
}

/** What fails for good here fails the run's start too, which says why. */
function orNull(error: unknown): null {
  if (error instanceof OutsideError && error.lasting) return null;
  throw error;
}

async function hasWorkflow(steps: Looking, commit: Sha | null, need: Need): Promise<boolean> {
  const { known, context, place } = steps;
  if (commit === null || need === "journal") return false;
  if (known.workflow?.commit === commit) return known.workflow.usesAction;
  const git = boundedRef(steps.api(place.repository), gitUrl(steps.apiUrl), 16 * mebibyte);
  const usesAction = await (need === "tree"
    ? context.repository(place.repository).tree(commit).then(treeUsesAction, orNull)
    : commitUsesAction(git, commit).catch(() => null));
  if (usesAction !== null) known.workflow = { commit, usesAction };
  return known.workflow?.usesAction === true;
}

/** Whether the repository has a journal that the App has not imported. Never throws. */
export async function mayBeJobs(parts: TakeoverParts, ref: RepositoryRef, known?: Known) {
  const [journal = null] = await readRefs(parts.api(ref), gitUrl(parts.apiUrl), [journalRef]).catch(
    () => [],
  );
  return journal !== null && journal !== known?.settled;
}
