// A conversation that is interrupted comes to the same answer, and buys no reply twice.
import { describe, expect, it } from "vitest";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { winnerOf } from "../../../src/core/run/unit/state.ts";
import { tooLong, type Workplace } from "../../../src/engine/agents/agents.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { elect, opened, planOf, plus, unit } from "../../core/run/facts.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  patchOf,
  probing,
  right,
  setup,
  source,
  swap,
  usage,
  votingOn,
  withStore,
  workplace,
} from "./workplace.ts";

const sandboxed = await inSandbox();

/** @returns the answer, which is the same with a crash before the last reply. */
async function askBothWays(
  place: Workplace,
  task: Parameters<typeof ask>[1],
  first: string,
  last: string,
) {
  const whole = await ask(place, task, first, last);
  const stored = withStore(place);
  await expect(ask(stored, task, first, new Error("killed"))).rejects.toThrow("killed");
  const resumed = await ask(stored, task, last);
  expect([whole.prompts.length, resumed.prompts.length]).toEqual([2, 1]);
  expect(resumed.answer).toEqual(whole.answer);
  return resumed.answer;
}

describe("after a crash", () => {
  it("a reply without calls still has the reasoning that its server wants back", async () => {
    const native = { model: "m", json: "{}", after: "a" };
    const reply = { kind: "answered", text: "Hm.", finish: "stop", native, usage } as const;
    const stored = withStore(workplace());
    await expect(ask(stored, coding, reply, new Error("killed"))).rejects.toThrow("killed");
    const { prompts } = await ask(stored, coding, `ANSWER\n${swap(right)}`);
    expect(prompts[0]?.turns).toMatchObject([{ reply: "Hm.", native }]);
  });

  it("an edit of a workflow is still handed to a person", async () => {
    const path = ".github/workflows/ci.yml";
    const first = `ANSWER\nneeds file: ${path}\n${swap(right)}@@ ${path} new\n${fenced("on: push")}`;
    expect(await askBothWays(workplace(), coding, first, "ANSWER as it is")).toMatchObject({
      withheld: expect.stringContaining("on: push"),
    });
  });

  it("reviewers get the notes that were written before it", async () => {
    const place = workplace();
    const remarks = ["a", "b"].map((key) => ({ key, by: "ann", text: "Why?" }));
    const before = { won: null, phase: null };
    const rounds = [{ pull: 8, state: "working", unit: 0, remarks, before } as const];
    const run = { ...place.run, remarks: { seen: [], gathering: [], rounds } };
    const replies = [
      `ANSWER\nCOMMENT 1: First.\n${swap(right)}`,
      "ANSWER as it is\nCOMMENT 2: Second.",
    ] as const;
    const task = { ...examining(patchOf(swap("Math.round(x) + 0"))), purpose: "review" } as const;
    expect(await askBothWays({ ...place, run }, task, ...replies)).toMatchObject({
      notes: { a: "First.", b: "Second." },
    });
  });

  it.skipIf(!isolates)("an author can let its brief stand", async () => {
    const brief = [
      `ANSWER\nsetup: ${setup}\nunit: Round\ndoes: Change round.\nfiles: ${source}#round`,
      "must: Halves go down.\nquote: should be -3\ncall: ruond(-2.5)\ngives: -3",
    ].join("\n");
    const task = { role: "brief", faults: [] } as const;
    expect(await askBothWays(sandboxed(), task, brief, "ANSWER as it is")).toMatchObject({
      brief: { kind: "change" },
    });
  });

  it.skipIf(!isolates)("an examiner keeps its version, edits, probes and claims", async () => {
    const taken = patchOf(swap("Math.round(x + 0)"));
    const claims = "fault: Halves went up.\ncall: round(-2.5)\ndecision: It has no call.";
    const edit = swap(right, "Math.round(x + 0)");
    const first = `${probing("round(-2.5)")}ANSWER\ntake: B\n${claims}\n${edit}`;
    const task = examining(patchOf(swap("x")), taken);
    expect(await askBothWays(sandboxed(), task, first, "ANSWER as it is")).toMatchObject({
      diff: expect.stringContaining(right),
      examination: {
        taken: taken.key,
        findings: [{ before: "-2", call: { result: "-3" }, status: "corrected" }],
      },
    });
  });

  it.skipIf(!isolates)("a voter can show its correction with a row of its probe", async () => {
    const answer = `ANSWER\nfault: Lost.\ncall: round(2.5)\n${swap("Math.round(+x)", "+x")}`;
    const task = votingOn(patchOf(swap("+x")));
    expect(await askBothWays(sandboxed(), task, probing("round(2.5)"), answer)).toMatchObject({
      examination: { findings: [{ before: "2.5", call: { result: "3" }, status: "corrected" }] },
    });
  });

  it("edits are not continued on files that have changed", async () => {
    const long = "// a line\n".repeat(20_000);
    const place = withStore(workplace({ files: { "z.txt": `${long}one\n` } }));
    const first = swap("1", "one", "z.txt") + swap("(x +");
    await expect(ask(place, coding, first, new Error("killed"))).rejects.toThrow("killed");
    const { tree } = workplace({ files: { "z.txt": `${long}two\n` } });
    const { answer } = await ask({ ...place, tree }, coding, swap(right));
    expect(answer).toMatchObject({ kind: "code", edits: [{ path: source }] });
  });
});

it("keeps an author's edits when a full window makes its first message shorter", async () => {
  const text = Array.from({ length: 900 }, (_, i) => `line ${i} of a text that goes on`).join("\n");
  const unit = { context: ["a.txt 1-900"], lines: 99 };
  const place = withStore(workplace({ files: { "a.txt": text }, unit }));
  const overflow = new OutsideError("too long", { outcome: "none", lasting: true, cause: tooLong });
  const { answer, prompts } = await ask(place, coding, swap("(x +"), overflow, swap(right, "(x +"));
  expect(prompts[2]?.user.length).toBeLessThan(prompts[0]?.user.length ?? 0);
  expect(answer).toMatchObject({ kind: "code", diff: expect.stringContaining(right) });
});

describe.each([
  votingOn(patchOf(swap(right))),
  examining(patchOf(swap(right))),
  { role: "brief", faults: [] } as const,
])("a conversation of the role $role that was saved under another question", (task) => {
  async function turnsAfter(changes: object) {
    const place = withStore(workplace());
    await expect(ask(place, task, "Hm.", new Error("killed"))).rejects.toThrow("killed");
    const saved = JSON.parse((await place.saved?.load()) ?? "") as object;
    await place.saved?.save(JSON.stringify({ ...saved, subject: "other", ...changes }));
    return (await ask(place, task)).prompts[0]?.turns;
  }

  it("goes on after an upgrade", async () => {
    expect(await turnsAfter({ promptVersion: undefined })).toMatchObject([{ reply: "Hm." }]);
  });

  it("starts over within one release", async () => {
    expect(await turnsAfter({})).toEqual([]);
  });
});

it("an earlier release's solver keeps the edits that it made to a reviewed patch", async () => {
  const place = withStore(workplace());
  const elected = winnerOf(plus(opened(planOf(unit("u1"))), elect(0)).units[0]);
  const won = elected && { ...elected, code: patchOf(swap("Math.ceil(x)")).edits, tests: [] };
  const tree = treeAfterEdits(place.tree, won?.code ?? []);
  const edit =
    swap(right, "Math.ceil(x)") + `@@ .github/workflows/ci.yml new\n${fenced("on: push")}`;
  await expect(ask({ ...place, tree }, coding, edit, new Error("killed"))).rejects.toThrow(
    "killed",
  );
  const saved = JSON.parse((await place.saved?.load()) ?? "") as object;
  await place.saved?.save(JSON.stringify({ ...saved, promptVersion: undefined }));

  const remarks = [{ key: "a", by: "ann", text: "Why?" }];
  const rounds = [
    { pull: 8, state: "working", unit: 0, remarks, before: { won, phase: null } } as const,
  ];
  const units = place.run.units.map((one) => ({ ...one, attempt: 2 }));
  const run = { ...place.run, units, remarks: { seen: [], gathering: [], rounds } };
  const { answer, prompts } = await ask({ ...place, run }, coding, "ANSWER as it is");
  expect(prompts[0]?.turns).toHaveLength(1);
  expect(answer).toMatchObject({ kind: "code", diff: expect.stringContaining(right) });
});
