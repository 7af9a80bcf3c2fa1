// Go.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const go: LanguageSupport<"go"> = {
  grammars: {
    go: { wasm: "tree-sitter-go/tree-sitter-go.wasm", extensions: ["go"] },
  },
  rules,
  declarations,
};
