# Runs a comparison script, in which `show` prints one row.
require "json"
STDOUT.sync = true
module QuorumScript
  SOURCE = File.read(".quorum-script")
  ROW_HOOK = ENV["QUORUM_AT_ROW"]
  @count = 0

  def self.say(kind, text)
    STDOUT.puts "{{mark}}#{kind} #{JSON.generate(text.dup.force_encoding("UTF-8").scrub)}"
  end

  # Collects the markers of coverage that ran, and lets each run again.
  def self.collect_markers(number)
    return unless ROW_HOOK
    system("/bin/sh", "-c", ROW_HOOK, "sh", number.to_s)
    global_variables.grep(/\A\$quorum\d+\z/).each { |name| eval("#{name} = nil") }
  end

  def self.row(label)
    return if ENV["QUORUM_SKIP"].include?(",#{@count += 1},")
    collect_markers(0)
    say("input", label)
    text = begin
      yield.inspect
    rescue SystemExit => error
      "exits with code #{error.status}"
    rescue Exception => error
      message = error.respond_to?(:original_message) ? error.original_message : error.message
      "throws #{error.class}: #{message}"
    end
    collect_markers(@count)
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
