// The core should know features only through their tables. This test keeps it from learning more.
import { expect, it } from "vitest";
import { sources } from "./source.ts";

/** Tables included. Lower it when you remove an import, and never raise it. */
const importsMax = 72;

it(`imports features into core at most ${importsMax} times`, () => {
  const imports = sources("src/core")
    .flatMap((source) => source.imports)
    .filter(({ file }) => file?.startsWith("src/features/"));
  const remedy = "list the feature in src/features/tables/, or move what every run needs into core";
  expect(imports).not.toEqual([]);
  expect(imports.length, remedy).toBeLessThanOrEqual(importsMax);
});
