// How CMake projects are built, tested and formatted. Their libraries come from the host.
import { textAt, type Tree } from "../../core/tree.ts";
import { hasFile, readText } from "../manifests.ts";
import { fileLike, type StyleRow } from "../style.ts";
import type { BuildCache } from "../testing.ts";
import type { TestCandidate, ToolchainNeed, Tooling } from "../tooling.ts";

export const tooling: Tooling = { toolchains, testCandidates };

const source = "CMakeLists.txt";
const listsOf = (tree: Tree) => readText(tree, source)?.replace(/^[ \t]*#.*/gmu, "");

function toolchains(tree: Tree): readonly ToolchainNeed[] {
  const lists = listsOf(tree);
  if (lists === undefined) return [];
  const least = /cmake_minimum_required\s*\(\s*VERSION\s+"?(\d+(?:\.\d+){1,2})/iu.exec(lists)?.[1];
  return [{ program: "cmake", version: least ? { range: `>=${least}`, source } : null }];
}

/** `X_BUILD_TESTS` and `X_TEST` turn the tests on; `X_CUDA_TEST` and `NO_TESTS` do not. */
const testOption = /^(?:\w*(?:build|enable|with)_?|[a-z\d]+_)?(?:unit_?)?test(?:s|ing)?$/iu;
const negated = /(?:^|_)(?:no|disable|skip|without)_/iu;

function testCandidates(tree: Tree): readonly TestCandidate[] {
  const lists = listsOf(tree);
  if (lists === undefined) return [];
  const isTaken = [...tree.keys()].some((path) => /^build(?:\/|$)/u.test(path));
  const folder = isTaken ? "build-quorum" : "build";
  const options = [...lists.matchAll(/option\s*\(\s*(\w{1,80})/giu)]
    .map(([, name = ""]) => (testOption.test(name) && !negated.test(name) ? ` -D${name}=ON` : ""))
    .join("");
  // CMake 4 refuses projects that declare an older minimum.
  const isOld = /^>=(?:2\.|3\.[0-4]\b)/u.test(toolchains(tree)[0]?.version?.range ?? "");
  const configure = `cmake -B ${folder}${isOld ? " -DCMAKE_POLICY_VERSION_MINIMUM=3.5" : ""}`;
  const candidate = (flags: string, command: string): TestCandidate => ({
    kind: "build file",
    command,
    shown: "ctest",
    source,
    build: {
      shown: "cmake --build",
      command: `${configure}${flags} && cmake --build ${folder} -j 4`,
      source,
    },
  });
  const xml = `ctest --test-dir ${folder} -Q --output-junit ctest.xml`;
  return [
    candidate(options, `${xml}; r=$?; cat ${folder}/ctest.xml; exit $r`),
    // The project's defaults, in a form that CMake before 3.21 understands.
    candidate("", `cd ${folder} && ctest`),
  ];
}

/** CMake does not know what these commands read, or does not repeat them in a used folder. */
const ownRules =
  /\b(?:ExternalProject_Add|add_custom_command|try_compile|try_run|EXISTS\s+\S*BINARY_DIR)\b/iu;
const plainBuild =
  /^cmake (?:-S ?\. )?-B ?([\w-]+)(?: -D[\w=.:-]+)* && cmake --build \1(?: -j ?\d*)?$/u;

export function caches(tree: Tree): readonly BuildCache[] {
  const hasOwnRules = [...tree.keys()].some(
    (path) => /(?:CMakeLists\.txt|\.cmake)$/u.test(path) && ownRules.test(textAt(tree, path) ?? ""),
  );
  if (!hasFile(tree, source) || hasOwnRules) return [];
  return ["build", "build-quorum"].map((folder) => ({
    paths: [folder],
    sources: /\.(?:[ch](?:pp|xx)?|cc|hh)$/u,
    holdsOutput: true,
    isRenewedBy: (command) => plainBuild.exec(command)?.[1] === folder,
  }));
}

export const style: readonly StyleRow[] = [
  {
    name: "clang-format",
    extensions: "c h cc cpp cxx hh hpp hxx",
    call: /^clang-format\b/u,
    options: /--?style[ =]\w\S*/u,
    configuredIn: (tree) => fileLike(tree, /^[._]clang-format$/u),
    commands: (options) => ({
      format: `clang-format${options} -i "$@"`,
      probe: "clang-format --version",
    }),
  },
];
