// JavaScript and TypeScript.
import type { LanguageSupport } from "../language.ts";
import { modules } from "./modules.ts";
import { findPublicModules } from "./public-names.ts";
import { redFlags } from "./red-flags.ts";
import { examples, javascriptHarness, properties } from "./scripts.ts";
import { declarations, marking, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { packaging } from "./packaging.ts";
import { starters, style, tooling } from "./tooling.ts";
import { variation } from "./varied-tests.ts";

export const javascript: LanguageSupport<"javascript" | "typescript" | "tsx"> = {
  grammars: {
    javascript: {
      wasm: "tree-sitter-javascript/tree-sitter-javascript.wasm",
      extensions: ["js", "mjs", "cjs", "jsx"],
      oxc: "jsx",
    },
    typescript: {
      wasm: "tree-sitter-typescript/tree-sitter-typescript.wasm",
      extensions: ["ts", "mts", "cts"],
      oxc: "ts",
    },
    tsx: { wasm: "tree-sitter-typescript/tree-sitter-tsx.wasm", extensions: ["tsx"], oxc: "tsx" },
  },
  rules,
  harness: (path, tree) => (/\.d\.\w+$/u.test(path) ? null : javascriptHarness(path, tree)),
  publicModules: findPublicModules,
  properties,
  variation,
  navigation: {
    calls: {
      call_expression: "function",
      new_expression: "constructor",
      jsx_opening_element: "name",
      jsx_self_closing_element: "name",
    },
    identifiers: ["shorthand_property_identifier"],
    importLine: /^import\b/,
    importCall: "require(",
    testAnnotation: /^@\w*Test\b/,
    hasTestCalls: true,
    entryFiles: ["index"],
    projectFile: "package.json",
    lockfiles: ["package-lock.json", "npm-shrinkwrap.json", "yarn.lock", "pnpm-lock.yaml"],
  },
  declarations,
  examples,
  marking,
  modules,
  redFlags,
  style,
  packaging,
  starters,
  testing,
  tooling,
};
