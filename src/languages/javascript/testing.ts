// How tests in JavaScript and TypeScript are found, run and read.
import { z } from "zod";
import { jsonIn } from "../../core/text/json.ts";
import type { Entry, Tree } from "../../core/tree.ts";
import { readText, shellWord } from "../manifests.ts";
import { appendLines, type Testing } from "../testing.ts";
import { runners } from "./runners.ts";
import { importsIn } from "./syntax.ts";

/** The end of `node:assert/strict` names no file of the repository. */
const builtInPath = /\b(node:\w{1,30})\/\w{1,30}/gu;

/** A script's name that is an ordinary word counts only in a path, a command or quotes. */
function namesAsFile(text: string, path: string): boolean {
  const name = /(?:^|\/)([a-z-]{1,50})\.[cm]?[jt]sx?$/u.exec(path)?.[1];
  if (name === undefined) return true;
  const quote = "[\"'`]";
  const forms = [`\\b${name}\\.[cm]?[jt]s`, `(?:/|\\bnode )${name}\\b`, quote + name + quote];
  return new RegExp(forms.join("|"), "u").test(text);
}

const importsRunner = /(?:from |require\()["'](?:ava|node:test|tape?|uvu)["']/u;
const exportsSomething = /^export |\bexports\b/mu;

const named = z.record(z.string(), z.unknown()).optional();
const optionalFields = z.object({ optionalDependencies: named, peerDependenciesMeta: named });

export const testing: Testing = {
  optionalPackages: {
    namesIn(files: ReadonlyMap<string, Entry>) {
      const { data } = optionalFields.safeParse(jsonIn(String(files.get("package.json")?.content)));
      return Object.keys({ ...data?.optionalDependencies, ...data?.peerDependenciesMeta });
    },
    printMissing: (names) =>
      `for name in ${names.map(shellWord).join(" ")}; do ` +
      'test -e "node_modules/$name" || test -e .pnp.cjs || echo "$name"; done',
  },
  inWorkflows: {
    commands: [
      /\b(?:p?npm|yarn|bun|deno|turbo|nx)\b[^|;]{0,80}[ :](?:t|tests?|unit|spec)(?![\w./])/u,
      /\b(?:p?npm|yarn|bun) (?:run )?cover(?:age)?\b/u,
      /\b(?:vitest|jest|mocha|ava|tape?|karma|jasmine|playwright test)(?![\w./-])/u,
      /\bnode\b[^|;]{0,80} --test\b/u,
    ],
    setups: [
      {
        program: "node",
        otherNames: ["node.js", "nodejs"],
        actions: /\/setup-node$/u,
        input: "node-version",
        images: /^node$/u,
        release: /^v?(\d{1,3})\b/u,
        allowsNewer: "if several are tested",
      },
      {
        program: "bun",
        actions: /\/setup-bun$/u,
        input: "bun-version",
        images: /^bun$/u,
        allowsNewer: "always",
      },
      {
        program: "deno",
        actions: /\/setup-deno$/u,
        input: "deno-version",
        images: /^deno$/u,
        allowsNewer: "always",
      },
    ],
    toolVariables: /^(?:NPM|YARN|PNPM|COREPACK|TURBO|NX)_/iu,
  },
  runners,
  withFailingTest,
  importsIn,
  withoutBuiltInPaths: (text) => text.replace(builtInPath, "$1"),
  namesAsFile,
  standalonePaths: /^(?!.*tap-snapshots\/).*[._](?:test|spec)\.[cm]?[jt]sx?$/,
  isStandalone: (path, text) =>
    /\.[cm]?[jt]sx?$/u.test(path) &&
    (/^(?:describe|it|test)(?:\.\w+)*\(/mu.test(text) ||
      (importsRunner.test(text) && !exportsSomething.test(text))),
  namesStartWithFile: true,
  typeCheck: {
    command: typeCommand,
    errorIn: (line) => (/\berror TS\d+/u.test(line) ? line.replace(/\(\d+,\d+\)/u, "") : null),
  },
  fileNames: [/^tests?\.[cm]?[jt]sx?$/i],
  ambiguousNames: /^[^.]*\.[cm]?[jt]sx?$/,
  noise: /^\s*at .*(?:node:|node_modules)|\{"num\w+TestSuites":|^JSON report written/u,
  noiseBlock: /^\{\n {2}"numTotalTestSuites":[^]*?(?:^\}|(?![^]))/gmu,
};

function withFailingTest(text: string): string | null {
  const word = /^[ \t]*(test|it|tape|(?:t|tap)\.test)(?:\.\w+)*\s*\(/mu.exec(text)?.[1];
  if (word === undefined) return null;
  return appendLines(
    text,
    `${word}("quorum control", () => {`,
    '  throw new Error("control");',
    "});",
  );
}

/** The command that checks a tree's types with its own compiler; null where none is needed. */
function typeCommand(tree: Tree, changed: readonly string[]): string | null {
  const typed = changed.some((path) => /\.[cm]?tsx?$/u.test(path));
  const tsc = "node_modules/.bin/tsc";
  const settings = readText(tree, "tsconfig.json");
  if (!typed || settings === null) return null;
  // Only a build reads the projects that the settings refer to.
  const mode = settings.includes('"references"') ? "--build" : "--noEmit --skipLibCheck";
  return `[ ! -x ${tsc} ] || ${tsc} ${mode} --pretty false`;
}
