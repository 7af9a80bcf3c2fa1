// Towers of Hanoi: right, durable, and known to nobody but the simulation.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { segmentId, type Store } from "../../../lab/hanoi/journal.ts";
import {
  goalOf,
  readAnswer,
  readWinner,
  rightAnswer,
  startOf,
  stepsOf,
  wrongAnswer,
} from "../../../lab/hanoi/puzzle.ts";
import { failureOdds, runHanoi } from "../../../lab/hanoi/run.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-hanoi-"));
afterAll(() => rmSync(folder, { recursive: true }));

const next = (text: string) => readWinner(readAnswer(text) ?? "");

describe("the strategy", () => {
  it.each([1, 2, 3, 4, 5, 8])("solves %d disks in the fewest moves", (disks) => {
    let situation = { previous: 0, state: startOf(disks) };
    for (let step = 0; step < stepsOf(disks); step += 1) {
      expect(situation.state).not.toBe(goalOf(disks));
      situation = next(rightAnswer(situation));
    }
    expect(situation.state).toBe(goalOf(disks));
  });

  it("has wrong answers that look right", () => {
    let situation = { previous: 0, state: startOf(4) };
    for (let step = 0; step < stepsOf(4); step += 1) {
      expect(next(wrongAnswer(situation))).not.toEqual(next(rightAnswer(situation)));
      situation = next(rightAnswer(situation));
    }
  });

  it.each(["", "{}", '{"move":[1,0,1]}', '{"move":1,"next_state":"1"}', "[1]", "null"])(
    "spoils the answer %j",
    (text) => {
      expect(readAnswer(text)).toBeNull();
    },
  );
});

describe("a run of ten disks", () => {
  it("elects every move right though one answer in twenty is wrong", async () => {
    const journal = openJournal(":memory:");
    const options = { disks: 10, p: 0.95, k: 4, seed: 1 };
    const report = await runHanoi(options, journal, null);
    journal.close();
    expect(report).toMatchObject({ steps: 1023, errors: 0, resumedSteps: 0 });
    expect(report.votes).toBeGreaterThan(1023 * 4);
    expect(failureOdds(options)).toBeLessThan(0.02);
  });

  it("without a margin goes wrong and says so", async () => {
    const journal = openJournal(":memory:");
    const options = { disks: 10, p: 0.95, k: 1, seed: 1 };
    const report = await runHanoi(options, journal, null);
    journal.close();
    expect(report.errors).toBeGreaterThan(0);
    expect(failureOdds(options)).toBeGreaterThan(0.99);
  });
});

describe("a journal of the first release", () => {
  const options = { disks: 7, p: 0.8, k: 5, seed: 1 };
  const started = {
    kind: "started",
    at: 0,
    repository: null,
    issue: { number: 7, title: "", body: '{"previous":0,"state":"0000000"}' },
    config: { version: 1, vote: { unanimous: 5, lead: 5 } },
    seed: "1.0",
  };
  const votes = [
    { n: 0, class: "1t7ypz8", text: "1,0,2>2000000" },
    { n: 1, class: "1t7ypz8" },
    { n: 2, class: "1jtem7t", text: "1,0,1>1000000" },
    { n: 3, class: "1jtem7t" },
    { n: 4, class: "1t7ypz8" },
  ];
  const poll = { kind: "step", unit: 0, attempt: 1, step: 0 };

  it("goes on in the middle of an election, to the 1083 votes that the release took", async () => {
    const journal: Store & { close(): void } = openJournal(":memory:");
    const sampled = { kind: "sampled", at: 1, poll, votes, microUsd: 0, tokens: 0 };
    journal.append(segmentId(7, 0), 0, [started, sampled, { kind: "resumed", at: 2 }]);
    const rest = await runHanoi(options, journal, null);
    expect(rest).toMatchObject({ steps: 127, errors: 0, votes: 1083 - votes.length });
    const again = await runHanoi(options, journal, null);
    expect(again).toMatchObject({ steps: 0, errors: 0, votes: 0, resumedSteps: 127 });
    journal.close();
  });
});

/** All that the journal holds. */
function recorded(file: string) {
  const journal = openJournal(file);
  const records = journal.all().flatMap((id) => [...journal.read(id)].flat());
  journal.close();
  return records;
}

function play(file: string, disks: number, dieAt: number) {
  const script = join(import.meta.dirname, "hanoi-process.ts");
  const args = [script, file, String(disks), String(dieAt)];
  const child = spawnSync(process.execPath, args, { encoding: "utf8" });
  return { signal: child.signal, report: child.stdout === "" ? null : JSON.parse(child.stdout) };
}

describe("a process that is killed", () => {
  it("in the middle goes on to the same winners with the same votes", () => {
    const whole = play(join(folder, "whole.db"), 13, 0);
    expect(whole.report).toMatchObject({ steps: 8191, resumedSteps: 0 });
    const file = join(folder, "killed.db");
    for (const part of [0.495, 0.3]) {
      const dieAt = Math.floor(whole.report.appends * part);
      expect(play(file, 13, dieAt)).toEqual({ signal: "SIGKILL", report: null });
    }
    const rest = play(file, 13, 0);
    expect(rest.report.appends).toBeLessThan(whole.report.appends);
    expect(recorded(file)).toEqual(recorded(join(folder, "whole.db")));
  });
});

describe("Quorum", () => {
  it("knows nothing of Hanoi in core, engine and journal", () => {
    const src = resolve(import.meta.dirname, "../../../src");
    const files = ["core", "features", "languages", "engine", "adapters/sqlite"].flatMap((room) =>
      readdirSync(join(src, room), { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(".ts"))
        .map((name) => join(src, room, name)),
    );
    expect(files.length).toBeGreaterThan(50);
    expect(files.filter((file) => /hanoi|disks|pegs/i.test(readFileSync(file, "utf8")))).toEqual(
      [],
    );
  });
});
