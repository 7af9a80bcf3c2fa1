// `open-runs`: the memory and the start-up time of the App with many open runs.
import { join } from "node:path";
import { numberOf, type Verb } from "../../src/cli/verb.ts";
import { inScope } from "../cluster/scope.ts";
import { measure } from "./measure.ts";
import { playTemplate } from "./template.ts";

const bar = { peakMb: 500, seconds: 10 };

export const verb: Verb = {
  usage: "npm run quorum -- open-runs [--runs 2000] [--postgres]",
  options: {
    runs: { type: "string", value: "N", help: "open runs, one a repository, 10 to 20000; 2000" },
    kb: { type: "string", value: "N", help: "kilobytes of source in each repository; 300" },
    postgres: { type: "boolean", help: "keep the data on a private PostgreSQL server" },
    upgrade: { type: "boolean", help: "start without snapshots, as after an upgrade" },
  },
  async run(values) {
    const runs = numberOf(values, "runs", { min: 10, max: 20_000, whole: true }, 2000);
    const treeBytes = 1000 * numberOf(values, "kb", { min: 0, max: 50_000 }, 300);
    const { stages, events } = await inScope(async (scope) => {
      const template = await playTemplate(join(scope.folder, "template"), treeBytes, scope.stop);
      const [isOnPostgres, withSnapshots] = [values["postgres"] === true, !values["upgrade"]];
      return await measure({ runs, template, isOnPostgres, withSnapshots }, scope);
    });
    console.log(`${runs} open runs with ${events} events\n`);
    console.log("| Until | Seconds | Processor seconds | Peak memory, MB |\n|---|---|---|---|");
    for (const one of Object.values(stages)) console.log(`| ${Object.values(one).join(" | ")} |`);
    if (stages.read.peakMb <= bar.peakMb && stages.answered.seconds <= bar.seconds) return 0;
    console.error(`\nThe bar is ${bar.peakMb} MB, and ${bar.seconds} s until the answer.`);
    return 1;
  },
};
