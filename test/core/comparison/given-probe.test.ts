// The language of a caller's probe, and when it counts as not running.
import { describe, expect, it } from "vitest";
import { findProbeFailure, harnessOfProbe } from "../../../src/core/comparison/given-probe.ts";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";

const tree = withFiles(new Map(), {
  "web/app.ts": "export function start() {}\n",
  "src/shop/__init__.py": "",
  "go.mod": "module shop\n",
  "shop.go": "package shop\n",
  "Cargo.toml": '[package]\nname = "shop"\n',
  "src/lib.rs": "",
  "lib/shop.rb": "",
});
const changed = [...tree.keys()].slice(0, 1);

describe("the language of a caller's probe", () => {
  it.each([
    ["", "show(async () => f(1));", 'import { start } from "./web/app.ts";'],
    ["", "import shop\nshow(lambda: shop.f(1))", "import shop"],
    ["", "show.source('x = f(); x.size')", "import shop"],
    ["", "show(func() any { return values(F(1)) })", 'import "shop"'],
    ["", "show(|| f(1));", "use shop::*;"],
    ["", "show('f(1)') { f(1) }", 'require "./lib/shop"'],
    ["", "show 'node -p \"(() => 1)()\"'", "make -s"],
    ["", "show(lambda: p.func())", "import shop"],
    ["", 'show(() => parse("func() {}"));', 'import { start } from "./web/app.ts";'],
    ["", "show(function () { return 1; });", 'import { start } from "./web/app.ts";'],
    [".py", "show(f(1))", "import shop"],
    [".txt", "show(f(1))", 'import { start } from "./web/app.ts";'],
  ])("with the extension %j and %j", (extension, script, setupExample) => {
    expect(harnessOfProbe({ extension, script }, tree, changed)).toMatchObject({ setupExample });
  });
});

describe("the failure of a caller's probe", () => {
  const runOf = (results: readonly string[], ended = true) => ({
    rows: results.map((result) => ({ input: "f()", result })),
    ended,
    noise: "",
  });
  const slip = "throws ReferenceError: f is not defined";

  it.each([
    [[runOf([]), runOf([])], "It never calls show, so it has no rows."],
    [[runOf([slip]), runOf([slip])], `f() ${slip}`],
    [[runOf(["1"], false), runOf(["1"], false)], "It stops after 1 of its rows."],
    [[runOf(["1"]), runOf([], false)], undefined],
    [[runOf([slip, "throws TypeError: no"]), runOf([slip])], undefined],
  ])("is named only if it works on no version: %#", (runs, error) => {
    expect(findProbeFailure(runs, shellHarness)?.error).toBe(error);
  });
});
