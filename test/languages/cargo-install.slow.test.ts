// A real Cargo install with a vendored crate: what is compiled once, and what in every job.
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { sha } from "../../src/core/kernel.ts";
import { readReport } from "../../src/core/verify/test-report.ts";
import { treeOf } from "../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../adapters/sandbox/opened.ts";

const manifest = (name: string) => `[package]\nname = "${name}"\nversion = "1.0.0"\n`;
const files = {
  ".cargo/config.toml": '[source]\ncrates-io.replace-with = "v"\nv.directory = "vendor"',
  "Cargo.toml": `${manifest("top")}[dependencies]\nother = "1"\nown.path = "own"`,
  "src/lib.rs": "#[test] fn agrees() { assert_eq!(own::N, other::N); }",
  "own/Cargo.toml": manifest("own"),
  "own/src/lib.rs": "pub const N: u8 = 1;",
  "vendor/other/.cargo-checksum.json": '{"files":{}}',
  "vendor/other/Cargo.toml": manifest("other"),
  "vendor/other/src/lib.rs": "pub const N: u8 = 1;",
};

it.skipIf(!isolates || spawnSync("cargo", ["--version"]).status !== 0)(
  "compiles dependencies once, and sees a change whatever its modification time",
  { timeout: 180_000 },
  async (test) => {
    const sandbox = await opened({ slots: 1 });
    test.onTestFinished(() => sandbox.close());
    const base = { head: sha("a".repeat(40)), tree: treeOf(files) };
    const outcome = await sandbox.run({
      project: { id: randomUUID(), base, manifests: base.tree, install: defaultConfig.install },
      tree: treeOf({ ...files, "own/src/lib.rs": "pub const N: u8 = 2;" }),
      command: "touch -d 2001-01-01 src/* own/src/* && cargo test --lib",
      limitMs: 150_000,
    });
    const { output } = finished(outcome);
    expect(output.match(/Compiling \w+/gu), output).toEqual(["Compiling own", "Compiling top"]);
    expect([...readReport(output).tests.values()]).toEqual(["failed"]);
  },
);
