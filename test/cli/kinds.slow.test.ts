// Units that are not code with its tests, each from the issue to the delivered commit.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { git, nodeTest, repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";

const testOf = (title: string, body: string, imports = "") =>
  'import assert from "node:assert/strict";\nimport { readFileSync } from "node:fs";\n' +
  `import { test } from "node:test";\n${imports}\ntest("${title}", () => {\n  ${body}\n});\n`;
const create = (path: string, text: string) => `@@ ${path} new\n\`\`\`\n${text}\`\`\`\n`;
const replace = (path: string, old: string, now: string) =>
  `@@ ${path}\n<<<<<<< old\n${old}\n=======\n${now}\n>>>>>>> new\n`;
const importing = (name: string) => `import { ${name} } from "../src/half.js";\n`;

const committed = {
  "package.json": '{ "type": "module" }\n',
  "README.md": "Halves numbrs.\n",
  "limit.json": "20\n",
  "notes.sh": "#!/bin/sh\necho notes\n",
  "src/half.js": "export function half(x) {\n  return x / 2;\n}\n",
  "test/half.test.js": testOf("halves", "assert.equal(half(4), 2);", importing("half")),
};

interface Work {
  readonly brief: string;
  readonly code: string;
  /** What every solver writes; the examiner then corrects it to `code`. */
  readonly wrong?: string;
  readonly tests?: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly testAuthors?: number;
  readonly scripts?: readonly string[];
}

/** A run in which every agent answers right, and a person approves what waits. */
async function deliver({ brief, code, wrong, tests, files, testAuthors, scripts }: Work) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-kinds-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string): string => join(folder, name);
  const few =
    "unanimous: 1, lead: 1, strataMin: 1, proposals: 1, ballots: 1, " +
    `scripts: ${scripts ? 1 : 0}`;
  const authors = testAuthors === undefined ? "" : `, testAuthors: ${testAuthors}`;
  const config = `test: ${nodeTest}\nvote: { ${few}${authors} }\nlimits: { testRuns: 1 }\n`;
  repository(at("repo"), { ...committed, ...files, ".github/quorum.yml": config });
  const entry = (text: string) => ({ right: [{ text }] });
  const unit = "Do the work";
  const none = { wrong: 0, looking: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 };
  const mistake = wrong && {
    odds: { right: 0, wrong: 1 },
    retry: { right: 1 },
    wrong: [{ why: "erred", text: wrong }],
  };
  const book = {
    book: 3,
    odds: { right: 1, ...none },
    choice: { right: 1, other: 0, none: 0 },
    brief: entry(`kind: change\nunit: ${unit}\n${brief}\nmust: It is done.\nquote: Please do it`),
    units: [
      {
        unit,
        scripts,
        code: { ...entry(code), ...mistake },
        ...(tests && { tests: entry(tests) }),
      },
    ],
  };
  write(folder, { "issue.md": "# Work\n\nPlease do it.\n", "book.json": JSON.stringify(book) });
  const args = ["--repo", at("repo"), "--issue", at("issue.md"), "--answers", at("book.json")];
  const run = (...more: string[]) =>
    inProcess(["run", ...args, "--keep", at("keep"), ...more], { XDG_STATE_HOME: folder });
  const first = await run();
  const waited = /--approve u1/.test(first.out + first.err);
  const last = waited ? await run("--approve", "u1") : first;
  const said = first.out + first.err + (waited ? last.out + last.err : "");
  expect(last.code, said).toBe(0);
  const [from = "", branch = ""] = [/ fetch (\S+)/g, /git (?:-C \S+ )?merge (\S+)/g].map(
    (shape) => [...said.matchAll(shape)].at(-1)?.[1],
  );
  const inRepo = (...words: string[]) => git(at("repo"), ...words).trim();
  inRepo("fetch", "-q", from, branch);
  const changed = inRepo("diff", "--name-only", "HEAD", "FETCH_HEAD").split("\n");
  return { said, waited, changed, inRepo };
}

describe.skipIf(!isolates)(`a unit${needsBubblewrap}`, { timeout: 240_000 }, () => {
  it.each([undefined, 2])(
    "of tests alone is delivered with vote.testAuthors %s",
    async (authors) => {
      const path = "test/odd.test.js";
      const done = await deliver({
        brief: `does: Tests odd numbers.\ncontext: src/half.js\ntests: ${path}`,
        code: create(path, testOf("odd", "assert.equal(half(3), 1.5);", importing("half"))),
        ...(authors && { testAuthors: authors }),
      });
      expect(done).toMatchObject({ changed: [path], waited: false });
    },
  );

  it("of documentation, configuration and a mode is delivered without tests", async () => {
    const done = await deliver({
      brief: "does: Tidies up.\nfiles: README.md, limit.json, notes.sh\ntests: none",
      code: `${replace("README.md", "numbrs", "numbers")}${replace("limit.json", "20", "64")}@@ notes.sh mode 755\n`,
    });
    expect(done.changed).toEqual(["README.md", "limit.json", "notes.sh"]);
    expect(done.inRepo("ls-tree", "FETCH_HEAD", "notes.sh")).toMatch(/^100755/);
  });

  it.each([
    [["show 'sh notes.sh'"], 'prints `"news'],
    [[], "read, not run"],
  ])("of a shell program is compared with a book's scripts %j", async (scripts, shown) => {
    const done = await deliver({
      brief: "does: Prints news.\nfiles: notes.sh\ntests: none",
      code: replace("notes.sh", "echo notes", "echo news"),
      scripts,
    });
    expect(done.said).toContain(shown);
  });

  it("renames a function in 30 files and in its tests", async () => {
    const callers = Array.from({ length: 29 }, (_, n) => `src/use${n}.js`);
    const using = (name: string) => `export { ${name} as use } from "./half.js";`;
    const test = "test/half.test.js";
    const done = await deliver({
      files: Object.fromEntries(callers.map((path) => [path, `${using("half")}\n`])),
      brief: `does: Renames half to halve.\nmechanical: about 30\nfiles: src/half.js\ntests: ${test}`,
      code:
        replace("src/half.js", "half(", "halve(") +
        callers.map((path) => replace(path, using("half"), using("halve"))).join(""),
      tests: replace(test, "{ half }", "{ halve }") + replace(test, "half(4)", "halve(4)"),
    });
    expect(done.changed).toHaveLength(31);
  });

  it("brings the golden file, image and link that its command writes", async () => {
    const read = (path: string) => `readFileSync("${path}", "utf8")`;
    const same = `assert.equal(${read("limit.json")}, ${read("test/limit.golden")});`;
    const generate =
      "cp limit.json test/limit.golden; grep -q 20 limit.json || " +
      "{ printf '\\211\\000' > logo.png; ln -sf limit.json current; }";
    const done = await deliver({
      files: { "test/limit.golden": "20\n", "test/limit.test.js": testOf("golden", same) },
      brief: `does: Raises the limit.\nfiles: limit.json, test/limit.golden\ntests: none\ngenerate: ${generate}`,
      code: replace("limit.json", "20", "64"),
    });
    expect(done.changed).toEqual(["current", "limit.json", "logo.png", "test/limit.golden"]);
    expect(done.inRepo("ls-tree", "FETCH_HEAD", "current")).toMatch(/^120000/);
    expect(done.inRepo("cat-file", "-s", "FETCH_HEAD:logo.png")).toBe("2");
    expect(done.said).toMatch(/opaque-file[^]*- current\s+- logo\.png/);
    expect(done.said).toContain(": test/limit.golden");
  });

  it("is corrected on top of generated files, which are then written again", async () => {
    const done = await deliver({
      files: { "notes.txt": "notes\n" },
      brief: "does: Prints news.\nfiles: notes.sh\ntests: none\ngenerate: sh notes.sh > notes.txt",
      code: replace("notes.sh", "echo notes", "echo news"),
      wrong: replace("notes.sh", "echo notes", "echo olds"),
      scripts: ["show 'sh notes.sh'"],
    });
    expect(done.said).toContain("1 fault corrected");
    expect(done.inRepo("show", "FETCH_HEAD:notes.txt")).toBe("news");
  });

  it("waits for a review of its Makefile", async () => {
    const done = await deliver({
      files: { Makefile: "test:\n\tnode --test\n" },
      brief: "does: Adds a target clean.\nfiles: Makefile\ntests: none",
      code: "@@ Makefile append\n```\nclean:\n\trm -rf out\n```\n",
    });
    expect(done).toMatchObject({ changed: ["Makefile"], waited: true });
    expect(done.said).toMatch(/build-file[^]*Makefile:3/);
  });
});
