// Works through 100 scripted issues of 600 lines, and prints its milestones and what issues took.
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { terminalLog } from "../../src/cli/terminal.ts";
import { buildBacklog } from "../scale/backlog.ts";

const [syntax, log] = [await openSyntax(), terminalLog("error")];
const shape = { lines: 600, crashEvery: 45, seed: 1 };

// The first issues would pay for the compiler.
await buildBacklog({ ...shape, issues: 15 }, syntax, log);
// The last part is closed, and not worked on.
const built = await buildBacklog({ ...shape, issues: 100 }, syntax, log);
const { cpuMsAtMerges: times, reviewed, counts, faults } = built;

/** The work on several issues overlaps, so the time is the mean of the 16 up to this merge. */
const cpuMsUpTo = (merge: number): number =>
  Math.round(((times[merge - 1] ?? NaN) - (times[merge - 17] ?? NaN)) / 16);

console.table(reviewed);
console.table({
  "processor ms around the tenth issue": cpuMsUpTo(18),
  // No further issue begins beside the last four.
  "of the last ones": cpuMsUpTo(times.length - 4),
  "of all": Math.round(((times.at(-1) ?? NaN) - (times[0] ?? NaN)) / (times.length - 1)),
  crashes: counts.crashes,
  "longest prompt": counts.longestPrompt,
  ...faults,
});
if (Object.values(faults).some((count) => count !== 0)) process.exitCode = 1;
