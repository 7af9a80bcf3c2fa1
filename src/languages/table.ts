// The supported languages. To add one, write its folder and list it here.
import { assert } from "../core/kernel.ts";
import type { Path } from "../core/tree.ts";
import { c } from "./c/language.ts";
import { go } from "./go/language.ts";
import { java } from "./java/language.ts";
import { javascript } from "./javascript/language.ts";
import type { Grammar, LanguageSupport } from "./language.ts";
import { php } from "./php/language.ts";
import { python } from "./python/language.ts";
import type { FlagRules, Patterns } from "./red-flags.ts";
import { ruby } from "./ruby/language.ts";
import { rust } from "./rust/language.ts";
import type { SyntaxRules } from "./syntax.ts";

const table = {
  javascript,
  python,
  go,
  rust,
  java,
  c,
  ruby,
  php,
};

/** The name of a language folder. */
type Family = keyof typeof table;
/** The name of a grammar. Files without one are keyed by their exact text. */
export type Language = { [F in Family]: keyof (typeof table)[F]["grammars"] }[Family];

export const supportedLanguages: readonly LanguageSupport[] = Object.values(table);

const rows = new Map(
  supportedLanguages.flatMap((support) =>
    Object.entries(support.grammars).map(
      ([name, grammar]) => [name, { support, grammar }] as const,
    ),
  ),
);

export const languages = [...rows.keys()].filter((name): name is Language => rows.has(name));

function rowOf(language: Language) {
  const row = rows.get(language);
  assert(row !== undefined, "every language is in the table");
  return row;
}

export const supportOf = (language: Language): LanguageSupport => rowOf(language).support;
export const grammarOf = (language: Language): Grammar => rowOf(language).grammar;
export const rulesOf = (language: Language): SyntaxRules => supportOf(language).rules;

export const flagRulesOf = (language: Language): FlagRules => supportOf(language).redFlags;

/** The patterns of one kind from all languages. */
export const patternsOf = (kind: keyof Patterns): readonly RegExp[] =>
  supportedLanguages.flatMap(({ redFlags }) => redFlags.patterns[kind] ?? []);

const byExtension = new Map(
  languages.flatMap((name) => grammarOf(name).extensions.map((one) => [one, name] as const)),
);

/** The language of a file by its extension, or null when no grammar fits. */
export const languageOf = (path: string): Language | null =>
  path.includes(".") ? (byExtension.get(path.slice(path.lastIndexOf(".") + 1)) ?? null) : null;

/** The support for a file by its extension, or null when no grammar fits. */
export function supportAt(path: string): LanguageSupport | null {
  const language = languageOf(path);
  return language && supportOf(language);
}

export const packagingOf = (path: Path) =>
  supportedLanguages.find(({ packaging }) => packaging?.manifests.test(path))?.packaging;
