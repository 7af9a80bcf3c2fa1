// A local run enforces the steps of `npm test` that are not test runners.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";

it.skipIf(!isolates)(
  `a winner that breaks a check of the test script is refused${needsBubblewrap}`,
  { timeout: 120_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "quorum-script-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const at = (name: string): string => join(folder, name);
    const scripts = { test: "npm run check && node --test", check: "! grep Math.abs src/round.js" };
    halves.repository(at("repo"), {
      ...halves.committed,
      "package.json": JSON.stringify({ type: "module", scripts }),
      "test/whole.test.js": 'import { test } from "node:test";\ntest("old", () => {});\n',
    });
    halves.write(folder, {
      "issue.md": halves.issue,
      "book.yaml": halves.book([halves.rightCode]),
    });
    const { code, out, err } = await inProcess(
      ["run", "--repo", at("repo"), "--issue", at("issue.md"), "--answers", at("book.yaml")],
      { XDG_STATE_HOME: folder },
    );
    expect(out + err).toMatch(/`! grep Math.abs \S+` passes on the base and fails with the change/);
    expect(code).not.toBe(0);
  },
);
