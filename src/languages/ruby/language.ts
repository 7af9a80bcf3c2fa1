// Ruby.
import type { LanguageSupport } from "../language.ts";
import { redFlags } from "./red-flags.ts";
import { rubyHarness } from "./scripts.ts";
import { declarations, marking, modules, reservedNameErrors, rules } from "./syntax.ts";
import { testing } from "./testing.ts";
import { packaging, style, tooling } from "./tooling.ts";

export const ruby: LanguageSupport<"ruby"> = {
  grammars: {
    ruby: {
      wasm: "tree-sitter-ruby/tree-sitter-ruby.wasm",
      extensions: ["rb", "rake", "gemspec"],
      hasLargeLexer: true,
    },
  },
  rules,
  errors: reservedNameErrors,
  harness: (path, tree) => (path.endsWith(".rb") ? rubyHarness(path, tree) : null),
  navigation: {
    calls: { call: "method" },
    identifiers: ["constant"],
    importLine: /^require\w* ['"]/,
    importCall: "require(",
    hasTestCalls: true,
    lockfiles: ["gemfile.lock"],
  },
  declarations,
  marking,
  modules,
  redFlags,
  style,
  packaging,
  testing,
  tooling,
};
