// Turns the events of a run in a repository's ref into ones that the App may continue. Anybody with
// write access can have written them, so they keep no say over anything but that repository.
import { z } from "zod";
import { parseConfig } from "../../../core/config/parse.ts";
import {
  retiredKeys,
  projectShape,
  tokensMax,
  usdMax,
  type Config,
} from "../../../core/config/settings.ts";
import { no, ok, parseSha, type Instant, type Result } from "../../../core/kernel.ts";
import { recipeShape } from "../../../core/recipe/recipe.ts";
import type { Event } from "../../../core/run/event.ts";
import { issueOf, parseRunId, type RepositoryRef, type RunId } from "../../../core/run/names.ts";
import { journalFormat, type Pace, type Started } from "../../../core/run/started.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { raiseFormat, runAfter } from "../../../engine/journal/edge.ts";
import { searchShape } from "../../../features/application/model.ts";
import { conventionsShape } from "../../../core/conventions/model/titles-and-scopes.ts";
import { materialShape } from "../../../features/linked-material/model/material.ts";

/** What the App decides, whatever a run says. */
export interface ImportTerms {
  readonly repository: RepositoryRef;
  /** The repository's web address. */
  readonly url: string;
  readonly pushUnverified: boolean;
  readonly pace: Pace;
  readonly now: Instant;
}

export type RunEvents = readonly [Started, ...Event[]];

const amount = z.number().min(0).max(Number.MAX_SAFE_INTEGER);
const limit = (max: number) => z.number().min(0).max(max).nullable();

/** Its names and versions become arguments of programs that run outside a job. */
const storedRecipe = recipeShape.extend({
  source: z.string(),
  lacks: z.array(z.string()).optional(),
});

const eventShape = z.object({
  at: amount,
  microUsd: amount.optional(),
  inputTokens: amount.optional(),
  cachedInputTokens: amount.optional(),
  outputTokens: amount.optional(),
  material: materialShape.optional(),
  findings: z
    .object({ recipe: storedRecipe.optional(), search: searchShape.optional() })
    .optional(),
  search: searchShape.optional(),
  inheritedRecipe: storedRecipe.optional(),
  project: projectShape.extend({ name: z.string(), by: z.string() }).optional(),
  view: z
    .object({
      result: z
        .object({ findings: z.object({ recipe: storedRecipe.optional() }).optional() })
        .optional(),
    })
    .optional(),
  unseenImages: z
    .object({
      models: z.array(z.string()),
      inScenes: z.array(z.string()).optional(),
      lost: z.array(z.string()),
    })
    .optional(),
});

const startedShape = z.object({
  kind: z.literal("started"),
  format: z.literal([2, 3, journalFormat]),
  issue: z.object({ number: z.number(), title: z.string(), body: z.string() }),
  base: z.object({ branch: z.string(), head: z.string().refine((text) => parseSha(text)) }),
  check: z.object({ head: z.string().refine((text) => parseSha(text)) }).optional(),
  conventions: conventionsShape.optional(),
  notes: z.array(z.string()).max(20).optional(),
  topSettings: z.object({ recipe: recipeShape.optional() }).optional(),
  strata: z.int().min(1).max(31),
  models: z
    .array(z.object({ name: z.string(), weight: z.number().gt(0).max(1) }))
    .min(1)
    .max(31),
  config: z.object({
    checks: z.object({ required: z.array(z.object({ name: z.string() })) }),
    // A child's share is not a whole number, as in the settings file.
    budget: z.object({ runTokens: limit(tokensMax) }),
  }),
  parent: z.object({ run: z.string(), depth: z.int().min(1).max(4) }).optional(),
});

/** One that a stop has overtaken changes nothing, and is repeated after the retry. */
const beginningsMax = 5;

/** Does not fold the events. @returns them as the App stores them, or why it does not. */
export function vetRun(
  id: RunId,
  events: readonly Event[],
  terms: ImportTerms,
): Result<RunEvents, string> {
  const [started, ...rest] = events;
  const first = startedShape.safeParse(started);
  const odd = events.find((one) => !eventShape.safeParse(one).success);
  const [wrong] = (odd ? eventShape.safeParse(odd) : first).error?.issues ?? [];
  if (wrong || started?.kind !== "started") {
    return no(`an event has an invalid field (${wrong?.path.join(".")})`);
  }
  const stranger = findForeignName(id, [started, ...rest], terms.repository.id);
  if (stranger !== null) return no(stranger);
  const config = vetConfig(started.config);
  if (!config.ok) return no(`its settings are not valid (${config.error[0]})`);
  // Only a conversion makes this event, which can replace the settings that were just checked.
  if (rest.some(({ kind }) => kind === "restored")) return no("it has an event that no run stores");
  if (rest.some(exceedsBudget)) return no("it raises a budget beyond the maximum");
  // A run that has waited begins a second time, under the same checks.
  const others = rest.filter(({ kind }) => kind !== "unblocked");
  if (rest.length - others.length > beginningsMax) return no("it begins too often");
  for (const [i, event] of rest.entries()) {
    if (event.kind !== "unblocked") continue;
    const vetted = vetRun(id, [event.started, ...others], terms);
    if (!vetted.ok) return vetted;
    rest[i] = { ...event, started: vetted.value[0] };
  }
  const { workflowToken: token, ...given } = started;
  // A run keeps the route to CI that its pushes had, and its note on workflows that it ignores.
  const keepsToken = token?.unstarted?.length || rest.some(({ kind }) => kind === "pushed");
  const { repository, pace, url, now } = terms;
  const begun = {
    ...given,
    ...(token && keepsToken && { workflowToken: { ...token, url } }),
    repository,
    pace,
    config: config.value,
    imported: true,
  } as const;
  // The engine's clock, which all runs share, never shows less than a run's latest event.
  const past = <T extends Event>(event: T): T => ({ ...event, at: Math.min(event.at, now) });
  return ok([past(begun), ...rest.map(past)]);
}

function findForeignName(
  id: RunId,
  [started, ...rest]: RunEvents,
  repository: number,
): string | null {
  const { run, parent, issue } = started;
  const children = rest.flatMap((event) => (event.kind === "childStarted" ? [event.run] : []));
  const named = [run, ...(parent ? [parent.run, parent.top?.run ?? run] : []), ...children];
  const isHere = (one: unknown) =>
    typeof one === "string" && parseRunId(one)?.startsWith(`${repository}/`) === true;
  if (started.repository?.id !== repository || !named.every(isHere)) {
    return "it names another repository";
  }
  if (run !== id || issue.number !== issueOf(id)) return "it names another run or issue";
  // No run is its own ancestor: a backlog has no parent, and below it, issues only get newer.
  const isTree =
    started.backlog || started.wait
      ? !parent && !children.includes(run)
      : (!parent || parent.isBacklog || issueOf(parent.run) < issue.number) &&
        children.every((child) => issueOf(child) > issue.number);
  return isTree ? null : "its parent and child runs do not form a tree";
}

/** Holds stored settings to the limits of the settings file, and drops retired keys. */
function vetConfig(config: Config): Result<Config, readonly string[]> {
  const { runTokens } = config.budget;
  const required = config.checks.required.map((one) => (one.app === null ? one.name : one));
  const checks = { ...config.checks, required };
  const file = { ...config, checks, budget: { ...config.budget, runTokens: null } };
  const current = (["vote", "limits", "redFlags"] as const).map((group) => {
    const entries = Object.entries(config[group]);
    const kept = entries.filter(([key]) => !retiredKeys.includes(`${group}.${key}`));
    return [group, Object.fromEntries(kept)];
  });
  const read = parseConfig(JSON.stringify({ ...file, ...Object.fromEntries(current) }));
  return read.ok ? ok({ ...read.value, budget: { ...read.value.budget, runTokens } }) : read;
}

const exceedsBudget = (event: Event): boolean =>
  event.kind === "budgetRaised" &&
  !amount
    .max(["runTokens", "unitTokens"].includes(event.limit) ? tokensMax : usdMax)
    .safeParse(event.amount).success;

/** Ends an open run that the App must not continue. Throws if the events are no run's. */
export function endUnlessPermitted(events: RunEvents, { pushUnverified, now: at }: ImportTerms) {
  const [started, ...rest] = events;
  const run = runAfter(events);
  if (isOver(run)) return { events, isOver: true };
  const cause = findObstacle(run, pushUnverified);
  if (cause === null) return { events: [{ ...started, pushUnverified }, ...rest], isOver: false };
  const because = `the App took this repository over from the workflow, and ${cause}`;
  const raise = started.format < journalFormat ? [raiseFormat(at)] : [];
  return { events: [...events, ...raise, { kind: "failed", at, because } as const], isOver: false };
}

function findObstacle(run: Run, pushUnverified: boolean): string | null {
  if (run.started.check) return "it does not continue a check that it did not start";
  if (run.started.config.merge.into !== "line") {
    return "it merges nothing into the base branch on results that it did not see itself";
  }
  return pushUnverified || usesSandbox(run)
    ? null
    : "it pushes no code that no sandbox verified, unless its operator sets " +
        "QUORUM_PUSH_UNVERIFIED=1";
}
