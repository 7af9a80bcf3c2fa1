// The detected commands and recorded reports of Ruby's runners.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { errorsOf } from "../../../src/core/verify/test-baseline.ts";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";
import { testing } from "../../../src/languages/ruby/testing.ts";
import { tooling } from "../../../src/languages/ruby/tooling.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";

const recorded = (name: string) =>
  readFileSync(new URL(`../../core/verify/outputs/${name}.txt`, import.meta.url), "utf8");

it.each<[Record<string, string>, string[]]>([
  [{ Gemfile: "" }, []],
  [{ Gemfile: "", "spec/a_spec.rb": "" }, ["bundle exec rspec", "rspec"]],
  [{ Gemfile: "", "Gemfile.lock": "", "spec/a_spec.rb": "" }, ["bundle exec rspec"]],
  [
    { Rakefile: "Rake::TestTask.new", "test/a_test.rb": "" },
    ["rake test", "ruby -Ilib:test:tests:spec"],
  ],
  [{ "spec/a_spec.rb": 'require "minitest/autorun"' }, ["ruby -Ilib:test:tests:spec"]],
])("%j is tested by %j", (files, commands) => {
  expect(tooling.testCandidates?.(treeOf(files), []).map(({ shown }) => shown)).toEqual(commands);
});

it("reads the same examples from rspec's JSON as from its text", () => {
  const output = recorded("rspec-json");
  const flat = (text: string) =>
    new Map(
      [...readReport(text).tests].map(([name, status]) => [name.replaceAll(" > ", " "), status]),
    );
  expect(flat(output)).toEqual(flat(recorded("rspec")));
  expect(readReport(output).complete).toBe(true);
  expect(readFailures(readReport(output), output)[0]?.text).toMatch(/^assertion: expected/);
  expect(readReport(output.slice(0, -20)).complete).toBe(false);
  expect(readReport(output.replace('examples_count":0', 'examples_count":1')).complete).toBe(false);
});

it("adds up minitest's summaries, unless a file ends early", () => {
  const [first, second] = [recorded("minitest"), recorded("red-minitest")];
  const both = readReport(first + second);
  expect(both.complete).toBe(true);
  expect(both.tests.size).toBe(readReport(first).tests.size + readReport(second).tests.size);
  expect(readReport(first + second.slice(0, 200)).complete).toBe(false);
});

it("reads test-unit", () => {
  const output = recorded("test-unit");
  const report = readReport(output);
  expect(report.complete).toBe(true);
  expect(Object.fromEntries(report.tests)).toMatchObject({
    "TestAdder > test_errs": "failed",
    "TestAdder > test_fails": "failed",
    "TestAdder > test_omitted": "skipped",
    "TestAdder > test_prints": "passed",
    "TestAdder > inner > test: adds": "passed",
  });
  expect(errorsOf(report, output, ["TestAdder > test_errs"])[0]?.error).toMatch(/^KeyError: k/);
  expect(readReport(output.replace("Failure: ", "")).complete).toBe(false);
});

it("adds a failing test to a spec of minitest", () => {
  expect(testing.withFailingTest?.("describe A do\nend", 1)).toMatch(/^describe\("quorum control/m);
});
