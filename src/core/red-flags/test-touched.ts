// A code author who writes tests, or a test author who writes anything else.
import { isTestPath } from "./paths.ts";
import type { RedFlag } from "./flag.ts";

export const testTouched: RedFlag = {
  id: "test-touched",
  severity: "spoil",
  rule: "a code author changed a test, or a test author changed a file that is not a test",
  explain: "The answer changed files that its author must not touch; another one was drawn.",
  fix: "Remove your edits of this file.",
  raised({ role, path, before }) {
    if (isTestPath(path, before) === (role === "tests")) return null;
    if (role === "tests") return `${path} is not a test, and you write only tests`;
    if (before.has(path)) return `${path} is a test, and others write the tests`;
    return `${path} is named like a test, and others write the tests (rename it if it is code)`;
  },
};
