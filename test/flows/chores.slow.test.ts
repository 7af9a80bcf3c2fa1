// Ordinary chores arrive whole, in one pull request that passes after one review.
import { execFileSync } from "node:child_process";
import { afterEach, describe, expect, it } from "vitest";
import { gateName } from "../../src/core/run/names.ts";
import { isolates } from "../adapters/sandbox/opened.ts";
import { until } from "../until.ts";
import { json, manifest, startChore, testOf, tiny, type Chore } from "./chores.ts";
import { rounding } from "./scripted.ts";
import { name, tearDown } from "./stage.ts";
import { states } from "./status.ts";

afterEach(tearDown);

const tsconfig = (strict: boolean) => json({ compilerOptions: { noEmit: true, strict } });
const eslint = (rules: object) => `export default [{ rules: ${JSON.stringify(rules)} }];\n`;
const pyproject = (least: string) => `[project]\nname = "tiny"\nrequires-python = ">=${least}"\n`;
const conftest = (client: string) =>
  `import pytest\nimport shop\n\n\n@pytest.fixture\ndef client():\n    return shop.${client}()\n`;
const shop = 'class Client:\n    def get(self):\n        return "ok"\n';
const python = {
  files: {
    "pyproject.toml": pyproject("3.8"),
    "tox.ini": "[tox]\nenvlist = py38, py39\n",
    "shop.py": shop,
    "tests/conftest.py": conftest("Client"),
    "tests/test_shop.py": 'def test_gets(client):\n    assert client.get() == "ok"\n',
  },
  settings: "test: /usr/bin/python3 -m pytest -v\ninstall: {enabled: false}\n",
};
const oldRunner = `globalThis.it = (title, body) => {
  body();
  console.log(\`TAP version 13\\nok 1 - \${title}\\n1..1\`);
};
await import("../test/round.test.js");
`;
const workflow = "on: pull_request\njobs:\n  test:\n    steps:\n      - run: npm test\n";

const chores: Readonly<
  Record<string, Chore & { readonly lock?: RegExp; readonly isPlain?: true }>
> = {
  "a major upgrade": {
    asks: "Upgrade near to version 2.",
    hasPackage: true,
    change: {
      "package.json": manifest({ dependencies: { near: "^2.0.0" } }),
      "src/round.js":
        'import { closest } from "near";\n\nexport const round = (x) => closest(x);\n',
    },
    lock: /near\/2\.0\.0\.tgz/u,
  },
  "an upgrade that needs no edit": {
    asks: "Upgrade near to version 1.1.",
    hasPackage: true,
    planned: ["package.json"],
    plan: "package: near 1.1.0 in package.json",
    change: {},
    lock: /near\/1\.1\.0\.tgz/u,
  },
  "removing a dependency": {
    asks: "Remove near.",
    hasPackage: true,
    change: { "package.json": manifest(), "src/round.js": rounding },
    lock: /^(?![^]*near)/u,
  },
  "a new client in conftest.py": {
    ...python,
    isPlain: true,
    asks: "Add a Session, and let the tests use it.",
    change: {
      "shop.py": `${shop}\n\nclass Session(Client):\n    is_kept = True\n`,
      "tests/conftest.py": conftest("Session"),
    },
  },
  "removing a feature with its tests": {
    asks: "Remove floor.",
    files: {
      ...tiny,
      "src/round.js": `${rounding}\nexport const floor = Math.floor;\n`,
      "test/floor.test.js": testOf("floors", "equal(floor(1.5), 1)", "{ floor }"),
    },
    plan: "outdated: floors",
    change: { "src/round.js": rounding, "test/floor.test.js": null },
  },
  "turning on strict": {
    asks: "Turn on strict.",
    files: {
      ...tiny,
      "tsconfig.json": tsconfig(false),
      "src/a.ts": "export const a = (b) => b;\n",
    },
    change: { "tsconfig.json": tsconfig(true), "src/a.ts": "export const a = (b: number) => b;\n" },
  },
  "enabling a lint rule": {
    asks: "Enable eqeqeq.",
    files: { ...tiny, "eslint.config.js": eslint({}), "src/a.js": "export const a = 1 == 2;\n" },
    change: {
      "eslint.config.js": eslint({ eqeqeq: "error" }),
      "src/a.js": "export const a = 1 === 2;\n",
    },
  },
  "dropping an old Python": {
    ...python,
    asks: "Drop Python 3.8.",
    change: { "pyproject.toml": pyproject("3.9"), "tox.ini": "[tox]\nenvlist = py39\n" },
  },
  "adding a Dockerfile": {
    asks: "Add a Dockerfile.",
    change: { Dockerfile: 'FROM node:26\nCOPY . .\nCMD ["node", "src/round.js"]\n' },
  },
  "another test runner": {
    asks: "Use Node's own runner.",
    files: {
      ...tiny,
      "package.json": manifest({ scripts: { test: "node tools/run.js" } }),
      "tools/run.js": oldRunner,
      "test/round.test.js": tiny["test/round.test.js"]?.replace(/.*node:test.*\n/u, "") ?? "",
    },
    change: {
      "package.json": manifest(),
      "tools/run.js": null,
      "test/round.test.js": tiny["test/round.test.js"] ?? "",
    },
  },
  "an npm script": {
    asks: "Add a script start.",
    change: { "package.json": manifest({ scripts: { test: "node --test", start: "node ." } }) },
  },
  "a minified third-party file": {
    asks: "Add vendor/slug.min.js.",
    change: { "vendor/slug.min.js": 'export function s(t){return t.replace(/\\W+/g,"-")}\n' },
  },
};

describe.runIf(isolates)("a chore", () => {
  it.each(Object.entries(chores))(
    "is delivered whole: %s",
    async (_, { lock, isPlain, ...chore }) => {
      const s = await startChore(chore);
      const pull = await s.gated();
      const textOf = (path: string) =>
        execFileSync("git", [
          "-C",
          s.forge.repositoryDir(name),
          "show",
          `${pull.head.sha}:${path}`,
        ]);
      const paths = await s.files(pull.head.sha);
      for (const [path, text] of Object.entries(chore.change))
        expect(paths.includes(path) ? String(textOf(path)) : null, path).toBe(text);
      expect(lock?.test(String(textOf("package-lock.json"))) ?? true).toBe(true);
      expect(pull.body).toContain(`Fixes #${s.issue}`);
      expect(pull.conclusion).toBe(isPlain ? "success" : "action_required");
      await s.forge.admin.review(name, "ann", pull.number, "APPROVE");
      const hasPassed = async () =>
        (await s.check(pull.head.sha, gateName))?.conclusion === "success";
      await until("the gate passes", hasPassed);
    },
  );

  it("is a patch to apply where it adds a step to a workflow", async () => {
    const path = ".github/workflows/ci.yml";
    const s = await startChore({
      asks: "Add a script start, and a step of the workflow that runs it.",
      files: { ...tiny, [path]: workflow },
      change: { ...chores["an npm script"]?.change, [path]: `${workflow}      - run: npm start\n` },
    });
    const { conclusion, body } = await s.gated();
    expect([conclusion, body]).toEqual([
      "action_required",
      expect.stringContaining("+      - run"),
    ]);
    expect(body).not.toContain("Fixes");
  });

  it("names the command of a port, and the tests that it leaves behind", async () => {
    const port = chores["another test runner"];
    const change = { ...port?.change, "test/round.test.js": testOf("adds", "equal(round(1), 1)") };
    const s = await startChore({ asks: "", ...port, change, plan: "test: node --test test/*.js" });
    const { gate, body } = await s.gated();
    expect(gate).toContain("no longer run: whole numbers stay");
    expect(body).toContain("`node --test test/*.js` passes");
  });

  it("is judged by its own install, so a package that is still used cannot go", async () => {
    const change = { "package.json": manifest() };
    const s = await startChore({ asks: "Remove near.", hasPackage: true, change });
    await expect(s.gated()).rejects.toThrow(/tests/u);
    expect(s.shown("code")).toContain("Existing tests fail");
  });
});

describe.runIf(isolates)("a change that reaches no branch", () => {
  it("comes as a patch where the issue asks only for a step of a workflow", async () => {
    const path = ".github/workflows/ci.yml";
    const s = await startChore({
      asks: "Add a step to the workflow.",
      files: { ...tiny, [path]: workflow },
      change: { [path]: `${workflow}      - run: npm start\n` },
    });
    expect(await s.told(s.issue, states.needsPerson)).toMatch(/git apply[^]*\+ +- run: npm start/u);
    expect(await s.pulls()).toEqual([]);
  });

  it("leaves the issue open where it asks for other code owners too", async () => {
    const change = { ...chores["an npm script"]?.change, CODEOWNERS: "* @ann\n" };
    const s = await startChore({ asks: "Add a script start, and an owner.", change });
    const { conclusion, body } = await s.gated();
    expect([conclusion, body]).toEqual(["action_required", expect.stringContaining("+* @ann")]);
    expect(body).not.toContain("Fixes");
  });

  it("is linked whole, with its red flag, where that refuses a long answer", async () => {
    const long = `${"// A line of the work.\n".repeat(2000)}debugger;\n`;
    const change = { ...chores["an npm script"]?.change, "src/long.js": long };
    const s = await startChore({ asks: "Add a script start.", change });
    const status = await s.told(s.issue, states.needsPerson);
    const [, commit] = /`breakpoint` refused[^]*\/blob\/(\w+)\/change\.patch/u.exec(status) ?? [];
    const show = ["-C", s.forge.repositoryDir(name), "show", `${commit}:change.patch`];
    expect(String(execFileSync("git", show))).toMatch(
      /"start"[^]*\+debugger;|\+debugger;[^]*"start"/u,
    );
    expect([status.includes("`test:`"), await s.pulls()]).toEqual([false, []]);
  });
});
