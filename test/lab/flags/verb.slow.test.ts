// `quorum flags`: the record of the red flags over all runs of a journal, as text and as JSON.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { inProcess } from "../../cli/in-process.ts";
import { code, spoiled } from "../../core/run/answers.ts";
import { answered, startedWith } from "../../core/run/facts.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-flags-"));
const file = join(folder, "journal.db");
afterAll(() => rmSync(folder, { recursive: true }));

const poll = { unit: 0, attempt: 1 };
const models = [{ name: "big", weight: 1 }];
const began = startedWith({ models });
const answers = [spoiled("", "stub"), code("a"), code("a")];
const events = [began, ...answers.map((answer, n) => answered(poll, "code", n, answer))];

describe("quorum flags", () => {
  beforeAll(() => {
    const journal = openJournal(file);
    journal.append(began.run, 0, events);
    journal.close();
  });

  it("prints a table, and JSON with each model by itself", async () => {
    const told = await inProcess(["flags", "--journal", file]);
    expect(told).toMatchObject({ code: 0, err: "" });
    expect(told.out).toMatch(/^1 run, 3 samples, 2 valid/);
    expect(told.out).toMatch(/^stub +person +1 +33\.3 % +1 +0$/m);
    const json = await inProcess(["flags", "--journal", file, "--json"]);
    const stub = { flag: "stub", flagged: 1, spoiled: 1, marked: 0 };
    expect(JSON.parse(json.out)).toMatchObject({
      runs: 1,
      samples: 3,
      flags: [stub],
      models: [{ model: "big", flags: [stub] }],
    });
  });
});
