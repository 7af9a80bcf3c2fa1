// Where the time of a local run goes, for `--timing`.
import type { Run } from "../core/run/state.ts";
import { commandsOf } from "../core/run/test-commands.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import type { Model } from "../engine/ports.ts";

interface Span {
  readonly from: number;
  readonly to: number;
}

/** @param now milliseconds since the process started. */
export function openTiming(now: () => number = () => performance.now()) {
  const calls: Span[] = [];
  const jobs: (Span & { readonly command: string })[] = [];
  return {
    model: (model: Model): Model => ({
      ...model,
      async sample(...call) {
        const from = now();
        const sample = await model.sample(...call);
        calls.push({ from, to: now() });
        return sample;
      },
    }),
    /** Only the process counts: writing a job's files and removing them is Quorum's own time. */
    sandbox: <S extends Sandbox>(sandbox: S): S => ({
      ...sandbox,
      async run(job) {
        const outcome = await sandbox.run(job);
        const to = now();
        if (outcome.kind === "unavailable") return outcome;
        jobs.push({ from: to - outcome.ms + (outcome.savedMs ?? 0), to, command: job.command });
        return outcome;
      },
    }),
    /** The table for the time so far. @param testing the commands that run tests. */
    report(testing: readonly (string | null)[]): string {
      const total = now();
      const tests = jobs.filter(({ command }) => testing.includes(command));
      const [model, tested, busy] = [
        coveredMs(calls),
        coveredMs([...calls, ...tests]),
        coveredMs([...calls, ...jobs]),
      ];
      const row = (name: string, ms: number): string =>
        `  ${name.padEnd(42)}${(ms / 1000).toFixed(1).padStart(7)} s` +
        `${((100 * ms) / total).toFixed(1).padStart(7)}%`;
      return [
        `Time: ${(total / 1000).toFixed(1)} s`,
        row("waiting for a model", model),
        row("running tests", tested - model),
        row("running scripts, type checks and linters", busy - tested),
        row("everything else", total - busy),
      ].join("\n");
    },
  };
}

/** The test command, and the repository's test script where that does more. */
export function testCommands(run: Run): readonly (string | null)[] {
  const { whole, steps = [], builds } = run.baseTests.findings?.test.script ?? {};
  const others = [whole, ...steps, builds?.whole, ...(builds?.steps ?? [])];
  return [commandsOf(run).test, ...others.map((one) => one?.command ?? null)];
}

/** The time during which at least one of the spans lasted. */
function coveredMs(spans: readonly Span[]): number {
  let [sum, end] = [0, -Infinity];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    sum += Math.max(0, to - Math.max(from, end));
    end = Math.max(end, to);
  }
  return sum;
}
