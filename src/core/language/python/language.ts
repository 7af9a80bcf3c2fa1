// Python.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const python: LanguageSupport<"python"> = {
  grammars: {
    python: { wasm: "tree-sitter-python/tree-sitter-python.wasm", extensions: ["py", "pyi"] },
  },
  rules,
  declarations,
};
