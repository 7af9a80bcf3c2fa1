// A script that imports jest or vitest runs as one of the repository's tests, with their set-up,
// mocks and aliases. Only its text decides that, so it runs the same way on every version.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate } from "../../core/text/templates.ts";
import { selectPaths, type Tree } from "../../core/tree.ts";

const template = packageText("src/languages/javascript/templates/script-test.js");
const testFile = template.replaceAll("// {{", "{{");
const runners = [
  {
    name: "vitest",
    module: "vitest",
    flags: "run quorum-probe --pool=forks --no-file-parallelism --coverage.enabled=false",
    header: 'import { test, vi } from "vitest"; const names = { vi };',
  },
  {
    name: "jest",
    module: "@jest/globals",
    flags: "quorum-probe --runInBand --coverage=false --watchman=false",
    header: 'const names = typeof jest === "undefined" ? {} : { jest, require };',
  },
];
/** With the word before it, because a runner may collect only files such as `a.unit.test.ts`. */
const namedEnding = /(?:\.[a-z]{1,12})?[._-](?:test|spec)\.[cm]?[jt]sx?$/u;
const testEnding = new RegExp(
  String.raw`${namedEnding.source}|(?<=\b(?:__tests__|tests?)\/[\w-]+)\.[jt]sx?$`,
  "u",
);
const mockCall = /^(?:jest|vi)\.mock\(.*(?:\n+[ \t)\]}].*)*/gmu;

/** The nearest first, each empty or with its final slash. */
export const foldersAbove = (path: string): readonly string[] =>
  [...path.matchAll(/^|(?<=\/)/gu)].map(({ index }) => path.slice(0, index)).toReversed();

const settingsFilesIn = selectPaths((path) => /package\.json$|\.config\.\w+$/u.test(path));

/** Where the runner starts for a file: at its nearest settings, or a script that calls it. */
function homeOf(name: string, path: string, tree: Tree) {
  const named = name === "jest" ? name : "vite(?:st)?";
  const isSettings = new RegExp(`^(?:package\\.json|${named}\\.config\\.\\w+)$`, "u");
  const isUsed = new RegExp(
    `^${name}\\.config|"${name}": *\\{|": *"(?:[^"]* |[^" ]*/)?${name}[ ".]`,
    "mu",
  );
  for (const home of foldersAbove(path)) {
    const text = settingsFilesIn(tree)
      .filter((one) => one.startsWith(home) && isSettings.test(one.slice(home.length)))
      .map((one) => `${one.slice(home.length)}\n${String(tree.get(one)?.content)}`)
      .join("\n");
    if (isUsed.test(text)) return { home, text };
  }
  return null;
}

/** The import that makes a script a test, and whether tests have a set-up that code may need. */
export function runnerImportFor(path: string, tree: Tree) {
  return runners.flatMap(({ name, module }) => {
    const text = homeOf(name, path, tree)?.text;
    if (text === undefined) return [];
    const isNeeded =
      /setupFiles|moduleNameMapper|\balias:|nvironment\W+(?:js|happy-)dom/u.test(text) ||
      [...tree.keys()].some((one) => one.includes("__mocks__/"));
    return { line: `import "${module}";`, isNeeded };
  })[0];
}

/** The files for `programs/as-test.cts` and Node's options; null for any other script. */
export function planTest(script: string, path: string, tree: Tree) {
  const imports = script.match(/(?<=(?:^|; ?)import\b[^"'`;]*["'])[^"']+/gmu) ?? [""];
  const runner = runners.find(({ module }) => imports.includes(module));
  if (!runner) return null;
  const subject = imports.find((one) => one.startsWith("./"))?.slice(2) ?? path;
  const { home = "", text = "" } = homeOf(runner.name, subject, tree) ?? {};
  // Only the runner knows which of the nearest tests it collects. The first file to run ends it.
  const tests = [...tree.keys()].filter((one) => testEnding.test(one));
  const nearest = foldersAbove(subject)
    .map((folder) => tests.filter((one) => one.startsWith(folder)))
    .find((found) => found.length > 0) ?? [`${home}a.test.js`];
  const files = nearest.map((one): [string, string] => {
    const [folder = "", ...above] = foldersAbove(one);
    const toRoot = "../".repeat(above.length) || "./";
    const mocks = (script.match(mockCall) ?? []).join("\n").replace(/(?<=\(\s*["'])\.\//gu, toRoot);
    const values = { header: runner.header, mocks, toRoot };
    return [`${folder}quorum-probe${testEnding.exec(one)?.[0]}`, fillTemplate(testFile, values)];
  });
  const command = new RegExp(`"test(?::unit)?": *"[^"]*\\b${runner.name}([ .][^"&]*)`, "u").exec(
    text,
  );
  const own =
    command?.[1]?.match(/(?<= )(?:-c|--config|--env\w*|--root\w*)[ =]\S+|--globals/gu) ?? [];
  // With this setting, jest 29 starts workers in spite of `--runInBand`, but not with this flag.
  const inBand = text.includes("workerIdleMemoryLimit") ? ["--detectOpenHandles"] : [];
  const flags = [runner.flags, ...own, ...inBand].join(" ").split(" ");
  const plan = JSON.stringify({ runner: runner.name, home, flags, files: [...new Map(files)] });
  return {
    files: { ".quorum-script": script.replace(mockCall, ""), ".quorum-test": plan },
    options: /--experimental-vm-modules/u.exec(text)?.[0] ?? "",
  };
}
