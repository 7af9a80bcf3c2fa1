// Go.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { goHarness } from "./scripts.ts";
import { declarations, marking, modules, rules, strayStatementErrors } from "./syntax.ts";
import { testing } from "./testing.ts";
import { caches, packaging, starters, style, tooling } from "./tooling.ts";

export const go: LanguageSupport<"go"> = {
  grammars: {
    go: { wasm: "tree-sitter-go/tree-sitter-go.wasm", extensions: ["go"] },
  },
  rules,
  errors: strayStatementErrors,
  harness: goHarness,
  navigation: {
    calls: { call_expression: "function" },
    importLine: /^(?:import|package)\b/,
    folderIsPackage: true,
    projectFile: "go.mod",
    lockfiles: ["go.sum"],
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
