// Code outside a language's folder reaches the language only through the table.
import { expect, it } from "vitest";
import { languages } from "../../src/languages/table.ts";
import { sources } from "./source.ts";

const folder = /^src\/languages\/(?:\w+\/|table\.ts)/;
/** These name a toolchain's program or folder on the host, so they are outside core. */
const exempt = /^src\/(?:cli\/checkout\/installed|adapters\/sandbox\/host)\//;

it("only language folders and their table name a language", () => {
  const names = new Set<unknown>(languages);
  const others = sources("src").filter(({ file }) => !folder.test(file) && !exempt.test(file));
  const wrong = others.flatMap(({ file, imports, nodes }) => {
    const imported = imports.filter((one) => /^src\/languages\/\w+\//.test(one.file ?? ""));
    const literals = nodes.filter(({ type }) => type === "Literal");
    // "tsx" is also a mode of oxc.
    const named = literals
      .map((node) => node["value"])
      .filter((value) => names.has(value) && !(value === "tsx" && file.endsWith("/language.ts")));
    return [...imported.map(({ from }) => from), ...named].map((one) => `${file}: ${String(one)}`);
  });
  expect(wrong, "add a member to LanguageSupport instead").toEqual([]);
});
