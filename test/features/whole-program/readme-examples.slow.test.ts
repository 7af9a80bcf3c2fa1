// A README's examples in the real sandbox, on modules that import each other by their built names.
import { expect, it } from "vitest";
import { readmeProblems } from "../../../src/features/whole-program/engine/checks.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { fenced, inSandbox } from "../../engine/agents/workplace.ts";

const place = await inSandbox();
const example = `import { box, type Box } from "./src/index.js";
const one: Box = box(1);
one; // => { n: 1 }
box(-1); // => throws BoxError
box(2).n; // => 3`;

it.skipIf(!isolates)("reports a wrong result and a block that does not run", async () => {
  const files = {
    "package.json": '{ "name": "box", "type": "module" }',
    "src/index.ts": 'export { box, type Box } from "./box.js";',
    "src/box.ts": `export interface Box { n: number }
class BoxError extends Error { constructor(readonly n: number) { super("negative"); } }
export function box(n: number): Box { if (n < 0) throw new BoxError(n); return { n }; }`,
    "README.md": fenced(example) + fenced("unbox();"),
  };
  expect(await readmeProblems(place({ files, unit: { files: ["src/index.ts"] } }))).toEqual([
    "box(2).n gives 2, not 3",
    expect.stringContaining("unbox is not defined"),
  ]);
});
