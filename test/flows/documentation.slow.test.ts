// From a label to a pull request whose unit brings its documentation, with real agents and sandbox.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { documentationLines } from "../../src/core/conventions/report.ts";
import { isolates, needsBubblewrap, opened } from "../adapters/sandbox/opened.ts";
import {
  agents,
  append,
  fenced,
  imports,
  source,
  suite,
  testCase,
} from "../engine/agents/workplace.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { isUnitBlocked, phase } from "./held.ts";
import { stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const brief = `kind: change
unit: Add half
does: Export half(x).
lines: 3
files: ${source}
tests: ${suite}
must: half(x) gives half of x.
quote: half a number`;

const code = `@@ ${source} append\n${fenced("/** Halves. */\nexport const half = (x) => x / 2;")}`;
const tests = append(
  `test("halves", async () => {\n  assert.equal((await import("../${source}")).half(4), 2);\n});`,
);

/** Every author first forgets the documentation, and then words it differently. */
function reply({ about: { task }, turns = [] }: Prompt): string {
  if (task.role === "brief") return brief;
  if (task.role === "approval") return "demand: half => A:R1\napprove: A";
  if (task.role === "examine") return "take: A";
  if (task.role === "vote") return "approve";
  if (task.role !== "code") return tests;
  if (turns.length === 0) return code;
  return (
    `@@ changelog.d/1.feature.md new\n${fenced(`Added half, says ${task.n}.`)}` +
    "@@ README.md append\n````\n```js\nhalf(3); // => 1.5\n```\n````\n"
  );
}

it.skipIf(!isolates)(
  `brings a changelog fragment, a doc comment and a README example that ran${needsBubblewrap}`,
  async () => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const s = await stage({
      sandbox,
      agents,
      speed: 10,
      model: {
        sample: async (one) => completeSample(one, `ANSWER\n${reply(one)}`),
        costMax: () => 0,
      },
      files: {
        [source]:
          "/** A. */\nexport const round = (x) => x;\n/** B. */\nexport const id = (x) => x;\n",
        [suite]: imports + testCase("keeps whole numbers", 2, 2),
        "README.md": "Use `round(x)` and `id(x)`.\n",
        "towncrier.toml": '[tool.towncrier]\ndirectory = "changelog.d"\nfilename = "NEWS.md"\n',
        "pull_request_template.md": "- [ ] Tests added\n- [ ] Changelog updated\n- [ ] Benchmarked",
        ".github/quorum.yml":
          "vote: {testAuthors: 1, scripts: 0, replan: false}\n" +
          "test: node --test test/*.mjs\nlimits: {testRuns: 1}\n",
      },
    });
    const issue = await s.labelled("quorum:auto", "I want to half a number.");
    await until("the pull request", async () => {
      expect(phase(s, issue) === "blocked" || isUnitBlocked(s.run(issue))).toBe(false);
      return (await s.pulls()).length > 0;
    });
    const [pull] = await s.pulls();
    expect(await s.files(pull?.head.sha ?? "")).toContain(`changelog.d/${issue}.feature.md`);
    const run = s.run(issue);
    expect(winnerOf(run.units[0])).toMatchObject({
      samples: 2,
      read: false,
      examined: { isComplete: true },
      docs: { brought: ["changelog", "comments", "readme"], ran: 1, unrun: 0 },
    });
    expect(run.requirements.filter(({ read }) => read)).toEqual([]);
    for (const text of [
      "- [x] Tests added\n- [x] Changelog updated\n- [ ] Benchmarked",
      phrases.solutionsExamined,
      ...documentationLines(run, 0),
    ])
      await expect.poll(async () => `${pull?.body}\n${await s.evidence(0)}`).toContain(text);
    expect(pull?.body?.toLowerCase()).not.toContain(phrases.onlyRead);
  },
  120_000,
);
