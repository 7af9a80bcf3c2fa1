// How Go modules and workspaces are installed and tested.
import { hasFile, readText, shellWord } from "../manifests.ts";
import type { Install, TestCandidate, ToolchainNeed, Tooling } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { offlineVariables, registriesOf } from "../registries.ts";

export const tooling: Tooling = { toolchains, installs, hasMember, testCandidates };

/** Go reads a `go.work` in any folder above. */
function hasMember(tree: Tree): boolean {
  return hasFile(tree, "go.work");
}

const manifestOf = (tree: Tree) => ["go.work", "go.mod"].find((name) => hasFile(tree, name));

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
  const compile = precompile(tree);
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
function precompile(tree: Tree): string {
  const packages = patterns(tree);
  const hasC = [...tree.keys()].some((path) => /^(?!vendor\/).*\.(?:[ch](?:pp)?|cc)$/u.test(path));
  if (!hasC) return `go test -count=1 -exec=true ${packages}`;
  const downloaded = "(and .Module (not .Module.Main) (not .Module.Replace))";
  const format = `{{if and (not .ForTest) (or .Standard ${downloaded})}}{{.ImportPath}}{{end}}`;
  const list = `go list -e -deps -test -f '${format}' ${packages}`;
  return `p=$(${list}) && [ -n "$p" ] && go build $p`;
}

function testCandidates(tree: Tree): readonly TestCandidate[] {
  const source = manifestOf(tree);
  if (source === undefined) return [];
  const test = `go test -json ${patterns(tree)}`;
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
  const generate = { command: `go generate ${patterns(tree)}`, source: `go:generate in ${file}` };
  const isIgnored = find(/(?:^|\/)\.gitignore$/u, /^(?![#!_]|\*\.cgo).*\.go$/mu) !== undefined;
  return isIgnored ? [generate, null] : [null, generate];
}

/** `./...` ends at the boundary of a module, even in a workspace. */
function patterns(tree: Tree): string {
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
