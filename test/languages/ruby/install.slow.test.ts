// Real Bundler installs in the sandbox, from a gem server on loopback.
import { execFileSync, spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { write } from "../../cli/halves.ts";
import { installedFrom } from "../installed.ts";

const registry = "https://gems.test/";
const gemspec = (name: string, more = "") =>
  `Gem::Specification.new("${name}", "1.0") { |s| s.summary = s.author = "a"; ${more} }`;
const Gemfile = `source "${registry}"\ngem "sign"\n`;
const files = { Gemfile, "test/a_test.rb": 'require "sign"; puts SIGN' };

/** Only 1.0 can be downloaded, whichever versions the index lists. */
function server(
  versions: readonly string[],
  task = 'File.write(Dir.home + "/built", "built")',
): string {
  const folder = scratch();
  write(folder, {
    versions: `---\nsign ${versions.join(",")} 0\n`,
    "info/sign": `---\n${versions.map((one) => `${one} |\n`).join("")}`,
    "gems/sign.gemspec": gemspec("sign", 's.files = Dir["lib/*"]; s.extensions = ["Rakefile"]'),
    "gems/lib/sign.rb": "SIGN = 1",
    "gems/Rakefile": `task(:default) { ${task} }`,
  });
  execFileSync("gem", ["build", "sign.gemspec"], { cwd: `${folder}/gems`, stdio: "ignore" });
  return folder;
}

describe.runIf(isolates && spawnSync("gem", ["-v"]).status === 0)("Bundler (needs Ruby)", () => {
  const command = "bundle exec ruby test/a_test.rb; cat ~/built 2>/dev/null";

  it("installs the locked version, and names the extension that it did not build", async () => {
    const gems = `GEM\n  remote: ${registry}\n  specs:\n    sign (1.0)\n\n`;
    const lock = `${gems}PLATFORMS\n  ruby\n\nDEPENDENCIES\n  sign\n`;
    const { warnings, output } = await installedFrom(server(["1.0", "2.0"]), registry, {
      ...files,
      "Gemfile.lock": lock,
    });
    expect(warnings).toMatch(/sign.*install\.scripts/);
    expect(await output(command)).toBe("1\n");
  });

  it.each([true, "offline"] as const)("builds extensions with scripts: %s", async (scripts) => {
    const { output } = await installedFrom(server(["1.0"]), registry, files, scripts);
    expect(await output(command)).toBe("1\nbuilt");
  });

  it("goes on without an extension that fails, and names it", async () => {
    const broken = server(["1.0"], 'abort "error: no libsign"');
    const { output, warnings } = await installedFrom(broken, registry, files, "offline");
    expect(warnings).toMatch(/script of sign failed.*no libsign/u);
    expect(await output(command)).toBe("1\n");
  });

  it("asks no registry for a development tool that nothing loads", async () => {
    const { requests } = await installedFrom(scratch(), registry, {
      Gemfile: `${Gemfile}gemspec`,
      "own.gemspec": gemspec("own"),
    });
    expect(requests).toHaveLength(0);
  });
});
