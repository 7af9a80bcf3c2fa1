// The small piece of work that every injected run is about, its right answers and its tests.
import { defaultConfig, type Config } from "../../src/core/config/settings.ts";
import type { Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { rowMark } from "../../src/languages/scripts.ts";

/** What a repository and an issue hold. */
export interface Scene {
  readonly title: string;
  readonly body: string;
  readonly files: Readonly<Record<string, string>>;
  /** What the first CI run of the first unit says, which is red; null: every run is green. */
  readonly red: { readonly name: string; readonly summary: string } | null;
  /** The plan has only the first unit. */
  readonly isSingle?: boolean;
  /** The patch of the first unit is so large that the editor orders it into commits. */
  readonly isLarge?: boolean;
}

export const plainScene: Scene = {
  title: "Round prices half up",
  body:
    "`round(value)` cuts the third digit off. The price module shall round half up to cents, " +
    "and the cart shall round its total to cents.",
  files: {
    "package.json": '{ "name": "shop", "type": "module", "scripts": { "test": "node --test" } }\n',
    "src/price.js": [
      "/** The price in cents. */",
      "export function round(value) {",
      "  return Math.floor(value * 100) / 100;",
      "}",
      "",
    ].join("\n"),
    "src/cart.js": [
      'import { round } from "./price.js";',
      "",
      "export const half = (price) => round(price / 2);",
      "",
      "/** What all items cost. */",
      "export function total(items) {",
      "  return items.reduce((sum, item) => sum + item.price, 0);",
      "}",
      "",
    ].join("\n"),
    "test/price.test.js": [
      'import { test } from "node:test";',
      'import { equal } from "node:assert/strict";',
      'import { round } from "../src/price.js";',
      "",
      'test("keeps whole cents", () => equal(round(1.25), 1.25));',
      "",
    ].join("\n"),
  },
  red: null,
};

const rows = (i: number): string =>
  Array.from({ length: 20 }, (_, n) => `export const price${i}x${n} = (cart) => cart;\n`).join("");

/** Files for which an overview has no room. */
export const crowd = Object.fromEntries(
  Array.from({ length: 40 }, (_, i) => [`lib/price${i}.js`, rows(i)]),
);

export const config: Config = {
  ...defaultConfig,
  test: "npm test",
  vote: {
    ...defaultConfig.vote,
    unanimous: 2,
    lead: 2,
    proposals: 2,
    strataMin: 1,
    votesMax: 8,
    samplesMax: 12,
    replan: false,
  },
};

const testOf = (symbol: string, path: string, name: string, expected: string): string =>
  [
    'import { test } from "node:test";',
    'import { equal } from "node:assert/strict";',
    `import { ${symbol} } from "../${path}";`,
    "",
    `test("${name}", () => ${expected});`,
  ].join("\n");

/** The units with their right answers: `old` in `path` becomes `now`. */
export const units = [
  {
    title: "Round half up",
    quote: "The price module shall round half up to cents",
    path: "src/price.js",
    old: "  return Math.floor(value * 100) / 100;",
    now: "  return Math.round((value + Number.EPSILON) * 100) / 100;",
    tests: "test/round.test.js",
    test: testOf("round", "src/price.js", "rounds half up", "equal(round(1.126), 1.13)"),
  },
  {
    title: "Round the total",
    quote: "the cart shall round its total to cents",
    path: "src/cart.js",
    old: "  return items.reduce((sum, item) => sum + item.price, 0);",
    now: "  return round(items.reduce((sum, item) => sum + item.price, 0));",
    tests: "test/total.test.js",
    test: testOf(
      "total",
      "src/cart.js",
      "rounds the total",
      "equal(total([{ price: 1.005 }]), 1.01)",
    ),
  },
] as const;

/** What the right answer holds and a flawed one lacks, and the test that tells them apart. */
export const epsilon = "(value + Number.EPSILON)";
export const stored = "rounds a price that is stored a little too low";

/** What each named test needs to be found in the code; a test that is not known here fails. */
const needs: Readonly<Record<string, readonly [path: string, text: string]>> = {
  "rounds half up": ["src/price.js", "Math.round("],
  [stored]: ["src/price.js", epsilon],
  "rounds the total": ["src/cart.js", "return round("],
};

/** Reports as `node --test` would, by reading the files: nothing of them is ever executed. */
export const reading = (old: string, hasShortResults = false): Sandbox => ({
  async run({ tree }) {
    const script = [...tree].find(([path]) => path === ".quorum-script")?.[1].content;
    if (typeof script === "string")
      return { kind: "finished", code: 0, output: shown(tree, script, hasShortResults), ms: 1 };
    const names = [...tree].flatMap(([path, { content }]) =>
      path.startsWith("test/") && typeof content === "string"
        ? Array.from(content.matchAll(/^test\(("(?:[^"\\]|\\.)*")/gm), ([, name = ""]) =>
            String(JSON.parse(name)),
          )
        : [],
    );
    const passes = (name: string): boolean => name === old || holds(tree, name);
    const points = names.flatMap((name, i) => {
      const shown = name.replace(/[\\#]/g, "\\$&");
      return [`# Subtest: ${shown}`, `${passes(name) ? "ok" : "not ok"} ${i + 1} - ${shown}`];
    });
    const failed = names.filter((name) => !passes(name)).length;
    const lines = ["TAP version 13", ...points, `1..${names.length}`, "# duration_ms 1"];
    return { kind: "finished", code: failed > 0 ? 1 : 0, output: `${lines.join("\n")}\n`, ms: 1 };
  },
});

/**
 * A row for each label: the brief's example, or which tests hold and the label again.
 * @param isShort without the label, so that the result fits into a table.
 */
function shown(tree: Tree, script: string, isShort: boolean): string {
  const state = Object.keys(needs)
    .map((name) => Number(holds(tree, name)))
    .join("");
  const example = holds(tree, "rounds half up") ? '"1.13"' : '"1.12"';
  const result = (label: string): string =>
    label.startsWith('"round(1.126)') ? example : `"${state} ${isShort ? '"' : label.slice(1)}`;
  const labels = script.match(/(?<=^show\()"(?:[^"\\]|\\.)*"/gm) ?? [];
  const lines = labels.flatMap((label) => [`input ${label}`, `result ${result(label)}`]);
  return [...lines, 'end ""'].map((line) => `${rowMark}${line}\n`).join("");
}

function holds(tree: Tree, name: string): boolean {
  const [where, text] = needs[name] ?? [];
  if (where === undefined || text === undefined) return false;
  const found = [...tree].find(([path]) => path === where)?.[1].content;
  return typeof found === "string" && found.includes(text);
}
