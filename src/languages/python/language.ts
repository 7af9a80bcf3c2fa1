// Python.
import type { LanguageSupport } from "../language.ts";
import { style } from "./manifests.ts";
import { findPublicModules } from "./public-names.ts";
import { redFlags } from "./red-flags.ts";
import { examples, properties, pythonHarness } from "./scripts.ts";
import {
  declarations,
  indentationErrors,
  inKnownSyntax,
  marking,
  modules,
  rules,
} from "./syntax.ts";
import { testing } from "./testing.ts";
import { packaging } from "./packaging.ts";
import { caches, starters, tooling } from "./tooling.ts";
import { variation } from "./varied-tests.ts";

export const python: LanguageSupport<"python"> = {
  grammars: {
    python: { wasm: "tree-sitter-python/tree-sitter-python.wasm", extensions: ["py", "pyi"] },
  },
  rules,
  inKnownSyntax,
  errors: indentationErrors,
  harness: (path, tree) => (path.endsWith(".py") ? pythonHarness(path, tree) : null),
  publicModules: findPublicModules,
  properties,
  variation,
  navigation: {
    calls: { call: "function" },
    importLine: /^(?:from \S+ )?import\b/,
    entryFiles: ["__init__"],
    projectFile: "pyproject",
    lockfiles: ["poetry.lock", "uv.lock"],
  },
  caches,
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
