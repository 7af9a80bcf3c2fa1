// Stops GitHub from creating a check suite for Quorum on every push, where it would stay queued.
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import type { Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import type { OwnChecks } from "../repository/checks.ts";
import { suiteCheck } from "../repository/own-checks.ts";
import { makeTurns } from "../../../engine/limits/queues.ts";

interface Parts {
  readonly appId: number;
  readonly clock: Clock;
  readonly log: Log;
  api(ref: RepositoryRef): Api;
  repository(ref: RepositoryRef): OwnChecks;
}

const dayMs = 24 * 3_600_000;
/** Enough for the pushes that came before the preference took effect. */
const completionsPerDay = 20;

/** Only a check run completes a suite. Its name is not the gate's, so it opens nothing. */
const nothingToCheck = {
  ...suiteCheck,
  status: "completed",
  conclusion: "neutral",
  title: "Nothing to report",
  summary: "This completes the check suite that GitHub created for Quorum. It judges nothing.",
} as const;

/**
 * @returns what to do about a suite that GitHub created; its result is for the log. A repository
 * costs at most 21 writes a day, even if GitHub refuses the preference. Throws OutsideError.
 */
export function makeSuites(parts: Parts): (ref: RepositoryRef, head: Sha) => Promise<string> {
  const days = new Map<number, { readonly until: Instant; left: number }>();
  const turns = makeTurns();
  return (ref, head) =>
    turns(String(ref.id), async () => {
      let day = days.get(ref.id);
      if (!day || day.until <= parts.clock.now()) {
        await turnOff(parts, ref);
        day = { until: parts.clock.now() + dayMs, left: completionsPerDay };
        days.set(ref.id, day);
      }
      if (day.left === 0) return "left queued";
      await parts.repository(ref).checkOnce({ head, ...nothingToCheck });
      day.left -= 1;
      return "completed";
    });
}

/** Source: GitHub docs, "Update repository preferences for check suites". */
async function turnOff(parts: Parts, ref: RepositoryRef): Promise<void> {
  try {
    await parts.api(ref).want({
      route: "PATCH /repos/{owner}/{repo}/check-suites/preferences",
      phase: "talk",
      doing: "turning off automatic check suites",
      parameters: { auto_trigger_checks: [{ app_id: parts.appId, setting: false }] },
      shape: answers.anything,
    });
  } catch (error) {
    if (!(error instanceof OutsideError) || !error.lasting) throw error;
    const remedy =
      `an administrator can set auto_trigger_checks to false for the app ${parts.appId} with ` +
      `PATCH /repos/${ref.owner}/${ref.name}/check-suites/preferences`;
    const fields = { repository: ref.id, because: error.message, remedy };
    parts.log.warn(fields, "automatic check suites stay on");
  }
}
