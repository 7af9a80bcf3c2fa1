// What real agents are shown of earlier issues, what they may quote, and what a patch overrules.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import type { Workplace } from "../../../src/engine/agents/agents.ts";
import type { EarlierIssue } from "../../../src/features/memory/model.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import {
  ask,
  coding,
  examining,
  inSandbox,
  patchOf,
  probing,
  right,
  script,
  setup,
  source,
  swap,
  votingOn,
  workplace,
} from "../../engine/agents/workplace.ts";

const callOf = (input: string, result: string) => ({
  input,
  result,
  setup: [],
  script: script("round(-1.5)", "round(-3.5)", "round(null)"),
});
const first: EarlierIssue = {
  number: 1,
  text: "Add round\n\nText is refused.",
  points: [
    { id: "1.1", says: "Negative halves go up.", call: callOf("round(-1.5)", "-1") },
    { id: "1.2", says: "Null counts as zero.", call: callOf("round(null)", "0") },
    { id: "1.3", says: "-3.5 gives -3.", by: "ann", call: callOf("round(-3.5)", "-3") },
  ],
};
const others = (length: number): EarlierIssue[] =>
  Array.from({ length }, (_, i) => ({
    number: i + 100,
    text: `Colour ${i + 100}\n\n${"Paint it. ".repeat(1000)}\nShade ${i + 100} is last.`,
    points: [{ id: `${i + 100}.1`, says: "It is blue.", call: null }],
  }));

function later(place: Workplace, earlier = [first]): Workplace {
  const { started } = place.run;
  const parent = {
    run: started.run,
    issue: 9,
    unit: "u7",
    title: "",
    depth: 1,
    base: "main",
    isBacklog: true,
    requirements: [],
    taken: [],
  } as const;
  return { ...place, earlier, run: { ...place.run, started: { ...started, parent } } };
}

const patch = patchOf(swap(right));
const sandboxed = later((await inSandbox())());

it.each([{ role: "brief", faults: [] } as const, coding, examining(patch), votingOn(patch)])(
  "shows $role the related issue, in a prompt that does not grow",
  async (task) => {
    const seenWith = async (n: number) =>
      (await ask(later(workplace(), [first, ...others(n)]), task, "")).seen[0];
    const seen = await seenWith(99);
    expect(seen).toMatch(/Text is refused[^]*1\.3 \(decided by ann\)[^]*1\.1 \(guessed\)/u);
    expect(seen).toContain("[READ #198 shows the rest]");
    expect(seen?.length).toBe((await seenWith(12))?.length);
  },
);

it("gives a solver the small files that its code imports, and less of long issues", async () => {
  const files = {
    [source]: 'import "./errors.mjs";\nexport function round(x) {\n  return Math.round(x);\n}\n',
    "src/errors.mjs": "export class Refusal extends Error {}\n",
  };
  const place = workplace({ files });
  const [seen = ""] = (await ask(later(place, others(4)), coding, "")).seen;
  expect(seen).toMatch(/builds on \w+>\n--- src\/errors.*\nexport class Refusal/u);
  expect(seen.split("return Math.round(x)")).toHaveLength(2);
  expect(seen.split("Paint it. ").length).toBeLessThan(800);
});

describe.skipIf(!isolates)("in a sandbox", () => {
  it("lets an agent with a shell look up the rest", async () => {
    const requests =
      "READ #100\nFIND shade 101 IN #issues\nLIST #issues\nREAD #5\nREAD src/money.mjs";
    const { told } = await ask(later(sandboxed, others(30)), votingOn(patch), requests, "approve");
    expect(told[0]).toMatch(
      /Shade 100[^]*100\.1[^]*#101: Shade 101[^]*#129 Colour[^]*No earlier[^]*zloty/u,
    );
  });

  it.each([
    ["Text is refused", "code"],
    ["-3.5 gives -3", "code"],
    ["Null counts as zero", "spoiled"],
  ])("makes of an objection that quotes %j: %s", async (quote, kind) => {
    const vote = `setup: ${setup}\nfault: Wrong.\ncall: round("2")\nshould: NaN\nquote: ${quote}`;
    expect((await ask(sandboxed, votingOn(patch), vote)).answer.kind).toBe(kind);
  });

  it("finds the answers that a patch changes, and wants the issue's words for each", async () => {
    const { answer, told } = await ask(
      sandboxed,
      examining(patch),
      probing("round(1)"),
      'ANSWER as it is\noverrules: 1.2 "null is refused"',
      'ANSWER\noverrules: 1.1 "should be -3"\nstill holds: 1.3',
    );
    assert(answer.kind === "code", told.join());
    expect(told[1]).toMatch(/null is refused[^]*:\n1\.3 .* and now `-4`/u);
    const overruled = [
      { id: "1.1", quote: "should be -3", isReversed: true },
      {
        id: "1.3",
        quote: "",
        result: "-4",
        stillHolds: true,
        answer: { by: "ann", says: "-3.5 gives -3." },
      },
    ];
    expect(answer.examination?.overruled).toEqual(overruled);

    const corrected = await ask(
      sandboxed,
      votingOn(answer),
      `ANSWER\n${swap(`x < -3 ? Math.round(x) : ${right}`, right)}`,
    );
    expect(corrected.answer).toMatchObject({ examination: { overruled: overruled.slice(0, 1) } });
  });

  it("does not call a guess reversed while its call gives the same result", async () => {
    const reply = 'ANSWER as it is\noverrules: 1.2 "should be -3"\nstill holds: 1.3';
    const { answer } = await ask(sandboxed, examining(patch), probing("round(1)"), reply);
    assert(answer.kind === "code", answer.kind);
    expect(answer.examination?.overruled?.map(({ id }) => id)).toEqual(["1.3"]);
  });
});

it.skipIf(!isolates)("keeps a surprise whose call the base branch has", async () => {
  const place = { ...sandboxed, earlier: [], backlog: { base: sandboxed.tree, limits: ["Slow."] } };
  const claim = `setup: ${setup}\nsurprise: It goes down.\ncall: round(-1.5)\nquote: should be -3`;
  const { answer, seen } = await ask(place, examining(patch), probing("round(-1.5)"), claim);
  assert(answer.kind === "code", answer.kind);
  expect(seen[0]).toContain("limitation: Slow.");
  expect(answer.examination?.surprises?.map((one) => one.isWithinBacklog)).toEqual([undefined]);
});
