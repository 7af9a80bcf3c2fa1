// The code of the month's repositories: functions that add a number, and how their tests "run".
import type { Tree } from "../../src/core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { rowMark } from "../../src/languages/scripts.ts";

/** Texts by path. */
export type Texts = ReadonlyMap<string, string>;

/** By function, what it returns for 10. */
export type Demands = Readonly<Record<string, number>>;

export const licenceHeader = "// SPDX-License-Identifier: MIT";

/** How issues, comments and briefs ask for a result. */
export const demand = (name: string, result: number): string =>
  `\`${name}(10)\` should return ${result}`;

/** The last demand for a function counts. */
export const demandsIn = (text: string): Demands =>
  Object.fromEntries(
    [...text.matchAll(/(\w+)\(10\)\W{0,2} should return (\d+)/gu)].map(([, name = "", result]) => [
      name,
      Number(result),
    ]),
  );

export const sourceOf = (name: string, result: number, parameter = "amount"): string =>
  `export function ${name}(${parameter}) {\n  return ${parameter} + ${result - 10};\n}\n`;

export const testOf = (name: string, result: number): string =>
  'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
  `import { ${name} } from "../src/${name}.js";\n\n` +
  `test("${name} of 10 is ${result}", () => assert.equal(${name}(10), ${result}));\n`;

export const textsOf = (tree: Tree): Texts =>
  new Map(
    [...tree].flatMap(([path, { content }]) =>
      typeof content === "string" ? [[path, content] as const] : [],
    ),
  );

export const pathOf = (texts: Texts, name: string): string | undefined =>
  [...texts.keys()].find((path) => `/${path}`.endsWith(`/src/${name}.js`));

/** What a function returns; null where it does not exist. */
export function resultOf(texts: Texts, name: string, input = 10): number | null {
  const added = /return \w+ \+ (-?\d+);/u.exec(texts.get(pathOf(texts, name) ?? "") ?? "")?.[1];
  return added === undefined ? null : input + Number(added);
}

/** The report of `node --test` on the test files below a folder. */
export function runTests(texts: Texts, folder = ""): { code: number; output: string } {
  const results = [...texts]
    .filter(([path]) => path.startsWith(folder) && path.endsWith(".test.js"))
    .flatMap(([, text]) => [...text.matchAll(/^test\("(.+?)"(?:.*equal\((\w+)\(10\), (\d+))?/gmu)])
    .map(([, title, name, result]) => ({
      title,
      passes: name !== undefined && resultOf(texts, name) === Number(result),
    }));
  const [all, failed] = [results.length, results.filter(({ passes }) => !passes).length];
  const output = [
    "TAP version 13",
    ...results.map(({ title, passes }, i) => `${passes ? "ok" : "not ok"} ${i + 1} - ${title}`),
    `1..${all}\n# tests ${all}\n# pass ${all - failed}\n# fail ${failed}`,
    "# cancelled 0\n# skipped 0\n# todo 0\n# duration_ms 1\n",
  ].join("\n");
  return { code: failed > 0 ? 1 : 0, output };
}

/** Prints what a script or the test command would, without starting a process. */
export function outcomeOf({ tree, command }: SandboxJob): SandboxOutcome {
  const texts = textsOf(tree);
  const script = [...texts].find(([path]) => path.endsWith(".quorum-script"))?.[1];
  if (script === undefined) {
    const folder = /packages\/\w+/u.exec(command)?.[0];
    return { kind: "finished", ...runTests(texts, folder), ms: 1 };
  }
  const rows = [...script.matchAll(/^show\(.*?(\w+)\((\d+)\)/gmu)].map(([, name = "", input]) => {
    const result = resultOf(texts, name, Number(input)) ?? "throws Error: Cannot find module";
    return `${rowMark}input "${name}(${input})"\n${rowMark}result "${result}"\n`;
  });
  return { kind: "finished", code: 0, output: `${rows.join("")}${rowMark}end ""\n`, ms: 1 };
}
