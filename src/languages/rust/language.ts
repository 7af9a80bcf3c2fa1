// Rust.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { rustHarness } from "./scripts.ts";
import { declarations, marking, modules, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { caches, packaging, starters, style, tooling } from "./tooling.ts";

export const rust: LanguageSupport<"rust"> = {
  grammars: {
    rust: { wasm: "tree-sitter-rust/tree-sitter-rust.wasm", extensions: ["rs"] },
  },
  rules,
  harness: rustHarness,
  fallsBackToShell: true,
  navigation: {
    calls: { call_expression: "function", macro_invocation: "macro" },
    importLine: /^use\b/,
    testAnnotation: /^#\[(?:\w+::)?test/,
    entryFiles: ["mod", "main", "lib"],
    projectFile: "cargo.toml",
    lockfiles: ["cargo.lock"],
  },
  declarations,
  marking,
  modules,
  redFlags,
  style,
  packaging,
  starters,
  testing,
  tooling,
  caches,
};
