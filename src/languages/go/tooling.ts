// How Go modules and workspaces are installed, tested, formatted and set up.
import { no, ok } from "../../core/kernel.ts";
import { folderPrefixOf, textAt, type Tree } from "../../core/tree.ts";
import { hasFile, readText, shellWord } from "../manifests.ts";
import { inOwnFolder, type Dependency, type Lock, type Packaging } from "../packages.ts";
import { fileLike, type StyleRow } from "../style.ts";
import type { BuildCache } from "../testing.ts";
import {
  offlineVariables,
  registriesOf,
  type Install,
  type Starter,
  type TestCandidate,
  type ToolchainNeed,
  type Tooling,
} from "../tooling.ts";

export const tooling: Tooling = { toolchains, installs, hasMember, testCandidates };

/** Go reads a `go.work` in any folder above. */
function hasMember(tree: Tree): boolean {
  return hasFile(tree, "go.work");
}

const manifestOf = (tree: Tree) => ["go.work", "go.mod"].find((name) => hasFile(tree, name));

const hasC = (tree: Tree): boolean =>
  [...tree.keys()].some((path) => /^(?!vendor\/).*\.(?:[ch](?:pp)?|cc)$/u.test(path));

function toolchains(tree: Tree): readonly ToolchainNeed[] {
  const source = manifestOf(tree);
  if (source === undefined) return [];
  const least = /^go\s+(\d+(?:\.\d+)+)/mu.exec(readText(tree, source) ?? "")?.[1];
  return [{ program: "go", version: least ? { range: `>=${least}`, source } : null }];
}

function installs(tree: Tree): readonly Install[] {
  const source = manifestOf(tree);
  if (source === undefined) return [];
  const download = (folder: string): string => {
    if (hasFile(tree, `${folder}vendor/modules.txt`)) return "go version";
    // Only with a pattern does it write a missing go.sum.
    const isLocked = source === "go.work" || hasFile(tree, `${folder}go.sum`);
    return `go mod download -modcacherw${isLocked ? "" : " all"}`;
  };
  const nested = nestedModules(tree);
  const optional = nested.map((folder) => `{ ${inFolder(folder, download(folder))} || true; }`);
  const compile = precompileCommand(tree);
  return [
    {
      manager: "go",
      shown: "go mod download",
      source,
      command: [download(""), ...optional].join(" && "),
      precompile: [compile, ...nested.map((folder) => inFolder(folder, compile))].join("; "),
      inputs: [...tree.keys()].filter((path) =>
        /(?:^|\/)(?:go\.(?:mod|sum|work|work\.sum)|vendor\/modules\.txt)$/u.test(path),
      ),
      registries: registriesOf.go,
      programs: [],
      env: offlineVariables.go,
    },
  ];
}

/**
 * Go's build cache is keyed by content, so it may hold the repository's own packages. The exception
 * is C code outside a package's folder: where there may be some, only dependencies are compiled.
 */
function precompileCommand(tree: Tree): string {
  const packages = packagePatternsOf(tree);
  if (!hasC(tree)) return `go test -count=1 -exec=true ${packages}`;
  const downloaded = "(and .Module (not .Module.Main) (not .Module.Replace))";
  const format = `{{if and (not .ForTest) (or .Standard ${downloaded})}}{{.ImportPath}}{{end}}`;
  const list = `go list -e -deps -test -f '${format}' ${packages}`;
  return `p=$(${list}) && [ -n "$p" ] && go build $p`;
}

function testCandidates(tree: Tree): readonly TestCandidate[] {
  const source = manifestOf(tree);
  if (source === undefined) return [];
  const test = `go test -json ${packagePatternsOf(tree)}`;
  const nested = nestedModules(tree).map((folder) => `${inFolder(folder, test)} || r=1`);
  const everywhere = nested.length > 0 ? [[test, "r=$?", ...nested, "exit $r"].join("; ")] : [];
  return buildSteps(tree).flatMap((build) =>
    [...everywhere, test].map((command) => ({
      kind: "build file",
      command,
      shown: test,
      source,
      build,
    })),
  );
}

/** Generated code is usually committed, so generating comes first only where git ignores some. */
function buildSteps(tree: Tree): readonly TestCandidate["build"][] {
  const find = (name: RegExp, text: RegExp) =>
    [...tree.keys()].find((path) => name.test(path) && text.test(readText(tree, path) ?? ""));
  const file = find(/^(?!vendor\/).*\.go$/u, /^\/\/go:generate /mu);
  if (file === undefined) return [null];
  const generate = {
    command: `go generate ${packagePatternsOf(tree)}`,
    source: `go:generate in ${file}`,
  };
  const isIgnored = find(/(?:^|\/)\.gitignore$/u, /^(?![#!_]|\*\.cgo).*\.go$/mu) !== undefined;
  return isIgnored ? [generate, null] : [null, generate];
}

/** `./...` ends at the boundary of a module, even in a workspace. */
function packagePatternsOf(tree: Tree): string {
  const work = (readText(tree, "go.work") ?? "").replace(/\/\/.*/gu, "");
  const used = [...work.matchAll(/^use\s*(?:\(([^)]*)\)|(.+))/gmu)]
    .flatMap(([, block, line]) => (block ?? line ?? "").match(/"[^"]*"|\S+/gu) ?? [])
    .map((folder) => `${folder.replace(/"|\/"?$/gu, "")}/...`.replace(/^(?!\.\/)/u, "./"));
  return used.map(shellWord).join(" ") || "./...";
}

const unrelated = /(?:^|\/)(?:[._][^/]*|vendor|testdata|examples?|third_party)\//u;

/** Folders of other modules that have tests, each with its final slash. */
function nestedModules(tree: Tree): readonly string[] {
  if (hasFile(tree, "go.work")) return [];
  const paths = [...tree.keys()].filter((path) => !unrelated.test(path));
  const tests = paths.filter((path) => path.endsWith("_test.go"));
  return paths
    .flatMap((path) => /^(.+\/)go\.mod$/u.exec(path)?.[1] ?? [])
    .filter((folder) => tests.some((path) => path.startsWith(folder)))
    .sort();
}

const inFolder = (folder: string, command: string): string =>
  `(cd ${shellWord(`./${folder}`)} && ${command})`;

// Go's build cache.

/** Compiles the tests without linking them, which Go would not cache. */
const compile = "go list -e -export -deps -test $(go list -m -f '{{.Dir}}/...') >/dev/null";

/** Go compiles most of its own tools only when they are first used, which takes seconds. */
function toolsRunByTests(tree: Tree): readonly string[] {
  const tests = [...tree.keys()].filter((path) => path.endsWith("_test.go"));
  const names = tests.flatMap(
    (path) => textAt(tree, path)?.match(/(?<="tool", ")\w+(?=")/gu) ?? [],
  );
  return [...new Set(names)];
}

/** In a larger module, a probe needs only few of the packages that a change makes stale. */
const sharedCharsMax = 3_000_000;

export function caches(tree: Tree): readonly BuildCache[] {
  if (manifestOf(tree) === undefined) return [];
  // Go does not notice a change of C code outside a package's folder.
  const limits = hasC(tree) && { sources: /\.go$/u, standalone: /\.go$/u };
  const chars = [...tree]
    .filter(([path]) => /^(?!vendor\/).*(?<!_test)\.go$/u.test(path))
    .reduce((sum, [, { content }]) => sum + content.length, 0);
  const isShared = !limits && chars <= sharedCharsMax;
  const fillForVersion = "go list -e -export -deps ./... >/dev/null";
  const fill = [compile, ...toolsRunByTests(tree).map((name) => `go tool -n ${name}`)].join("; ");
  return [{ paths: ["~/.cache/go-build"], fill, ...limits, ...(isShared && { fillForVersion }) }];
}

const withoutComments = (text: string | null): string => (text ?? "").replace(/\/\/.*/gu, "");

/** The lines of one directive in go.mod or go.work, inside and outside its blocks. */
const directives = (text: string, verb: string): readonly string[] =>
  [...text.matchAll(new RegExp(String.raw`^\s*${verb}\b\s*(?:\(([^]*?)^\s*\)|(.+))`, "gmu"))]
    .flatMap(([, block, line]) => (block ?? line ?? "").replaceAll('"', "").match(/\S.*/gu) ?? [])
    .filter((line) => !line.startsWith("//"));

function declared(tree: Tree, path: string): readonly Dependency[] {
  const text = readText(tree, path) ?? "";
  const sums = readText(tree, `${folderPrefixOf(path)}go.sum`) ?? "";
  const replaced = directives(text, "replace").map((line) =>
    line.split("=>").map((side) => side.trim().split(/\s/u)[0] ?? ""),
  );
  const isLocal = (name: string) => replaced.some(([from, to]) => from === name && to?.[0] === ".");
  const required = directives(text, "require").map((line) => {
    const [name = ""] = line.split(/\s/u);
    return { name, isImplied: line.includes("// indirect") && `\n${sums}`.includes(`\n${name} `) };
  });
  return [
    ...required.filter(({ name }) => !isLocal(name)),
    ...replaced.flatMap(([from, name = "."]) =>
      name.startsWith(".") ? [] : { name, role: `the source of ${from}` },
    ),
  ];
}

/**
 * Tidying looks up every import that no module provides, so it runs without a network, after the
 * modules of go.mod are downloaded. Listing the packages finds the indirect ones that go.mod lacks.
 */
function lock(tree: Tree, name: string): Lock | null {
  if (hasFile(tree, "vendor/modules.txt")) return null;
  // The command of go.mod writes it.
  if (name === "go.sum") return { basis: null, command: "true" };
  const offline = "GOPROXY=off GOSUMDB=off GONOPROXY=none go";
  const download = "go mod download all";
  const list = `${offline} list -mod=mod -e -deps -test ./... >/dev/null`;
  return {
    isManifest: true,
    lockfiles: ["go.sum"],
    sources: /\.go$/u,
    basis: withoutComments(readText(tree, "go.mod")).split(/\s+/u),
    command:
      `${offline} mod tidy 2>/dev/null || { ${download} && { ${list}; ${download}; } && ` +
      // In a workspace, the imports of other members are in no go.mod.
      `${offline} mod tidy $(test -z "$(go env GOWORK)" || echo -e); }`,
  };
}

/** Adds a module with `go get`. */
export const packaging: Packaging = {
  manifests: /(?:^|\/)go\.mod$/u,
  names: /^[a-z\d-]+(?:\.[a-z\d-]+)+(?:\/[\w.-]+)*$/u,
  ecosystem: "go",
  registries: registriesOf.go,
  inputs: /(?:^|\/)go\.(?:mod|work)$/u,
  declared,
  locks: /(?:^|\/)go\.(?:mod|sum)$/u,
  lock: inOwnFolder(lock),
  locked: (name) => [String.raw`^(?:require |\t)${name} v(\S+)`],
  add(tree, wanted) {
    const { name, version } = wanted;
    const folder = folderPrefixOf(wanted.manifest);
    if (hasFile(tree, `${folder}vendor/modules.txt`)) {
      return no(`Quorum cannot update ${folder}vendor, so a person has to add modules`);
    }
    const steps = [
      `cd ${shellWord(`./${folder}`)}`,
      // In a module that is not tidy, tidying could add modules that nobody approved.
      "finish=$(go mod tidy -diff >/dev/null 2>&1 && echo mod tidy || echo get ./quorumimport)",
      `go get ${name}@${version === null ? "latest" : `v${version}`}`,
      // Without an import, the module would be marked as indirect.
      `p=$(go list -e -f '{{if .GoFiles}}{{.ImportPath}}{{end}}' ${name} ${name}/... | ` +
        "grep -v /internal | head -n 1)",
      "mkdir -p quorumimport",
      "file=$(mktemp quorumimport/XXXX.go)",
      String.raw`printf 'package quorumimport\nimport _ "%s"\n' "$p" >$file`,
      "go $finish",
    ];
    return ok({ command: steps.join(" && "), lockfiles: [`${folder}go.sum`, "go.work.sum"] });
  },
};

const packageOf = (name: string): string => name.replaceAll("-", "");

/** A new Go module. */
export const starters: readonly Starter[] = [
  {
    id: "go",
    language: "Go",
    runner: "go test",
    layout: (name) =>
      `module ${name}, package ${packageOf(name)} at the top, tests beside the code in *_test.go`,
    manifest: "go.mod",
    packages: [],
    toolchain: {
      name: "Go",
      command: "go version",
      // Without the last number, it would name a language, and no toolchain that Go can download.
      lineOf: (major, minor) => `${major}.${minor}.0`,
      // One ends each February and August, beginning with 1.26 in 2027.
      oldestIn: (year) => `1.${26 + Math.max(0, Math.ceil(2 * (year - 2027.1)))}.0`,
    },
    test: { command: "go test -json ./..." },
    testPaths: /(?:_test\.go|\/)$/u,
    files: (name, version) => ({
      "go.mod": [`module ${name}`, "", `go ${version}`],
      "doc.go": [
        `// Package ${packageOf(name)} is the module's public interface.`,
        `package ${packageOf(name)}`,
      ],
      "package_test.go": [
        `package ${packageOf(name)}`,
        "",
        "import (",
        '\t"go/build"',
        '\t"testing"',
        ")",
        "",
        "func TestPackageLoads(t *testing.T) {",
        '\tif _, err := build.ImportDir(".", 0); err != nil {',
        "\t\tt.Fatal(err)",
        "\t}",
        "}",
      ],
    }),
    ignored: ["*.test"],
    steps: [
      "- uses: actions/setup-go@v7",
      "  with:",
      "    go-version-file: go.mod",
      "- run: go test ./...",
    ],
  },
];

/** Go's formatter, which every module is expected to use, and `go vet`. */
export const style: readonly StyleRow[] = [
  {
    name: "gofmt",
    extensions: "go",
    call: /^go[ -]?fmt\b/u,
    options: /-s\b/u,
    configuredIn: (tree) => fileLike(tree, /^go\.(?:mod|work)$/u),
    commands: (options) => ({ format: `gofmt${options} -w "$@"`, probe: "gofmt </dev/null" }),
  },
  {
    name: "go vet",
    extensions: "go",
    // golangci-lint includes it by default.
    call: /^(?:go[ -]vet|golangci-lint)\b/u,
    configuredIn: (tree) => fileLike(tree, /^\.golangci\./u),
    commands: () => ({
      lint: `dirname -z "$@" | sort -zu | xargs -0 go vet`,
      probe: "go version",
      unresolved: "^vet: ",
    }),
  },
];
