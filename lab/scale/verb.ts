// `scale`: builds a simulated program of many units, and reports what that took for each unit.
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { terminalLog } from "../../src/cli/terminal.ts";
import { numberOf, type Verb } from "../../src/cli/verb.ts";
import { statusReply } from "../../src/core/report/status-comment.ts";
import { audit } from "./audit.ts";
import { buildProgram } from "./run.ts";

export const verb: Verb = {
  usage: "npm run quorum -- scale --units 1000 [--chain]",
  options: {
    units: { type: "string", value: "N", help: "units in the tree, 2 to 20000; 100" },
    chain: { type: "boolean", help: "every part depends on the one before it" },
    seed: { type: "string", value: "N", help: "seed of replies, faults and crashes; 1" },
  },
  async run(values) {
    const units = numberOf(values, "units", { min: 2, max: 20_000, whole: true }, 100);
    const seed = numberOf(values, "seed", { min: 1, max: 1e9, whole: true }, 1);
    const setting = { units, seed, chain: values["chain"] === true, crashEvery: 100 };
    const syntax = await openSyntax();
    const before = process.cpuUsage();
    const { run, github, counts, runs } = await buildProgram(setting, syntax, terminalLog("error"));
    const { user, system } = process.cpuUsage(before);
    const perUnit = (thousandths: number) => Number((thousandths / 1000 / units).toFixed(1));
    const faults = audit(github, run.branch.name, units);
    const times = {
      cpuMsPerUnit: perUnit(user + system),
      simulatedSecondsPerUnit: perUnit(run.at - run.started.at),
    };
    console.log(JSON.stringify({ units, runs, ...faults, ...counts, ...times }, null, 2));
    if (run.phase.kind === "done" && Object.values(faults).every((n) => n === 0)) return 0;
    console.error(statusReply(run));
    return 1;
  },
};
