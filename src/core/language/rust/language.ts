// Rust.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const rust: LanguageSupport<"rust"> = {
  grammars: {
    rust: { wasm: "tree-sitter-rust/tree-sitter-rust.wasm", extensions: ["rs"] },
  },
  rules,
  declarations,
};
