// Python.
import type { LanguageSupport } from "../language.ts";
import { declarations } from "./declarations.ts";
import { examples } from "./examples.ts";
import { indentationErrors } from "./indentation.ts";
import { marking } from "./marking.ts";
import { modules } from "./modules.ts";
import { packaging } from "./packaging.ts";
import { properties } from "./properties.ts";
import { redFlags } from "./red-flags.ts";
import { rules } from "./syntax.ts";
import { pythonHarness } from "./scripts.ts";
import { starters } from "./starters.ts";
import { style } from "./style.ts";
import { testing } from "./testing.ts";
import { tooling } from "./tooling.ts";
import { variation } from "./variation.ts";

export const python: LanguageSupport<"python"> = {
  grammars: {
    python: { wasm: "tree-sitter-python/tree-sitter-python.wasm", extensions: ["py", "pyi"] },
  },
  rules,
  errors: indentationErrors,
  harness: (path, tree) => (path.endsWith(".py") ? pythonHarness(path, tree) : null),
  properties,
  variation,
  navigation: {
    calls: { call: "function" },
    importLine: /^(?:from \S+ )?import\b/,
    entryFiles: ["__init__"],
    projectFile: "pyproject",
    lockfiles: ["poetry.lock", "uv.lock"],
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
