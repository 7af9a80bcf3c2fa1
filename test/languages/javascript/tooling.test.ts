// What a JavaScript repository's files say about its Node.js, its install and its tests.
import { describe, expect, it } from "vitest";
import { planNodeInstalls } from "../../../src/languages/javascript/install.ts";
import { testCandidates } from "../../../src/languages/javascript/test-commands.ts";
import { nodeNeeds, tooling } from "../../../src/languages/javascript/tooling.ts";
import { treeOf } from "../../core/patch/trees.ts";

type Files = Readonly<Record<string, string>>;
const repository = (manifest: object, files: Files = {}) =>
  treeOf({
    "package.json": JSON.stringify({ devDependencies: { dep: "1" }, ...manifest }),
    ...files,
  });
const best = (manifest: object, files: Files = {}) =>
  testCandidates(repository(manifest, files), [])[0];
const off = { scripts: false };

it.each<[object, Files, string | undefined]>([
  [{ engines: { node: ">=18" } }, { ".nvmrc": "# pinned\nv20.1.0\r\n" }, "20.1.0"],
  [{ engines: { node: ">=18" } }, { ".nvmrc": "lts/*" }, ">=18"],
  [{}, { ".nvmrc": "lts/jod" }, "22"],
  [{ devEngines: { runtime: { name: "node", version: "^24" } } }, {}, "^24"],
  [{ engines: { runtime: [{ name: "bun" }, { name: "node", version: "^24" }] } }, {}, "^24"],
  [{ packageManager: "pnpm@11.1.1", engines: { node: ">=18" } }, {}, ">=22.13"],
  [{ packageManager: "pnpm@10.1.1", engines: { node: ">=18" } }, {}, ">=18"],
  [{ engines: { node: ">=4" }, devDependencies: { ava: "^2.2.0" } }, {}, "14 - 20"],
  [{ engines: { node: ">=4" }, devDependencies: { tap: "^16" } }, {}, ">=4"],
  [{}, { ".node-version": "24" }, "24"],
  [{}, { ".tool-versions": "ruby 3.3\nnodejs 22.3.0" }, "22.3.0"],
  [{ volta: { node: "20.18.1" }, engines: { node: ">=18" } }, {}, "20.18.1"],
  [{}, { ".github/workflows/a.yml": "  node: ['24.1', 22.x] # not 18" }, ">=22"],
  [{}, { ".github/workflows/a.yml": "  node-version: lts/-1" }, undefined],
  [{}, { "package.json": '// For Bun\n{ "engines": { "node": ">=24", }, }' }, ">=24"],
  [{}, { "package.json": '{ "engines": { "node": ">=24" }' }, undefined],
  [{}, {}, undefined],
])("the Node.js of %j with %j is %s", (manifest, files, range) => {
  expect(nodeNeeds(repository(manifest, files)).map((one) => one.version?.range)).toEqual([range]);
});

describe("the install", () => {
  it.each<[object, Files, RegExp]>([
    [{}, {}, /npm install --no-package-lock \S+ --ignore-scripts/u],
    [{}, { "package-lock.json": "{}" }, /npm ci \S+ --ignore-scripts/u],
    [{}, { "pnpm-lock.yaml": "lockfileVersion: '6.0'" }, /pnpm@8 .*--frozen.*--ignore-scripts/u],
    [{ packageManager: "pnpm@9.1.0+sha1.a" }, { "yarn.lock": "" }, /pnpm@9.1.0 .*--no-frozen/u],
    [{}, { "pnpm-lock.yaml": "patchedDependencies:\n  a@1.0.0: 3465ab\n" }, /pnpm@11 /u],
    [{}, { "pnpm-lock.yaml": "patchedDependencies:\n  a@1.0.0:\n    hash: 34\n" }, /pnpm@10 /u],
    [{ packageManager: "pnpm@$(id)" }, {}, /pnpm@10 /u],
    [{}, { "yarn.lock": "# v1" }, /yarn@1 .*--frozen-lockfile --ignore-scripts/u],
    [{}, { "yarn.lock": "__metadata:\n  version: 8" }, /cli-dist@4 .*--immutable --mode=skip/u],
  ])("of %j with %j", (manifest, files, command) => {
    expect(planNodeInstalls(repository(manifest, files), off)[0]?.command).toMatch(command);
  });

  it.each([
    ["file:./lib", "", "node-modules"],
    ["file:./lib", "nodeLinker: pnpm", undefined],
    ["1", "", undefined],
  ])("by Yarn 4 of %s with %j chooses the linker %s", (lib, settings, linker) => {
    const files = { "lib/package.json": "{}", ".yarnrc.yml": settings };
    const manifest = { packageManager: "yarn@4.5.3", dependencies: { lib } };
    const [install] = planNodeInstalls(repository(manifest, files), off);
    expect(/YARN_NODE_LINKER=(\S+)/u.exec(install?.command ?? "")?.[1]).toBe(linker);
    expect(install?.env?.["YARN_NODE_LINKER"]).toBe(linker);
  });

  it("depends on manifests and settings, and not on sources or fixtures", () => {
    const inputs = [".npmrc", "p/a/package.json", "package.json", "yarn.lock"];
    const others = ["p/a/test/package.json", "p/old/package.json", "p/a/index.js"];
    const files = [...inputs, ...others].filter((one) => one !== "package.json");
    const tree = repository(
      { workspaces: ["./p/*", "!p/old"] },
      Object.fromEntries(files.map((one) => [one, "{}"])),
    );
    expect(planNodeInstalls(tree, off)[0]?.inputs).toEqual(inputs);
  });

  it.each<[object, Files, string]>([
    [{}, {}, "lib site"],
    [{}, { "site/a.test.js": "" }, ""],
    [{}, { "lib/test/a.js": "" }, "site"],
    [{}, { "test/a.js": 'import "../lib/a.js";' }, "site"],
    [{ dependencies: { "@a/lib": "workspace:*" } }, {}, "site"],
    [{ scripts: { test: "jest", build: "pnpm -r build" } }, {}, ""],
    [{ scripts: { test: "jest" } }, {}, ""],
    [{}, { ".github/quorum.yml": "setup: cd site && pnpm build" }, ""],
  ])("of pnpm with %j and %j leaves out the workspaces '%s'", (manifest, files, left) => {
    const tree = repository(
      { scripts: { test: "jest", build: "tsc" }, ...manifest },
      {
        "pnpm-workspace.yaml": "packages: [lib, site]",
        "lib/package.json": '{"name":"@a/lib"}',
        "site/package.json": '{"name":"@a/site","dependencies":{"@a/lib":"workspace:*"}}',
        ...files,
      },
    );
    const command = (isForTop: boolean) => planNodeInstalls(tree, { ...off, isForTop })[0]?.command;
    expect((command(true)?.match(/(?<=--filter '!\.\/)\w+/gu) ?? []).join(" ")).toBe(left);
    expect(command(false)).not.toContain("--filter");
  });

  it("names the packages whose scripts it skipped", () => {
    const output = [
      "./node_modules/.pnpm/@a+b@1/node_modules/@a/b/package.json",
      "./node_modules/addon/binding.gyp",
      "./node_modules/plain/example/package.json",
    ].join("\n");
    expect(planNodeInstalls(repository({}), off)[0]?.skippedScripts?.(output)).toEqual([
      "@a/b",
      "addon",
    ]);
  });
});

describe("the test command", () => {
  it("is plain npm test without dependencies, also after a byte order mark", () => {
    const manifest = { packageManager: "pnpm@10.0.0", scripts: { test: "node --test" } };
    const tree = treeOf({ "package.json": `\ufeff${JSON.stringify(manifest)}` });
    expect(planNodeInstalls(tree, off)).toEqual([]);
    expect(testCandidates(tree, [])[0]).toMatchObject({ command: "npm test", build: null });
  });

  it.each([
    ["xo && ava && tsd", "ava --tap"],
    ["c8 --100 mocha -R dot --bail 'a; b'", "mocha 'a; b' --reporter=json"],
    [
      "cross-env A=1 npx jest --coverage",
      "r=0; cross-env A=1 jest --verbose --json --outputFile=/tmp/test-report.json " +
        "--coverage=false || r=$?; cat /tmp/test-report.json 2>/dev/null && " +
        "rm /tmp/test-report.json && echo; exit $r",
    ],
    ["tape test/*.js | faucet", "tape test/*.js"],
    ["eslint . && node --test --test-reporter dot a.js", "node --test-reporter=tap --test a.js"],
    ["TZ=UTC npm run -s test:a -- --serial", "(export TZ=UTC && ava --serial --tap)"],
    ["cd web && yarn ava", "(cd web && ava --tap)"],
    ["run-s lint test:*", "r=0; ava --tap || r=$?; tape b.js || r=$?; exit $r"],
    ["if true; then ava; fi", "npm test"],
    ["npm test && npm test", "npm test"],
  ])("of `%s` is `%s`", (test, command) => {
    const scripts = { test, lint: "node check.js", "test:a": "ava", "test:b": "tape b.js" };
    expect(best({ scripts })).toMatchObject({ command, build: null });
  });

  it.each([
    ["pnpm -r test", "./p/a/ ./p/b/"],
    ["turbo run test --parallel", "./p/a/ ./p/b/"],
    ["yarn workspaces foreach -A run test", "./p/a/ ./p/b/"],
    ['echo "Error: no test specified"', "./p/a/ ./p/b/"],
    ["npm test -w p/a", "./p/a/"],
    ["pnpm --filter '!@s/a' test", "./p/b/"],
  ])("of `%s` runs in %s", (test, folders) => {
    const member = (name: string) => JSON.stringify({ name, scripts: { test: "ava" } });
    const files = { "p/a/package.json": member("@s/a"), "p/b/package.json": member("@s/b") };
    const found = best({ workspaces: ["p/*"], scripts: { test } }, files);
    expect(found?.command.match(/\.\/p\/\w\//gu)?.join(" ")).toBe(folders);
  });

  it("keeps a script that follows the runner, and can do without it", () => {
    const tree = repository({ scripts: { test: "ava && node smoke.js", posttest: "c8 report" } });
    expect(testCandidates(tree, []).map(({ command }) => command)).toEqual([
      "r=0; ava --tap || r=$?; node smoke.js || r=$?; exit $r",
      "ava --tap",
      "npm test",
    ]);
  });

  it("comes from a hint where no script runs tests", () => {
    const hints = ["npm ci", "npx ava"].map((command) => ({ command, source: "ci.yml" }));
    expect(testCandidates(repository({}), hints)).toMatchObject([{ command: "ava --tap" }]);
  });
});

describe("the build", () => {
  const scripts = { test: "ava", build: "tsc" };

  it("is what precedes the runner, without checks", () => {
    const pretest = "eslint . && tsc --noEmit && npm run build";
    expect(best({ scripts: { ...scripts, pretest } })?.build?.command).toBe("npm run build");
  });

  it.each([
    ["../dist/a.js", "npm run build"],
    ["..", "npm run build"],
    ["self", "npm run build"],
    ["../src/a.ts", undefined],
  ])("of tests that import %s is %s", (name, command) => {
    const files = { "test/a.js": `import a from "${name}";` };
    expect(best({ name: "self", main: "lib/a.js", scripts }, files)?.build?.command).toBe(command);
  });
});

describe("Bun and Deno", () => {
  const used = (tree: ReturnType<typeof treeOf>, usesOnlyNode = false) => [
    tooling.installs?.(tree, { ...off, usesOnlyNode })[0]?.manager,
    ...(tooling.toolchains?.(tree, { ...off, usesOnlyNode }) ?? []).map(
      ({ program, version }) => `${program} ${version?.range ?? "*"}`,
    ),
  ];

  it.each<[object, Files, string[]]>([
    [{ packageManager: "bun@1.3.1+sha1.a" }, {}, ["bun", "node *", "bun 1.3.1"]],
    [{}, { "bun.lockb": "" }, ["bun", "node *", "bun *"]],
    [{}, { "bun.lock": "", "package-lock.json": "{}" }, ["npm", "node *"]],
    [{}, { "deno.jsonc": "{}", ".dvmrc": "2.1.4\n" }, ["deno", "deno 2.1.4"]],
    [{ scripts: { test: "vitest" } }, { "deno.json": "{}" }, ["npm", "node *"]],
  ])("install %j with %j, except in the runs of earlier releases", (manifest, files, expected) => {
    expect(used(repository(manifest, files))).toEqual(expected);
    expect(used(repository(manifest, files), true)).toEqual(["npm", "node *"]);
  });

  it.each([
    ["./check.sh", /^bun run test$/u],
    ["bun run unit", /^bun test --reporter=junit \S+ \S+quorum-junit\S+$/u],
    ["bunx vitest", /vitest run /u],
  ])("run the script `%s` of a Bun project", (test, command) => {
    const scripts = { test, unit: "bun test --coverage" };
    expect(best({ scripts }, { "bun.lock": "" })?.command).toMatch(command);
  });

  it.each([
    ["{}", "deno test -A --junit-path=/tmp/quorum-junit.xml"],
    [
      '{ // a\n"tasks": {\n"test": "deno test -R"\n} }',
      "deno task test --junit-path=/tmp/quorum-junit.xml",
    ],
    ['{"tasks": {\n"test": "deno test && deno lint"\n}}', "deno task test"],
  ])("test a Deno project with the settings %j", (settings, command) => {
    const tree = treeOf({ "deno.jsonc": settings });
    expect(tooling.testCandidates?.(tree, [])[0]?.command).toBe(command);
  });
});

it.each([
  ["^12.6.0", "tap --reporter=tap --no-coverage --jobs=1"],
  ["^16.0.0", "tap --reporter=tap --no-coverage --no-check-coverage --jobs=1"],
])("gives tap %s only options that it knows", (tap, command) => {
  expect(best({ scripts: { test: "tap --100" }, devDependencies: { tap } })?.command).toBe(command);
});

it("tries the steps before the tests again after the build that an install would run", () => {
  const scripts = { prepare: "npm run build", build: "rollup", test: "cp a dist && ava" };
  const [first, second] = testCandidates(repository({ scripts }), []);
  expect(first?.build?.command).toBe("cp a dist");
  expect(second).toMatchObject({
    command: "ava --tap",
    build: { command: "(npm run build) && cp a dist" },
  });
});

it("installs no peers where pnpm's lockfile has none", () => {
  const lock = { "pnpm-lock.yaml": "lockfileVersion: '6.1'\nsettings:\n  autoInstallPeers: false" };
  expect(planNodeInstalls(repository({}, lock), off)[0]?.command).toContain("install-peers=false");
});
