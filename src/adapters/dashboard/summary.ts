// The little that lists need to know of a run. Its texts are cut short, and still untrusted.
import type { Instant } from "../../core/kernel.ts";
import { asks, headline } from "../../core/report/headline.ts";
import { flat } from "../../core/report/markdown.ts";
import { runPercentile } from "../../features/risk/report.ts";
import { budgetOf } from "../../features/child-runs/run/limits.ts";
import { actualSpend } from "../../core/run/spend.ts";
import type { OpenQuestion } from "../../features/child-runs/model.ts";
import { ownQuestions } from "../../core/run/question.ts";
import type { RepositoryRef, RunId } from "../../core/run/names.ts";
import { isOver, type Retry, type Run } from "../../core/run/state.ts";
import { redact } from "../../engine/secrets.ts";
import type { Folded } from "./fold.ts";

export interface Summary {
  readonly id: RunId;
  readonly repository: RepositoryRef | null;
  readonly title: string;
  readonly state: ReturnType<typeof headline>["state"] | "unreadable";
  readonly doing: string;
  readonly merged: number;
  readonly units: number;
  /** With its child runs. */
  readonly microUsd: number;
  readonly tokens: number;
  readonly revisedAt: Instant;
  readonly asks: ReturnType<typeof asks>;
  readonly questions: readonly OpenQuestion[];
  /** The latest action that failed and has not succeeded since. */
  readonly failure: Retry | null;
  readonly modelsDown: readonly string[];
  readonly budget: ReturnType<typeof budgetOf> | null;
  readonly isOverBudget: boolean;
  /** The percentile of its review risk; null for none. */
  readonly risk: number | null;
}

const asksMax = 5;

export const repositoryOf = (id: RunId): number => Number.parseInt(id, 10);

export const nameOf = (repository: RepositoryRef | null): string =>
  repository ? `${repository.owner}/${repository.name}` : "local";

export function summaryOf(id: RunId, { run, isDamaged, revisedAt }: Folded): Summary {
  const known = { id, revisedAt, repository: run?.started.repository ?? null };
  try {
    if (run !== null && !isDamaged) return { ...known, ...stateOf(run) };
  } catch {
    // An imported journal was written by whoever could push to the repository.
  }
  return {
    ...known,
    title: `Run ${id}`,
    state: "unreadable",
    doing: "this journal cannot be read to its end; `quorum replay` says why",
    merged: 0,
    units: 0,
    microUsd: 0,
    tokens: 0,
    isOverBudget: false,
    asks: [],
    questions: [],
    failure: null,
    modelsDown: [],
    budget: null,
    risk: null,
  };
}

function stateOf(run: Run) {
  const { started, phase } = run;
  const { state, doing, merged, units } = headline(run);
  const { spent, tokens, children } = actualSpend(run.spend);
  const isLive = !isOver(run) && phase.kind !== "stopped";
  const isPaused = (i: number): boolean => "paused" in (run.units[i]?.phase ?? {});
  const failures = isLive ? [...run.retries.values()] : [];
  return {
    title: flat(redact(started.issue.title), 200),
    doing: flat(redact(doing), 400),
    state,
    merged,
    units,
    microUsd: spent + children.microUsd,
    tokens: tokens + children.tokens,
    asks: asks(run).slice(0, asksMax),
    questions: ownQuestions(run).slice(0, asksMax),
    failure: failures.toSorted((a, b) => b.at - a.at)[0] ?? null,
    modelsDown: isLive ? run.modelsDown.flatMap((i) => started.models[i]?.name ?? []) : [],
    risk: isLive ? runPercentile(run) : null,
    budget: isLive ? budgetOf(run) : null,
    isOverBudget: isLive && ("budget" in phase || run.active.some(isPaused)),
  };
}

/** Whoever stops a run is not asked to undo that, and a run that is over waits for nothing. */
export const isWaiting = ({ asks: open, state }: Summary): boolean =>
  open.length > 0 && !["stopped", "failed", "done"].includes(state);
