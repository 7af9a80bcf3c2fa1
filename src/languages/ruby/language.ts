// Ruby.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { reservedNames } from "./errors.ts";
import { marking } from "./marking.ts";
import { modules } from "./modules.ts";
import { packaging } from "./packaging.ts";
import { redFlags } from "./red-flags.ts";
import { rules } from "./syntax.ts";
import { rubyHarness } from "./scripts.ts";
import { style } from "./style.ts";
import { testing } from "./testing.ts";
import { tooling } from "./tooling.ts";

export const ruby: LanguageSupport<"ruby"> = {
  grammars: {
    ruby: {
      wasm: "tree-sitter-ruby/tree-sitter-ruby.wasm",
      extensions: ["rb", "rake", "gemspec"],
      hasLargeLexer: true,
    },
  },
  rules,
  errors: reservedNames,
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
