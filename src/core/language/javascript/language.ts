// JavaScript and TypeScript.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { rules } from "./rules.ts";

export const javascript: LanguageSupport<"javascript" | "typescript" | "tsx"> = {
  grammars: {
    javascript: {
      wasm: "tree-sitter-javascript/tree-sitter-javascript.wasm",
      extensions: ["js", "mjs", "cjs", "jsx"],
    },
    typescript: {
      wasm: "tree-sitter-typescript/tree-sitter-typescript.wasm",
      extensions: ["ts", "mts", "cts"],
    },
    tsx: { wasm: "tree-sitter-typescript/tree-sitter-tsx.wasm", extensions: ["tsx"] },
  },
  rules,
  declarations,
};
