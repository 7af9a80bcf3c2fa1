// Contracts in briefs: when they are offered, how they are read, and which are kept.
import { expect, it } from "vitest";
import { contractMistakes, readBrief } from "../../../src/core/brief/read.ts";
import { assessContractToday, statesRule } from "../../../src/features/contracts/model/brief.ts";
import type {
  ContractNotRun,
  ContractResult,
} from "../../../src/features/contracts/model/contract.ts";
import { unit } from "../../core/run/facts.ts";
import { contracted, roundContract, roundText } from "./facts.ts";

it.each([
  ["The result should NEVER be negative.", true],
  ["For any list, the order stays.", true],
  ["parse and format should round-trip", true],
  ["Das Ergebnis ist nie negativ.", true],
  ["It fails whenever the list is empty, nevertheless.", false],
  ["Run it with --color-always:\n```\nconst x: never = 1;\n```", false],
])("an issue that says %j may state a rule: %s", (issue, wanted) => {
  expect(statesRule(issue)).toBe(wanted);
});

const brief = (contract: string) => `unit: Round
does: Rounds.
Contract: halves go away from zero.
must: It is symmetric.
call: round(-2.5)
contract:
\`\`\`
${contract}
\`\`\`
stays: It returns a number.
contract: none`;

it("a contract's lines stay apart from the example, and prose from contracts", () => {
  expect(readBrief(brief(roundText), [])).toMatchObject({
    value: {
      units: [{ does: "Rounds.\ncontract: halves go away from zero." }],
      requirements: [{ contract: roundContract, example: { call: "round(-2.5)" } }, { id: "R2" }],
    },
  });
  expect(contractMistakes(brief(roundText))).toEqual([]);
});

it("a contract that cannot be read is named, and leaves the brief usable", () => {
  const text = brief(roundText.replace("integer", "intger"));
  expect(readBrief(text, []).ok).toBe(true);
  expect(contractMistakes(text)).toEqual([expect.stringMatching(/"It is symmetric\." .*Line \d/u)]);
});

const ran = { library: "fast-check", seed: 1, tried: 9 };
const holds: ContractResult = { kind: "holds", ...ran };
const fails: ContractResult = {
  kind: "counter-example",
  ...ran,
  call: "f",
  gave: "1",
  failed: "x",
};
const notRun = (cause: ContractNotRun["cause"]): ContractNotRun => ({
  kind: "not run",
  cause,
  because: "No.",
});

it.each([
  ["must", fails, "", true, 0],
  ["must", holds, "", true, 1],
  ["stays", holds, "", true, 0],
  ["stays", fails, "", false, 1],
  ["must", notRun("missing"), "Add round(x).", true, 0],
  ["must", notRun("missing"), "Add floor(x).", false, 1],
  ["stays", notRun("missing"), "Add round(x).", false, 1],
  ["must", notRun("vacuous"), "", false, 1],
  ["must", notRun("library"), "", false, 0],
] as const)("a %s with %j today, for %j: kept %s, %i doubts", (kind, result, does, kept, n) => {
  const units = [{ ...unit("u1"), does }];
  const tried = assessContractToday(
    { ...contracted, kind },
    result,
    units,
    new Set([roundContract.path]),
  );
  expect(["contract" in tried.requirement, tried.doubts.length]).toEqual([kept, n]);
  expect(tried.requirement.contractNote?.includes("left out")).toBe(!kept);
});
