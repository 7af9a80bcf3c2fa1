// C and C++.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { declarations, marking, modules, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { caches, style, tooling } from "./tooling.ts";

export const c: LanguageSupport<"c" | "cpp"> = {
  grammars: {
    c: { wasm: "tree-sitter-c/tree-sitter-c.wasm", extensions: ["c"], hasLargeLexer: true },
    cpp: {
      wasm: "tree-sitter-cpp/tree-sitter-cpp.wasm",
      // A header may be C++, whose grammar reads C too.
      extensions: ["h", "cc", "cpp", "cxx", "hh", "hpp", "hxx"],
      hasLargeLexer: true,
    },
  },
  rules,
  navigation: {
    calls: { call_expression: "function", new_expression: "type" },
    importLine: /^(?:#include|import)\b/,
    hasTestCalls: true,
  },
  declarations,
  marking,
  modules,
  redFlags,
  style,
  testing,
  tooling,
  caches,
};
