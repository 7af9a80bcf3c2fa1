// The examiner's overview opens the pull request, and Quorum lists whatever it leaves out.
import { expect, it } from "vitest";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { assert } from "../../../src/core/kernel.ts";
import { splitOverview } from "../../../src/core/prompts/overview.ts";
import { paragraphs } from "../../../src/core/report/markdown.ts";
import { countUnfoldedWords, unfoldedPart } from "../../../src/core/report/medium.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { finished, told } from "../../core/report/story.ts";
import {
  ask,
  coding,
  examining,
  patchOf,
  right,
  swap,
  workplace,
} from "../../engine/agents/workplace.ts";

function bodyWith(overview: string, more: Partial<Winner> = {}): string {
  const run = told(finished);
  const [first] = run.units;
  const won = winnerOf(first);
  assert(first !== undefined && won !== null, "a unit is elected");
  const phase = electedPhase({ ...won, lines: 10, stated: { overview }, ...more });
  return unitPull({ ...run, units: run.units.with(0, { ...first, phase }) }, 0).body;
}

it("keeps the examiner's Markdown whole, although its lines look like fields", async () => {
  const overview = "It reads days.\n\n```yaml\nfault: none\nlimitation: 3\n@@ a.js new\n```";
  const reply = `ANSWER\nsummary: Days.\n<overview>\n${overview}\n</overview>`;
  const { answer, prompts } = await ask(workplace(), examining(patchOf(swap(right))), reply);
  expect(JSON.stringify(prompts[0])).toContain("<overview>");
  expect(answer).toMatchObject({
    summary: "Days.",
    stated: { overview },
    examination: { faults: [] },
  });
  expect(answer).not.toHaveProperty("limitations");
});

it("keeps the empty lines of an example", () => {
  const example = "```python\nimport a\n\n\ndef f():\n    pass\n```";
  expect(bodyWith(`It is new.\n\n${example}\n\nThat is all.`)).toContain(example);
});

it("asks no solver for one", async () => {
  const { prompts } = await ask(workplace(), coding, `ANSWER\n${swap(right)}`);
  expect(JSON.stringify(prompts[0])).not.toContain("<overview>");
});

it("leaves the tags in an edited file alone", () => {
  const rest = "@@ a.xml new\n<overview>\nText\n</overview>";
  expect(splitOverview(rest)).toEqual({ overview: "", rest });
});

const weeks = "Durations in weeks are still refused.";

it("lists only the limitations that it does not tell", () => {
  const overview = "It reads days.\n\n- **Weeks are still refused** in durations.";
  const body = bodyWith(overview, {
    limitations: [weeks, "Durations in months are still refused."],
  });
  expect(body.startsWith(overview)).toBe(true);
  expect(body).toContain("### Limits\n\n- Durations in months are still refused.\n\n");
});

it.each([
  ["Durations in weeks are supported.", "Durations in weeks are not supported."],
  ["Large XML files are refused.", "Large CSV files are refused."],
  ["Values above 100 are refused.", "Values above 10 are refused."],
  ["`min` ignores empty lists.", "`max` ignores empty lists."],
])("does not take %j for %j", (overview, limitation) => {
  expect(unfoldedPart(bodyWith(overview, { limitations: [limitation] }))).toContain(limitation);
});

it.each([
  ["2.66", false],
  ["2.65", true],
])("with %s in its table, lists a surprise: %s", (after, isListed) => {
  const call = { input: "show(2.665)", setup: [], script: "", result: "'2.66'" };
  const surprises = [{ says: "Ties go to even.", quote: "", call, before: "'2.67'" }];
  const examined = {
    isComplete: true,
    isVotedOn: true,
    faults: [],
    remote: [],
    decisions: [],
    probes: [],
    surprises,
  };
  const body = bodyWith(`|Value|Before|After|\n|-|-|-|\n|2.665|2.67|${after}|`, { examined });
  expect(body.includes("Ties go to even.")).toBe(isListed);
});

it("folds its end if it is too long, and then lists the limitations that stood there", () => {
  const overview = `It reads days.\n\n### Approach\n\n${"word ".repeat(200)}\n\n${weeks}`;
  const body = bodyWith(overview, { limitations: [weeks] });
  expect(body).toMatch(/^It reads days\.\n\n<details>.*\n\n### Approach/u);
  expect(unfoldedPart(body)).toContain(`- ${weeks}`);
  expect(countUnfoldedWords(body)).toBeLessThanOrEqual(200);
});

it.each([
  ["# Fixes #2", "### Fixes #&#8203;2"],
  ["| `a \\| b` | @octo |\n|---|--:|", "| <code>a &#x7c; b</code> | @&#8203;octo |\n| --- | --: |"],
  ["**`f` throws** <b>, `2 **3**`", "**`f` throws** &lt;b&gt;, `2 **3**`"],
  ["| `a || b` | 1 | `2` |", "| <code>a &#x7c;&#x7c; b</code> | 1 | `2` |"],
  ["- [x] [a](b)", String.raw`- \[x\] \[a\](b)`],
])("renders %j without mentions, references, links or boxes", (text, shown) => {
  expect(paragraphs(text, 500)).toBe(shown);
});
