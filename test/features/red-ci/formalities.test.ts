// Checks that fail for a formality, and the titles that meet them.
import { expect, it } from "vitest";
import { usualIssueMark } from "../../../src/features/conventions/model/titles-and-scopes.ts";
import { formalityOf } from "../../../src/features/red-ci/model/formalities.ts";
import { correctTitle } from "../../../src/features/red-ci/model/titles.ts";

const failed = { app: "ci", status: "completed", conclusion: "failure", url: null } as const;

it.each([
  ["main", 'No release type found in pull request title "Keep zeros"', "title"],
  ["Validate PR title", "✖ type may not be empty [type-empty]", "title"],
  ["Semantic Pull Request", "", "title"],
  ["pr", "Error: the title must begin with a ticket", "title"],
  ["lint", "Error: PR title is too long\n    at check (dist/index.js:3:1)", "title"],
  ["lint", "The description of this PR lacks ## Testing", "description"],
  ["lint", "The PR description has unchecked boxes: please tick them", "checklist"],
  ["task-list-completed", "1 / 3 tasks", "checklist"],
  ["lint", "Error: this pull request needs one of the labels bug, feature", "label"],
  ["DCO", "", "signOff"],
  ["lint", "✖ subject may not be empty [subject-empty]", "commits"],
  ["test", "Error: expected pull request body to contain x", null],
  ["size", "Error: PR exceeds the bundle size, see the section below", null],
  ["semantic", "Segmentation fault", null],
  ["test", "not ok 3 - the PR title must be short", null],
  ["test", "Error: the title must not be empty", null],
  ["build", "src/a.ts:3:1 error: PR title is not a string", null],
  ["build", "error: unchecked item in a match", null],
  ["build", "Commit message: Fix the missing zero\nError: linking", null],
  ["lint", "PR title is fine\nerror: unused variable", null],
  ["lint", "This PR needs a changelog entry, or the label skip", null],
])("%s with %j fails for: %s", (name, summary, formality) => {
  expect(formalityOf({ ...failed, name, summary })?.of ?? null).toBe(formality);
});

it.each([
  ["Use Conventional Commits", "", "fix: keep zeros"],
  ["No scope found in the semantic title", "", "fix(parser): keep zeros"],
  ["It must name its issue, as in fix(#7): drop ones", "", "fix(#12): keep zeros"],
  [String.raw`It must match ^\[#\d+\] `, "", "[#12] Keep zeros"],
  ["It must name an issue", "", "Keep zeros (#12)"],
  ["It must begin like [ABC-123]", "In UTF-8. See SHOP-4.", "[SHOP-4] Keep zeros"],
  ["It must begin like [ABC-123]", "", "Keep zeros"],
  ["It needs a Jira ticket", "SHOP-4 or SHOP-5", "Keep zeros"],
  ["It must rhyme", "", "Keep zeros"],
])("meets %j, for an issue that says %j, with %j", (message, body, title) => {
  const change = { titles: ["Keep zeros"], refs: ["src/parser/read.js"], adds: false };
  expect(correctTitle("Keep zeros", message, { number: 12, title: "", body }, change)).toBe(title);
});

it.each([
  ["fix(#N): tidy", "(#N)"],
  ["[#N] Tidy", "[#N] "],
  ["gh-N: Tidy", "gh-N: "],
  ["Tidy (#N)", undefined],
])("learns from commits like %j how to name the issue", (form, mark) => {
  const history = ["7", "8", "19"].map((n) => ({
    message: form.replace("N", n),
    author: "Ann",
    isMerge: false,
  }));
  expect(usualIssueMark(history)).toBe(mark);
});
