// Works through backlogs of 10 and of 100 scripted issues, and prints what each issue took.
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { terminalLog } from "../../src/cli/terminal.ts";
import { buildBacklog } from "../scale/backlog.ts";

const syntax = await openSyntax();

/** @param times the mean of so many backlogs is taken, each with a seed of its own. */
async function measure(issues: number, times: number) {
  const sum = { cpuMs: 0, simulatedSeconds: 0, promptChars: 0 };
  const all = { longestPrompt: 0, crashes: 0, faults: 0 };
  for (let seed = 1; seed <= times; seed += 1) {
    const before = process.cpuUsage();
    const built = await buildBacklog(issues, seed, syntax, terminalLog("error"));
    const { user, system } = process.cpuUsage(before);
    sum.cpuMs += (user + system) / 1000;
    sum.simulatedSeconds += (built.run.at - built.run.started.at) / 1000;
    sum.promptChars += built.counts.promptChars;
    all.longestPrompt = Math.max(all.longestPrompt, built.counts.longestPrompt);
    all.crashes += built.counts.crashes;
    all.faults += Object.values(built.faults).reduce((a, b) => a + b);
  }
  if (all.faults > 0) process.exitCode = 1;
  // The closed part is not worked on.
  const each = Object.entries(sum).map(
    ([name, total]) => [`${name} per issue`, Math.round(total / times / (issues - 1))] as const,
  );
  return { ...Object.fromEntries(each), ...all };
}

// The first ones would pay for the compiler.
await measure(10, 5);
console.table({ "10 issues": await measure(10, 10), "100 issues": await measure(100, 1) });
