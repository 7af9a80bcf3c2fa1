// Java.
import type { LanguageSupport } from "../language.ts";
import { caches } from "./caches.ts";
import { declarations } from "./declarations.ts";
import { marking } from "./marking.ts";
import { modules } from "./modules.ts";
import { packaging } from "./packaging.ts";
import { redFlags } from "./red-flags.ts";
import { rules } from "./syntax.ts";
import { style } from "./style.ts";
import { testing } from "./testing.ts";
import { tooling } from "./tooling.ts";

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
