// Probes that no model wrote: the calls of the repository's tests, varied until a result differs.
import type { Probe } from "../../core/comparison/difference.ts";
import { readVaried } from "../../core/comparison/varied.ts";
import { supportAt } from "../../languages/table.ts";
import type { Compared, Parser, ProbeJob } from "../../languages/variation.ts";
import { harnessFor } from "../../core/comparison/harness.ts";
import type { Tree } from "../../core/tree.ts";

/** One for each language of the change whose calls can be varied. */
export const variationsOf = ({ head, lines }: Compared) =>
  [...Map.groupBy(lines.keys(), (path) => supportAt(path)?.variation)].flatMap(
    ([variation, paths]) => {
      const harness = harnessFor(head, paths);
      return variation && harness ? { variation, harness } : [];
    },
  );

interface VariedProbe extends Probe {
  readonly setup: string;
  /** One for each row, in order. */
  readonly suspects: readonly { readonly call: string; readonly isExpected: boolean | null }[];
}

interface Varying {
  /** The head, perhaps with markers of coverage. */
  readonly tree: Tree;
  readonly recorded: readonly string[];
  readonly syntax: Parser;
  readonly limitMs: number;
}

/** The job of the tests, which then also prints their calls. */
export const recordCalls = (tests: ProbeJob, change: Compared, syntax: Parser): ProbeJob =>
  variationsOf(change).reduce((job, { variation }) => variation.record(job, change, syntax), tests);

/** @param run gives the output of a job. */
export async function varyCalls(
  change: Compared,
  { tree, recorded, syntax, limitMs }: Varying,
  run: (job: ProbeJob) => Promise<string>,
): Promise<{ readonly calls: number; readonly probes: readonly VariedProbe[] }> {
  const probes: VariedProbe[] = [];
  let calls = 0;
  for (const { variation, harness } of variationsOf(change)) {
    const job = variation.vary(tree, change, recorded, limitMs, syntax);
    const varied = readVaried(job ? await run(job) : "");
    calls += varied.calls;
    const groups = [...Map.groupBy(varied.suspects, ({ setup }) => setup)];
    for (const [setup, suspects] of groups) {
      const texts = suspects.map(({ call }) => call);
      probes.push({ harness, script: harness.scriptOf(setup, texts), setup, suspects });
    }
  }
  return { calls, probes };
}
