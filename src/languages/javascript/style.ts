// The formatters and linters of JavaScript and TypeScript.
import { entriesOf, field, readJson, stringsOf } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { fileLike, type StyleRow } from "../style.ts";

const code = "js jsx mjs cjs ts tsx mts cts";
const unresolved =
  "no-unsafe-(?:argument|assignment|call|member-access|return)|no-unresolved|" +
  "no-missing-(?:import|require)|import(?:-x)?[/(](?:named|namespace|default)";

/** Plug'n'Play has no node_modules. */
const bin = (name: string): string =>
  `$(test -f .pnp.cjs && echo yarn run -B ${name} || echo node_modules/.bin/${name})`;
const probe = (name: string): string => `${bin(name)} --version`;

const configured = (files: RegExp | null, key?: string) => (tree: Tree) =>
  (files && fileLike(tree, files)) ??
  (key && field(readJson(tree, "package.json"), key) ? "package.json" : undefined);

const scripts = (tree: Tree) =>
  entriesOf(field(readJson(tree, "package.json"), "scripts")).flatMap(([name, script]) =>
    stringsOf(script).map((command) => ({ command, source: `the ${name} script` })),
  );

/** Warnings do not fail CI unless their number is limited. */
const levelled = (options: string): string =>
  /-warnings/u.test(options) ? options : `${options} --quiet`;

export const style: readonly StyleRow[] = [
  {
    name: "prettier",
    scripts,
    extensions: `${code} json css scss less html vue md mdx yaml yml`,
    options: new RegExp(
      "--(?:no-semi|single-quote|use-tabs|no-bracket-spacing)|--(?:config|ignore-path|" +
        String.raw`print-width|tab-width|trailing-comma|arrow-parens|prose-wrap)[ =]\S+`,
      "u",
    ),
    configuredIn: configured(/^\.prettierrc|^prettier\.config\./u, "prettier"),
    commands: (options) => ({
      format: `${bin("prettier")}${options} --write "$@"`,
      probe: probe("prettier"),
    }),
  },
  {
    name: "biome",
    scripts,
    extensions: `${code} json jsonc css`,
    call: /^biome\b/u,
    configuredIn: configured(/^\.?biome\.jsonc?$/u),
    commands: () => ({
      format: `${bin("biome")} check --write "$@"`,
      lint: `${bin("biome")} lint --no-errors-on-unmatched --reporter=github "$@"`,
      probe: probe("biome"),
    }),
  },
  {
    name: "eslint",
    scripts,
    extensions: `${code} vue`,
    options: /(?:-c|--config|--ignore-path|--rulesdir|--max-warnings)[ =]\S+/u,
    configuredIn: configured(/^\.eslintrc|^eslint\.config\./u, "eslintConfig"),
    commands: (options) => ({
      lint: `${bin("eslint")}${levelled(options)} "$@"`,
      fix: `${bin("eslint")}${levelled(options)} --fix "$@"`,
      probe: probe("eslint"),
      unresolved,
    }),
  },
  {
    name: "xo",
    scripts,
    extensions: code,
    options: /--(?:space(?:=\d)?|no-semicolon|prettier)/u,
    configuredIn: configured(/^\.xo-config|^xo\.config\./u, "xo"),
    commands: (options) => ({
      lint: `${bin("xo")}${options} --quiet --reporter=stylish "$@"`,
      fix: `${bin("xo")}${options} --quiet --fix --reporter=stylish "$@"`,
      probe: probe("xo"),
      unresolved,
    }),
  },
  {
    name: "standard",
    scripts,
    extensions: "js jsx mjs cjs",
    options: /--(?:env|global|parser|plugin)[ =]\S+/u,
    configuredIn: configured(null, "standard"),
    commands: (options) => ({
      lint: `${bin("standard")}${options} "$@"`,
      fix: `${bin("standard")}${options} --fix "$@"`,
      probe: probe("standard"),
    }),
  },
  {
    name: "oxlint",
    scripts,
    extensions: code,
    options: /--(?:type-aware|deny-warnings)|(?:-[cADW]|--config|--max-warnings)[ =]\S+/u,
    configuredIn: configured(/^\.oxlintrc\.jsonc?$|^oxlint\.config\./u),
    commands: (options) => ({
      lint: `${bin("oxlint")}${levelled(options)} --format=unix "$@"`,
      probe: probe("oxlint"),
      unresolved,
    }),
  },
];
