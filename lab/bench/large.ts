// `node lab/bench/large.ts JOURNAL CHECKOUT`: what the journal of a local run says about people,
// parallel work and later changes. CHECKOUT holds the finished program, on which the tests and
// probes of every merged unit run again, in the sandbox. Prints JSON.
import { openReader } from "../../src/adapters/sqlite/reader.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { readScoped } from "../../src/cli/checkout/last-commit.ts";
import { provisionsOf } from "../../src/cli/checkout/packages-and-generated-files.ts";
import { openLocalSandbox } from "../../src/cli/checkout/project.ts";
import type { Unit } from "../../src/core/brief/brief.ts";
import { readRows } from "../../src/core/comparison/script-output.ts";
import type { Cell } from "../../src/core/election/election.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { harnessOf } from "../../src/engine/agents/run-examples.ts";
import { foldJournal } from "../../src/engine/journal/fold.ts";
import { findVerifiers } from "../../src/engine/verification/tests-or-provers.ts";
import { comparableCells } from "../../src/features/modules/engine.ts";

const [file, path] = process.argv.slice(2);
assert(file !== undefined && path !== undefined, "usage: JOURNAL CHECKOUT");

/** What a unit showed when it was elected and verified. */
interface Evidence {
  readonly run: Run;
  readonly unit: Unit;
  readonly scripts: readonly string[];
  readonly cells: readonly Cell[];
  readonly tests: readonly string[];
}

const history: { readonly event: Event; readonly run: Run }[] = [];
const journal = openReader(file);
for (const id of journal.all())
  foldJournal(journal, id, (event, run) => history.push({ event, run }));
journal.close();

const count = (...kinds: readonly Event["kind"][]): number =>
  history.filter(({ event }) => kinds.includes(event.kind)).length;

function evidenceOf(run: Run, index: number): readonly Evidence[] {
  const [unit, state] = [run.plan.units[index], run.units[index]];
  const own = history
    .filter((one) => one.run.started.run === run.started.run)
    .filter(({ event }) => "attempt" in event && event.attempt === state?.attempt)
    .flatMap(({ event }) => ("unit" in event && event.unit === index ? [event] : []));
  const won = state?.phase.kind === "merged" ? state.phase.won : null;
  if (!unit || !won) return [];
  const scripts = own.flatMap((event) =>
    event.kind === "answered" && event.sample.answer.kind === "script"
      ? [event.sample.answer.text]
      : [],
  );
  const cells = own.flatMap((event) =>
    event.kind === "observed" && event.observation.of === won.key ? event.observation.cells : [],
  );
  const tests = own.flatMap((event) => (event.kind === "verified" ? (event.own?.names ?? []) : []));
  // Of an examiner's probes, the journal keeps only the results that the unit changed.
  if (won.examined) {
    scripts.push(...won.examined.probes);
    cells.push(...won.changed.map(({ input, after }) => ({ script: 0, input, result: after })));
  }
  return [{ run, unit, scripts, cells, tests: [...new Set(tests)] }];
}

const merged = history.flatMap(({ event, run }) =>
  event.kind === "merged" ? evidenceOf(run, event.unit) : [],
);

/** The most units that were in an election at one time, over all runs of the journal. */
function countAtOnce(): number {
  const working = new Map<string, number>();
  let most = 0;
  for (const { run } of history.toSorted((a, b) => a.event.at - b.event.at)) {
    const electing = run.active.filter((i) => run.units[i]?.phase.kind === "voting");
    working.set(run.started.run, electing.length);
    most = Math.max(
      most,
      [...working.values()].reduce((a, b) => a + b, 0),
    );
  }
  return most;
}

const checkout = openCheckout(path);
const { project, settings } = await readScoped(checkout, { project: null }, null);
const sandbox = await openLocalSandbox(provisionsOf(checkout));
try {
  const found = await findVerifiers(project, settings, sandbox);
  assert(found.kind === "found", "because" in found ? found.because : "the checkout has no tests");
  const { job, trial } = found;
  const calls = { repeated: 0, changed: new Array<string>() };
  for (const { run, unit, scripts, cells } of merged) {
    const harness = harnessOf(job.tree, unit);
    for (const script of harness ? scripts : []) {
      const outcome = await sandbox.run({ ...job, ...harness?.job(job.tree, script) });
      assert(outcome.kind === "finished", `a script of ${unit.id} did not finish`);
      const rows = readRows(outcome.output).rows.map((row) => ({ script: 0, ...row }));
      const now = new Map(
        comparableCells(rows, run, unit).map(({ input, result }) => [input, result]),
      );
      const before = new Map(cells.filter(({ input }) => now.has(input)).map((c) => [c.input, c]));
      calls.repeated += before.size;
      for (const { input, result } of before.values()) {
        if (result !== null && result !== now.get(input)) calls.changed.push(`${unit.id} ${input}`);
      }
    }
  }
  const tests = merged.flatMap((one) => one.tests);
  const passing = new Set(
    [...trial.report.tests].flatMap(([name, result]) => (result === "passed" ? name : [])),
  );
  // The journal keeps only the end of a long name.
  const isPassing = (name: string): boolean =>
    passing.has(name) ||
    (name.startsWith("…") && [...passing].some((one) => one.endsWith(name.slice(1))));
  const refused = history.filter(
    ({ event }) => event.kind === "verified" && event.verdict === "failed",
  );
  const reviewed = history.flatMap(({ event, run }) =>
    event.kind === "gatePosted" && event.conclusion === "action_required"
      ? [`${run.started.run} ${event.unit}`]
      : [],
  );
  const result = {
    units: count("merged"),
    unitsAtOnce: countAtOnce(),
    approvals: count("approved") + new Set(reviewed).size,
    answers: count("chosen"),
    failedVerifications: refused.length,
    outdatedTests: merged.flatMap(({ unit }) => unit.outdated),
    tests: {
      recorded: tests.length,
      notPassing: tests.filter((name) => !isPassing(name)),
      atTheEnd: { ...trial.counts, seconds: Math.round(trial.outcome.ms / 1000) },
    },
    calls: {
      recorded: new Set(
        merged.flatMap(({ unit, cells }) => cells.map(({ input }) => unit.id + input)),
      ).size,
      ...calls,
    },
  };
  console.log(JSON.stringify(result, null, 2));
} finally {
  await sandbox.close();
}
