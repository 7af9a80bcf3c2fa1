// Probes find a project's aliases wherever TypeScript finds them.
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { withPrograms } from "../../../src/adapters/sandbox/programs.ts";
import { job } from "../../adapters/sandbox/job.ts";
import { scratch } from "../../adapters/sandbox/install/registry.ts";

const programs = withPrograms(job("", { programs: ["javascript"] })).tree;

/** What src/a.js gets by importing `@/b`, or the error. */
function imported(settings: Readonly<Record<string, string | object>>): string {
  const folder = scratch();
  const files = Object.entries({
    ...Object.fromEntries([...programs].map(([path, { content }]) => [path, content])),
    "package.json": { type: "module" },
    "src/a.js": 'import b from "@/b"; console.log(b);',
    "src/b.js": 'export default "right";',
    "other/b.js": 'export default "wrong";',
    ...settings,
  });
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    const text = typeof content === "string" ? content : JSON.stringify(content);
    writeFileSync(join(folder, path), text);
  }
  const args = ["-r", "./.quorum-programs/javascript/loader.cjs", "src/a.js"];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  return (stdout + stderr).trim();
}

const to = (place: string, more = {}) => ({
  compilerOptions: { paths: { "@/*": [`${place}/*`] }, ...more },
});
const [right, wrong, shared] = [to("./src"), to("./other"), to("${configDir}/src")];

it.each(
  Object.entries({
    "comments, trailing commas and a byte order mark": {
      "tsconfig.json":
        '\uFEFF// A\n{ "compilerOptions": { /* B */ "paths": { "@/*": ["./src/*",], }, }, }',
    },
    "jsconfig.json": { "jsconfig.json": right },
    "tsconfig.json beside jsconfig.json": { "tsconfig.json": right, "jsconfig.json": wrong },
    "a file in another folder": {
      "tsconfig.json": { extends: "./config/base" },
      "config/base.json": to("../src"),
    },
    "an inherited baseUrl": {
      "tsconfig.json": { extends: "./config/base.json", ...to(".") },
      "config/base.json": { compilerOptions: { baseUrl: "../src" } },
    },
    "the last of several files": {
      "tsconfig.json": { extends: ["./a.json", "./b.json", "./c.json"] },
      "a.json": wrong,
      "b.json": right,
      "c.json": "",
    },
    "a package with code": {
      "tsconfig.json": { extends: "@a/b" },
      "node_modules/@a/b/index.js": "",
      "node_modules/@a/b/tsconfig.json": shared,
    },
    "a package that names its settings": {
      "tsconfig.json": { extends: "a" },
      "node_modules/a/package.json": { tsconfig: "own.json" },
      "node_modules/a/own.json": shared,
    },
    "an export of a package": {
      "tsconfig.json": { extends: "a/strict" },
      "node_modules/a/package.json": { exports: { "./strict": "./own.json" } },
      "node_modules/a/own.json": shared,
    },
    "the reference that includes the file": {
      "tsconfig.json": { files: [], references: [{ path: "./other" }, { path: "./app.json" }] },
      "other/tsconfig.json": to("."),
      "app.json": { include: ["src"], ...right },
    },
    "the longest pattern": {
      "tsconfig.json": { compilerOptions: { paths: { "@*": ["other/*"], "@/*": ["src/*"] } } },
    },
    "what remains beside a missing file and a circle": {
      "tsconfig.json": { extends: ["./built.json", "./tsconfig.json"], ...right },
    },
  }),
)("reads %s", (_, settings) => expect(imported(settings)).toBe("right"));

it.each([
  ['{ "extends": "./built.json" }', "extends ./built.json, which is missing"],
  ["{\n<<<<<<< ours\n}", "is malformed in line 2"],
])("says why an alias may be missing in %j", (text, problem) => {
  expect(imported({ "tsconfig.json": text })).toContain(problem);
});
