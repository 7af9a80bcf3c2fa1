// From label to pull request in one project of a monorepo, with real agents and the real sandbox.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { targetMarkdown } from "../../src/core/report/run-conditions.ts";
import { privateRegistry } from "../adapters/sandbox/install/registry.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { edit, fix, quick, request, rounding, scripted } from "./scripted.ts";
import { name, tearDown } from "./stage.ts";

afterEach(tearDown);

const tests = `@@ apps/shop/test/halves.test.js new
\`\`\`
import { strictEqual } from "node:assert";
import { it } from "node:test";
import { round } from "../src/round.js";

it("halves", () => strictEqual(round(-2.5), -3));
\`\`\`
`;

it.runIf(isolates)("installs, formats and verifies one project with its own commands", async () => {
  const registry = await privateRegistry();
  const sandbox = await opened({ install: registry.settings() });
  onTestFinished(() => sandbox.end());
  const own = Object.entries(registry.files).filter(([path]) => !path.startsWith(".github/"));
  const shop = "{path: apps/shop, format: 'sh format.sh {files}'}";
  const files = {
    ...Object.fromEntries(own.map(([path, text]) => [`apps/shop/${path}`, text])),
    "apps/shop/format.sh": 'sed -i "s/Math.abs(x)/Math.abs(+x)/" "$@"\n',
    "apps/shop/AGENTS.md": "Prices are in cents.\n",
    "apps/admin/src/round.js": `// ${request}\n${rounding}`,
    "apps/admin/AGENTS.md": "Admins see everything.\n",
    ".github/quorum.yml": `${quick}test: exit 1\nlimits: {testRuns: 1}\nprojects: {shop: ${shop}}\n`,
  };
  const unit = "files: apps/shop/src/round.js\ntests: apps/shop/test/halves.test.js";
  const code = fix("apps/shop/src/round.js");
  const s = await scripted({ unit, code, tests }, { sandbox, files, speed: 10 });
  const issue = await s.labelled("quorum:auto", `Project: shop\n\n${request}`);

  const pull = await s.gated();
  expect(pull.conclusion).toBe("success");
  expect(pull.body).toMatch(/: 2 tests\b/u);
  expect(s.run(issue).units[0]?.phase).toMatchObject({ proof: { tests: 2 } });
  expect(JSON.stringify(s.run(issue).units)).toContain("Math.abs(+x)");
  expect(s.run(issue).started.project).toMatchObject({
    name: "shop",
    path: "apps/shop",
    by: "line",
  });
  const status = await s.told(issue, targetMarkdown(s.run(issue)).join());
  expect(status).toMatch(/\bnpm\b.* apps\/shop\/package-lock\.json/u);
  expect(s.shown("code")).toContain("Prices are in cents.");
  expect(s.shown("code")).not.toContain("Admins");
  expect(s.shown("brief")).toContain("--- apps/shop/src/round.js");
  expect(s.shown("brief")).not.toContain("--- apps/admin/src/round.js");
});

it("finds the project by the issue's paths, and holds a change outside it", async () => {
  const files = {
    "api/round.js": rounding,
    "web/index.js": "export const digits = 1;\n",
    ".github/quorum.yml": `${quick}projects: {api: {path: api}, web: {path: web}}\n`,
  };
  const code =
    fix("api/round.js") +
    edit("web/index.js", "export const digits = 1;", "export const digits = 2;");
  const s = await scripted({ unit: "files: api/round.js\ntests: none", code }, { files });
  const issue = await s.labelled("quorum:auto", `In api/round.js, ${request}`);
  expect(await s.gated()).toMatchObject({
    conclusion: "action_required",
    gate: expect.stringContaining("`outside-project`"),
  });
  expect(s.run(issue).started.project).toMatchObject({ name: "api", path: "api", by: "paths" });
  await s.told(issue, targetMarkdown(s.run(issue)).join());
});

it("gives agents the AGENTS.md of the base branch", async () => {
  const files = { "round.js": rounding, "AGENTS.md": "Use tabs.\n", ".github/quorum.yml": quick };
  const s = await scripted(
    { unit: "files: round.js\ntests: none", code: fix("round.js") },
    { files },
  );
  const old = { "AGENTS.md": "Support Node 12.\n" };
  await s.forge.admin.pushCommit(name, "ann", { branch: "lts", message: "Old" }, old);
  await s.labelled("quorum:auto", `Base: lts\n\n${request}`);
  await s.gated();
  expect(s.shown("code")).toContain("Support Node 12.");
  expect(s.shown("code")).not.toContain("Use tabs.");
});
