// PHP.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { declarations, marking, modules, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { tooling } from "./tooling.ts";

export const php: LanguageSupport<"php"> = {
  grammars: {
    php: { wasm: "tree-sitter-php/tree-sitter-php.wasm", extensions: ["php"], hasLargeLexer: true },
  },
  rules,
  navigation: {
    calls: {
      function_call_expression: "function",
      member_call_expression: "name",
      nullsafe_member_call_expression: "name",
      scoped_call_expression: "name",
    },
    identifiers: ["name"],
    importLine: /^(?:use|namespace|(?:require|include)(?:_once)?)\b/,
    testAnnotation: /^#\[Test\]|@test\b/,
    projectFile: "composer.json",
    lockfiles: ["composer.lock"],
  },
  declarations,
  marking,
  modules,
  redFlags,
  testing,
  tooling,
};
