// The metrics that are a fold of events. Each event is counted by the process that appends it.
import type { Sampled } from "../../core/election/election.ts";
import type { Run } from "../../core/run/state.ts";
import type { Watcher } from "../../engine/log.ts";
import type { Meter } from "./meter.ts";
import { movedUnits } from "./outcomes.ts";

export function countEvents({ add }: Meter): Watcher {
  function countSample({ role, answer }: Sampled): void {
    add("quorum_samples_total", { role, outcome: answer.kind === "spoiled" ? "spoiled" : "valid" });
    if (answer.kind === "spoiled") {
      add("quorum_red_flags_total", { flag: answer.flag, effect: "spoil" });
    } else if ("flags" in answer) {
      for (const flag of answer.flags) add("quorum_red_flags_total", { flag, effect: "person" });
      for (const flag of answer.warned) add("quorum_red_flags_total", { flag, effect: "warn" });
    }
  }

  function countChanges(run: Run, before: Run): void {
    if (run.phase.kind !== before.phase.kind) {
      add("quorum_run_transitions_total", { phase: run.phase.kind });
    }
    for (const { phase } of movedUnits(run, before))
      add("quorum_unit_transitions_total", { phase });
    if (run.spend.elections > before.spend.elections) {
      const isAgreed = run.spend.noAgreement === before.spend.noAgreement;
      add("quorum_elections_total", { outcome: isAgreed ? "agreed" : "no_agreement" });
    }
  }

  return (event, run, before) => {
    if (before === null) {
      add("quorum_runs_started_total", {});
      add("quorum_run_transitions_total", { phase: run.phase.kind });
    } else countChanges(run, before);
    if (event.kind === "answered") countSample(event.sample);
    if (event.kind === "verified") add("quorum_verifications_total", { verdict: event.verdict });
    if (event.kind === "gatePosted") {
      add("quorum_gate_decisions_total", { conclusion: event.conclusion });
    }
  };
}
