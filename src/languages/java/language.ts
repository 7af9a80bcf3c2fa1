// Java.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { declarations, marking, modules, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { caches, packaging, style, tooling } from "./tooling.ts";

export const java: LanguageSupport<"java"> = {
  grammars: {
    java: { wasm: "tree-sitter-java/tree-sitter-java.wasm", extensions: ["java"] },
  },
  rules,
  navigation: {
    calls: { method_invocation: "name", object_creation_expression: "type" },
    importLine: /^(?:import|package)\b/,
    testAnnotation: /^@\w*Test\b/,
    folderIsPackage: true,
  },
  declarations,
  marking,
  modules,
  redFlags,
  style,
  packaging,
  testing,
  tooling,
  caches,
};
