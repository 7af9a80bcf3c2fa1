# Builds native extensions in the order of the install. A gem that fails stays usable for Bundler.
require "fileutils"
require "rubygems/ext"
require "timeout"
list, stop = File.join(Dir.home, ".unbuilt-gems"), Time.now + ENV["QUORUM_BUILD_SECONDS"].to_i
exit unless File.exist?(list)
File.readlines(list, chomp: true).uniq.each do |file|
  next unless (spec = Gem::Specification.load(file))
  ENV["GEM_PATH"] = [spec.base_dir, *Gem.path].join(":")
  Timeout.timeout([stop - Time.now, 1].max) { Gem::Ext::Builder.new(spec, []).build_extensions }
rescue StandardError => error
  puts "Build failed: #{spec.name}", error.message.sub(/\AERROR: Failed to build.*/, "")
  FileUtils.touch spec.gem_build_complete_path
end
File.delete list
