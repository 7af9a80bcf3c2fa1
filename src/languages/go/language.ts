// Go.
import type { LanguageSupport } from "../language.ts";
import { caches } from "./caches.ts";
import { declarations } from "./declarations.ts";
import { strayStatements } from "./errors.ts";
import { marking } from "./marking.ts";
import { modules } from "./modules.ts";
import { packaging } from "./packaging.ts";
import { redFlags } from "./red-flags.ts";
import { rules } from "./syntax.ts";
import { goHarness } from "./scripts.ts";
import { starters } from "./starters.ts";
import { style } from "./style.ts";
import { testing } from "./testing.ts";
import { tooling } from "./tooling.ts";

export const go: LanguageSupport<"go"> = {
  grammars: {
    go: { wasm: "tree-sitter-go/tree-sitter-go.wasm", extensions: ["go"] },
  },
  rules,
  errors: strayStatements,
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
