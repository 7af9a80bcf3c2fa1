// Which of the base's compiler caches a changed tree may use.
import { expect, it } from "vitest";
import { cachesOf, isValidAfter } from "../../../src/core/verify/caches.ts";
import { changesBetween } from "../../../src/engine/tree/trees.ts";
import { projectWith, treeOf } from "../../sandbox/job.ts";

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
const tsconfig = (options: string) => ({ "tsconfig.json": `{${options}}`, "src/a.ts": "" });
const incremental = tsconfig('"incremental": true, "outDir": "./dist"');
const [byContent, byTime] = ["target/debug/incremental", "target/debug/deps"];

it.each([
  ["Go, after any change", go, { "a.go": null, data: "" }, ["~/.cache/go-build"]],
  ["Go, after a change of C code", cgo, { "include/a.h": "" }, []],
  ["Cargo, after an edit", cargo, { "src/a.rs": "", "README.md": "" }, [byContent, byTime]],
  ["Cargo, with a new test file", cargo, { "tests/a.rs": "" }, [byContent, byTime]],
  ["Cargo, after a deletion", cargo, { "src/a.rs": null }, [byContent]],
  ["Cargo, after a change of data", cargo, { "a.sql": "" }, [byContent]],
  ["Cargo, after a change of a build script", cargo, { "build.rs": "" }, [byContent]],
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
  ["CMake, with a committed folder", { "CMakeLists.txt": "", "build/a": "" }, {}, ["build-quorum"]],
  ["TypeScript, after an edit", incremental, { "src/a.ts": "" }, ["dist"]],
  ["TypeScript, after a move", incremental, { "src/a.ts": null, "src/b.ts": "" }, []],
  ["TypeScript, with committed output", { ...incremental, "dist/a.js": "" }, {}, []],
  ["TypeScript, with output at the top", tsconfig('"composite": true, "outDir": "."'), {}, []],
  ["TypeScript, not incremental", tsconfig('\n// "incremental": true,\n"outDir": "a"'), {}, []],
])("keeps only the safe caches of %s", (_, base, edits, valid) => {
  expect(validAfter(base, edits)).toEqual(valid);
});

it("finds the caches of a project in its folder", () => {
  const base = { "tool/Cargo.toml": "", "tool/build.rs": "", "tool/src/a.rs": "" };
  expect(validAfter(base, { "tool/build.rs": "" }, "tool")).toEqual([`tool/${byContent}`]);
});
