// Which rows of a written probe count as compared, and what a crash of Quorum's programs leaves.
import { spawnSync } from "node:child_process";
import { afterAll, describe, expect, it } from "vitest";
import { harnessFor, shellHarness } from "../../../src/core/comparison/harness.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { observeProbe } from "../../../src/features/check/engine/probes.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { quickGo } from "../../core/comparison/quick-go.ts";
import { contextOf, type Files } from "./contexts.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());

/** The change replaces `1 + n` by the same sum, or by `edit`. */
async function observe(files: Files, path: string, script: string, edit = "n + 1") {
  const changed = { [path]: files[path]?.replaceAll("1 + n", edit) ?? "" };
  const quick = sandbox && { run: (job: SandboxJob) => sandbox.run({ ...job, env: quickGo }) };
  const context = await contextOf(quick, files, changed);
  const harness = script.startsWith("show '")
    ? shellHarness
    : harnessFor(context.head.tree, [path]);
  const observed = await observeProbe({ harness: harness ?? shellHarness, script }, context);
  return { ...observed, coverage: context.coverage.sum(), crashes: context.crashes };
}

const javascript = {
  "a.cjs": "exports.next = (n) => 1 + n;\nexports.other = () => 0;\n",
  "b.cjs":
    "const n = 1;\nconst start = 1 + n;\nexports.get = () => start;\nexports.kept = start;\n",
};

/** In each, two rows run the changed line and one between them does not. */
const languages = [
  {
    program: "node",
    path: "a.cjs",
    files: javascript,
    script: `const a = require("./a.cjs"); a.next(0);
show(() => a.next(1)); show(() => a.other()); show(() => a.next(2));
show(() => a.next(Math.random()));`,
  },
  {
    program: "python3",
    path: "a.py",
    files: { "a.py": "def next(n):\n  return 1 + n\nSTART = next(0)\n" },
    script: "import a\nshow(lambda: a.next(1))\nshow(lambda: a.START)\nshow(lambda: a.next(2))",
  },
  {
    program: "ruby",
    path: "a.rb",
    files: { "a.rb": "def following(n)\n  1 + n\nend\n" },
    script: 'require "./a"\nshow { following(1) }\nshow { 0 }\nshow { following(2) }',
  },
  {
    program: "go",
    path: "a.go",
    files: {
      "go.mod": "module a\n\ngo 1.18\n",
      "a.go": "package a\n\nfunc Next(n int) int {\n\treturn 1 + n\n}\n",
    },
    script: `import "a"
show(func() any { return a.Next(1) })
show(func() any { return 0 })
show(func() any { return a.Next(2) })`,
  },
  {
    program: "cargo",
    path: "src/lib.rs",
    files: {
      "Cargo.toml": '[package]\nname = "a"\nversion = "0.1.0"\nedition = "2021"\n',
      "src/lib.rs": "pub fn next(n: i32) -> i32 {\n    1 + n\n}\n",
    },
    script: "use a::*;\nshow(|| next(1));\nshow(|| 0);\nshow(|| next(2));",
  },
  {
    program: "bash",
    path: "a.cjs",
    files: javascript,
    script: ["next(1)", "other()", "next(2)"]
      .map((call) => `show 'node -p "require(\\"./a.cjs\\").${call}"'`)
      .join("\n"),
  },
].filter(({ program }) => !spawnSync(program, ["--version"]).error);

describe.skipIf(!isolates)(`a written probe${needsBubblewrap}`, () => {
  // Go compiles its standard library for each job.
  it.each(languages)(
    "counts the steady rows that run a changed line under $program",
    async ({ files, path, script }) => {
      expect(await observe(files, path, script)).toMatchObject({
        calls: 2,
        coverage: { lines: 1, compared: 1, uncompared: [] },
        crashes: [],
      });
    },
    240_000,
  );

  const loading = 'show(() => require("./b.cjs").kept);';

  it("does not count a row that only loads the changed line", async () => {
    expect(await observe(javascript, "b.cjs", loading)).toMatchObject({
      calls: 0,
      coverage: { ran: 1, compared: 0, uncompared: [{ path: "b.cjs", lines: [2] }] },
    });
  });

  it("counts a row that runs a function which reads the changed constant", async () => {
    const observed = await observe(javascript, "b.cjs", loading.replace("kept", "get()"));
    expect(observed).toMatchObject({ calls: 1, coverage: { compared: 1 } });
  });

  it("counts a row that only loads the line if its result differs", async () => {
    const observed = await observe(javascript, "b.cjs", loading, "n + 2");
    expect(observed).toMatchObject({ calls: 1, coverage: { compared: 1 } });
  });
});

describe.skipIf(!isolates)(`a crash${needsBubblewrap}`, () => {
  async function crashOf(command: string, files: Record<string, string>) {
    const { head, crashes, doubts } = await contextOf(sandbox, {}, {});
    const tree = withFiles(head.tree, files);
    await head.sandbox.command({ tree, command, programs: ["javascript", "python"] });
    return { crashes, doubts };
  }

  it.each([
    ["node .quorum-programs/javascript/show.cjs", {}, /ENOENT[^]*javascript\/show\.cjs:\d+/u],
    ["python3 .quorum-programs/python/quorum_script.py", {}, /quorum_script[^]*FileNotFound/u],
    ["node .quorum-build.cjs", { ".quorum-build.cjs": "let let;" }, /build\.cjs:1[^]*Syntax/u],
  ])("of `%s` is Quorum's, and keeps its trace", async (command, files, trace) => {
    expect(await crashOf(command, files)).toEqual({
      crashes: [expect.stringMatching(trace)],
      doubts: [expect.stringContaining("The fault is Quorum's")],
    });
  });

  const loaded = "node -r ./.quorum-programs/javascript/loader.cjs a.cjs";
  it.each([
    [loaded, { "a.cjs": "null.a;" }],
    [loaded, { "a.cjs": 'require("absent");' }],
    [loaded, { "a.cjs": 'require("./b.ts");', "b.ts": "let let: = ;" }],
    ["node .quorum-programs/javascript/show.cjs", { ".quorum-script": "let let;" }],
    [
      "QUORUM_SKIP= python3 .quorum-programs/python/quorum_script.py",
      { ".quorum-script": "def (", ".quorum-root": "" },
    ],
  ])("in `%s` with %j is the repository's", async (command, files) => {
    expect(await crashOf(command, files)).toEqual({ crashes: [], doubts: [] });
  });
});
