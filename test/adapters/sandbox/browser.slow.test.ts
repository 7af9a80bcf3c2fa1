// Browser tests start the host's Chromium inside the sandbox.
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { openBrowser } from "../../../src/adapters/sandbox/services/browser.ts";
import type { SandboxProject } from "../../../src/core/verify/sandbox-port.ts";
import { file, job, projectWith, treeOf } from "./job.ts";
import { finished, isolates, opened } from "./opened.ts";

const earlier = projectWith(treeOf({ "e2e/requirements-dev.txt": "playwright==1.50\n" }));
const project: SandboxProject = { ...earlier, recipe: { source: "ci.yml" } };
const canBrowse = isolates && existsSync("/usr/bin/chromium");

it("names a missing Chromium, but only to a new run whose project uses a browser", async () => {
  const browserOf = openBrowser(tmpdir(), []);
  expect((await browserOf(project)).warnings).toEqual([
    expect.stringContaining("uses playwright, but this machine has no Chromium"),
  ]);
  expect((await browserOf(earlier)).warnings).toEqual([]);
  const manifests = treeOf({ "README.md": "playwright", "package.json": "{}" });
  expect((await browserOf({ ...project, manifests })).warnings).toEqual([]);
});

describe.skipIf(!canBrowse)(
  `Chromium${canBrowse ? "" : " (skipped: it is not installed here)"}`,
  { timeout: 120_000 },
  () => {
    let sandbox: OpenSandbox;
    const printed = async (command: string, tree = treeOf({}), its = project) =>
      finished(await sandbox.run(job(command, { project: its, tree, limitMs: 100_000 }))).output;
    beforeAll(async () => void (sandbox = await opened()));
    afterAll(() => sandbox.close());

    it.each(['"$CHROME_BIN" --headless=old', "google-chrome"])("starts as %s", async (start) => {
      const page = "data:text/html,<script>document.write(6*7)</script>";
      expect(await printed(`${start} --dump-dom '${page}' 2>/dev/null`)).toContain("<body>42");
    });

    it("is found by Playwright's own lookup, and has fonts", async () => {
      const library = globSync("node_modules/playwright-core/**/*")
        .filter((path) => statSync(path).isFile())
        .map((path) => [path, file(readFileSync(path))] as const);
      const script = `
      import { chromium } from "playwright-core";
      const browser = await chromium.launch();
      const page = await browser.newPage();
      await page.setContent("<span>wide</span>");
      console.log((await page.locator("span").boundingBox()).width > 10);
      await browser.close();`;
      const tree = treeOf({ ...Object.fromEntries(library), "test.mjs": script });
      expect(await printed("node test.mjs", tree)).toBe("true\n");
    });

    it("is named in the plan, and is not offered to the runs of earlier releases", async () => {
      expect(await sandbox.prepare?.(project)).toMatchObject({
        value: { lines: expect.arrayContaining(["browser: /usr/bin/chromium"]) },
      });
      expect(await printed('echo "$CHROME_BIN"; ls /opt/browser', treeOf({}), earlier)).toMatch(
        /^\n.*No such file/u,
      );
    });
  },
);
