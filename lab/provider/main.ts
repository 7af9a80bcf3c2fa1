// Prints the tables of README.md: `node lab/provider/main.ts [time] [money] [faults] [tiers]`.
import { apis, type Api } from "../../src/adapters/models/providers.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { examinedPatches } from "../../src/core/election/election.ts";
import { leftOutFlag } from "../../src/core/election/solutions.ts";
import { dollars } from "../../src/core/report/numbers.ts";
import type { Run } from "../../src/core/run/state.ts";
import { runWithProvider, type Scenario } from "./run.ts";
import { workloads } from "./script.ts";

const syntax = await openSyntax();
const play = (scenario: Scenario) => runWithProvider(scenario, syntax);
const printRow = (...cells: readonly (string | number)[]) =>
  console.log(`| ${cells.join(" | ")} |`);

function printHead(...cells: readonly string[]): void {
  console.log(`\n| ${cells.join(" | ")} |\n${"|---".repeat(cells.length)}|`);
}

/** Each API's default model, in its provider's lowest paid tier, with a budget that is enough. */
const usualOf = (api: Api): Scenario =>
  api === "anthropic"
    ? { api, workload: workloads.long, tokensPerMinute: 2e6, atLimit: "announces", budgetUsd: 12 }
    : { api, workload: workloads.medium, tokensPerMinute: 1e6, atLimit: "announces", budgetUsd: 5 };

async function printTimes(): Promise<void> {
  printHead(
    "API",
    "Tokens a minute",
    "Headers",
    "Allowed, min",
    "Taken, min",
    "Ratio",
    "429s",
    "Bill",
  );
  const env = { QUORUM_MODEL_TOKENS_PER_MINUTE: "1000000000" };
  for (const usual of apis.map(usualOf)) {
    const low = usual.api === "anthropic" ? 20_000 : 200_000;
    for (const tokensPerMinute of [usual.tokensPerMinute, low]) {
      const best = await play({
        ...usual,
        tokensPerMinute,
        atLimit: "queues",
        budgetUsd: 1000,
        env,
      });
      for (const atLimit of ["announces", "refuses"] as const) {
        if (atLimit === "refuses" && tokensPerMinute !== low) continue;
        const { run, minutes, bill } = await play({ ...usual, tokensPerMinute, atLimit });
        const isSameWork = run.phase.kind === "done" && bill.calls === best.bill.calls;
        const ratio = isSameWork ? (minutes / best.minutes).toFixed(2) : resultOf(run);
        const limit = [
          tokensPerMinute.toLocaleString("en-US"),
          atLimit === "announces" ? "yes" : "no",
        ];
        const times = [best.minutes.toFixed(1), minutes.toFixed(1), ratio];
        printRow(usual.api, ...limit, ...times, bill.refusals, dollars(bill.microUsd));
      }
    }
  }
}

function resultOf({ phase, units, spend, delivery }: Run): string {
  const own = units[0]?.phase;
  const isExamined = own?.kind === "voting" && examinedPatches(own.election).length > 0;
  const draft = isExamined ? "examined draft" : "draft";
  return [
    phase.kind === "done" ? "done" : delivery ? draft : "no result",
    ...(spend.spoiled[leftOutFlag] ? ["one solution"] : []),
    ...(spend.wasSolverHurried ? ["solver hurried"] : []),
    ...(spend.wasExaminerHurried ? ["examiner hurried"] : []),
  ].join(", ");
}

/** With workloads that cost about $5 or more. */
async function printBudgets(cases: Readonly<Record<string, Partial<Scenario>>>): Promise<void> {
  printHead("API", "Case", "Billed", "Charged", "Minutes", "Result");
  for (const api of apis) {
    const workload = api === "anthropic" ? workloads.long : workloads.high;
    for (const [name, own] of Object.entries(cases)) {
      const scenario = { ...usualOf(api), workload, budgetUsd: 5, ...own };
      const { run, bill, minutes } = await play(scenario);
      const share = (microUsd: number) => `${Math.floor(microUsd / scenario.budgetUsd / 1e4)}%`;
      printRow(
        api,
        name,
        share(bill.microUsd),
        share(run.spend.spent),
        minutes.toFixed(1),
        resultOf(run),
      );
    }
  }
}

/** Each row is held against the first. */
async function printTiers(): Promise<void> {
  printHead(
    "Case",
    "Bill",
    "Share",
    "Charged",
    "Uncached",
    "Flex calls",
    "Minutes",
    "Ratio",
    "Result",
  );
  const usual = { ...usualOf("responses"), workload: { ...workloads.medium, isFeature: true } };
  const env = { QUORUM_MODEL_TIER: "flex" };
  const cases: Readonly<Record<string, Partial<Scenario>>> = {
    standard: {},
    "standard, in a project with Fast mode": { defaultTier: "fast" },
    Flex: { env },
    "The model lacks Flex": { env, lacksFlex: true },
    "Flex is busy once": { env, flexBusyAt: 20 },
    "Flex refuses 5%": { env, flexRefusalShare: 0.05 },
    "Flex refuses 25%": { env, flexRefusalShare: 0.25 },
    "Flex refuses all": { env, flexRefusalShare: 1 },
    "Flex refuses all, $2": { env, flexRefusalShare: 1, budgetUsd: 2 },
    "Flex stalls": { env, flexStalls: true },
  };
  const percent = (part: number, whole: number) => `${((100 * part) / whole).toFixed(1)}%`;
  let first: { readonly microUsd: number; readonly minutes: number } | undefined;
  for (const [name, own] of Object.entries(cases)) {
    const { run, bill, minutes } = await play({ ...usual, ...own });
    first ??= { microUsd: bill.microUsd, minutes };
    printRow(
      name,
      dollars(bill.microUsd),
      percent(bill.microUsd, first.microUsd),
      dollars(run.spend.spent),
      percent(bill.uncachedTokens, bill.inputTokens),
      `${bill.flexCalls} of ${bill.calls}`,
      minutes.toFixed(1),
      (minutes / first.minutes).toFixed(2),
      resultOf(run),
    );
  }
}

const isWanted = (table: string) => process.argv.length === 2 || process.argv.includes(table);

if (isWanted("time")) await printTimes();
if (isWanted("money")) {
  const cases = [2, 3, 4, 5, 8].map((budgetUsd) => [`$${budgetUsd}`, { budgetUsd }] as const);
  await printBudgets(Object.fromEntries(cases));
}
if (isWanted("faults")) {
  await printBudgets({
    "5% of calls miss the cache": { missShare: 0.05 },
    "all miss it": { missShare: 1 },
    "2% of streams break": { breakShare: 0.02 },
  });
}
if (isWanted("tiers")) await printTiers();
