// Another repository than the sample: one function, one dependency, an issue and its answer book.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";

/** The cheapest way to run Node's tests: no npm, and one process for all files. */
export const nodeTest = "node --test --experimental-test-isolation=none";

const locked = { "node_modules/sign": { version: "1.2.0" } };
const root = { name: "halves", version: "1.0.0" };
const lock = { ...root, lockfileVersion: 3, packages: { "": root, ...locked } };

/** What is committed. */
export const committed: Readonly<Record<string, string>> = {
  ".gitignore": "node_modules\n",
  "package.json": JSON.stringify({
    ...root,
    type: "module",
    scripts: { test: nodeTest },
    dependencies: { sign: "^1.0.0" },
  }),
  "package-lock.json": JSON.stringify(lock),
  "src/round.js": "export function round(x) {\n  return Math.round(x);\n}\n",
  "test/whole.test.js":
    'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
    'import { sign } from "sign";\nimport { round } from "../src/round.js";\n\n' +
    'test("whole numbers stay", () => {\n  assert.equal(round(3), sign(3) * 3);\n});\n',
  ".github/quorum.yml": "approval: always\nvote: {scripts: 0}\nlimits: {testRuns: 1}\n",
  ".github/workflows/ci.yml":
    "on: [push, pull_request]\njobs:\n  test:\n    steps:\n" +
    "      - run: npm ci\n      - run: npm test\n",
};

/** The same with its test command in the settings, so that no job starts npm. */
export const configured: Readonly<Record<string, string>> = {
  ...committed,
  ".github/quorum.yml": `${committed[".github/quorum.yml"]}test: ${nodeTest}\n`,
};

/** What `npm ci` would leave. */
export const installed: Readonly<Record<string, string>> = {
  "node_modules/.package-lock.json": JSON.stringify({ ...lock, packages: locked }),
  "node_modules/sign/package.json": '{"name":"sign","version":"1.2.0","type":"module"}',
  "node_modules/sign/index.js": "export const sign = (x) => Math.sign(x);\n",
};

export const issue =
  "# Round halves away from zero\n\nround(2.5) should be 3 and round(-2.5) should be -3.\n";

const entry = (...texts: readonly string[]) => ({ right: texts.map((text) => ({ text })) });
const newFile = (path: string, text: string): string => `@@ ${path} new\n\`\`\`\n${text}\`\`\`\n`;
const returning = (value: string): string =>
  `@@ src/round.js\n<<<<<<< old\n  return Math.round(x);\n` +
  `=======\n  return ${value};\n>>>>>>> new\n`;

const tests =
  'import assert from "node:assert/strict";\nimport { test } from "node:test";\n' +
  'import { round } from "../src/round.js";\n\n' +
  'test("[R1.A1] halves are rounded away from zero", () => {\n' +
  "  assert.equal(round(-2.5), -3);\n});\n";
const requirement =
  "must: The `round` function shall round halves away from zero. `round(-2.5)` is -3.\n" +
  "quote: round(2.5) should be 3\n";
const planned =
  "kind: change\nunit: Round halves away from zero\ndoes: Round halves away from zero.\n" +
  "files: src/round.js#round\ntests: test/halves.test.js\n";

const unitOf = (code: object) => ({
  unit: "Round halves away from zero",
  code,
  tests: entry(newFile("test/halves.test.js", tests)),
});

/** A book whose code returns these expressions. @param wrong what all agents write. */
export function book(codes: readonly string[], wrong?: string): string {
  const mistaken = wrong && {
    odds: { right: 0, wrong: 81 },
    wrong: [{ why: "wrong", text: returning(wrong) }],
  };
  const code = { ...entry(...codes.map(returning)), ...mistaken };
  return JSON.stringify({ book: 3, brief: entry(planned + requirement), units: [unitOf(code)] });
}

/** The right answers, to a plan whose only node is a part that is called `Rounding`. */
export function partedBook(): string {
  const part = "kind: change\npart: Rounding\ndoes: Round halves away from zero, the test first.\n";
  return JSON.stringify({
    book: 3,
    brief: entry(part + requirement),
    parts: [{ part: "Rounding", ...entry(`${planned}covers: R1\n`) }],
    units: [unitOf(entry(returning(rightCode)))],
  });
}

/** A book of two units, so that the gate merges them. @param code what `round` returns. */
export function twoUnits(code: string): string {
  const second =
    "unit: Export\ndoes: Export round.\nfiles: src/index.js\ntests: test/index.test.js\nafter: 1\n";
  const indexTests = tests
    .replace("round.js", "index.js")
    .replace("halves are", "from the index, halves are");
  const exported = {
    unit: "Export",
    code: entry(newFile("src/index.js", 'export { round } from "./round.js";\n')),
    tests: entry(newFile("test/index.test.js", indexTests)),
  };
  return JSON.stringify({
    book: 3,
    brief: entry(planned + requirement + second + requirement),
    units: [unitOf(entry(returning(code))), exported],
  });
}

export const rightCode = "Math.sign(x) * Math.round(Math.abs(x))";

export function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

export const git = (folder: string, ...args: readonly string[]): string =>
  execFileSync("git", ["-C", folder, ...args], { encoding: "utf8" });

/** A git repository with these files in one commit. */
export function repository(folder: string, files: Readonly<Record<string, string>>): void {
  write(folder, files);
  const who = ["-c", "user.name=ann", "-c", "user.email=ann@example.com"];
  git(folder, "init", "-q", "-b", "trunk");
  git(folder, "add", "-A");
  git(folder, ...who, "commit", "-q", "-m", "One");
}

/** Every file below a folder with its mode, time and content: nothing of it may change. */
export function everythingIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => {
      const path = join(entry.parentPath, entry.name);
      const { mode, mtimeMs } = lstatSync(path);
      const content = entry.isSymbolicLink() ? readlinkSync(path) : readFileSync(path);
      return `${path} ${mode} ${mtimeMs} ${createHash("sha256").update(content).digest("hex")}`;
    })
    .sort();
}
