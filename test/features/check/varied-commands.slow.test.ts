// Varied tests under test commands that also build, lint, or run something else than a test runner.
import { afterAll, describe, expect, it } from "vitest";
import { variedFolder } from "../../../src/languages/varied-tests.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { nodeTest } from "../../cli/halves.ts";
import { checkingIn } from "./varying.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());
const check = checkingIn(sandbox);

describe.skipIf(!isolates)(`varied tests${needsBubblewrap}`, { timeout: 180_000 }, () => {
  it.each([
    ["index.js", false],
    ["built.js", true],
  ])("that import %s wait for a slow build: %s", async (file, isBuilt) => {
    const scripts = { test: `sleep 5 && cp index.js built.js && ${nodeTest}` };
    const files = {
      "package.json": JSON.stringify({ private: true, scripts }),
      "index.js": "exports.f = (is) => { «if (!is) throw 1;» return 1; };",
      "a.test.js": `const assert = require("assert");\nassert(require("./${file}").f(true));`,
    };
    const { found, jobs } = await check(null, files);
    expect(found).toEqual([`regression: require("./${file}").f(false)`]);
    expect(Boolean(jobs.at(-1)?.setup)).toBe(isBuilt);
  });

  it("try no further files without a build that the nearest miss", async () => {
    const scripts = { test: `sleep 5 && cp index.js built.js && ${nodeTest}` };
    const test =
      'require("./built.js");\nconst assert = require("assert");\n' +
      'assert(require("./index.js").f());';
    const { verdict, jobs } = await check(null, {
      "package.json": JSON.stringify({ private: true, scripts }),
      "index.js": "exports.f = () => «1|2 - 1»;",
      ...Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`${n}.test.js`, test])),
    });
    const unbuilt = jobs.filter(({ command, setup }) => command.includes(variedFolder) && !setup);
    expect([verdict, unbuilt.length]).toEqual(["passed", 2]);
  });

  it("do not run if the change breaks the build", async () => {
    const scripts = { test: `node build.js && ${nodeTest}` };
    const { verdict, notes, jobs } = await check(null, {
      "package.json": JSON.stringify({ private: true, scripts }),
      "build.js": 'require("./index.js");',
      "index.js": 'exports.f = () => 1;«\nif (/build/.test(process.argv[1])) throw "no build";»',
      "a.test.js": 'const assert = require("assert");\nassert(require("./index.js").f());',
    });
    expect([verdict, notes[0]]).toEqual(["regression", expect.stringContaining("no build")]);
    expect(jobs.filter(({ programs }) => programs)).toEqual([]);
  });

  it("vary plain scripts, none of which can be left out of the suite", async () => {
    const { found } = await check("node tests/initial.js", {
      "package.json": '{ "name": "a", "main": "index.js" }',
      "index.js": "exports.initial = (text) => text«.charAt(0)|[0]».toUpperCase();",
      "tests/initial.js": `const assert = require("assert");
        assert.equal(require("../index.js").initial("ann"), "A");`,
    });
    expect(found).toContainEqual(expect.stringMatching(/^regression: .*initial\(""\)/u));
  });

  it("end a test script that goes on after its tests", async () => {
    const started = `[ ! -e ${variedFolder}/plan.json ] || grep -q '"variants":null' ${variedFolder}/plan.json`;
    const { found } = await check(`node --test; ${started} || sleep 1000`, {
      "package.json": '{ "private": true }',
      "index.js": "exports.f = (is) => { «if (!is) throw 1;» return 1; };",
      "a.test.js": 'const assert = require("assert");\nassert(require("./index.js").f(true));',
    });
    expect(found).toEqual(['regression: require("./index.js").f(false)']);
  });

  it("skip a linter that an unknown script runs before the tests", async () => {
    const { found } = await check("sh test.sh", {
      "package.json": '{ "private": true }',
      "test.sh": "node tools/node_modules/eslint.js && node --test a.test.js",
      "tools/node_modules/eslint.js":
        'process.exit(Number(require("fs").readFileSync("a.test.js").includes("quorum")));',
      "index.js": "exports.f = (is) => { «if (!is) throw 1;» return 1; };",
      "a.test.js": 'const assert = require("assert");\nassert(require("./index.js").f(true));',
    });
    expect(found).toEqual(['regression: require("./index.js").f(false)']);
  });
});
