// The tools of JavaScript repositories: which runtime installs and tests them, how a new project
// starts, and which formatters and linters they use.
import { junitPath } from "../../core/test-output/junit.ts";
import type { Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  isWorkflowFile,
  readJson,
  readText,
  stringsOf,
} from "../manifests.ts";
import { fileLike, type StyleRow } from "../style.ts";
import {
  registriesOf,
  type Install,
  type InstallOptions,
  type Starter,
  type TestCandidate,
  type ToolchainNeed,
  type Tooling,
} from "../tooling.ts";
import { firstVersionOf, matchIn, pinnedVersionOf } from "../versions.ts";
import {
  berryProxy,
  bunNeeds,
  guardGitDependencies,
  hasMember,
  localHeaders,
  managerOf,
  planNodeInstalls,
  yarnPatience,
} from "./install.ts";
import { packageChecksOf, testCandidates } from "./test-commands.ts";

const denoProxy = "DENO_CERT=$SSL_CERT_FILE";

const noScripts =
  "export npm_config_ignore_scripts=true pnpm_config_ignore_scripts=true YARN_ENABLE_SCRIPTS=0\n" +
  guardGitDependencies;

/** A repository uses either Deno, or the manager and the scripts of its package.json. */
export const tooling: Tooling = {
  toolchains: (tree, options) =>
    denoSettings(tree, options) === null
      ? [...nodeNeeds(tree), ...bunNeeds(tree, options)]
      : [denoNeed(tree)],
  installs(tree, options) {
    const settings = denoSettings(tree, options);
    return settings === null ? planNodeInstalls(tree, options) : [denoInstall(tree, settings)];
  },
  recipePrelude: {
    proxy: `export ${berryProxy} ${denoProxy} npm_config_audit=false; ${yarnPatience}`,
    always: `export ${localHeaders}`,
    scriptsLater: noScripts,
    scriptsOff: noScripts,
  },
  hasMember,
  checks: packageChecksOf,
  testCandidates(tree, hints) {
    const settings = denoSettings(tree);
    return settings === null ? testCandidates(tree, hints) : denoCandidates(tree, settings);
  },
};

// How a Deno project is installed and tested.

/** Deno's settings file. Null also if it only serves to publish a package of Node.js. */
function denoSettings(tree: Tree, options?: InstallOptions): string | null {
  if (options?.usesOnlyNode) return null;
  const manifest = readJson(tree, "package.json");
  const [test = "deno"] = stringsOf(field(manifest, "scripts", "test"));
  const hasOtherManager = [...tree.keys()].some((path) =>
    /^(?:package-lock\.json|pnpm-lock\.yaml|yarn\.lock|bun\.lockb?)$/u.test(path),
  );
  const isDeno = /\bdeno\b/u.test(test) && !hasOtherManager;
  return ["deno.json", "deno.jsonc"].find((name) => isDeno && hasFile(tree, name)) ?? null;
}

function denoNeed(tree: Tree): ToolchainNeed {
  const release = /^v?(\d[\d.]*)/mu;
  const version = firstVersionOf([
    matchIn(tree, ".dvmrc", release),
    pinnedVersionOf(tree, ["deno"], release),
  ]);
  return { program: "deno", version };
}

/** Deno 1 cannot install what the settings list. Loading the tests fetches what they import. */
const denoInstall = (tree: Tree, source: string): Install => ({
  manager: "deno",
  source: hasFile(tree, "deno.lock") ? "deno.lock" : source,
  shown: "deno install",
  command: [
    `export ${denoProxy} DENO_NO_UPDATE_CHECK=1`,
    "case $(deno --version) in 'deno 1.'*) ;; *) deno install || exit ;; esac",
    "deno test --no-run || true",
  ].join("\n"),
  inputs: [...tree.keys()].filter((path) =>
    /(?:^|\/)(?:deno\.(?:jsonc?|lock)|package\.json|import_map\.json|\.npmrc|\w*deps\.ts)$/u.test(
      path,
    ),
  ),
  registries: registriesOf.deno,
  programs: [],
  env: { DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1" },
});

function denoCandidates(tree: Tree, source: string): readonly TestCandidate[] {
  const report = ` --junit-path=${junitPath}.xml`;
  // The settings may have comments, so they are not read as JSON.
  const task = /"tasks"[^]*?"test"\s*:\s*(?:\{[^}]*?"command"\s*:\s*)?"(.*)"/u.exec(
    readText(tree, source) ?? "",
  )?.[1];
  const shown = "deno test -A";
  const plain = {
    kind: "runner settings",
    source,
    shown,
    command: shown + report,
    build: null,
  } as const;
  if (task === undefined) return [plain];
  // A task's arguments go to its last command.
  const command = `deno task test${/\bdeno test\b[^;&|]*$/u.test(task) ? report : ""}`;
  return [
    {
      kind: "script",
      source: `the test task of ${source}`,
      shown: "deno task test",
      command,
      build: null,
    },
    plain,
  ];
}

// The version of Node.js that a repository names.

const engines = "engines in package.json";
/** The initials of the long-term releases: Argon is 4, Boron is 6, and so on. */
const initials = "abcdefghijklmnopqrstuvwxyz";

/** Files that pin a version come before the ranges that the package supports. */
export function nodeNeeds(tree: Tree): readonly ToolchainNeed[] {
  if (!hasFile(tree, "package.json")) return [];
  const manifest = readJson(tree, "package.json");
  const matched = (file: string) => matchIn(tree, file, /^[ \t]*([^#\s]+)/mu);
  const named = [
    matched(".nvmrc"),
    matched(".node-version"),
    pinnedVersionOf(tree, ["node", "nodejs"], /(.+)/u),
    ["volta in package.json", field(manifest, "volta", "node")],
    ["devEngines in package.json", runtimeIn(field(manifest, "devEngines", "runtime"))],
    ["engines.runtime in package.json", runtimeIn(field(manifest, "engines", "runtime"))],
    ["the version of pnpm", needsNewNode(tree) ? ">=22.13" : undefined],
    ["the test runner's loader", loadsWithEsm(manifest) ? "14 - 20" : undefined],
    [engines, field(manifest, "engines", "node")],
    ["a workflow", oldestInWorkflows(tree)],
  ] as const;
  const versions = named.flatMap(([source, value]) => {
    const range = rangeOf(stringsOf(value)[0] ?? "");
    if (range === null) return [];
    // Later releases of one major version of Node.js run the same code.
    const isPinned = /^\d+(?:\.\d+){1,2}$/u.test(range);
    return { range, source, ...(isPinned && { ifInstalled: `^${range}` }) };
  });
  const required = versions.find(({ source }) => source === engines);
  return [{ program: "node", version: versions[0] ?? null, ...(required && { required }) }];
}

const runtimeIn = (runtimes: unknown): unknown =>
  field(
    [runtimes].flat().find((one) => field(one, "name") === "node"),
    "version",
  );

/** These use the package `esm`, which does not start on Node 22 or later. */
function loadsWithEsm(manifest: unknown): boolean {
  const stated = (...path: readonly string[]) => stringsOf(field(manifest, ...path)).join();
  return (
    /^[~^]?1[2-4]\b/u.test(stated("devDependencies", "tap")) ||
    /^[~^]?[12]\b/u.test(stated("devDependencies", "ava")) ||
    / (?:-r|--require)[ =]esm(?!\S)/u.test(stated("scripts", "test"))
  );
}

/** pnpm 11 does not start on the older versions that a library may still support. */
const needsNewNode = (tree: Tree): boolean =>
  Number(/^pnpm@(\d+)/u.exec(managerOf(tree).spec ?? "")?.[1]) >= 11;

/** Workflows may test on several versions; anything from the oldest on will do. */
function oldestInWorkflows(tree: Tree): string | undefined {
  const majors = [...tree.keys()]
    .filter(isWorkflowFile)
    .flatMap((path) => readText(tree, path)?.match(/^[ -]*node(?:-version)?:[^#$\n]*/gmu) ?? [])
    .flatMap((line) => line.match(/(?<=[ "'[,v])\d+/gu) ?? [])
    .map(Number);
  return majors.length === 0 ? undefined : `>=${majors.reduce((a, b) => Math.min(a, b))}`;
}

/** Null for aliases that move, such as `lts/*` and `stable`. */
function rangeOf(text: string): string | null {
  const initial = /^lts\/([a-z])/u.exec(text.toLowerCase())?.[1];
  if (initial !== undefined) return String(4 + 2 * initials.indexOf(initial));
  return /^[v^~<>= ]*\d/u.test(text) ? text.replace(/^v/u, "") : null;
}

// New TypeScript and JavaScript packages: ES modules for Node.js.

const toolchain: Starter["toolchain"] = {
  name: "Node.js",
  command: "node --version",
  // Before 27, odd releases had support for months only, and all of them have ended.
  lineOf: (major) => String(major < 27 ? major - (major % 2) : major),
  // One line ends each April: 22 in 2027, 24 in 2028, 26 in 2029, and then 27, 28 and so on.
  oldestIn(year) {
    const ended = Math.max(0, Math.ceil(year - 2027.33));
    return String(22 + ended + Math.min(ended, 2));
  },
};

const jsonLines = (value: object): readonly string[] => [JSON.stringify(value, null, 2)];

const testFiles = (extension: string): string => `$(find src test -name '*.test.${extension}')`;

const starterManifests = (name: string, version: string, fields: object) => ({
  "package.json": jsonLines({
    name,
    version: "0.1.0",
    type: "module",
    ...fields,
    engines: { node: `>=${version}` },
  }),
  "package-lock.json": jsonLines({ name, version: "0.1.0", lockfileVersion: 3, packages: {} }),
});

const firstTest = [
  'import assert from "node:assert/strict";',
  'import { test } from "node:test";',
  "",
  'test("the package loads", async () => {',
  '  await assert.doesNotReject(import("../src/index.js"));',
  "});",
];

const workflowSetup = [
  "- uses: actions/setup-node@v7",
  "  with:",
  "    node-version-file: package.json",
  "- run: npm ci",
];

function languageLevelOf(version: string) {
  const target = Number(version) < 24 ? "es2024" : "es2025";
  return { target, lib: [target] };
}

const compilerOptions = {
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
  manifest: "package.json",
  packages: ["typescript 7", "tsx 4", "@types/node"],
  typesPackage: "@types/node",
  toolchain,
  test: { command: `node --import tsx --test --test-reporter=tap ${testFiles("ts")}` },
  testPaths: /^(?:src|test)\/\S+(?:\.test\.ts|\/)$/u,
  files: (name, version) => ({
    ...starterManifests(name, version, {
      exports: { types: "./dist/index.d.ts", default: "./dist/index.js" },
      files: ["dist"],
      scripts: {
        build: "tsc",
        prepack: "tsc",
        test: `node --import tsx --test ${testFiles("ts")}`,
      },
    }),
    "tsconfig.json": jsonLines({
      compilerOptions: {
        ...languageLevelOf(version),
        ...compilerOptions,
        paths: { [name]: ["./src/index.ts"] },
      },
      include: ["src"],
      exclude: ["**/*.test.ts"],
    }),
    "src/index.ts": ["export {};"],
    "test/package.test.ts": firstTest,
  }),
  ignored: ["node_modules/", "dist/"],
  steps: [...workflowSetup, "- run: npm run build", "- run: npm test"],
};

const javascript: Starter = {
  id: "javascript",
  language: "JavaScript (ES modules)",
  runner: "node:test",
  layout: () => "code in src/, public entry src/index.js, tests in test/*.test.js",
  manifest: "package.json",
  packages: [],
  toolchain,
  test: { command: `node --test --test-reporter=tap ${testFiles("js")}` },
  testPaths: /^(?:src|test)\/\S+(?:\.test\.js|\/)$/u,
  files: (name, version) => ({
    ...starterManifests(name, version, {
      exports: "./src/index.js",
      files: ["src"],
      scripts: { test: `node --test ${testFiles("js")}` },
    }),
    "src/index.js": ["export {};"],
    "test/package.test.js": firstTest,
  }),
  ignored: ["node_modules/"],
  steps: [...workflowSetup, "- run: npm test"],
};

export const starters: readonly Starter[] = [typescript, javascript];

// The formatters and linters of JavaScript and TypeScript.

const codeExtensions = "js jsx mjs cjs ts tsx mts cts";
const unresolvedRules =
  "no-unsafe-(?:argument|assignment|call|member-access|return)|no-unresolved|" +
  "no-missing-(?:import|require)|import(?:-x)?[/(](?:named|namespace|default)";

/** Yarn's Plug'n'Play has no node_modules, and its pnpm linker has no `.bin` there. */
const lacksBin = "test -f .pnp.cjs -o -f .yarnrc.yml -a ! -d node_modules/.bin";
const bin = (name: string): string =>
  `$(${lacksBin} && echo yarn run -B ${name} || echo node_modules/.bin/${name})`;
const versionCommand = (name: string): string => `${bin(name)} --version`;

const findSettings = (files: RegExp | null, key?: string) => (tree: Tree) =>
  (files && fileLike(tree, files)) ??
  (key && field(readJson(tree, "package.json"), key) ? "package.json" : undefined);

const packageScripts = (tree: Tree) =>
  entriesOf(field(readJson(tree, "package.json"), "scripts")).flatMap(([name, script]) =>
    stringsOf(script).map((command) => ({ command, source: `the ${name} script` })),
  );

/** Warnings do not fail CI unless their number is limited. */
const quietUnlessLimited = (options: string): string =>
  /-warnings/u.test(options) ? options : `${options} --quiet`;

const styleTools: readonly StyleRow[] = [
  {
    name: "prettier",
    extensions: `${codeExtensions} json css scss less html vue md mdx yaml yml`,
    options: new RegExp(
      "--(?:no-semi|single-quote|use-tabs|no-bracket-spacing)|--(?:config|ignore-path|" +
        String.raw`print-width|tab-width|trailing-comma|arrow-parens|prose-wrap)[ =]\S+`,
      "u",
    ),
    configuredIn: findSettings(/^\.prettierrc|^prettier\.config\./u, "prettier"),
    commands: (options) => ({
      format: `${bin("prettier")}${options} --write "$@"`,
      probe: versionCommand("prettier"),
    }),
  },
  {
    name: "biome",
    extensions: `${codeExtensions} json jsonc css`,
    call: /^biome\b/u,
    configuredIn: findSettings(/^\.?biome\.jsonc?$/u),
    commands: () => ({
      format: `${bin("biome")} check --write "$@"`,
      lint: `${bin("biome")} lint --no-errors-on-unmatched --reporter=github "$@"`,
      probe: versionCommand("biome"),
    }),
  },
  {
    name: "eslint",
    extensions: `${codeExtensions} vue`,
    options: /(?:-c|--config|--ignore-path|--rulesdir|--max-warnings)[ =]\S+/u,
    configuredIn: findSettings(/^\.eslintrc|^eslint\.config\./u, "eslintConfig"),
    commands: (options) => ({
      lint: `${bin("eslint")}${quietUnlessLimited(options)} "$@"`,
      fix: `${bin("eslint")}${quietUnlessLimited(options)} --fix "$@"`,
      probe: versionCommand("eslint"),
      unresolved: unresolvedRules,
    }),
  },
  {
    name: "xo",
    extensions: codeExtensions,
    options: /--(?:space(?:=\d)?|no-semicolon|prettier)/u,
    configuredIn: findSettings(/^\.xo-config|^xo\.config\./u, "xo"),
    commands: (options) => ({
      lint: `${bin("xo")}${options} --quiet --reporter=stylish "$@"`,
      fix: `${bin("xo")}${options} --quiet --fix --reporter=stylish "$@"`,
      probe: versionCommand("xo"),
      unresolved: unresolvedRules,
    }),
  },
  {
    name: "standard",
    extensions: "js jsx mjs cjs",
    options: /--(?:env|global|parser|plugin)[ =]\S+/u,
    configuredIn: findSettings(null, "standard"),
    commands: (options) => ({
      lint: `${bin("standard")}${options} "$@"`,
      fix: `${bin("standard")}${options} --fix "$@"`,
      probe: versionCommand("standard"),
    }),
  },
  {
    name: "oxlint",
    extensions: codeExtensions,
    options: /--(?:type-aware|deny-warnings)|(?:-[cADW]|--config|--max-warnings)[ =]\S+/u,
    configuredIn: findSettings(/^\.oxlintrc\.jsonc?$|^oxlint\.config\./u),
    commands: (options) => ({
      lint: `${bin("oxlint")}${quietUnlessLimited(options)} --format=unix "$@"`,
      probe: versionCommand("oxlint"),
      unresolved: unresolvedRules,
    }),
  },
];

export const style = styleTools.map((row): StyleRow => ({ ...row, scripts: packageScripts }));
