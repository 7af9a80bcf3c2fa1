// Java.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const java: LanguageSupport<"java"> = {
  grammars: {
    java: { wasm: "tree-sitter-java/tree-sitter-java.wasm", extensions: ["java"] },
  },
  rules,
  declarations,
};
