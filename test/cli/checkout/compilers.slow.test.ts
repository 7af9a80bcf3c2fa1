// The host's Go and Rust compilers work in the sandbox.
import { describe, expect, it } from "vitest";
import { inFolder } from "../../adapters/sandbox/host.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { repository } from "../halves.ts";
import { printed, runs } from "./printed.ts";

describe.skipIf(!isolates)(`provisions${needsBubblewrap}`, () => {
  it.skipIf(!runs("go", "version"))("hold Go where there is a go.mod", () =>
    inFolder(0o700, async (folder) => {
      const files = { "go.mod": "module a\n", "a.go": "package a\n" };
      repository(folder, files);
      expect(await printed(folder, "go build && echo built", files)).toBe("built\n");
    }),
  );

  it.skipIf(!runs("cargo", "--version"))("hold Rust where there is a Cargo.toml", () =>
    inFolder(0o700, async (folder) => {
      const manifest = '[package]\nname = "a"\nversion = "0.1.0"\n';
      const files = { "Cargo.toml": manifest, "src/lib.rs": "#[test]\nfn works() {}\n" };
      repository(folder, files);
      expect(await printed(folder, "cargo test", files)).toContain("test works ... ok");
    }),
  );
});
