// `cluster`: real web and worker processes on PostgreSQL, measured or put through faults.
import { mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import {
  Misuse,
  numberOf,
  Refusal,
  textOf,
  type OptionValues,
  type Verb,
} from "../../src/cli/verb.ts";
import { causeOf } from "../../src/engine/log.ts";
import { postgresPrograms } from "../postgres/server.ts";
import type { FaultPlan } from "./faults.ts";
import { judge } from "./judge/judge.ts";
import { play, type Setting } from "./play.ts";
import { faultsReport, throughputReport, type Measured } from "./report.ts";
import { inScope } from "./scope.ts";

/** With faults the limits are tight, so that they are reached; without, they are out of the way. */
const limits = {
  tight: { callsAtOnce: 4, callsPerMinute: 150, spacingMs: 1000 },
  wide: { callsAtOnce: 200, callsPerMinute: 100_000, spacingMs: 0 },
};

export const verb: Verb = {
  usage:
    "npm run quorum -- cluster\n" +
    "npm run quorum -- cluster --workers 4 --kills 200 --restarts 20 --partition",
  options: {
    workers: { type: "string", value: "N", help: "1 to 16; 4 with faults, otherwise 1, then 2" },
    runs: { type: "string", value: "N", help: "issues, 1 to 1000; 40 with faults, otherwise 24" },
    kills: { type: "string", value: "N", help: "workers that are killed with -9 and replaced; 0" },
    restarts: { type: "string", value: "N", help: "crashes of the database; 0" },
    partition: { type: "boolean", help: "cut one worker off from the database, and freeze one" },
    latency: { type: "string", value: "S", help: "seconds that a model call takes; 1" },
    quiet: { type: "string", value: "S", help: "seconds that a resumed run's writes wait; 60" },
    seed: { type: "string", value: "N", help: "seed of the moments of kills; 1" },
    out: { type: "string", value: "DIR", help: "folder that gets the logs and the evidence" },
  },
  async run(values) {
    const settings = settingsOf(values);
    if (postgresPrograms === null) throw new Refusal("Install PostgreSQL: apt install postgresql");
    const all: Measured[] = [];
    for (const setting of settings) {
      const played = await inScope((scope) => play(setting, scope, console.error));
      const { out } = setting;
      if (out) writeFileSync(join(out, "evidence.json"), JSON.stringify(played.evidence, plain));
      all.push({ ...played, workers: setting.workers });
    }
    const hasFaults = settings.some(({ faults }) => faults !== null);
    console.log(
      hasFaults ? all.map((one) => faultsReport(one.evidence))[0] : throughputReport(all),
    );
    const violations = all.flatMap(({ evidence }) => judge(evidence));
    for (const line of violations) console.error(line);
    console.log(`\nViolations: ${violations.length}`);
    return violations.length === 0 ? 0 : 1;
  },
};

function settingsOf(values: OptionValues): readonly Setting[] {
  const whole = (name: string, min: number, max: number, standard: number): number =>
    numberOf(values, name, { min, max, whole: true }, standard);
  const plan: FaultPlan = {
    kills: whole("kills", 0, 10_000, 0),
    restarts: whole("restarts", 0, 1000, 0),
    hasPartition: values["partition"] === true,
    seed: whole("seed", 1, 1e9, 1),
  };
  const faults = plan.kills > 0 || plan.restarts > 0 || plan.hasPartition ? plan : null;
  const counts = faults || "workers" in values ? [whole("workers", 1, 16, 4)] : [1, 2];
  if (counts[0] === 1 && (plan.kills > 0 || plan.hasPartition)) {
    throw new Misuse("--kills and --partition need at least 2 workers: another must take over.");
  }
  const runs = whole("runs", 1, 1000, faults ? 40 : 24);
  const quietMs = 1000 * numberOf(values, "quiet", { min: 1, max: 60 }, 60);
  return counts.map((workers) => ({
    workers,
    runs,
    faults,
    repositories: faults ? Math.ceil(runs / 2) : runs,
    latencyMs: 1000 * numberOf(values, "latency", { min: 0, max: 60 }, 1),
    quietMs: "quiet" in values ? quietMs : null,
    limits: faults ? limits.tight : limits.wide,
    isPinned: !faults && workers <= availableParallelism(),
    out: folderIn(textOf(values, "out"), `workers-${workers}`),
  }));
}

function folderIn(out: string | null, name: string): string | null {
  if (out === null) return null;
  try {
    mkdirSync(join(out, name), { recursive: true });
    return join(out, name);
  } catch (error) {
    throw new Refusal(`The folder for --out cannot be created: ${causeOf(error)}.`);
  }
}

const plain = (_: string, value: unknown): unknown => (value instanceof Map ? [...value] : value);
