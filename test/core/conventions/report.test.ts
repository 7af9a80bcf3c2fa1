// A repository's pull request template, filled in.
import { expect, it } from "vitest";
import { renderWorkflow } from "../../../src/cli/init/workflow.ts";
import { assert } from "../../../src/core/kernel.ts";
import { withFinal } from "../../../src/core/pull-request/state.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import { conventionsIn } from "../../../src/core/conventions/model/find.ts";
import {
  isClaimShown,
  templateAbove,
  withTicksOf,
  type ShownFacts,
} from "../../../src/core/conventions/report.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { treeOf } from "../patch/trees.ts";
import * as story from "../report/story.ts";
import * as facts from "../run/facts.ts";

function runWith(files: Readonly<Record<string, string>>, events = story.passed) {
  const conventions = conventionsIn(treeOf(files), []).found;
  return story.told([{ ...story.started, conventions }, ...events.slice(1)]);
}

const top = (body: string) => body.split("\n\n---\n\n")[0];
const filled = (text: string) =>
  top(unitPull(runWith({ "pull_request_template.md": text }), 0).body);

it("keeps the headings, and answers those that it knows", () => {
  const template = [
    "## What does this do?\r\n<!-- Be brief -->\r\nPlease describe it.",
    "**Why**",
    "Issue\n-----\nList them:\n- Closes #\n- Related to #",
    "## Kind of change\n- [x] Bug fix\n- [ ] ✨ New feature (adds something)",
    "## Screenshots\n```\n# Testing\n- [x] kept",
  ];
  expect(filled(template.join("\n"))?.split("\n\n")).toEqual([
    "## What does this do?",
    "Export `keyOf(cell)`.",
    "**Why**",
    "Join two tables (#7)",
    "Issue\n-----",
    "Fixes #7",
    "## Kind of change",
    "- [ ] Bug fix\n- [x] ✨ New feature (adds something)",
    "## Screenshots",
    "```\n# Testing\n- [x] kept\n```",
  ]);
});

it.each([
  ["Please include an outline of your change,\nwith its reason.", ""],
  ["_Was ändert sich?_", ""],
  ["...\n\n…", ""],
  ["> Tell us more:\n-\n-", ""],
  ["What changes?\n- [ ] It is small", "- [ ] It is small"],
  ["What changes?\n\nWe release on Mondays.", "We release on Mondays."],
])("puts the summary in the place of the request %j", (section, rest) => {
  expect(filled(`## Description\n\n${section}`)).toBe(
    `## Description\n\nExport \`keyOf(cell)\`.\n\n${rest}`.trim(),
  );
});

it.each([
  "## Description\n\nIt touches:\n- [ ] the parser",
  "## Description\n\nBy opening this, I agree to the terms.",
  "## Description\n\nOur [guide](docs/guide.md) applies.",
  "## Description\n\nNote: we release on Mondays.",
  "## Description\n\n> [!WARNING]\n> The branch is frozen.",
  "## Screenshots\n\nPlease add one for each theme.",
])("keeps the maintainer's text in %j", (template) => {
  expect(filled(template)).toContain(template.split("\n\n")[1]);
});

it("keeps the empty lines of an overview's code", () => {
  const run = runWith({ "pull_request_template.md": "## Summary\n\n\n## Checklist" });
  const summary = "```python\nimport a\n\n\ndef f(): ...\n```";
  expect(templateAbove(run, [], 0, summary)).toContain(`## Summary\n\n${summary}\n\n## Checklist`);
});

it("closes no other issue, mentions nobody and gives no command", () => {
  const text = filled(
    "Write resolves: #12, fixes a/b#3 or closes https://x.org/a/b/issues/4 for @a.\n/quorum stop",
  );
  expect(text).toBe(
    "Write resolves: #…, fixes #… or closes #… for @&#8203;a.\n/&#8203;quorum stop",
  );
});

it("closes nothing in a draft", () => {
  const run = runWith({ "pull_request_template.md": "Fixes #(issue)" }, story.inReview);
  expect(top(finalPull(run, true).body)).toBe("Part of #7");
});

it("takes the template of a folder that fits the change", () => {
  const folder = ".github/PULL_REQUEST_TEMPLATE";
  const files = { [`${folder}/bugfix.md`]: "A bug", [`${folder}/feature.md`]: "A feature" };
  expect(top(unitPull(runWith(files), 0).body)).toBe("A feature");
  expect(unitPull(runWith({ [`${folder}/release.md`]: "Tag" }), 0).body).toMatch(
    /^Export .*\n\nFixes #7/,
  );
});

it("leaves out a template that does not fit", () => {
  const run = runWith({ "pull_request_template.md": "a".repeat(1000) });
  const above = (chars: number) => templateAbove(run, ["b".repeat(chars)]).length;
  expect([above(58_000), above(59_000)]).toEqual([1007, 0]);
  expect(filled("a".repeat(12_001))).toMatch(/^Export .*\n\nFixes #7/);
});

const nothing: ShownFacts = {
  units: [],
  type: "fix",
  proofs: [],
  docs: [],
  mayBreak: false,
  command: "npm test",
};
const all: ShownFacts = {
  ...nothing,
  proofs: [{ tests: 2, own: ["new"], runs: 3 }],
  docs: [{ adds: true, brought: ["changelog", "readme"], lacks: [], ran: 1, unrun: 0 }],
};

it.each([
  ["I have added tests to cover my changes.", true],
  ["Changes have tests", true],
  ["New and existing unit tests pass locally with my changes", true],
  ["All tests pass (`npm test`)", true],
  ["The **documentation** has been updated.", true],
  ["Added a changeset", true],
  ["I created at least one test case", true],
  ["I've written tests", true],
  ["Added an entry to `CHANGELOG.md`", true],
  ["I added my changes to the changelog", true],
  ["Made corresponding changes to the docs", true],
  ["I created at least ten tests", false],
  ["I made no changes to the docs", false],
  ["I made the tests faster", false],
  ["All tests pass (`make e2e`)", false],
  ["I added tests and ran the benchmarks", false],
  ["I've updated CHANGELOG.md and AUTHORS", false],
  ["I added tests, which I license under MIT", false],
  ["My commits are signed off (DCO)", false],
  ["No AI was used", false],
])("ticks %j if all is shown: %s; and never without", (claim, expected) => {
  expect([all, nothing].map((shown) => isClaimShown(claim, shown, false))).toEqual([
    expected,
    false,
  ]);
});

it("names the tests once, and claims none in a repository without tests", () => {
  const conventions = conventionsIn(
    treeOf({ "pull_request_template.md": "## Testing\n\n- [ ] All tests pass" }),
    [],
  ).found;
  const opened = facts.opened(facts.planOf(facts.unit("u1")), {
    sandboxed: true,
    config: { test: "npm test" },
  });
  const verified = facts.plus(opened, facts.elect(0), facts.verified(0, "passed"));
  const run = { ...verified, started: { ...verified.started, conventions } };
  const untested = facts.withoutTests(run);
  const { findings } = untested.baseTests;
  assert(findings !== undefined, "the base was tested");
  const { isBuildOnly: _, ...test } = findings.test;
  const single = withFinal(withBaseFindings(run, { ...findings, test }), { isOfOnlyUnit: true });
  expect(unitPull(single, 0).body.match(/## Test.*|`make` passes/gu)).toEqual([
    "## Testing",
    "`make` passes",
  ]);
  expect(templateAbove(run, [], 0)).toContain("- [x] All tests pass");
  expect(templateAbove(untested, [], 0)).not.toMatch(/\[x\]|passes/u);
});

it("keeps what a person ticked when it rewrites the description, but no claim of its own", () => {
  const old = "- [X] I accept the CLA\r\n- [x] All tests pass\r\n- [ ] Other";
  expect(withTicksOf(old, "New\n- [ ] I accept the CLA\n- [ ] All tests pass\n- [ ] Other")).toBe(
    "New\n- [x] I accept the CLA\n- [ ] All tests pass\n- [ ] Other",
  );
});

it("gives a commit the subject that commitlint wants", () => {
  const run = runWith({ ".commitlintrc": "extends: ['@commitlint/config-conventional']" });
  expect(commitMessage(run, 0).split("\n")[0]).toBe("feat: add keyOf");
});

it.each([
  ['- run: echo "${{ github.event.pull_request.title }}"', "Export keyOf(cell)."],
  ["TEXT: ${{\n  github.event.head_commit.message }}", "Export keyOf(cell)."],
  ["- run: echo '${{ toJson(github.event) }}'", "Export keyOf(cell)."],
  ["if: ${{ !contains(github.event.head_commit.message, 'wip') }}", "Export `keyOf(cell)`."],
  ["uses: octo/ci/.github/workflows/pr.yml@v1", "Export keyOf(cell)."],
  [renderWorkflow({ action: "octo/quorum@v1" }), "Export `keyOf(cell)`."],
])("leaves out what a shell runs only where a workflow may paste it: %#", (workflow, reason) => {
  const run = runWith({ ".github/workflows/ci.yml": workflow });
  expect(commitMessage(run, 0).split("\n")[2]).toBe(reason);
});

it("names what is wrong in the winner's documentation", () => {
  const docs = { adds: false, brought: [], lacks: [], ran: 0, unrun: 0, wrong: ["f(1) gives 2"] };
  const run = runWith({});
  const units = run.units.map(({ phase, ...unit }) => ({
    ...unit,
    phase: "won" in phase && phase.won ? { ...phase, won: { ...phase.won, docs } } : phase,
  }));
  expect(unitPull({ ...run, units }, 0).body).toContain("**Please correct:** `f(1) gives 2`");
});

it("says nothing twice, and keeps the template once later commits go to the same branch", () => {
  const files = { "pull_request_template.md": "Fixes #\n\nChanges proposed:\n" };
  const run = runWith(files, [...story.single, ...story.judged(0)]);
  const { body } = unitPull({ ...run, branch: { ...run.branch, name: "quorum/7-k3fa" } }, 0);
  expect(body).toMatch(/^Fixes #7\s+Changes proposed:\s+Export \S+\s+---\s+###/u);
});
