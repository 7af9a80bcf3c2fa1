// New TypeScript and JavaScript packages: ES modules for Node.js 20.6 or newer.
import type { Starter } from "../starter.ts";

const json = (value: object): readonly string[] => [JSON.stringify(value, null, 2)];

/** Node.js 20 does not expand patterns. */
const testFiles = (extension: string): string => `$(find src test -name '*.test.${extension}')`;

const manifests = (name: string, fields: object) => ({
  "package.json": json({
    name,
    version: "0.1.0",
    type: "module",
    ...fields,
    engines: { node: ">=20.6" },
  }),
  "package-lock.json": json({ name, version: "0.1.0", lockfileVersion: 3, packages: {} }),
});

const firstTest = [
  'import assert from "node:assert/strict";',
  'import { test } from "node:test";',
  "",
  'test("the package loads", async () => {',
  '  await assert.doesNotReject(import("../src/index.js"));',
  "});",
];

const install = [
  "- uses: actions/setup-node@v4",
  "  with:",
  "    node-version: 24",
  "- run: npm ci",
];

const compilerOptions = {
  target: "es2023",
  lib: ["es2023"],
  module: "nodenext",
  types: ["node"],
  strict: true,
  noUnusedLocals: true,
  isolatedModules: true,
  rewriteRelativeImportExtensions: true,
  skipLibCheck: true,
  declaration: true,
  rootDir: "src",
  outDir: "dist",
};

/** Tests run the sources, so that no job needs a build. */
const typescript: Starter = {
  id: "typescript",
  language: "TypeScript (strict, ES modules)",
  runner: "node:test",
  layout: () => "code in src/, public entry src/index.ts, tests in test/*.test.ts",
  imports: 'relative imports end in .js, as in "./a.js" for a.ts',
  settings: "tsconfig.json",
  entry: "./src/index.ts",
  manifest: "package.json",
  packages: ["typescript 7", "tsx 4", "@types/node 20"],
  test: { command: `node --import tsx --test --test-reporter=tap ${testFiles("ts")}` },
  testPaths: /^(?:src|test)\/\S+(?:\.test\.ts|\/)$/u,
  files: (name) => ({
    ...manifests(name, {
      exports: { types: "./dist/index.d.ts", default: "./dist/index.js" },
      files: ["dist"],
      scripts: {
        build: "tsc",
        prepack: "tsc",
        test: `node --import tsx --test ${testFiles("ts")}`,
      },
    }),
    "tsconfig.json": json({
      compilerOptions: { ...compilerOptions, paths: { [name]: ["./src/index.ts"] } },
      include: ["src"],
      exclude: ["**/*.test.ts"],
    }),
    "src/index.ts": ["export {};"],
    "test/package.test.ts": firstTest,
  }),
  ignored: ["node_modules/", "dist/"],
  steps: [...install, "- run: npm run build", "- run: npm test"],
};

const javascript: Starter = {
  id: "javascript",
  language: "JavaScript (ES modules)",
  runner: "node:test",
  layout: () => "code in src/, public entry src/index.js, tests in test/*.test.js",
  entry: "./src/index.js",
  manifest: "package.json",
  packages: [],
  test: { command: `node --test --test-reporter=tap ${testFiles("js")}` },
  testPaths: /^(?:src|test)\/\S+(?:\.test\.js|\/)$/u,
  files: (name) => ({
    ...manifests(name, {
      exports: "./src/index.js",
      files: ["src"],
      scripts: { test: `node --test ${testFiles("js")}` },
    }),
    "src/index.js": ["export {};"],
    "test/package.test.js": firstTest,
  }),
  ignored: ["node_modules/"],
  steps: [...install, "- run: npm test"],
};

export const starters: readonly Starter[] = [typescript, javascript];
