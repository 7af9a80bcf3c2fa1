// Finds the changed line that causes each finding.
import { addedLines, type Hunk } from "../../../core/comparison/hunks.ts";
import { readRows } from "../../../core/comparison/script-output.ts";
import { findCauses } from "../../../engine/agents/probes.ts";
import type { Finding } from "../model.ts";
import type { Ruling } from "../prompts.ts";
import type { Context } from "./context.ts";
import { runWatched, type Seen } from "./observe.ts";

/** In a change with more hunks, the first findings are traced one by one. */
const [hunksMax, tracedMax] = [10, 4];

export async function locateCauses(
  open: readonly (Ruling & { readonly shown: Seen })[],
  context: Context,
): Promise<ReadonlyMap<Seen, Finding["cause"]>> {
  const hunks = rankHunks(open, context);
  const traces = new Map<Seen, Awaited<ReturnType<typeof trace>>>();
  for (const { shown } of hunks.length > hunksMax ? open.slice(0, tracedMax) : []) {
    traces.set(shown, await trace(shown, hunks, context));
  }
  const rest = open.flatMap(({ shown }) => (traces.get(shown)?.proved ? [] : shown));
  const causes = await findCauses(rest, hunks, context.head, 10_000);
  return new Map(
    open.map(({ shown, place }) => {
      const proved = traces.get(shown)?.proved ?? causes.get(shown);
      const named = hunks.find((one) => isNamed(one, place));
      const likely = hunks.length > hunksMax ? traces.get(shown)?.likely : hunks[0];
      const hunk = proved ?? named ?? likely;
      return [shown, hunk ? { ...placeIn(hunk, place, context), isProved: hunk === proved } : null];
    }),
  );
}

/** Runs the call alone, and searches among the hunks that it reaches beyond its set-up. */
async function trace(shown: Seen, hunks: readonly Hunk[], context: Context) {
  const { coverage, head } = context;
  const { harness } = shown.probe;
  const run = (script: string) => runWatched(harness.job(coverage.tree(), script), context);
  const probe = { harness, script: harness.scriptOf(shown.setup, [shown.call]) };
  const output = await run(probe.script);
  const byCall = coverage.linesIn(output);
  const bySetup = coverage.linesIn(await run(harness.scriptOf(shown.setup, [])));
  const reached = hunks.filter((hunk) =>
    addedLines(hunk).some(
      (line) => byCall.get(hunk.path)?.includes(line) && !bySetup.get(hunk.path)?.includes(line),
    ),
  );
  const [row] = readRows(output).rows;
  // A call that needs the rows before it shows nothing alone.
  if (row?.result !== shown.after) return {};
  const alone = { ...shown, probe, label: row.input };
  return {
    likely: reached[0],
    proved: (await findCauses([alone], reached, head, 5000)).get(alone),
  };
}

/** Models count the lines of a diff only roughly. */
const isNamed = ({ path, line, added }: Hunk, place: Ruling["place"]): boolean =>
  place?.path === path && place.line >= line - 2 && place.line <= line + added + 1;

/** The likeliest causes first. */
function rankHunks(rulings: readonly Ruling[], { hunks, compared, coverage }: Context) {
  const weigh = (hunk: Hunk): number =>
    8 * Number(rulings.some(({ place }) => isNamed(hunk, place))) +
    4 * Number(compared.lines.has(hunk.path)) +
    2 * Number(addedLines(hunk).some((line) => coverage.hasRun(hunk.path, line))) +
    Number(hunk.removed.length > 0);
  return hunks.toSorted((a, b) => weigh(b) - weigh(a));
}

/** The line that a ballot names if the hunk has it, or else the first one that ran. */
function placeIn(hunk: Hunk, named: Ruling["place"], { coverage }: Context) {
  const { path } = hunk;
  const lines = addedLines(hunk).filter((line) => coverage.hasRun(path, line));
  const own = lines.find((line) => named?.path === path && line >= named.line);
  return { path, line: own ?? lines[0] ?? hunk.line };
}
