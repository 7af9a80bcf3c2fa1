// The comparison of an examined patch with today's code and with its rivals, on the brief's
// examples, the examiner's probes and the calls of its claims.
import type { Example } from "../../../core/brief/brief.ts";
import { markLines, unreachedText } from "../../../core/comparison/coverage.ts";
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isScene } from "../../../core/comparison/harness.ts";
import { callKey, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import { isFailedStart } from "../../../core/comparison/scene.ts";
import {
  isSlip,
  isWorkingResult,
  matchesSteady,
  notReached,
  unsteady,
} from "../../../core/comparison/script-output.ts";
import { compareTrees } from "../../../core/comparison/undo-one-edit.ts";
import { departuresOf, isAsStated } from "../../../core/election/departures.ts";
import type { Patch, Review, Solution } from "../../../core/election/election.ts";
import type { ChangedRow, Claim, Comparison } from "../../../core/election/examination.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { WrittenClaim } from "../../../core/prompts/examine.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { accountedFor } from "../../../features/generated-files/model.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { Correction } from "./confirm-faults.ts";
import type { ExaminedWork } from "./examined-work.ts";
import type { Prober, Runs } from "./probe-tool.ts";
import { findUnreached } from "./run-probes.ts";
import { examplesScript } from "../run-examples.ts";

interface Comparing extends ExaminedWork, Pick<Correction, "usesNewOption"> {
  readonly task: Review;
  readonly prober: Prober;
  readonly taken: Solution;
  readonly probes: readonly string[];
  readonly claims: readonly (Claim & Pick<WrittenClaim, "kind">)[];
}

interface Row extends Pick<ChangedRow, "input" | "today" | "after"> {
  readonly script: string;
  /** What each of the versions gives; empty where there is only one. */
  readonly given: readonly string[];
}

/** Of calls that fail today, as all calls of new code do. Every other change is kept. */
const newRowsMax = 20;

export async function comparePatch(patch: Solution, comparing: Comparing): Promise<Comparison> {
  const { prober, probes, claims, taken, brief } = comparing;
  const { requirements = [], examples = [] } = brief ?? {};
  const ofBrief = prober.harness ? examplesScript(prober.harness, requirements) : "";
  const ofClaims = claims.flatMap(({ call }) => call?.script ?? []);
  const scripts = [...new Set([ofBrief, ...ofClaims, ...probes])].filter(
    (one) => one !== "" && prober.harness,
  );
  const [all, coverage] = await Promise.all([
    Promise.all(scripts.map((script) => rowsOf(script, patch, comparing))),
    coverageOf(scripts, patch, comparing),
  ]);
  const alike = Map.groupBy(all.flat(), (one) => `${callKey(one.input)} ${one.today} ${one.after}`);
  const rows = [...alike.values()].flatMap((same) => same.slice(0, 1));
  // One row is enough to show that the application does not start.
  const unstarted = rows.filter((one) => isFailedStart(one.after) && isWorkingResult(one.today));
  const changed = rows.filter(
    (one) => one.today !== one.after && !measuresTime(one) && !unstarted.includes(one, 1),
  );
  const fresh = changed.filter((one) => !isWorkingResult(one.today) && !isSlip(one.after));
  const unasked = [
    ...claims.flatMap(({ kind, call, quote }) =>
      (kind === "also" || (kind === "surprise" && !quote)) && call ? call : [],
    ),
    ...(taken.examination?.comparison.changed ?? comparing.shown?.changed ?? []).filter(
      ({ kind }) => kind === "also",
    ),
  ];
  const isUnasked = ({ input }: Row) =>
    unasked.some((one) => callKey(one.input) === callKey(input));
  const shown = changed.filter(
    (one) => isWorkingResult(one.today) || fresh.slice(0, newRowsMax).includes(one),
  );
  return {
    changed: shown.map((row) => {
      const { input, today, after, script } = row;
      const setup = setupFor(input, script);
      const kind = isUnasked(row) ? "also" : "asked";
      const isNew = (stopsWorking(today, after) || kind === "also") && comparing.usesNewOption(row);
      return {
        input,
        today,
        after,
        kind,
        why: "",
        ...(setup.length > 0 && { setup }),
        ...(isNew && { isNew }),
      };
    }),
    unchanged: rows.filter(({ today, after }) => today === after && !isSlip(after)).length,
    departures: departuresOf(
      rows.filter(({ script }) => script === ofBrief),
      examples,
    ),
    ...coverage,
    differences: rows.filter(({ given }) => new Set(given).size > 1).length,
    worse: findWorseRivals(rows, examples, comparing),
  };
}

const stopwatch =
  /(?:\b(?:now|time|monotonic)|perf_counter|nanoTime)\(\) ?- ?[a-z]|time\.Since\(|\.elapsed\(/u;

/** Such a row can be steady on one side by chance. Quorum times each row itself. */
const measuresTime = ({ input, script, after }: Row): boolean =>
  (after === unsteady || (isWorkingResult(after) && /\d/u.test(after))) &&
  stopwatch.test(script) &&
  stopwatch.test([input, ...setupFor(input, script)].join("\n"));

/** A result that differs between two runs is left out, unless it is steady on today's code. */
async function rowsOf(script: string, patch: Solution, comparing: Comparing): Promise<Row[]> {
  const { prober, tree, task } = comparing;
  const resultsOn = (edits: readonly Edit[], runs: Runs) =>
    prober.resultsOf(script, treeAfterEdits(tree, edits), runs);
  const versions = task.versions.length > 1 ? task.versions : [];
  const [first, now, ...others] = await Promise.all([
    prober.resultsOf(script, prober.today, "once"),
    resultsOn(patch.edits, "twice"),
    ...versions.map(({ edits }) => resultsOn(edits, "once")),
  ]);
  // Noise in today's results matters only where it could read as a change of what works.
  const mayBeNoise = [...first].some(
    ([input, result]) => now.get(input) !== result && isWorkingResult(result ?? unsteady),
  );
  const before = mayBeNoise ? await prober.resultsOf(script, prober.today) : first;
  return [...new Set([...now.keys(), ...before.keys()])].flatMap((input) => {
    const [was, after] = [before.get(input) ?? notReached, now.get(input) ?? notReached];
    if (after === unsteady && !isWorkingResult(was)) return [];
    // A failure has run only once, so it still has the noise that the patch's two runs left out.
    const withoutNoise = (result: string): string =>
      !isWorkingResult(result) && matchesSteady(result, after) ? after : result;
    const given = others.map((one) => withoutNoise(one.get(input) ?? notReached));
    return { script, input, today: withoutNoise(was), after, given };
  });
}

function findWorseRivals(
  rows: readonly Row[],
  examples: readonly Example[],
  { task, taken }: Comparing,
) {
  const isSettled = ({ input, today, after, given }: Row): boolean =>
    given[task.versions.indexOf(taken)] === after &&
    ((isWorkingResult(today) && today === after) ||
      examples.some(({ call, expected }) => call === input && isAsStated(after, expected)));
  return task.versions.flatMap(({ key }, i) => {
    const row = rows.find((one) => isSettled(one) && one.given[i] !== one.after);
    if (!row) return [];
    const [wrong, right] = [row.given[i] ?? "", row.after];
    const [got, wanted] = [clipAround(wrong, [right], 120), clipAround(right, [wrong], 120)];
    return { key, line: `\`${clipText(row.input, 200)}\` gives \`${got}\`, not \`${wanted}\`` };
  });
}

/** Makes later probes of the patch report which of its authors' lines they reach. */
export function addCoverageMarkers(
  patch: Patch,
  { tree, syntax }: ExaminedWork,
  prober: Prober,
): void {
  if (!prober.harness) return;
  const version = treeAfterEdits(tree, patch.edits);
  const written = changesBetween(tree, version)
    .map(({ path }) => path)
    .filter((path) => !isTestPath(path, tree) && !accountedFor(patch.generation).includes(path));
  prober.mark(version, markLines(compareTrees(tree, version, written), syntax));
}

async function coverageOf(scripts: readonly string[], patch: Solution, comparing: Comparing) {
  const { tree, prober } = comparing;
  // Markers cannot report from a browser.
  if (scripts.length === 0 || scripts.some(isScene)) return { unreached: [] };
  const version = prober.sideOf(treeAfterEdits(tree, patch.edits));
  const left = await findUnreached(scripts.map(prober.probeOf), version);
  const total = [...(version.marked?.lines.values() ?? [])].flat().length;
  if (!left || total === 0) return { unreached: [] };
  const reached = total - left.flatMap(({ lines }) => lines).length;
  return {
    unreached: left.map(unreachedText),
    reachedPercent: Math.floor((100 * reached) / total),
  };
}
