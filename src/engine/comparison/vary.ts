// Probes that no model wrote: the calls of the repository's tests, varied until a result differs.
import type { Probe } from "../../core/comparison/difference.ts";
import { readVaried } from "../../core/comparison/varied.ts";
import { supportAt } from "../../core/language/table.ts";
import type { Compared, Parser, ProbeJob } from "../../core/language/variation.ts";
import { harnessFor } from "../../core/script/harness.ts";
import type { Tree } from "../../core/tree.ts";

const varyMs = 15_000;
const probesMax = 6;

/** One for each language of the change whose calls can be varied. */
export const variationsOf = ({ head, lines }: Compared) =>
  [...Map.groupBy(lines.keys(), (path) => supportAt(path)?.variation)].flatMap(
    ([variation, paths]) => {
      const harness = harnessFor(head, paths);
      return variation && harness ? { variation, harness } : [];
    },
  );

export interface VariedProbe extends Probe {
  readonly setup: string;
  /** One for each row, in order. */
  readonly suspects: readonly { readonly call: string; readonly isExpected: boolean }[];
}

/**
 * @param tree the head, perhaps with markers of coverage.
 * @param run gives the output of a job.
 */
export async function varyCalls(
  change: Compared,
  { tree, recorded, syntax }: { tree: Tree; recorded: string; syntax: Parser },
  run: (job: ProbeJob) => Promise<string>,
): Promise<{ readonly calls: number; readonly probes: readonly VariedProbe[] }> {
  const probes: VariedProbe[] = [];
  let calls = 0;
  for (const { variation, harness } of variationsOf(change)) {
    const job = variation.vary(tree, change, recorded, varyMs, syntax);
    const varied = readVaried(job ? await run(job) : "");
    calls += varied.calls;
    const groups = [...Map.groupBy(varied.suspects, ({ setup }) => setup)];
    for (const [setup, suspects] of groups.slice(0, probesMax)) {
      const texts = suspects.map(({ call }) => call);
      probes.push({ harness, script: harness.scriptOf(setup, texts), setup, suspects });
    }
  }
  return { calls, probes };
}
