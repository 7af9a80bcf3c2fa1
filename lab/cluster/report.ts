// The results as Markdown tables: of the faults, of the throughput, and the bounds that follow.
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import type { Evidence } from "./evidence.ts";
import { delaysOf, type Delay } from "./judge/delays.ts";
import { peaksOf } from "./judge/limits.ts";
import { setbacks } from "./judge/twice.ts";
import type { Usage } from "./usage.ts";

type Row = readonly (string | number)[];

const shown = (value: number): string =>
  value.toLocaleString("en-US", { maximumFractionDigits: value >= 100 ? 0 : value >= 1 ? 1 : 2 });

const table = (head: Row, rows: readonly Row[]): string =>
  [head, head.map(() => "---"), ...rows]
    .map(
      (row) => `| ${row.map((one) => (typeof one === "number" ? shown(one) : one)).join(" | ")} |`,
    )
    .join("\n");

export function faultsReport(evidence: Evidence): string {
  const { faults, issues, records, acknowledged, jobs, calls, writes } = evidence;
  const late = setbacks(calls).filter(({ reached }) => reached > 0);
  const kinds = [...Map.groupBy(faults, ({ kind }) => kind)];
  const counts = [
    ["Faults", kinds.map(([kind, all]) => `${all.length} × ${kind}`).join(", ")],
    [
      "Runs; records; webhooks",
      [issues, records, acknowledged].map((all) => all.length).join("; "),
    ],
    ["Jobs; model calls; GitHub writes", `${jobs.length}; ${calls.length}; ${writes.length}`],
    [
      "Samples interrupted after their first call; most calls made again",
      `${late.length}; ${Math.max(0, ...late.map((one) => one.calls))}`,
    ],
    ...peaksOf(evidence).map(([what, most, limit]) => [`Most ${what}`, `${most} of ${limit}`]),
  ];
  const nameOf = ({ of, fault, otherCause }: Delay): string =>
    `A ${of} after a ${fault.kind}${otherCause ? `, with ${otherCause} meanwhile` : ""}`;
  const delays = [...Map.groupBy(delaysOf(evidence), nameOf)].map(([name, all]) => {
    const seconds = all.map(({ ms }) => ms / 1000).toSorted((a, b) => a - b);
    return [name, all.length, seconds[all.length >> 1] ?? 0, seconds.at(-1) ?? 0];
  });
  const head = ["Goes on elsewhere", "Cases", "Median, s", "Longest, s"];
  return `${table(["", "Seen"], counts)}\n\n${table(head, delays.toSorted(byName))}`;
}

const byName = (a: Row, b: Row): number => String(a[0]).localeCompare(String(b[0]));

export interface Measured {
  readonly workers: number;
  readonly evidence: Evidence;
  readonly before: Usage;
  readonly after: Usage;
}

/** Totals divided by the runs. */
function perRun({ evidence: { issues, calls, writes, records, jobs }, before, after }: Measured) {
  const each = (total: number): number => total / issues.length;
  const used = (name: keyof Usage): number => each(after[name] - before[name]);
  const samples = records.flatMap(({ body }) => body.match(/"kind":"answered"/gu) ?? []);
  const tokens = calls.reduce((total, one) => total + one.tokens, 0);
  const boxed = jobs.filter(({ queue }) => queue === "sandbox");
  const sandboxMs = boxed.reduce((total, { from, to }) => total + to - from, 0);
  const counted = {
    sandboxJobs: boxed.length,
    sandboxMs,
    samples: samples.length,
    calls: calls.length,
    writes: writes.length,
    tokens,
  };
  return { used, count: (name: keyof typeof counted): number => each(counted[name]) };
}

type PerRun = ReturnType<typeof perRun>;

const hourMs = 3_600_000;

const figures: Readonly<Record<string, (run: PerRun) => number>> = {
  "Runs an hour": ({ used }) => hourMs / used("ms"),
  "Samples an hour": ({ used, count }) => (hourMs / used("ms")) * count("samples"),
  "Model calls a run": ({ count }) => count("calls"),
  "Tokens a run": ({ count }) => count("tokens"),
  "GitHub writes a run": ({ count }) => count("writes"),
  "GitHub reads a run, without 304": ({ used }) => used("reads"),
  "Sandbox jobs a run": ({ count }) => count("sandboxJobs"),
  "Sandbox seconds a run": ({ count }) => count("sandboxMs") / 1000,
  "Database statements a run": ({ used }) => used("statements"),
  "Database traffic a run, kB": ({ used }) => used("trafficBytes") / 1000,
  "Write-ahead log a run, kB": ({ used }) => used("logBytes") / 1000,
  "Database growth a run, kB": ({ used }) => used("storedBytes") / 1000,
  "Processor seconds a run: database": ({ used }) => used("databaseCpuMs") / 1000,
  "Processor seconds a run: web": ({ used }) => used("webCpuMs") / 1000,
  "Processor seconds a run: workers": ({ used }) => used("workerCpuMs") / 1000,
};

export function throughputReport(all: readonly Measured[]): string {
  const head = ["", ...all.map(({ workers }) => `${workers} worker${workers === 1 ? "" : "s"}`)];
  const rows = Object.entries(figures).map(([name, of]) => [name, ...all.map(perRun).map(of)]);
  const bounds = all.slice(-1).map(perRun).flatMap(boundsOf);
  const limits = table(["Bound", "Arithmetic", "Runs an hour", "A day, for each of 1,000"], bounds);
  return `${table(head, rows)}\n\n${limits}`;
}

/** The default concurrency, a small model account, and GitHub's least hourly limit. */
const allowed = { callsAtOnce: 8, callsPerMinute: 300, tokensPerMinute: 200_000, requests: 5000 };
const callSeconds = 5;

function boundsOf({ used, count }: PerRun): readonly Row[] {
  const seconds = (name: keyof Usage): number => used(name) / 1000;
  const bound = (name: string, factors: readonly number[], divisor: number): Row => {
    const runs = factors.reduce((product, one) => product * one) / divisor;
    return [
      name,
      `${factors.map(shown).join(" × ")} / ${shown(divisor)}`,
      runs,
      (runs * 24) / 1000,
    ];
  };
  const [calls, writes] = [count("calls"), count("writes")];
  return [
    bound(
      `Model calls at once, ${callSeconds} s each`,
      [allowed.callsAtOnce, 3600 / callSeconds],
      calls,
    ),
    bound("Model requests a minute", [allowed.callsPerMinute, 60], calls),
    bound("Model tokens a minute", [allowed.tokensPerMinute, 60], count("tokens")),
    bound("GitHub writes of one installation", [defaultPacing.writesPerHourMax], writes),
    bound("GitHub requests of one installation", [allowed.requests], used("reads") + writes),
    bound("One core of the database", [3600], seconds("databaseCpuMs")),
    bound("One worker process", [3600], seconds("workerCpuMs")),
    bound("One sandbox slot", [3600], count("sandboxMs") / 1000),
  ];
}
