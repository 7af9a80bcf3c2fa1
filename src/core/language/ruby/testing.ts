// How tests in Ruby are found, run and read.
import { appended, type Testing } from "../testing.ts";
import { readMinitest, whyMinitest } from "./minitest.ts";
import { readRspec, whyRspec } from "./rspec.ts";

export const testing: Testing = {
  runners: [
    {
      id: "rspec",
      name: "rspec",
      command: "rspec --format documentation",
      read: readRspec,
      why: whyRspec,
    },
    {
      id: "minitest",
      name: "minitest",
      command: "rake test TESTOPTS=-v",
      read: readMinitest,
      why: whyMinitest,
    },
  ],
  withFailingTest,
  standalonePaths: /(?:[._](?:test|spec)|(?:^|\/)test_[^/]*)\.rb$/,
  namesStartWithFile: true,
  fileNames: [/^test_.*\.rb$/i],
  ambiguousNames: /^[^.]*\.rb$/,
};

function withFailingTest(text: string, n: number): string | null {
  if (/^[ \t]*(?:RSpec\.)?describe\b/mu.test(text) && /\bexpect\b/u.test(text)) {
    return appended(text, 'RSpec.describe("quorum control") { it("fails") { raise "control" } }');
  }
  const above = /^[ \t]*class \w+ < ((?:\w|::)*Test(?:Case)?)[ \t]*$/mu.exec(text)?.[1];
  if (above === undefined) return null;
  const head = `class QuorumControl${n} < ${above}`;
  return appended(text, head, '  def test_quorum_control = raise("control")', "end");
}
