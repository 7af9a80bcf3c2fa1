// Says where the sandbox's time went: by kind of job, and by tree.
import type { SandboxJob } from "../../src/core/verify/sandbox-port.ts";

export interface TimedJob {
  readonly kind: string;
  /** The same for trees with the same files, Quorum's own and tests aside. */
  readonly code: string;
  readonly builds: boolean;
  readonly ms: number;
}

export function kindOf(job: SandboxJob): string {
  if (job.workspace?.name) return "agents' commands";
  if (job.command.includes("quorum-contained")) return "builds";
  if (job.setup?.includes("/checkout/. .")) return "filling caches";
  if (job.registries) return "installs";
  if (job.command.includes(".quorum-run.cjs")) return "probes";
  if (job.command.includes("/tmp/formatted")) return "formatters and linters";
  if (job.printsReport) return job.buildsOnDemand ? "parts of the suite" : "suites and scripts";
  return "type checks and others";
}

const row = (name: string, ...cells: readonly (string | number)[]): string =>
  name.padEnd(26) + cells.map((cell) => String(cell).padStart(9)).join("");

const secondsOf = (jobs: readonly TimedJob[]): string =>
  (jobs.reduce((sum, { ms }) => sum + ms, 0) / 1000).toFixed(1);

/** Jobs run side by side, so their seconds can add up to more than the run's. */
export function jobTables(jobs: readonly TimedJob[]): string {
  const trees = Map.groupBy(
    jobs.filter(({ kind }) => kind !== "agents' commands"),
    ({ code }) => code,
  );
  return [
    row("Kind", "Jobs", "Seconds"),
    ...[...Map.groupBy(jobs, ({ kind }) => kind)].map(([kind, own]) =>
      row(kind, own.length, secondsOf(own)),
    ),
    "",
    row("Code, by first use", "Copied", "Built", "Tested", "Probed", "Seconds"),
    ...[...trees].map(([code, own]) => {
      const count = (...kinds: readonly string[]) =>
        own.filter(({ kind }) => kinds.includes(kind)).length;
      const built = own.filter(({ builds }) => builds).length;
      const tested = count("parts of the suite", "suites and scripts");
      return row(code, own.length, built, tested, count("probes"), secondsOf(own));
    }),
  ].join("\n");
}
