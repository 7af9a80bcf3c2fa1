// A claim finds the row of a probe by the number that its author was shown.
import { expect, it } from "vitest";
import { locateCalls, openProber } from "../../../src/engine/agents/examining/probe-tool.ts";
import type { Side } from "../../../src/engine/agents/examining/run-probes.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const tree = treeOf({ "a.js": "export const f = (a, b) => b;\n" });

it.each([
  ["is long", "a".repeat(150)],
  ["is too long for a row", "a".repeat(400)],
  ["has an invisible character", "\u200b"],
])("finds each row by its number, where the call %s", async (_, text) => {
  const calls = [1, 2].map((n) => `f("${text}", ${n})`);
  const rows = calls.map((one) => `${rowMark}input ${JSON.stringify(one)}\n${rowMark}result "1"\n`);
  const output = `${rows.join("")}${rowMark}end ""\n`;
  const command: Side["sandbox"]["command"] = async () => ({
    kind: "finished",
    code: 0,
    output,
    ms: 1,
  });
  const prober = openProber({
    today: tree,
    paths: [pathAt("a.js")],
    isCallable: true,
    sandboxFor: () => ({ command }),
    onStep: undefined,
  });
  const script = calls.map((call) => `show(() => ${call});`).join("\n");
  const shown = await prober.probe(script, [{ name: "patch", tree }]);
  const claims = shown.text
    .split("\n")
    .filter((line) => line.includes(" f("))
    .map((call) => ({ kind: "fault" as const, says: "", call, should: "", quote: "", others: [] }));
  const locate = locateCalls(prober, { setup: [], claims });
  expect(claims.map(locate)).toMatchObject(calls.map((input) => ({ input, script })));
});
