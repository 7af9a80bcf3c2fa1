// When CI and a pull request are read again without a webhook: less often the longer it takes.
import { awaitsCi, type CiReading } from "../gate/confirm.ts";
import type { Instant } from "../kernel.ts";
import type { Run } from "./state.ts";

/** With GitHub's pace, a lost webhook is noticed within 16 minutes. */
const looksMax = 8;

/**
 * The wait doubles from `pace.lookMs`, and ends early when `limits.ciMinutes` runs out.
 * @param began when the commit was pushed, or first polled.
 */
export function nextPollAt(
  { started: { pace, config } }: Run,
  last: CiReading & { readonly at: Instant; readonly since?: Instant },
  began: Instant,
): Instant {
  const waitMs = Math.min(Math.max(last.at - began, pace.lookMs), looksMax * pace.lookMs);
  const late = (last.since ?? began) + config.limits.ciMinutes * 60_000 + 1;
  const limit = awaitsCi(last) && last.at < late ? late : Infinity;
  return last.confirmAt ?? Math.min(last.at + waitMs, limit);
}

/** Remembers the CI systems that a poll has stopped waiting for. */
export const withSilentCi = (run: Run, { silent }: CiReading): Run =>
  silent ? { ...run, silentCi: [...new Set([...(run.silentCi ?? []), ...silent])] } : run;
