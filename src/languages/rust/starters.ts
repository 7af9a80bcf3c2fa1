// A new Rust library.
import type { Starter } from "../starter.ts";

export const starters: readonly Starter[] = [
  {
    id: "rust",
    language: "Rust",
    runner: "cargo test",
    layout: () => "code in src/, public entry src/lib.rs, tests in tests/*.rs",
    manifest: "Cargo.toml",
    packages: [],
    test: { command: "cargo test --no-fail-fast" },
    testPaths: /^tests\/[\w-]+\.rs$/u,
    files: (name) => ({
      "Cargo.toml": ["[package]", `name = "${name}"`, 'version = "0.1.0"', 'edition = "2021"'],
      "Cargo.lock": ["version = 3", "", "[[package]]", `name = "${name}"`, 'version = "0.1.0"'],
      "src/lib.rs": [`//! The public interface of ${name}.`],
      "tests/package.rs": [
        `use ${name.replaceAll("-", "_")} as _;`,
        "",
        "#[test]",
        "fn package_links() {",
        `    assert_eq!(env!("CARGO_PKG_NAME"), "${name}");`,
        "}",
      ],
    }),
    ignored: ["target/"],
    steps: ["- run: cargo test --locked"],
  },
];
