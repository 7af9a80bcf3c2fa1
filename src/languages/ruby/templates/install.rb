# Runs Bundler in the install sandbox. No registry is asked if the installed gems satisfy the
# Gemfile, or if there is no lockfile and the only missing gems are development tools that neither
# the code nor the tests load. A gem can run code at install time as an extension or a plugin, and
# Bundler has no option against that, so no-scripts.rb turns both off.
require "bundler"
require "fileutils"
bundle = File.join(Gem.dir, "bin", "bundle")
FileUtils.mkdir_p File.dirname(bundle)
# Distributions ship the library without this command, or under another name.
File.write bundle, <<~RUBY, perm: 0o755
  #!/usr/bin/env ruby
  load Gem.activate_bin_path("bundler", "bundle", ">= 0.a")
RUBY
if ENV["QUORUM_SCRIPTS"] != "true"
  File.write "/tmp/no-scripts.rb", <<'RUBY'
require "rubygems/ext"
require "fileutils"
def Gem.load_plugin_files(*) end
Gem::Ext::Builder.prepend(Module.new do
  def build_extensions
    return if @spec.extensions.empty?
    if ENV["QUORUM_SCRIPTS"] == "offline"
      File.write File.join(Dir.home, ".unbuilt-gems"), "#{@spec.spec_file}\n", mode: "a"
    else
      STDOUT.write "\nNot built: #{@spec.name}\n"
    end
    FileUtils.mkdir_p @spec.extension_dir
    FileUtils.touch @spec.gem_build_complete_path
  end
end)
RUBY
  ENV.update "RUBYOPT" => "#{ENV["RUBYOPT"]} -r/tmp/no-scripts.rb", "BUNDLE_PLUGINS" => "false"
end
lock = File.read("Gemfile.lock") if File.exist?("Gemfile.lock")
# A lockfile from another platform keeps its versions, but Bundler has to add this platform.
ENV["BUNDLE_FROZEN"] = "true" if lock&.match?(/^  #{Gem::Platform.local.cpu}-linux/)
exit if system(bundle, "install", "--local", out: File::NULL, err: File::NULL)

def host_suffices?
  files = Dir["{app,config,lib,spec,test,tests}/**/*.rb", ".rspec"].select { |one| File.file?(one) }
  text = files.map { |one| File.binread(one) }.join("\n")
  return false if text.match?(/bundler\/setup|Bundler\.(setup|require)/)
  plain = ->(name) { name.downcase.delete("^a-z0-9") }
  loaded = text.scan(/require[ ("']+([\w\/-]+)/).flatten.map(&plain)
  gemfile = Bundler::Dsl.new.tap { |one| one.eval_gemfile(File.expand_path("Gemfile")) }
  return false if gemfile.gemspecs.empty?
  needed = gemfile.dependencies.select do |one|
    next if !one.should_include? || gemfile.gemspecs.map(&:name).include?(one.name)
    one.name.match?(/\A(rake|rspec|minitest|test-unit)/) ||
      loaded.any? { |path| path.start_with?(plain.(one.name.sub(/\Aruby-|-?(ruby|rb)\z/, ""))) }
  end
  needed += gemfile.gemspecs.flat_map(&:runtime_dependencies)
  needed.all? { |one| Gem::Specification.find_all_by_name(one.name, one.requirement).any? }
rescue Bundler::BundlerError
  false
end

exec bundle, "install" if lock || !host_suffices?
