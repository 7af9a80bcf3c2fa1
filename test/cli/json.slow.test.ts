// Scripts read what the verbs print with --json, so no field goes without an upgrade step.
// The fields of `webhooks` are held in that verb's own test.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { spoiled } from "../core/run/answers.ts";
import { answered, startedWith } from "../core/run/facts.ts";
import { storedEventsOf } from "../golden/golden.ts";
import { inProcess } from "./in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-json-"));
afterAll(() => rmSync(folder, { recursive: true }));

function journalWith(name: string, events: readonly Event[]): string {
  const file = join(folder, `${name}.db`);
  const journal = openJournal(file);
  journal.append(runAfter(events).started.run, 0, events);
  journal.close();
  return file;
}

const printed = async (...args: string[]) => JSON.parse((await inProcess([...args, "--json"])).out);

/** `a.0.b` for each of the names, which are separated by spaces. */
const under = (path: string, names: string): string[] =>
  names.split(" ").map((name) => (path === "" ? name : `${path}.${name}`));

const row = (path: string): string[] => [
  ...under(path, "method"),
  ...under(path, "solved wrong asked").flatMap((one) => under(one, "count of share low high")),
  ...under(path, "samples calls").flatMap((one) => under(one, "mean low high")),
];
const flag = "flag severity samples flagged share spoiled marked";
const odds =
  "margins.unanimous margins.lead pFull pFail expectedCost " +
  "expectedVotes.perStep expectedVotes.total";
const simulated = "crashes faults violations wrongMerged units children samples calls paths";
const flagged = [startedWith(), answered({ unit: 0, attempt: 1 }, "code", 0, spoiled("", "stub"))];

it.each<[string, string[], string[]]>([
  [
    "flags",
    ["--journal", journalWith("flagged", flagged)],
    [
      ...under("", "runs samples valid right wrong models.0.model"),
      ...under("flags.0", flag),
      ...under("models.0.flags.0", flag),
    ],
  ],
  [
    "eval",
    ["--seeds=1", "--p=.9"],
    [
      ...under("", "tasks forms from seeds world at.0.p"),
      ...row("at.0.quorum"),
      ...row("at.0.others.0"),
    ],
  ],
  [
    "odds",
    ["--p=.99", "--steps=100", "--hard-share=.01"],
    [
      ...under("", "kind kMin kExact"),
      ...under("input", "p steps target pricePerVote validShare hard.share hard.p"),
      ...["", "paper", "hard.unaware", "hard.needed"].flatMap((path) => under(path, odds)),
    ],
  ],
  ["odds", ["--p=.4", "--steps=100"], under("", "input kind kMin because")],
  [
    "hanoi",
    ["--disks=3"],
    [
      ...under("", "disks p k seed steps errors votes seconds stepsPerSecond votesPerSecond"),
      ...under("", "bytesPerVote rssMb limitStepsPerSecond ratio resumedSteps"),
    ],
  ],
  [
    "hanoi",
    ["--disks=3", "--seeds=2"],
    [
      ...under("", "disks p k seed seeds failures failureShare expectedFailures expectedShare"),
      ...under("", "successAtLeast votes"),
    ],
  ],
  ["simulate", ["--seed=1"], under("", `${simulated} seed wrongPlan virtualMinutes`)],
  ["simulate", ["--seeds=1"], under("", `${simulated} seeds wrongPlans seconds runsPerSecond`)],
  [
    "doctor",
    [],
    [...under("findings.0", "name state lines"), ...under("verdicts.0", "purpose ready words")],
  ],
])("%s prints every released field (%#)", { timeout: 120_000 }, async (verb, args, fields) => {
  const json = await printed(verb, ...args);
  const valueAt = (path: string): unknown => path.split(".").reduce((at, key) => at?.[key], json);
  expect(fields.filter((path) => valueAt(path) === undefined)).toEqual([]);
});

it("flags counts the votes for what was elected, and says null where it cannot", async () => {
  const votes = (name: string) =>
    printed("flags", "--journal", journalWith(name.replace("/", "-"), storedEventsOf(name)));
  // Two units, each elected by two solutions that agree.
  expect(await votes("plain")).toMatchObject({ right: 4, wrong: 0 });
  // One solution lost, in an election whose unit was later elected again.
  expect(await votes("much-trouble")).toMatchObject({ right: 12, wrong: 1 });
  expect(await votes("format1/done")).toMatchObject({ right: null, wrong: null });
}, 60_000);

it("eval counts samples apart from the model calls that they take", async () => {
  const { tasks, seeds, forms, at } = await printed("eval", "--seeds=2", "--p=.9");
  const [{ quorum: ours, others }] = at;
  expect({ forms, of: ours.solved.of }).toEqual({ forms: "several", of: tasks * seeds });
  expect(others[0]).toMatchObject({ method: "one agent", samples: { mean: 1, low: 1, high: 1 } });
  expect(ours.samples.mean).toBeGreaterThan(4);
  expect(ours.samples.mean).toBeLessThan(ours.calls.mean);
}, 60_000);
