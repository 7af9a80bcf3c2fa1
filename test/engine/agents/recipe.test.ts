// A run's recipe is known to its agents and shown in its plan, and a new project gets one too.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { findingsMarkdown } from "../../../src/core/report/evidence.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject } from "../../../src/engine/verification/sandbox.ts";
import { tryStarter } from "../../../src/features/new-project/engine.ts";
import { starters } from "../../../src/languages/javascript/tooling.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { ask, coding, workplace } from "./workplace.ts";

const recipe = {
  source: "<img src=x> @someone",
  services: [{ kind: "redis", port: 6380 }],
  env: { CACHE_URL: "redis://localhost:6380" },
} as const;
const findings = {
  test: { command: "node --test", source: "package.json", build: null },
  counts: { passed: 1, failed: 0, skipped: 0 },
  red: [],
  lines: [],
  warnings: [],
  recipe,
};
const place = workplace();
const run = withBaseFindings(place.run, findings);

it.each([coding, { role: "brief", faults: [] } as const])(
  "tells the author of a $role",
  async (task) => {
    const { prompts } = await ask({ ...place, run }, task, "");
    expect(prompts[0]?.user).toContain(
      "Redis at localhost:6380. Variables that are set: CACHE_URL.",
    );
  },
);

it("is listed in the plan, as text", () => {
  const [text] = findingsMarkdown(run);
  expect(text).toContain("- recipe: Redis at localhost:6380; variables CACHE");
  expect(text).not.toMatch(/<img|[^`\u200b]@someone/u);
});

it("is given to a starter's first test, and kept with the findings", async () => {
  const tree = treeOf({
    "test/a.test.js": 'import { test } from "node:test";\ntest("a", () => {});\n',
  });
  const base = { head: run.started.base.head, tree };
  const project = baseProject(
    { installation: 1, id: 1, owner: "a", name: "b" },
    base,
    defaultConfig,
  );
  const given: unknown[] = [];
  const sandbox = {
    async run(job: SandboxJob) {
      given.push(job.project?.recipe);
      const isRed = job.tree !== tree;
      const output = `ok 1 - a\n${isRed ? "not ok 2 - b\n1..2" : "1..1"}\n# duration_ms 1\n`;
      return { kind: "finished", code: Number(isRed), output, ms: 1 } as const;
    },
  };
  const [starter] = starters;
  assert(starter !== undefined, "JavaScript has a starter");
  const settings = { ...defaultConfig, recipe: { env: recipe.env } };
  const expected = { source: "the settings", env: recipe.env };
  expect(await tryStarter(starter, project, settings, sandbox)).toMatchObject({
    value: { recipe: expected },
  });
  expect(given).toEqual([expected, expected]);
});
