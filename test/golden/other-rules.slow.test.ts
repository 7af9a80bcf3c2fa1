// A rule of the election can change without changing what any stored journal means.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { readings } from "./readings.ts";

const usual = await readings();

it.each([
  [
    "no correction restarts the count",
    "election/when-the-vote-ends.ts",
    '= role !== "vote" ||',
    "= false &&",
  ],
  [
    "a winner needs a further approval",
    "election/when-the-vote-ends.ts",
    "poll.lead - poll.approvals",
    "poll.lead + 1 - poll.approvals",
  ],
  [
    "a further solution is needed",
    "election/tally-and-margins.ts",
    "lacking <= 0",
    "lacking <= -1",
  ],
  [
    "a brief needs a further approval",
    "election/briefs.ts",
    "approvals >= needed",
    "approvals > needed",
  ],
  ["the settings ask for a further vote", "run/begin.ts", "vote.unanimous,", "vote.unanimous + 1,"],
  ["an answer drops the solutions", "election/election.ts", '["code", "tests",', '["tests",'],
])("replays every stored journal as before if %s", async (_, file, text, replacement) => {
  const changes = JSON.stringify([[`src/core/${file}`, text, replacement]]);
  const program = join(import.meta.dirname, "other-rules.ts");
  const { stdout } = await promisify(execFile)(process.execPath, [program, changes]);
  const changed: typeof usual = JSON.parse(stdout);
  expect(changed.recounts).not.toEqual(usual.recounts);
  expect(changed.stored).toEqual(usual.stored);
});
