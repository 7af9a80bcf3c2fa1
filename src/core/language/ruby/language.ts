// Ruby.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const ruby: LanguageSupport<"ruby"> = {
  grammars: {
    ruby: {
      wasm: "tree-sitter-ruby/tree-sitter-ruby.wasm",
      extensions: ["rb", "rake", "gemspec"],
      hasLargeLexer: true,
    },
  },
  rules,
  declarations,
};
