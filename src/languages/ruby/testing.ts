// How tests in Ruby are found, run and read.
import { appendLines, type Testing } from "../testing.ts";
import { runners } from "./runners.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:rspec|rails (?:\S+ )?test|rake(?: \S+)? (?:test|spec)|exec rake$)/u],
    setups: [
      { program: "ruby", actions: /\/setup-ruby$/u, input: "ruby-version", images: /^ruby$/u },
    ],
    toolVariables: /^(?:BUNDLE|GEM)_/u,
  },
  runners,
  withFailingTest,
  standalonePaths: /(?:[._](?:test|spec)|(?:^|\/)test_[^/]*)\.rb$/,
  noise: /"summary_line":"\d+ example|\d s = \.$/u,
  namesStartWithFile: true,
  fileNames: [/^test_.*\.rb$/i],
  ambiguousNames: /^[^.]*\.rb$/,
};

function withFailingTest(text: string, n: number): string | null {
  // Specs of minitest have `describe` too, but no RSpec.
  const describe = /^[ \t]*(?:RSpec\.)?describe\b/mu.exec(text)?.[0].trim();
  const above = /^[ \t]*class \w+ < ((?:\w|::)*Test(?:Case)?)[ \t]*$/mu.exec(text)?.[1];
  if (above === undefined) {
    const group = `${describe}("quorum control") { it("fails") { raise "control" } }`;
    return describe === undefined ? null : appendLines(text, group);
  }
  const head = `class QuorumControl${n} < ${above}`;
  return appendLines(text, head, '  def test_quorum_control; raise "control"; end', "end");
}
