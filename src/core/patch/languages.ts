// The table of language rules: what a grammar means for keys, imports, indents and tests.
import { c } from "../language/c/rules.ts";
import { familyOf, type Family } from "./families.ts";
import { go } from "../language/go/rules.ts";
import { java } from "../language/java/rules.ts";
import { javascript } from "../language/javascript/rules.ts";
import { python } from "../language/python/rules.ts";
import { ruby } from "../language/ruby/rules.ts";
import { rust } from "../language/rust/rules.ts";
import type { Rules } from "../language/rules.ts";
import type { Language } from "./syntax.ts";

const table: Readonly<Record<Family, Rules>> = {
  javascript,
  python,
  go,
  rust,
  java,
  c,
  ruby,
};

export const rulesOf = (language: Language): Rules => table[familyOf(language)];
