// How the demo ends: what was made and where it is, and one JSON object as the last line.
import { flat } from "../../src/core/report/markdown.ts";
import { outcomeText } from "../../src/cli/ending.ts";
import { runBranch } from "../../src/core/run/names.ts";
import type { Run } from "../../src/core/run/state.ts";
import { examinedIn } from "../../src/core/report/review-notes.ts";

/** What the demo measured beside the run itself. */
export interface Measured {
  /** Units whose held-back tests fail on the line, with those tests; also units not merged. */
  readonly wrong: readonly { readonly unit: string; readonly failed: readonly string[] }[];
  readonly testsPassed: boolean;
  /** Writes to GitHub. */
  readonly writes: number;
  /** Those of the writes that create content. */
  readonly creating: number;
  readonly seconds: number;
  readonly action?: ActionFigures | undefined;
}

/** Of `demo --action`. Only jobs that got a runner are counted. */
export interface ActionFigures {
  readonly jobs: number;
  readonly killed: number;
  readonly cancelled: number;
  readonly jobsFailed: number;
  /** Those that count against the API's rate limit. */
  readonly requests: number;
}

interface Remains {
  /** Where forge, journal and inbox are kept, and the bare repository in it. */
  readonly folder: string;
  readonly git: string;
}

/** @returns the lines to print, and whether all is merged, right and tested: the exit code. */
export function conclusion(
  run: Run,
  measured: Measured,
  remains: Remains,
): { readonly lines: readonly string[]; readonly good: boolean } {
  const { testsPassed, action } = measured;
  const done = isFinished(run);
  const merged = run.units.length > 0 && run.merged === run.units.length;
  const missing = unmerged(run);
  const wrong = measured.wrong.filter(({ unit }) => isMerged(run, unit));
  const good = done && merged && wrong.length === 0 && testsPassed && !action?.jobsFailed;
  const branch = resultBranch(run);
  const judged = branch === run.started.base.branch ? branch : "Every unit";
  const lines = [
    "",
    ...(good ? [`${judged} passes the held-back tests, which no agent has seen.`] : []),
    ...wrong.map(
      ({ unit, failed }) => `held-back tests of ${unit} fail: ${flat(failed.join("; "))}`,
    ),
    ...(missing.length > 0 ? [`not merged: ${missing.join(", ")}`] : []),
    `The commits: git -C ${remains.git} log ${branch}`,
    ...(action
      ? []
      : [`Every step: npm run quorum -- replay --journal ${remains.folder}/journal.db`]),
    ...(done ? [] : outcomeText(run)),
    JSON.stringify(summary(run, { ...measured, wrong })),
  ];
  return { lines, good };
}

/** The pull request of a single unit has a branch of its own, until it is merged into the base. */
export function resultBranch({ phase, started, final, branch }: Run): string {
  if (!final.isOfOnlyUnit) return branch.name;
  return phase.kind === "done" ? started.base.branch : runBranch(started);
}

const isFinished = ({ phase }: Run): boolean => phase.kind === "done" || phase.kind === "review";

/** What is not merged cannot be merged wrong. */
function isMerged(run: Run, unit: string): boolean {
  const i = run.plan.units.findIndex(({ id }) => id === unit);
  return i >= 0 && run.units[i]?.phase.kind === "merged";
}

const unmerged = (run: Run): readonly string[] =>
  run.plan.units.flatMap(({ id }) => (isMerged(run, id) ? [] : [id]));

function summary(run: Run, { wrong, testsPassed, writes, creating, seconds, action }: Measured) {
  const pulls = run.units.flatMap((unit) => (unit.pull === null ? [] : [unit.pull]));
  const units = run.final.amendments?.from ?? run.units.length;
  const { faults, decisions } = examinedIn(run);
  return {
    // Scripts read this summary, in which a run in review is `done` and a blocked one `stuck`.
    run: isFinished(run) ? "done" : run.phase.kind === "blocked" ? "stuck" : run.phase.kind,
    units,
    merged: Math.min(run.merged, units),
    pullRequests: [...new Set(pulls.concat(run.final.number ?? []))].sort((a, b) => a - b),
    calls: run.spend.calls,
    samples: run.spend.samples,
    spoiled: run.spend.spoiled,
    elections: run.spend.elections,
    noAgreement: run.spend.noAgreement,
    faultsCorrected: faults.length,
    decisions: decisions.length,
    overruled: decisions.filter(({ answer }) => answer !== undefined).length,
    writes,
    contentWrites: Math.ceil((creating / Math.max(1, run.units.length)) * 10) / 10,
    wrongMerged: wrong.length,
    testsPassed,
    seconds: Math.round(seconds * 10) / 10,
    ...action,
  };
}
