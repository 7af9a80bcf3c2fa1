// Formatters and linters in an agent's try, in the real sandbox.
import { describe, expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { causeIn } from "../../../src/core/verify/usable-test-command.ts";
import { requireRan } from "../../../src/engine/verification/sandbox.ts";
import { applyStyle, probeStyle } from "../../../src/features/formatting/model.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import {
  append,
  ask,
  coding,
  inSandbox,
  patchOf,
  right,
  source,
  swap,
  testCase,
} from "../../engine/agents/workplace.ts";

const workplace = await inSandbox();
const tools = { format: "sed -i 's/( */(/g' {files}", lint: "! grep -Hno ' Number' {files}" };

async function styled(settings = tools, files = {}) {
  const { run, tree, sandbox } = workplace({ files });
  assert(sandbox !== null, "the tests are skipped without a sandbox");
  const execute = async (_: unknown, command: string) =>
    requireRan(await sandbox.command({ tree, command }, 1)).output;
  const { tools: style, ...said } = await probeStyle(tree, settings, execute, causeIn);
  const test = { command: run.started.config.test ?? "", source: "", build: null };
  const findings = { ...said, style, test, red: [], counts: { passed: 1, failed: 0, skipped: 0 } };
  return { tree, sandbox, run: withBaseFindings(run, findings) };
}

const answer = (code: string): string => `ANSWER\n${swap(code)}`;
const loose = (text: string): string => text.replaceAll("(", "(  ");
const diffWith = (text: string) => ({ diff: expect.stringContaining(text), warned: [] });

describe.skipIf(!isolates)(`a try${needsBubblewrap}`, () => {
  it("records formatted code and tests without another model call", async () => {
    const place = await styled();
    expect(await ask(place, coding, answer(loose(right)))).toMatchObject({
      answer: diffWith(right),
      told: [],
    });
    const cases = `ANSWER\n${append(loose(testCase("negative", -2.5, -3)))}`;
    const tests = await ask(place, { role: "tests" }, cases);
    expect(tests.answer).toMatchObject({ red: true, ...diffWith("equal(round(-2.5), -3)") });
  });

  it("sends new complaints back, and takes further edits to the text as written", async () => {
    const first = loose(`Number(${right})`);
    const fixed = await ask(await styled(), coding, answer(first), `ANSWER\n${swap(right, first)}`);
    expect(fixed.told).toEqual([expect.stringContaining(`${source}:2: Number\n  return Number(M`)]);
    expect(fixed.answer).toMatchObject(diffWith(`return ${right};`));
    const kept = await ask(await styled(), coding, answer(first), "ANSWER as it is");
    expect(kept.answer).toMatchObject({ kind: "code", warned: ["lint"] });
  });

  it("names the right line after the linter's fixes have moved it", async () => {
    const lint = `! grep -Hno ' Number' {files}; r=$?; sed -i '/^.. drop$/d' {files}; exit $r`;
    const text = `ANSWER\n${swap(`// drop\n  return Number(${right});`, "  return Math.round(x);")}`;
    const kept = await ask(await styled({ ...tools, lint }), coding, text, "ANSWER as it is");
    const line = `return Number(${right});`;
    expect(kept.told).toEqual([expect.stringContaining(`${source}:2: Number\n  ${line}`)]);
    expect(kept.answer).toMatchObject({ flagged: [{ id: "lint", line: 2, text: line }] });
  });

  it("lints the tests of a solution beside its code", async () => {
    const lint = `! grep -Hno negative {files} || grep -q Math.sign ${source}`;
    const text = answer(right) + append(testCase("negative", -2.5, -3));
    const result = await ask(
      await styled({ ...tools, lint }),
      { ...coding, withTests: true },
      text,
    );
    expect(result).toMatchObject({ answer: { kind: "code", suite: { warned: [] } }, told: [] });
  });

  it("checks the whole project once, although another linter fixes a file", async () => {
    const { tree: base, sandbox } = await styled();
    const { edits } = patchOf(swap(`// drop\n  return ${right};`, "  return Math.round(x);"));
    const tool = { source: "", extensions: null, probe: ":" };
    const style = [
      { ...tool, name: "fixer", lint: `sed -i '/^.. drop$/d' "$@"` },
      { ...tool, name: "types", lint: "echo checked", cache: ".types" },
    ];
    const paths = edits.map(({ path }) => path);
    const draft = { base, tree: treeAfterEdits(base, edits), paths, isAhead: false };
    let checks = 0;
    const result = await applyStyle(style, draft, async (tree, command) => {
      const { output } = requireRan(await sandbox.command({ tree, command }, 1));
      checks += output.match(/checked/gu)?.length ?? 0;
      return output;
    });
    expect([result.edits.length, result.complaints, checks]).toEqual([1, [], 1]);
  });

  it("leaves alone what the base gets wrong", async () => {
    const old = "export function round( x) {\n  x = Number(x);\n  return Math.round(x);\n}\n";
    const result = await ask(await styled(tools, { [source]: old }), coding, answer(right));
    expect(result).toMatchObject({ answer: { lines: 2, warned: [] }, told: [] });
  });

  it("checks the formatted text for red flags", async () => {
    const place = await styled({
      ...tools,
      format: "sed -i 's/abs(x))/abs(x)); debugger/' {files}",
    });
    const result = await ask(place, coding, answer(right));
    expect(result.answer).toMatchObject({ kind: "spoiled", flag: "breakpoint" });
  });

  it("names a tool that cannot run, and uses the others", async () => {
    const { findings } = (await styled({ ...tools, format: "absent -w" })).run.baseTests;
    expect(findings?.warnings).toEqual([
      expect.stringMatching(/^absent -w .*cannot run.*not found/),
    ]);
    expect(findings?.lines).toEqual([`linter: ${tools.lint} (from the settings)`]);
  });
});
