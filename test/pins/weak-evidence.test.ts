// What people and agents are told where tests have no names, do not exist, or take too long.
import { expect, it } from "vitest";
import { assert } from "../../src/core/kernel.ts";
import { checksSection } from "../../src/core/prompts/weak-evidence.ts";
import { verdictOf } from "../../src/core/pull-request/record.ts";
import { evidenceLines, partLines, untestedSentences } from "../../src/core/report/evidence.ts";
import { fullEvidence } from "../../src/core/report/full-evidence.ts";
import { onGitHub } from "../../src/core/report/medium.ts";
import { withBaseFindings } from "../../src/core/run/base-tests.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { TestCommand } from "../../src/core/verify/test-command-order.ts";
import { pathAt } from "../core/patch/trees.ts";
import { eventsOf } from "../golden/golden.ts";
import { titled } from "./titled.ts";

const recorded = eventsOf("without-tests").reduce<Run | null>(evolve, null);

/** @param hasTests whether the winner brings tests that fail on the old code. */
function textsFor(more: Partial<TestCommand>, hasTests = false) {
  const [state] = recorded?.units ?? [];
  assert(
    !!recorded?.baseTests.findings && state?.phase.kind === "elected" && !!state.phase.won,
    "it waits",
  );
  const { isBuildOnly: _, byExitCode: __, ...command } = recorded.baseTests.findings.test;
  const test = { ...command, time: { baseMs: 1000, limitMs: 600_000 }, ...more };
  const code = state.phase.won.code.map((edit) => ({ ...edit, path: pathAt("a.js") }));
  const won = { ...state.phase.won, code, ...(hasTests && { tests: code, read: false }) };
  const proof = { tests: 2, own: [], runs: 1 };
  const units = [{ ...state, phase: { ...state.phase, won, proof } }];
  const run = withBaseFindings({ ...recorded, units }, { ...recorded.baseTests.findings, test });
  const conditions = verdictOf(run, 0).conditions.filter(({ kind }) =>
    ["verified", "approval"].includes(kind),
  );
  return [
    ...evidenceLines(run),
    ...(fullEvidence(run).match(/^- Sandbox.*/gmu) ?? []),
    ...untestedSentences(run, 0, onGitHub).filter((one) => one.startsWith("Not run")),
    ...conditions.map(({ kind, detail }) => `gate, ${kind}: ${detail}`),
    `agents: ${checksSection(test, 300_000)[1]}`,
  ];
}

it("keeps the texts about weak evidence", async () => {
  const part = { charsMax: 1000, isInWorkflows: false };
  const suite = { example: pathAt("a.test.js"), folder: "", isInWorkflows: false };
  const texts = titled({
    "an exit code, with new tests": textsFor({ byExitCode: true }, true),
    "an exit code, without new tests": textsFor({ byExitCode: true }),
    "no tests": textsFor({ isBuildOnly: true }),
    "red on the base": textsFor({ isBuildOnly: true, redBase: "CAUSE" }),
    "a long suite": textsFor({ part }, true),
    "a long suite that CI runs": textsFor({ part: { ...part, isInWorkflows: true } }, true),
    "another language": textsFor({ otherSuites: [suite] }, true),
    "another language that CI runs": textsFor(
      { otherSuites: [{ ...suite, isInWorkflows: true }] },
      true,
    ),
    "the files that ran": partLines({ part: { ran: 1, all: 13, files: [pathAt("a.test.js")] } }),
  });
  await expect(texts).toMatchFileSnapshot("weak-evidence.txt");
});
