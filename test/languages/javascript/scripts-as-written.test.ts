// Test scripts that reach into other packages, or would never end.
import { expect, it } from "vitest";
import type { Tree } from "../../../src/core/tree.ts";
import { testCandidates } from "../../../src/languages/javascript/test-commands.ts";

const manifest = (scripts: object) => ({ mode: "100644", content: JSON.stringify({ scripts }) });

function candidatesFor(test: string) {
  const files = [
    ["package.json", manifest({ test, types: "tsc --watch" })],
    ["a/package.json", manifest({ test: "mocha" })],
  ] as const;
  return testCandidates(new Map(files) as unknown as Tree, []);
}

it.each([
  ["npm test --prefix a && node --test", "mocha; node --test"],
  ["npm --prefix=./a run test && jest", "mocha; jest"],
  ["yarn --cwd a test; jest", "mocha; jest"],
  ["cd a && npm t && cd .. && jest", "mocha; jest"],
  ["node test/smoke.js && jest", "node test/smoke.js; jest"],
])("takes both halves of %s for tests", (script, shown) => {
  expect(candidatesFor(script)[0]).toMatchObject({ shown, build: null });
});

it.each([
  ["node --test --watch", "node --test"],
  ["node --watch-path=src --test", "node --test"],
  ["vitest -w", "vitest run"],
  ["nodemon -w src --exec 'mocha -b' -q", "mocha"],
  ["nodemon --exec mocha --watch src", "mocha"],
  ["nodemon test.js", "node test.js"],
  ["onchange 'src/**' -- jest", "jest"],
  ["tsc -w & jest --watchAll", "jest"],
  ["run-p types && jest", "jest"],
  ["mocha --inspect-brk", "mocha"],
  ["karma start", "karma start --single-run"],
  ["ng test", "ng test --watch=false"],
])("runs %s once", (script, shown) => {
  const all = candidatesFor(script);
  expect(all[0]?.shown).toBe(shown);
  expect(JSON.stringify(all)).not.toMatch(/npm test|run-p|-w\b|--watch(?!=false)/u);
});
