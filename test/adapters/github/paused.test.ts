// The journal of a process that was started with QUORUM_PAUSED.
import { expect, it, onTestFinished } from "vitest";
import { pausedJournal } from "../../../src/adapters/github/paused-installations.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { facts, runNamed } from "../../contract/journal.ts";

it("reads each open run once to learn whether it is paused", () => {
  const stored = openJournal(":memory:");
  onTestFinished(() => stored.close());
  const reads: string[] = [];
  const journal = pausedJournal(
    { ...stored, read: (id) => (reads.push(id), stored.read(id)) },
    [7],
  );
  const [a, b] = [runNamed(1), runNamed(2)];
  stored.append(a, 0, facts(0, 1));
  expect(journal.live()).toEqual([a]);
  stored.append(b, 0, facts(0, 1));
  expect(journal.live()).toEqual([a, b]);
  stored.end(a);
  expect(journal.live()).toEqual([b]);
  expect(reads).toEqual([a, b]);
});
