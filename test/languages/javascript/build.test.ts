// Which workspaces of a monorepo are built before its tests.
import { expect, it } from "vitest";
import { testCandidates } from "../../../src/languages/javascript/test-commands.ts";
import { treeOf } from "../../core/patch/trees.ts";

const member = (name: string, scripts: object, ...uses: readonly string[]) => {
  const dependencies = Object.fromEntries(uses.map((one) => [one, "*"]));
  const manifest = { name, main: "dist/index.js", scripts: { build: "tsc", ...scripts } };
  return { [`p/${name}/package.json`]: JSON.stringify({ ...manifest, dependencies }) };
};

function buildsOf(files: Readonly<Record<string, string>>, scripts = {}) {
  const tree = treeOf({
    "package.json": JSON.stringify({ workspaces: ["p/*"], scripts }),
    ...member("app", { test: "ava" }, "lib"),
    ...member("lib", {}, "util"),
    ...member("site", {}, "app"),
    ...member("util", {}),
    ...files,
  });
  return testCandidates(tree, []).map(({ build }) => build?.shown ?? build?.command);
}

it("builds what tests depend on in its order, then tries everything, then nothing", () => {
  expect(buildsOf({})).toEqual([
    "npm run build in p/util, p/lib",
    "npm run build --workspaces --if-present",
    undefined,
  ]);
});

it.each([
  ["its own tests run its output", { "p/app/a.test.js": 'spawn("../dist/cli.js")' }],
  ["another test names its output", { "test/a.js": 'read("../p/app/dist/a.js")' }],
  ["a test imports it", { "p/util/a.test.js": 'import a from "app/a"' }],
  ["its output is committed", { "p/app/dist/a.js": "" }],
])("also builds a workspace if %s", (_, files) => {
  expect(buildsOf(files)[0]).toBe("npm run build in p/util, p/lib, p/app");
});

it("keeps a build script that does more than build each workspace", () => {
  expect(buildsOf({}, { build: "npm run build -ws" })[0]).toBe("npm run build in p/util, p/lib");
  expect(buildsOf({}, { build: "node make.js && npm run build -ws" })[0]).toBe("npm run build");
});

function firstCandidateOf(test: string, files: Readonly<Record<string, string>>) {
  const tree = treeOf({
    "package.json": JSON.stringify({ scripts: { test, build: "gulp" } }),
    "test/unit/a.test.js": 'import a from "../../src/a.js"; require("../help")',
    "test/bundle/a.test.js": 'import a from "../../lib/a.js"',
    ...files,
  });
  return testCandidates(tree, [])[0];
}

it.each([
  ["mocha test/unit && eslint .", {}, false],
  ["mocha './test/unit/**/*.js'", {}, false],
  ["mocha", {}, true],
  ["mocha test/unit test/bundle", {}, true],
  ["mocha --ignore test/unit", {}, true],
  ["mocha test/unit", { "test/help.js": 'require("../lib/a.js")' }, true],
  ["mocha test/unit", { "dist/a.js": "" }, true],
])("builds only for the tests that `%s` loads, beside %j", (test, files, isBuilt) => {
  expect(firstCandidateOf(test, files)?.build !== null).toBe(isBuilt);
});

it("checks the winner with a build that only other tests need", () => {
  expect(firstCandidateOf("mocha test/unit", {})?.script?.builds?.whole.command).toBe(
    "npm run build",
  );
});
