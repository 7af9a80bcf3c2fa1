// A local run whose units add packages, with the real npm and a registry on loopback.
import { join } from "node:path";
import { expect, it } from "vitest";
import { publicRegistry, scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { git, nodeTest, repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";

const names = ["left", "right"];
const only = (text: string) => ({ right: [{ text }] });
const created = (path: string, text: string) => only(`@@ ${path} new\n\`\`\`\n${text}\n\`\`\`\n`);
const head = 'import assert from "node:assert/strict";\nimport { test } from "node:test";\n';
const unitOf = (name: string): string =>
  `unit: Export ${name}\ndoes: Exports it.\npackage: ${name} in package.json\n` +
  `files: ${name}.js\ntests: test/${name}.test.js\nmust: It is exported.\nquote: Export both sides\n`;
const book = {
  book: 3,
  odds: { wrong: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 },
  choice: { other: 0, none: 0 },
  brief: only(`kind: change\n${names.map(unitOf).join("")}`),
  units: names.map((name) => ({
    unit: `Export ${name}`,
    code: created(`${name}.js`, `export { default } from '${name}';`),
    tests: created(
      `test/${name}.test.js`,
      `${head}import name from "../${name}.js";\n` +
        `test("${name}", () => assert.equal(name, "${name}"));`,
    ),
  })),
};
const settings = {
  test: nodeTest,
  format: `sed -i "s/'/\\"/g" {files}`,
  vote: { scripts: 0, testAuthors: 1, proposals: 1 },
  limits: { testRuns: 1 },
};

it.skipIf(!isolates)(
  `requests a package only after --approve, and commits it with formatted code${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    const at = (name: string): string => join(folder, name);
    const { url, alias, requests } = await publicRegistry(folder);
    repository(at("repo"), {
      "package.json": '{\n  "name": "sides",\n  "type": "module"\n}\n',
      "package-lock.json": '{\n  "lockfileVersion": 3,\n  "packages": {}\n}\n',
      ".npmrc": `registry=${alias}\n`,
      ".github/quorum.yml": JSON.stringify(settings),
      "test/old.test.js": `${head}test("adds", () => assert.equal(1 + 1, 2));\n`,
    });
    write(folder, {
      "issue.md": "# Sides\n\nExport both sides.\n",
      "book.json": JSON.stringify(book),
      "registries.yml": JSON.stringify([{ url: alias, mirror: url }]),
    });
    const env = { QUORUM_REGISTRIES_PATH: at("registries.yml"), QUORUM_CACHE: folder };
    const args = ["--repo", at("repo"), "--issue", at("issue.md"), "--answers", at("book.json")];
    const run = async (...more: string[]) => {
      const { out, err } = await inProcess(["run", ...args, "--keep", at("kept"), ...more], env);
      return out + err;
    };
    const requested = () => [...new Set(requests.map((one) => one.url?.split("/")[1]))];

    expect(await run()).toMatch(/formatter: sed[^]*--approve left,right or --reject left/);
    expect(await run("--approve", "lift")).toContain("--approve was not used: only these");
    expect(requested()).toEqual([]);
    expect(await run("--approve", "right")).toMatch(/1 of 2 units merged[^]*--approve left or/);
    expect(requested()).toEqual(["right"]);
    const ending = await run("--approve", "left,right");
    expect(ending).toContain("verified and ready to merge");
    expect(ending).toMatch(/\+ +"right": "\^1\.0\.0"[^]*wrote package-lock\.json/u);

    const [, copy = "", branch = ""] = / fetch (\S+) '[^]* merge (\S+)/.exec(ending) ?? [];
    const file = (path: string): string => git(copy, "show", `${branch}:${path}`);
    const dependencies = { left: "^1.0.0", right: "^1.0.0" };
    expect(JSON.parse(file("package.json"))).toMatchObject({ dependencies });
    expect(file("package-lock.json")).toMatch(/node_modules\/left[^]*node_modules\/right/);
    expect(file("left.js")).toBe('export { default } from "left";\n');
    expect(await inProcess(["replay", "--journal", at("kept/journal.db")])).toMatchObject({
      code: 0,
    });
  },
  240_000,
);
