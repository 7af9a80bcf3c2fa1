// How Ruby repositories are installed, tested and formatted, and how they get a new gem.
import { no, ok } from "../../core/kernel.ts";
import { packageText } from "../../core/package-files.ts";
import type { Tree } from "../../core/tree.ts";
import { hasFile, readText, shellWord } from "../manifests.ts";
import { fromUrl, inOwnFolder, type Dependency, type Packaging } from "../packages.ts";
import { fileLike, fileWith, type StyleRow } from "../style.ts";
import {
  registriesOf,
  type Install,
  type InstallOptions,
  type TestCandidate,
  type ToolchainNeed,
  type Tooling,
} from "../tooling.ts";
import { firstVersionOf, matchIn, pinnedVersionOf } from "../versions.ts";

export const tooling: Tooling = { toolchains, installs, testCandidates };

const installer = packageText("src/languages/ruby/templates/install.rb");
const extensionBuilder = packageText("src/languages/ruby/templates/build-extensions.rb");

const specFile = /^spec\/.*_spec\.rb$/;
const testFile = /^(?:tests?|spec)\/(?:.*\/)?(?:(?:test|spec|tc)_[^/]*|[^/]*_(?:test|spec))\.rb$/;
const gemspec = /^[^/]*\.gemspec$/;
/** Parallel tests would mix their lines. */
const serial = "MT_CPU=1 PARALLEL_WORKERS=1 ";

const filesLike = (tree: Tree, pattern: RegExp) =>
  [...tree.keys()].filter((path) => pattern.test(path));

/** A Gemfile alone often serves only a documentation site or a release tool. */
const usesRuby = (tree: Tree): boolean =>
  [testFile, gemspec].some((pattern) => filesLike(tree, pattern).length > 0);

function toolchains(tree: Tree): readonly ToolchainNeed[] {
  if (!usesRuby(tree)) return [];
  const version = firstVersionOf([
    matchIn(tree, ".ruby-version", /^(?:ruby-)?(\d+\.\d+)/),
    pinnedVersionOf(tree, ["ruby"], /^(\d+\.\d+)/),
    matchIn(tree, "Gemfile", /^ruby +["']((?:>= *)?\d+(?:\.\d+){0,2})/m),
    ...filesLike(tree, gemspec).map((path) =>
      matchIn(tree, path, /required_ruby_version.*?(>= *\d+\.\d+)/),
    ),
  ]);
  return [{ program: "ruby", version }];
}

function installs(tree: Tree, { scripts }: InstallOptions): readonly Install[] {
  if (!usesRuby(tree) || !hasFile(tree, "Gemfile")) return [];
  return [
    {
      manager: "bundler",
      source: hasFile(tree, "Gemfile.lock") ? "Gemfile.lock" : "Gemfile",
      command: `GEM_HOME=$HOME/.gems QUORUM_SCRIPTS=${scripts} ruby -e ${shellWord(installer)}`,
      ...(scripts === "offline" && { build: `ruby -e ${shellWord(extensionBuilder)}` }),
      shown: "bundle install",
      inputs: filesLike(tree, /^Gemfile(?:\.lock)?$|^\.bundle\/config$|\.gemspec$/),
      registries: registriesOf.ruby,
      programs: ["~/.gems/bin"],
      env: { GEM_HOME: "/home/u/.gems" },
      skippedScripts: (output) => [...new Set(output.match(/(?<=^Not built: )[\w.-]+$/gm))],
    },
  ];
}

function testCandidates(tree: Tree): readonly TestCandidate[] {
  const files = filesLike(tree, testFile);
  const rakefile = readText(tree, "Rakefile") ?? "";
  const isMinitest = (path: string) =>
    path.startsWith("spec/") && /minitest\/(?:autorun|spec)/.test(readText(tree, path) ?? "");
  const calls: { source: string; shown: string; options: string }[] = [];
  if (files.some((path) => specFile.test(path)) && !files.some(isMinitest)) {
    const report =
      "--format progress --format json --out /tmp/rspec.json; r=$?; cat /tmp/rspec.json; exit $r";
    calls.push({ source: "the spec folder", shown: "rspec", options: `--no-fail-fast ${report}` });
  } else if (files.length > 0) {
    if (hasFile(tree, "bin/rails"))
      calls.push({ source: "bin/rails", shown: "ruby bin/rails test", options: "-v" });
    if (/TestTask|task[ (]+:?test\b|Hoe\./.test(rakefile)) {
      calls.push({ source: "Rakefile", shown: "rake test", options: "TESTOPTS=-v" });
    }
    const each = 'Dir["{test,tests,spec}/**/{{test,spec,tc}_*,*_{test,spec}}.rb"].sort.each';
    calls.push({
      source: "the test files",
      shown: "ruby -Ilib:test:tests:spec",
      options: `-e '${each} { |file| require "./#{file}" }' -- -v`,
    });
  }
  // Without a lockfile, the host's gems may suffice for the tests but not for the whole Gemfile.
  const prefixes = [
    ...(hasFile(tree, "Gemfile") ? ["bundle exec "] : []),
    ...(hasFile(tree, "Gemfile.lock") ? [] : [""]),
  ];
  return prefixes.flatMap((prefix) =>
    calls.map(({ source, shown, options }) => ({
      kind: "build file",
      source,
      shown: prefix + shown,
      command: `${shown === "rspec" ? "" : serial}${prefix}${shown} ${options}`,
      build: rakefile.includes("ExtensionTask")
        ? { command: `${prefix}rake compile`, source: "Rakefile" }
        : null,
    })),
  );
}

const gemFile = /(?:^|\/)(?:Gemfile|\.bundle\/config)$|\.gemspec$/u;
const gemCall = String.raw`\b(?:gem|add_\w*dependency)[ (]+(?:["']|%q<)`;

const codeLines = (tree: Tree, path: string): readonly string[] =>
  (readText(tree, path) ?? "").match(/^[ \t]*[^#\s].*/gmu) ?? [];

const declared = (tree: Tree, path: string): readonly Dependency[] =>
  codeLines(tree, path).flatMap((line) => {
    const name = new RegExp(`${gemCall}([^"'>]+)`, "u").exec(line)?.[1];
    const from = /\b(?:source|git|github|BUNDLE_MIRROR\w+)\b[\s(:=>]+["']([^"']+)/u.exec(line)?.[1];
    if (from) return [fromUrl(from, name)];
    return name && !/\bpath\b[\s:=>]+["']/u.test(line) ? [{ name }] : [];
  });

const gemHome = "export GEM_HOME=$HOME/.gems";

/** Adds a gem with Bundler. */
export const packaging: Packaging = {
  manifests: /^Gemfile$/u,
  names: /^[\w.-]+$/u,
  ecosystem: "rubygems",
  locked: (name) => [String.raw`^    ${name} \((\d[\w.]*)`],
  registries: registriesOf.ruby,
  inputs: gemFile,
  declared,
  locks: /(?:^|\/)Gemfile\.lock$/u,
  lock: inOwnFolder((tree) => ({
    command: `${gemHome} && BUNDLE_FROZEN=false bundle lock`,
    basis: filesLike(tree, gemFile)
      .sort()
      .flatMap((path) =>
        codeLines(tree, path).filter(
          (line) => path === "Gemfile" || /dependency|\.version\b|\.name\b/u.test(line),
        ),
      ),
  })),
  add(tree, { name, version, dev }) {
    const text = readText(tree, "Gemfile") ?? "";
    const versions = String.raw`(?:, *["'][\d<>=~!][^"']*["'])*`;
    const old = new RegExp(`(${gemCall}${name.replaceAll(".", "[.]")}(["']))${versions}`, "gu");
    if (version && text.match(old)) return ok({ text: text.replace(old, `$1, $2${version}$2`) });
    if (!dev && /^gemspec\b/mu.test(text)) {
      return no("a gem's own dependencies belong in its gemspec; name that in files instead");
    }
    const options = (version ? ` --version ${version}` : "") + (dev ? " --group test" : "");
    return ok({
      command: `${gemHome} && bundle add ${name} --skip-install${options} && bundle lock`,
      lockfiles: hasFile(tree, "Gemfile.lock") ? ["Gemfile.lock"] : [],
    });
  },
};

/** RuboCop, which both formats and lints. */
export const style: readonly StyleRow[] = [
  {
    name: "rubocop",
    extensions: "rb rake",
    options: /(?:-c|--config)[ =]\S+/u,
    configuredIn: (tree) => fileLike(tree, /^\.rubocop\.yml$/u),
    commands(options, tree) {
      const files = ["Gemfile", "Gemfile.lock", fileLike(tree, /\.gemspec$/u) ?? []].flat();
      const program = fileWith(tree, files, /rubocop/u) ? "bundle exec rubocop" : "rubocop";
      const call = `${program}${options} --force-exclusion --format emacs`;
      return { format: `${call} -a "$@"`, lint: `${call} "$@"`, probe: `${program} -V` };
    },
  },
];
