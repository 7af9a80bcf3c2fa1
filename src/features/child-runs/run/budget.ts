// How a run shares its budget with its child runs. It never grants more than it has left, so the
// whole tree stays within the budget of the top run.
import { underWayMax } from "../../../core/assembly-line/begin.ts";
import { awaitedBy } from "../../../core/assembly-line/waiting.ts";
import type { Config } from "../../../core/config/settings.ts";
import { budgetLimitOf, freeOf, markChildResuming, totalOf } from "../../../core/run/child-runs.ts";
import type { SpendSum } from "../../../core/run/spend.ts";
import { budgetOf, isOver, type Run } from "../../../core/run/state.ts";
import { withUnit } from "../../../core/run/unit/plan.ts";
import type { Grant, Shortfall } from "./event.ts";

export const budgetMeasures = ["microUsd", "tokens"] as const;

/**
 * An issue shares what is free with those that may begin while it is under way. Their parent keeps
 * a little to read comments.
 */
function backlogShareOf({ units }: Run): number {
  const waiting = units.filter(({ phase }) => phase.kind === "waiting").length;
  const working = units.filter(({ child }) => child?.view?.standing === "working").length;
  return 0.95 / (1 + Math.max(0, Math.min(waiting, underWayMax - 1 - working)));
}

/** Whether an issue that part `i` builds on lacks money. That one is served first. */
export const hasEarlierShortfall = (run: Run, i: number): boolean =>
  awaitedBy(run, i).some((j) => run.units[j]?.child?.view?.shortfall);

/**
 * The first grant of a part. Half of the unspent budget is shared by size among the unmerged units
 * and parts; the other half is kept for those that run out.
 */
export function firstGrantOf(run: Run, part: number, promised: SpendSum): Grant {
  const sizes = run.plan.units.map(({ lines }, i) =>
    run.units[i]?.phase.kind === "merged" ? 0 : Math.max(1, lines),
  );
  const share = (measure: keyof SpendSum): number => {
    const free = freeOf(run, measure, promised[measure]);
    if (run.started.backlog) return Math.floor(free * backlogShareOf(run));
    const unspent = free + Math.max(0, run.spend.granted[measure] - run.spend.children[measure]);
    const bySize = (unspent * (sizes[part] ?? 0)) / sizes.reduce((a, b) => a + b, 0);
    return Math.floor(Math.min(free, bySize) / 2);
  };
  const tokens = budgetOf(run).runTokens === null ? null : share("tokens");
  return { microUsd: share("microUsd"), tokens };
}

/** The limit that holds back the run's own calls, or a child to which it has nothing to give. */
export function shortfallOf(run: Run): Shortfall | undefined {
  if (isOver(run)) return undefined;
  const held = [...run.retries.values()].map(({ budget }) => budget);
  if (run.phase.kind === "blocked") held.push(run.phase.budget);
  const asked = run.active.map((i) => run.units[i]?.child?.view?.shortfall?.measure);
  const measure = budgetMeasures.find(
    (one) => held.includes(budgetLimitOf[one]) || asked.includes(one),
  );
  return measure && { measure, limit: Math.round(totalOf(run, measure)) };
}

/**
 * What an issue of a backlog keeps if it gives money back: what it has used, and with `keepsShare`
 * an equal share of all that is left. Null if it has little more than that.
 * @param promised what its calls in flight may take.
 */
export function keptGrantOf(
  run: Run,
  i: number,
  child: Run,
  { keepsShare, ...promised }: Partial<SpendSum> & { readonly keepsShare: boolean },
): Grant | null {
  const { grant, view } = run.units[i]?.child ?? {};
  if (!grant) return null;
  const keptOf = (measure: keyof SpendSum, has: number): number => {
    const own = ({ spend }: Run) => spend[measure === "tokens" ? measure : "spent"];
    const used = own(child) + child.spend.granted[measure] + (promised[measure] ?? 0);
    const others = run.spend.children[measure] - (view?.[measure] ?? 0);
    const left = Math.max(0, totalOf(run, measure) - own(run) - others - used);
    const kept = Math.ceil(used + (keepsShare ? left / (run.units.length - run.merged) : 0));
    return kept < (keepsShare ? 0.75 : 0.99) * has ? kept : has;
  };
  const microUsd = keptOf("microUsd", grant.microUsd);
  const tokens = grant.tokens && keptOf("tokens", grant.tokens);
  return microUsd === grant.microUsd && tokens === grant.tokens ? null : { microUsd, tokens };
}

/** A child run with smaller limits. Its calls can no longer draw on what it had reserved above. */
export function lowerBudget(run: Run, { microUsd, tokens }: Grant): Run {
  const { spend, raises = [] } = run;
  const limits = [
    { limit: "runUsd", amount: microUsd / 1e6 } as const,
    ...(tokens === null ? [] : [{ limit: "runTokens", amount: tokens } as const]),
  ];
  const reserved = Math.min(
    spend.reserved,
    Math.max(spend.spent, microUsd - spend.granted.microUsd),
  );
  return { ...run, raises: [...raises, ...limits], spend: { ...spend, reserved } };
}

/** Makes a poll due for each issue of a backlog that waits for money, as some has become free. */
export const pollStarvedParts = (run: Run): Run =>
  (run.started.backlog ? run.active : []).reduce(
    (after, i) =>
      withUnit(after, i, (state) =>
        state.child?.view?.shortfall ? { ...state, child: { ...state.child, seenAt: 0 } } : state,
      ),
    run,
  );

/** Raises the grant of a child that has run out; the next poll, due now, passes it on. */
export function topUpGrant(run: Run, i: number, promised: SpendSum): Run {
  return withUnit(run, i, (state) => {
    const { child } = state;
    if (state.phase.kind !== "child" || !child?.view?.shortfall) return state;
    if (hasEarlierShortfall(run, i)) return state;
    const { measure, limit } = child.view.shortfall;
    const [has, free] = [child.grant[measure], freeOf(run, measure, promised[measure])];
    if (has === null || (limit >= has && free === 0)) return state;
    const share = run.started.backlog ? backlogShareOf(run) : 1 / 64;
    // The second term lifts a grant that began near zero in few steps.
    const more = limit < has ? 0 : Math.min(free, Math.ceil(Math.max(has / 2, free * share)));
    const grant = { ...child.grant, [measure]: has + more };
    return { ...state, child: markChildResuming({ ...child, grant }) };
  });
}

/** The limits of a child run: its share of the run's, and the same ones for each unit. */
export const childBudget = (run: Run, grant: Grant): Config["budget"] => ({
  ...budgetOf(run),
  runUsd: grant.microUsd / 1e6,
  runTokens: grant.tokens,
});
