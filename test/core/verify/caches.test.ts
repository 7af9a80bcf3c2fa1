// Which of the base's compiler caches a changed tree may use.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { cachesOf, isRenewedIn, isValidAfter } from "../../../src/core/verify/dependencies.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { inFolder } from "../../../src/languages/manifests.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";

type Files = Readonly<Record<string, string>>;

/** The first path of each cache that is valid after the edits. Null deletes a file. */
function validAfter(base: Files, edits: Readonly<Record<string, string | null>>, folder?: string) {
  const tree = treeOf(base);
  const after = new Map(
    [
      ...treeOf({ ...base, ...Object.fromEntries(Object.keys(edits).map((one) => [one, "2"])) }),
    ].filter(([path]) => edits[path] !== null),
  );
  return cachesOf({ ...projectWith(tree), ...(folder && { folder }) })
    .filter((cache) => isValidAfter(cache, tree, changesBetween(tree, after)))
    .map(({ paths }) => paths[0]);
}

const go = { "go.mod": "module m\n", "a.go": "" };
const cgo = { ...go, "include/a.h": "" };
const cargo = { "Cargo.toml": "", "build.rs": "", "src/a.rs": "", "a.sql": "", "README.md": "" };
const maven = { "pom.xml": "", "src/A.java": "", "src/a.xml": "" };
const gradle = { "build.gradle": "", "src/main/A.java": "" };
const python = { "p/__init__.py": "", "p/a.py": "#".repeat(1_000_000) };
const [byContent, byTime] = ["target/debug/incremental", "target/debug/deps"];

it.each([
  ["Go, after any change", go, { "a.go": null, data: "" }, ["~/.cache/go-build"]],
  ["Go, after a change of C code", cgo, { "include/a.h": "" }, []],
  ["Cargo, after an edit", cargo, { "src/a.rs": "", "README.md": "" }, [byContent, byTime]],
  ["Cargo, with a new test file", cargo, { "tests/a.rs": "" }, [byContent, byTime]],
  ["Cargo, after a deletion", cargo, { "src/a.rs": null }, [byContent]],
  ["Cargo, after a change of data", cargo, { "a.sql": "" }, [byContent]],
  ["Cargo, after a change of a build script", cargo, { "build.rs": "" }, [byContent]],
  ["Python, after an edit", python, { "p/a.py": "", "p/b.py": "" }, ["p/__pycache__"]],
  ["Python, after a package is deleted", python, { "p/__init__.py": null }, []],
  ["Python, in a small package", { ...python, "p/a.py": "" }, {}, []],
  ["Maven, after an edit", maven, { "src/A.java": "" }, ["target/classes"]],
  ["Maven, after a deletion", maven, { "src/A.java": null }, []],
  ["Maven, after a change of a resource", maven, { "src/a.xml": "" }, []],
  [
    "Maven, that ignores dependents",
    { ...maven, "pom.xml": "<useIncrementalCompilation>" },
    {},
    [],
  ],
  ["Gradle, with a new test", gradle, { "src/test/ATest.java": "" }, [".gradle"]],
  ["Gradle, after a change of the build", gradle, { "build.gradle": "" }, []],
  ["CMake, with a rule of its own", { "CMakeLists.txt": "add_custom_command()" }, {}, []],
  ["CMake, that keeps a result", { "CMakeLists.txt": "try_run(a b c)" }, {}, []],
  ["Gradle, with a condition", { "build.gradle": "onlyIf { !made }" }, {}, []],
  ["CMake, with a committed folder", { "CMakeLists.txt": "", "build/a": "" }, {}, ["build-quorum"]],
])("keeps only the safe caches of %s", (_, base, edits, valid) => {
  expect(validAfter(base, edits)).toEqual(valid);
});

it("finds the caches of a project in its folder", () => {
  const base = { "tool/Cargo.toml": "", "tool/build.rs": "", "tool/src/a.rs": "" };
  expect(validAfter(base, { "tool/build.rs": "" }, "tool")).toEqual([`tool/${byContent}`]);
});

const cmake = { "CMakeLists.txt": "option(BUILD_TESTS)\nenable_testing()\n" };
const renewedIn = (base: Files, setup: string | null, command: string) =>
  cachesOf(projectWith(treeOf(base)))
    .filter((cache) => cache.isRenewedBy && isRenewedIn(cache, { setup, command }))
    .map(({ paths }) => paths[0]);

it.each([
  [byTime, cargo],
  ["target/classes", maven],
  [".gradle", gradle],
  ["build", cmake],
])("gives %s to the detected commands, also in a folder", (path, base) => {
  const [test] = testCandidates(treeOf(base), defaultConfig);
  for (const folder of ["", "my tool"]) {
    const setup = test?.build ? inFolder(folder, test.build.command) : null;
    expect(renewedIn(base, setup, inFolder(folder, test?.command ?? ""))).toEqual([path]);
  }
});

it.each([
  [null, "mvn surefire:test", maven],
  [null, "mvn test -Dmaven.main.skip", maven],
  ["make classes", "mvn test", maven],
  [null, "gradle test -x compileJava", gradle],
  ["cargo test --no-run", "./run-each target/debug/deps/*", cargo],
  ["test -d build || cmake -B build && cmake --build build", "ctest", cmake],
])("gives no output to the setup %j with `%s`", (setup, command, base) => {
  expect(renewedIn(base, setup, command)).toEqual([]);
});

it("compiles the tools of Go that tests run", () => {
  const base = { ...go, "a_test.go": 'exec.Command("go", "tool", "nm", program)' };
  expect(cachesOf(projectWith(treeOf(base)))[0]?.fill).toMatch(/; go tool -n nm$/u);
});
