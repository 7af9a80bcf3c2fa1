// An overview that an earlier release has asked for still opens a pull request without an editor.
import { expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { splitOverview } from "../../../src/core/prompts/overview.ts";
import { paragraphs } from "../../../src/core/report/markdown.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { finished, told } from "../report/story.ts";
import { ask, examining, patchOf, right, swap, workplace } from "../../engine/agents/workplace.ts";

function bodyWith(overview: string): string {
  const run = told(finished);
  const [first] = run.units;
  const won = winnerOf(first);
  assert(first !== undefined && won !== null, "a unit is elected");
  const phase = electedPhase({ ...won, lines: 10, stated: { overview } });
  return unitPull({ ...run, units: run.units.with(0, { ...first, phase }) }, 0).body;
}

it("keeps the examiner's Markdown whole, although its lines look like fields", async () => {
  const overview = "It reads days.\n\n```yaml\nfault: none\nlimitation: 3\n@@ a.js new\n```";
  const reply = `ANSWER\nsummary: Days.\n<overview>\n${overview}\n</overview>`;
  const { answer, prompts } = await ask(workplace(), examining(patchOf(swap(right))), reply);
  expect(JSON.stringify(prompts[0])).not.toContain("<overview>");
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

it("leaves the tags in an edited file alone", () => {
  const rest = "@@ a.xml new\n<overview>\nText\n</overview>";
  expect(splitOverview(rest)).toEqual({ overview: "", rest });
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
