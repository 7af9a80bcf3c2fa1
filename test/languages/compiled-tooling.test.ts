// What is detected in Go, Rust, Java and CMake repositories.
import { describe, expect, it } from "vitest";
import { tooling as cmake } from "../../src/languages/c/tooling.ts";
import { tooling as go } from "../../src/languages/go/tooling.ts";
import { tooling as java } from "../../src/languages/java/tooling.ts";
import { tooling as rust } from "../../src/languages/rust/tooling.ts";
import type { Tooling } from "../../src/languages/tooling.ts";
import { treeOf } from "../adapters/sandbox/job.ts";

function detect(tooling: Tooling, files: Readonly<Record<string, string>>) {
  const tree = treeOf(files);
  const candidates = tooling.testCandidates?.(tree, []) ?? [];
  return {
    ranges: tooling.toolchains?.(tree).map(({ version }) => version?.range ?? null),
    install: tooling.installs?.(tree, { scripts: false })[0],
    commands: candidates.map(({ command }) => command),
    builds: candidates.map(({ build }) => build?.command ?? null),
  };
}

it("a manifest among fixtures selects nothing", () => {
  const names = ["go.mod", "Cargo.toml", "pom.xml", "build.gradle", "CMakeLists.txt"];
  const files = Object.fromEntries(names.map((name) => [`test/${name}`, ""]));
  for (const tooling of [go, rust, java, cmake]) {
    expect(detect(tooling, files)).toEqual({ ranges: [], commands: [], builds: [] });
  }
});

it.each([
  [{ "go.mod": "\ufeffgo 1.22.1\r\n" }, go, [">=1.22.1"]],
  [{ "Cargo.toml": "", "rust-toolchain": "1.80.0\n" }, rust, ["1.80.0"]],
  [{ "Cargo.toml": "", "rust-toolchain.toml": '[toolchain]\nchannel = "1.80"' }, rust, ["1.80"]],
  [{ "Cargo.toml": '[workspace.package]\nrust-version = "1.71"' }, rust, [">=1.71"]],
  [{ "pom.xml": "<release>21</release>" }, java, [">=21"]],
  [{ "pom.xml": "<release>21</release>", ".java-version": "temurin64-25.0" }, java, ["25"]],
  [{ "pom.xml": "", ".java-version": "1.8" }, java, ["8"]],
  [{ "build.gradle.kts": "JavaLanguageVersion.of(17)" }, java, ["17", null]],
  [{ "CMakeLists.txt": "cmake_minimum_required(VERSION 3.8...3.28)" }, cmake, [">=3.8"]],
])("%j names its toolchain", (files, tooling, ranges) => {
  expect(detect(tooling, files).ranges).toEqual(ranges);
});

describe("Go", () => {
  it("tests every module of a workspace", () => {
    const work = 'use .\nuse (\n\t./a/ // one\n\t"b c"\n)\n';
    expect(detect(go, { "go.work": work }).commands).toEqual([
      "go test -json ./... ./a/... './b c/...'",
    ]);
  });

  it("tests nested modules that have tests, or else the top one alone", () => {
    const nested = { "a/go.mod": "", "a/a_test.go": "", "tools/go.mod": "" };
    const fixtures = { "testdata/go.mod": "", "testdata/a_test.go": "" };
    expect(detect(go, { "go.mod": "", ...nested, ...fixtures }).commands).toEqual([
      "go test -json ./...; r=$?; (cd ./a/ && go test -json ./...) || r=1; exit $r",
      "go test -json ./...",
    ]);
  });

  it("downloads nothing for a vendored module", () => {
    const { install } = detect(go, { "go.mod": "", "vendor/modules.txt": "" });
    expect(install?.command).not.toContain("download");
  });

  it.each([
    ["*_gen.go", ["go generate ./...", null]],
    ["*.cgo1.go\n_testmain.go", [null, "go generate ./..."]],
  ])("generates first only if code is missing: %j ignored", (ignored, builds) => {
    const files = { "go.mod": "", "a.go": "//go:generate go run ./gen", ".gitignore": ignored };
    expect(detect(go, files).builds).toEqual(builds);
  });
});

describe("Cargo", () => {
  it.each([
    ["[package]", ""],
    ["[package]\n[workspace]", " --workspace"],
    ['[package]\n[workspace]\ndefault-members = ["a"]', ""],
  ])("%j is tested with %j", (manifest, scope) => {
    const [first] = detect(rust, { "Cargo.toml": manifest }).commands;
    expect(first).toBe(`cargo test --no-fail-fast${scope}`);
  });

  it("checks the dependencies once where Clippy would do so in every job", () => {
    const precompiled = (manifest: string) =>
      detect(rust, { "Cargo.toml": manifest, "src/main.rs": "" }).install?.precompile;
    expect(precompiled("[lints.clippy]")).toMatch(/=env cargo check .*; cargo clean/u);
    expect(precompiled("")).not.toContain("cargo check");
  });

  it("keeps to the lockfile, and installs again only when a manifest changes", () => {
    const files = { "Cargo.toml": "", "Cargo.lock": "", "a/Cargo.toml": "" };
    expect(detect(rust, { ...files, "a/src/lib.rs": "" }).install).toMatchObject({
      command: "cargo fetch --locked",
      inputs: Object.keys(files),
    });
  });
});

it("Maven has the wrapper's version, but never comes from its address", () => {
  const url = "distributionUrl=https\\://example.org/apache-maven-3.9.6-bin.zip";
  const { install } = detect(java, { "pom.xml": "", ".mvn/wrapper/maven-wrapper.properties": url });
  expect(install?.command).toContain("/3.9.6/apache-maven-3.9.6-bin.tar.gz");
  expect(install?.command).not.toContain("example.org");
});

it("CMake gets only the options that turn ordinary tests on, and a free folder", () => {
  const names = ["MY_LIB_BUILD_TESTS", "A_TEST", "A_CUDA_TEST", "NO_TESTS", "A_SHARED"];
  const lists = names.map((name) => `option(${name} "" OFF)`).join("\n");
  expect(detect(cmake, { "CMakeLists.txt": lists, "build/x": "" }).builds[0]).toContain(
    "cmake -B build-quorum -DMY_LIB_BUILD_TESTS=ON -DA_TEST=ON &&",
  );
});
