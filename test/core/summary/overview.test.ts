// The editor's Markdown, as a pull request shows it.
import { expect, it } from "vitest";
import { splitOverview } from "../../../src/core/prompts/overview.ts";
import { paragraphs } from "../../../src/core/report/markdown.ts";

it("keeps the empty lines of an example", () => {
  const example = "```python\nimport a\n\n\ndef f():\n    pass\n```";
  expect(paragraphs(`It is new.\n\n${example}\n\nThat is all.`, 500)).toContain(example);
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
