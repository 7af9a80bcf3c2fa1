// Scripts in Ruby, with the repository's lib folder first on the load path.
import type { Path, Tree } from "../../core/tree.ts";
import { mark, type Harness } from "../scripts.ts";
import { supervised } from "../supervisor.ts";

/** The harness for scripts about a Ruby file. */
export function rubyHarness(path: Path, tree: Tree): Harness {
  const entry = [...tree.keys()].find((one) => one === path.replace(/^(lib\/.+?)\/.*/u, "$1.rb"));
  const setupExample = `require "./${(entry ?? path).slice(0, -".rb".length)}"`;
  return {
    language: "Ruby",
    setupExample,
    instructions: [
      "The script is Ruby, in the repository's root, with lib on the load path:",
      setupExample,
      "show is predefined and prints one row: the value or the exception.",
      `show('f("a", 1)') { f("a", 1) }`,
      "The label repeats the call. Use names that do not exist yet only inside the block.",
    ].join("\n"),
    job: (on, script) =>
      supervised(
        on,
        { ".quorum-script": script, ".quorum-show.rb": runtime },
        "ruby -Ilib .quorum-show.rb",
      ),
    scriptOf: (setup, calls) =>
      [
        setup,
        ...calls
          .map((call) => `'${call.replace(/['\\]/gu, "\\$&")}'`)
          .map((call) => `show(${call}) { eval(${call}, binding, "call") }`),
      ].join("\n"),
  };
}

const runtime = String.raw`
require "json"
STDOUT.sync = true
module QuorumScript
  SOURCE = File.read(".quorum-script")
  @count = 0

  def self.say(kind, text)
    STDOUT.puts "${mark}#{kind} #{JSON.generate(text.dup.force_encoding("UTF-8").scrub)}"
  end

  def self.row(label)
    return if ENV["QUORUM_SKIP"].include?(",#{@count += 1},")
    say("input", label)
    text = begin
      yield.inspect
    rescue SystemExit => error
      "exits with code #{error.status}"
    rescue Exception => error
      message = error.respond_to?(:original_message) ? error.original_message : error.message
      "throws #{error.class}: #{message}"
    end
    say("result", text.scrub.gsub(/:0x\h{8,}(?: \S+:\d+)?/, ""))
  end
end

def self.show(label = nil, &call)
  label ||= QuorumScript::SOURCE.lines[call.source_location[1] - 1]
    .sub(/\A\s*show\s*\{(.*)\}\s*\z/, '\1')
  QuorumScript.row(label.to_s, &call)
end

# Only the script's own imports may fail: libraries rescue LoadError to choose a fallback.
%i[require require_relative].each do |verb|
  define_singleton_method(verb) do |name|
    from = caller_locations(1, 1)[0].path
    name = File.expand_path(name, File.dirname(from)) if verb == :require_relative
    Object.new.send(:require, name)
  rescue LoadError => error
    from == "script" ? warn(error.message) : raise
  end
end

eval(QuorumScript::SOURCE, TOPLEVEL_BINDING, "script")
QuorumScript.say("end", "")
`;
