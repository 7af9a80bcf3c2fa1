// Model calls and finished samples as they enter the run.
import { breachesOf } from "../../features/contracts/model/breaches.ts";
import { withBreaches } from "../../features/contracts/run/record.ts";
import type { UnseenImages } from "../../features/linked-material/model/material.ts";
import { recordBatchReading } from "../../features/specification/run.ts";
import { advanceDutyUnit } from "../../features/whole-program/run/rounds.ts";
import { recordElectionEntry } from "../election/election.ts";
import { blockRun } from "./approve-stop-retry.ts";
import { advanceBriefing, recordRebriefSample } from "./elected-brief.ts";
import type { EventOf } from "./event.ts";
import { addInterrupted } from "./spend.ts";
import { isSettingUp, type Run } from "./state.ts";
import { chargeUnit, countUnitEntry, haltUnit } from "./unit/attempts.ts";
import { markStatusStale, withUnit } from "./unit/plan.ts";

/** A model call is paid for, whatever becomes of its sample. */
export function recordModelCall(run: Run, event: EventOf<"called">): Run {
  const { unit, microUsd, inputTokens, cachedInputTokens: cached, outputTokens } = event;
  const tokens = inputTokens + outputTokens;
  const spend = {
    ...run.spend,
    spent: run.spend.spent + microUsd,
    tokens: run.spend.tokens + tokens,
    inputTokens: run.spend.inputTokens + inputTokens,
    ...(cached && { cachedInputTokens: (run.spend.cachedInputTokens ?? 0) + cached }),
    calls: run.spend.calls + 1,
    ...(event.interrupted && {
      interrupted: addInterrupted(run.spend.interrupted, {
        microUsd,
        tokens,
        inputTokens,
        calls: 1,
      }),
    }),
  };
  const paid = { ...run, spend };
  // The status comment has to show that the setup agent has begun.
  if (isSettingUp(paid) && !isSettingUp(run)) return markStatusStale(paid);
  return unit === null ? paid : withUnit(paid, unit, (s) => chargeUnit(s, { microUsd, tokens }));
}

/** A sample enters its election; one of another attempt is only counted as drawn. */
export function recordSample(before: Run, event: EventOf<"answered">): Run {
  const { unit, attempt, sample, unseenImages } = event;
  const { answer, role } = sample;
  const { spoiled, samples } = before.spend;
  const more = answer.kind === "spoiled" ? { [answer.flag]: (spoiled[answer.flag] ?? 0) + 1 } : {};
  const spend = { ...before.spend, samples: samples + 1, spoiled: { ...spoiled, ...more } };
  const run = withUnseenImages({ ...before, spend }, unseenImages);
  if (role === "reading") return recordBatchReading(run, sample);
  if (unit === null) {
    if (attempt !== run.briefing.attempt) return run;
    const election = recordElectionEntry(run.briefing.election, sample);
    return advanceBriefing({ ...run, briefing: { ...run.briefing, election } });
  }
  if (run.units[unit]?.attempt !== attempt) return run;
  // In a conformance unit, the role `brief` judges the program's structure and is no new brief.
  const isReview = run.plan.units[unit]?.duty?.kind === "conformance";
  const enter =
    (role === "brief" && !isReview) || role === "approval" ? recordRebriefSample : countEntry;
  const noted = withUnit(run, unit, (state) => withBreaches(state, breachesOf(answer)));
  return enterEvenIfPaused(noted, unit, (open) => enter(open, unit, sample));
}

/** People are told once of each model that takes no images, and of each image that is gone. */
export function withUnseenImages(run: Run, more: UnseenImages | undefined): Run {
  if (more === undefined) return run;
  const known = run.unseenImages ?? { models: [], lost: [] };
  const models = [...new Set([...known.models, ...more.models])];
  const lost = [...new Set([...known.lost, ...more.lost])];
  const isNews = models.length > known.models.length || lost.length > known.lost.length;
  return isNews ? markStatusStale({ ...run, unseenImages: { models, lost } }) : run;
}

/** An observation enters the election of its unit's attempt. */
export const recordObservation = (
  run: Run,
  { unit, attempt, observation }: EventOf<"observed">,
): Run =>
  run.units[unit]?.attempt === attempt
    ? enterEvenIfPaused(run, unit, (open) => countEntry(open, unit, observation))
    : run;

/** What finishes after a unit's budget blocked it is paid for, so it still enters the election. */
function enterEvenIfPaused(run: Run, unit: number, enter: (run: Run) => Run): Run {
  const phase = run.units[unit]?.phase;
  if (phase?.kind !== "blocked" || !phase.paused) return enter(run);
  const { cause, paused } = phase;
  const after = enter(withUnit(run, unit, (state) => ({ ...state, phase: paused.phase })));
  return withUnit(after, unit, (state) => haltUnit(state, cause, paused.budget));
}

/** Counts a sample or an observation. The status is updated only when the election ends. */
function countEntry(run: Run, unit: number, entry: Parameters<typeof countUnitEntry>[1]): Run {
  const tallied = withUnit(run, unit, (state, context) => countUnitEntry(state, entry, context));
  const after = tallied === run ? run : advanceDutyUnit(tallied, unit);
  if (after !== tallied) return after;
  const phase = after.units[unit]?.phase;
  if (after === run || phase?.kind === "voting") return after;
  if (phase && "blamesEnvironment" in phase && phase.kind === "blocked")
    return blockRun(after, phase.cause);
  const won = (phase?.kind === "briefing" ? phase.otherwise : phase)?.kind === "elected";
  const elections = run.spend.elections + 1;
  const noAgreement = run.spend.noAgreement + (won ? 0 : 1);
  return markStatusStale({ ...after, spend: { ...run.spend, elections, noAgreement } });
}
