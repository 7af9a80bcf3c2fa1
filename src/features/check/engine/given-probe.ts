// The probe that comes with a check: what each of its rows showed, and which are regressions.
import {
  findProbeFailure,
  harnessOfProbe,
  stopsWorking,
  type GivenProbe,
} from "../../../core/comparison/given-probe.ts";
import { harnessFor, shellHarness } from "../../../core/comparison/harness.ts";
import { maskStrings, openNewOptions } from "../../../core/comparison/pasteable-calls.ts";
import { isSlip } from "../../../core/comparison/script-output.ts";
import { readVocabulary } from "../../../core/comparison/varied/vocabulary.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import type { Path } from "../../../core/tree.ts";
import { rowsMax } from "../../../languages/scripts.ts";
import type { ProbedRow } from "../model.ts";
import type { CheckContext } from "./context.ts";
import type { SeenDifference } from "./observe.ts";
import { observeProbe, subjectsOf } from "./probes.ts";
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
    if (counted.includes(input)) return "same";
    if (steady.includes(input)) return "missed";
    return isSlip(result) ? "fails" : "uncompared";
  }
  const shorten = (text: string): string => clipText(redactShapes(text), 300);
  const rows = after.rows.map(({ input, result }): ProbedRow => {
    const own = seen.find(({ label }) => label === input);
    if (!own)
      return {
        call: redactShapes(input),
        result: shorten(result),
        outcome: outcomeOf(input, result),
      };
    return {
      call: redactShapes(own.call),
      before: redactShapes(clipAround(own.before, [own.after], 160)),
      result: redactShapes(clipAround(own.after, [own.before], 160)),
      outcome: "differs",
    };
  });
  if (rows.length >= rowsMax) context.notes.push(`Only a probe's first ${rowsMax} rows run.`);
  for (const [side, run] of [
    ["On the base", before],
    ["With the change", after],
  ] as const) {
    const noise = redactShapes(run.noise).slice(-500);
    if (!run.ended) context.notes.push(`${side}, the probe stops early: ${noise}`);
    else if (noise && run.rows.some(({ result }) => isSlip(result))) {
      context.notes.push(`${side}, the probe also printed: ${noise}`);
    }
  }
  /** Whether it compared calls that could lead into this file. */
  const mayReach = (path: Path): boolean =>
    calls > 0 &&
    (harness === shellHarness ||
      harnessFor(context.head.tree, [path])?.language === harness.language);
  const failure = findProbeFailure([before, after], harness);
  return { calls, seen, rows, before, after, mayReach, failure };
}

interface Known {
  /** The failures that the change's tests expect. */
  readonly expected: readonly string[];
  /** The names that a library's users can reach; null for an application. */
  readonly reachable: ReadonlySet<string> | null;
}

/** Gives a ruling to each call that now fails. The others are left to the probe's author. */
export function judgeGivenProbe(
  { seen }: Pick<ObservedProbe, "seen">,
  { expected, reachable }: Known,
  context: CheckContext,
): readonly SeenDifference[] {
  const { base, head, description, changes } = context;
  if (seen.length === 0) return [];
  const newOptionOf = openNewOptions(base.tree, description, diffOf(base.tree, changes.source));
  const { defines } = readVocabulary(base.tree, head.tree);
  const isInternal = (name: string): boolean =>
    /^_(?!_)/u.test(name) || (reachable !== null && defines(name) && !reachable.has(name));
  function judge({ setup, call, before, after }: SeenDifference) {
    if (!stopsWorking(before, after)) return undefined;
    if (newOptionOf(`${setup}\n${call}`)) return undefined;
    const ruling = judgeFailure(after, expected, context);
    const callee = /([\w$]+)\(/u.exec(maskStrings(call))?.[1] ?? "";
    if (ruling.kind !== "regression" || !isInternal(callee)) return ruling;
    return { kind: "difference", reason: `Users cannot reach ${callee}.` } as const;
  }
  return seen.map((one) => {
    const byRule = judge(one);
    return { ...one, ...(byRule && { byRule }) };
  });
}
