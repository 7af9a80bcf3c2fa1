// A recipe's install is kept for all jobs, so nothing in it may stand in for the repository's code.
import { chmodSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { removeFolder } from "../../../src/adapters/sandbox/folders.ts";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { findTests } from "../../../src/engine/verification/find-tests.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";

const testOf = (path: string): string =>
  `require("node:test")("${path}", () => require("../${path}"));\n`;
const tree = treeOf({
  "src/a.js": "exports.a = 1;\n",
  "src/b.js": "exports.b = 1;\n",
  "src/version.js": "exports.version = 1;\n",
  "pkg/__init__.py": 'import absent\n__version__ = "1.2"\n',
  "tools/fetch.js": "",
  "test/a.test.js": testOf("src/a.js"),
  "test/b.test.js": testOf("dist/b.js"),
});
const copy = "mkdir dist; tr -d ';' <src/b.js >dist/b.js";
const cause = expect.stringContaining("The recipe's install does not get the repository's code");

const cache = mkdtempSync(join(tmpdir(), "quorum-install-"));
chmodSync(cache, 0o755);
const installing = readInstallSettings({ QUORUM_CACHE: cache }, cache);
assert(installing.ok, "the settings are valid");
const sandbox = isolates ? await opened({ install: installing.value }) : null;
afterAll(async () => {
  await sandbox?.close();
  await removeFolder(cache);
});

async function find(install: { download: string; build?: string; files?: string[] }, setup = ":") {
  assert(sandbox !== null, "the tests are skipped without a sandbox");
  const recipe = { install: { files: [], ...install } };
  const test = "node --test --test-isolation=none --test-reporter=tap";
  const settings = { ...defaultConfig, recipe, setup, test };
  const project = { ...projectWith(tree), install: defaultConfig.install };
  return findTests({ project, settings, sandbox }, {});
}

describe.runIf(isolates)(`a recipe's install${needsBubblewrap}`, { timeout: 60_000 }, () => {
  it.each([
    { download: copy },
    { download: "true", build: copy },
    { download: copy, files: ["src", "src/*.js"] },
  ])("lets no test pass on what it made of a part of the code: %j", async (install) => {
    expect(await find(install)).toMatchObject({
      findings: { counts: { passed: 1, failed: 1 }, warnings: expect.arrayContaining([cause]) },
    });
  });

  it.each([
    ["node --check src/b.js", "SyntaxError"],
    ["python3 -c 'import pkg; pkg.absent'", "AttributeError"],
  ])("fails with that cause if it needs the code: %s", async (build, error) => {
    const result = await find({ download: "true", build });
    const failure = expect.stringContaining(error);
    expect(result).toMatchObject({ findings: { warnings: [cause, failure] } });
  });

  it("gets the scripts that it names, and the package's version", async () => {
    const download = `node tools/fetch.js; node src/version.js
      python3 -c 'import pkg; assert pkg.__version__ == "1.2" and pkg.__doc__'`;
    const result = await find({ download, files: ["tools/fetch.js"] }, copy);
    expect(result).toMatchObject({ findings: { counts: { passed: 2 }, warnings: [] } });
  });
});
