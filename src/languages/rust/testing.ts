// How tests in Rust are found, run and read.
import { appended, type Testing } from "../testing.ts";
import { readCargo, whyCargo } from "./cargo.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\bcargo (?:\+\S+ )?(?:hack |llvm-cov )?(?:test|nextest)\b/u],
    setups: [
      {
        program: "cargo",
        actions: /rust-toolchain$|^actions-rs\/toolchain$/u,
        input: "toolchain",
        images: /^rust$/u,
        allowsNewer: "always",
      },
    ],
    // With `-Dwarnings`, a newer compiler would fail the build.
    toolVariables: /^(?:CARGO_|SCCACHE_|RUST(?:UP|C|DOC|FLAGS|_BACKTRACE))/u,
  },
  runners: [
    {
      id: "cargo",
      name: "cargo test",
      command: "cargo test --no-fail-fast",
      read: readCargo,
      why: whyCargo,
      isExample: true,
    },
  ],
  withFailingTest,
  noise: /^test .* \.\.\. ok$|^ +Compiling \S+ v\d/u,
  hasInlineTests: true,
  fileNames: [/^tests?\.rs$/i],
};

function withFailingTest(text: string, n: number): string | null {
  if (!/^[ \t]*#\[test\]/mu.test(text)) return null;
  const head = ["#[cfg(test)]", "#[test]", `fn quorum_control_${n}() {`];
  return appended(text, ...head, '    panic!("control");', "}");
}
