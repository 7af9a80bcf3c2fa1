// The probe that comes with a check: what each of its rows showed, and which are regressions.
import {
  findProbeFailure,
  harnessOfProbe,
  type GivenProbe,
} from "../../../core/comparison/given-probe.ts";
import { openNewOptions } from "../../../core/comparison/pasteable-calls.ts";
import { isSlip } from "../../../core/comparison/script-output.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { rowsMax } from "../../../languages/scripts.ts";
import type { ProbedRow } from "../model.ts";
import { subjectsOf } from "./agents.ts";
import type { CheckContext } from "./context.ts";
import type { SeenDifference } from "./observe.ts";
import { observeProbe } from "./probes.ts";
import { failsNow } from "./regressions-and-causes.ts";
import { judgeFailure } from "./varied-findings.ts";

export type ObservedProbe = Awaited<ReturnType<typeof observeGivenProbe>>;

export async function observeGivenProbe(given: GivenProbe, context: CheckContext) {
  context.onStep?.("running the probe");
  const harness = harnessOfProbe(given, context.head.tree, subjectsOf(context));
  const { calls, seen, before, after, counted, steady } = await observeProbe(
    { harness, script: given.script },
    context,
  );
  function outcomeOf(input: string, result: string): ProbedRow["outcome"] {
    if (seen.some(({ label }) => label === input)) return "differs";
    if (counted.includes(input)) return "same";
    if (steady.includes(input)) return "missed";
    return isSlip(result) ? "fails" : "uncompared";
  }
  const rows = after.rows.map(({ input, result }) => ({
    call: redactShapes(input),
    result: clipText(redactShapes(result), 300),
    outcome: outcomeOf(input, result),
  }));
  if (rows.length >= rowsMax) context.notes.push(`Only a probe's first ${rowsMax} rows run.`);
  if (!before.ended) {
    context.notes.push(`On the base, the probe stops early: ${before.noise.slice(-500)}`);
  }
  return { calls, seen, rows, failure: findProbeFailure([before, after], harness) };
}

/** @param expected the failures that the change's tests expect. */
export function judgeGivenProbe(
  { seen }: ObservedProbe,
  expected: readonly string[],
  context: CheckContext,
): readonly SeenDifference[] {
  const { base, description, changes } = context;
  const newOptionOf = openNewOptions(base.tree, description, diffOf(base.tree, changes.source));
  return seen.map((one) =>
    failsNow(one) && newOptionOf(`${one.setup}\n${one.call}`) === undefined
      ? { ...one, byRule: judgeFailure(one.after, expected, context) }
      : one,
  );
}
