// What the setup agent is asked and told, and how its recipes are read. It never sees an issue.
import { parseDocument, stringify } from "yaml";
import { z } from "zod";
import { messageOf, yamlMessage } from "../../core/config/parse.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Asked, Section } from "../../core/prompts/question.ts";
import { fencedIn } from "../../core/prompts/tools.ts";
import {
  commandShape,
  recipeShape,
  type Recipe,
  type RecipeFields,
} from "../../core/recipe/recipe.ts";
import { rewritingIn, testJobsIn } from "../../core/recipe/workflows.ts";
import { clipped } from "../../core/text/clip.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { errorsOf } from "../../core/verify/cases.ts";
import { causeIn, namesWith, resultText, shown, type Trial } from "../../core/verify/trial.ts";
import { listed } from "../../core/verify/verdict.ts";
import { isInFolder } from "../../languages/manifests.ts";
import type { Found } from "../../languages/tooling.ts";

const task = `\
Make this repository's tests run in a sandbox, as its CI runs them, by writing a recipe. Automatic \
detection fell short; you are shown what it did, with advice on settings that only people can \
follow. Aim for all tests that CI runs on Linux in one entry of its matrix, without linters, \
coverage and deployment.

The sandbox has no root, sudo, apt or Docker. The repository is at /w, and commands run there by \
/bin/sh. Only a recipe's download reaches a network, and only the public registries of npm, PyPI, \
Go, crates.io, Maven, Gradle and RubyGems. Nothing else can be reached, not even GitHub: leave out \
what needs another address, and name that address in your note. No browser can be downloaded; \
Playwright, Puppeteer and Karma find the host's Chromium, if it has one.

A recipe is accepted if more tests pass than before, a second run from nothing gives the same \
results, and the tests fail when the code is broken. So they must use the code in /w, not an \
installed copy of it: during the install, each source file is replaced by a syntax error, except \
those that state the version. A recipe is not a patch: it may create files such as .env, but never \
change tracked files or add tests. Do not deselect tests merely because they fail.`;

const form = `\
The recipe as YAML, or the words "as it is" for the one that you tried last. Write only the fields \
that must change: each replaces the detected one as a whole, and the others stay as detected.
\`\`\`yaml
toolchains: {python3: "3.12", node: ">=20"}  # or go cargo java mvn gradle ruby cmake bun deno
packages: [libpq, pkg-config]  # native libraries and programs, by their names in conda-forge
services:  # real servers on localhost, started empty for each run: postgres, mysql, redis, mongodb
  - {kind: postgres, version: "16", port: 5432, hosts: [db], user: u, password: p, databases: [app]}
env: {DATABASE_URL: "postgres://u:p@localhost/app"}  # also for the install, which a change repeats
install:  # only if the detected install cannot do; runs once; new files in /w and ~ are kept
  download: python3 -m venv .venv && .venv/bin/pip install -e . -r dev.txt
  build: npm rebuild  # next, without a network; npm's install scripts do not run in download
  files: [dev.txt]  # what it reads besides the usual manifests, and each script that it runs
  path: [.venv/bin]  # added to PATH
build: cp .env.example .env && ./manage.py migrate  # before each run; only what the tests need
test: pytest -v  # required with build; leave both out to keep the detected commands
note: One sentence for the maintainers on what is left out and why, if anything is.
\`\`\`
The test command must name every test: pytest -v, unittest -v, Django's test -v 2, go test -v, \
cargo test --no-fail-fast, jest --verbose, vitest run --reporter=verbose, mocha, TAP, or else \
JUnit XML written to /tmp/quorum-junit.xml or into the folder /tmp/quorum-junit/, a path that the \
command itself must contain. Only where none is possible does its exit code count. It must not \
stop at the first failure, and must find test files that are added later. A command has at most \
1000 characters, and runs with CI set.
If no recipe can do better, answer only, in at most 400 characters: giveUp: the cause, and what a \
maintainer can do about it`;

/** What detection did, as the agent is shown it. */
interface Detected {
  /** Why that is not enough. */
  readonly shortfall: string;
  readonly recipe: Recipe;
  /** What the agent's own `install` would replace. */
  readonly installs: readonly Found[];
  readonly shellLimitMs: number;
  /** A recipe that worked before, if that is what was run. */
  readonly earlier: Proposal | null;
  /** What was installed and run, with the results. */
  readonly report: string;
  /** The test command that a person chose, which a recipe cannot replace. */
  readonly chosenTest: string | null;
}

/** @param folder that of a monorepo's project; "" for the whole repository. */
export function setupQuestion(tree: Tree, folder: string, detected: Detected): Asked {
  const { source, ...fields } = detected.recipe;
  const { recipe, ...commands } = detected.earlier ?? {};
  const yamlOf = (value: object) =>
    Object.keys(value).length > 0 ? stringify(value).trimEnd() : "";
  const sections: Section[] = [
    ["why detection is not enough", detected.shortfall],
    ["the detected recipe", yamlOf(fields)],
    [
      "the detected installs",
      detected.installs.map((one) => `${one.source}: ${shown(one)}`).join("\n"),
    ],
    ["your last recipe, which worked for an earlier commit", yamlOf({ ...recipe, ...commands })],
    ["what was run", detected.report],
    ["the maintainers' test command, which is used in place of yours", detected.chosenTest ?? ""],
    ["the folder of the only project whose tests are wanted", folder],
    ["the time limit of a shell command", `${detected.shellLimitMs / 1000} s`],
    ...fileSections(tree, folder, source),
  ];
  return { task, sections, form };
}

/** Files that say how a repository is set up, the most telling first. */
const telling = [
  /^\.github\/workflows\/[^/]*(?:test|\bci\b|build|main|check)[^/]*\.ya?ml$/iu,
  /^(?:\.gitlab-ci|\.circleci\/config|\.travis|azure-pipelines)\.ya?ml$/u,
  /(?:^|\/)(?:package\.json|pyproject\.toml|tox\.ini|Makefile|\.env\.(?:example|sample|test))$/u,
  /(?:^|\/)(?:Cargo\.toml|pom\.xml|build\.(?:sbt|gradle|gradle\.kts)|CMakeLists\.txt|Gemfile)$/u,
  /(?:^|\/)(?:docker-)?compose[^/]*\.ya?ml$|(?:^|\/)Dockerfile[^/]*$|devcontainer\.json$/u,
  /^\.github\/(?:workflows|actions)\/.*\.ya?ml$/u,
  /(?:^|\/)(?:CONTRIBUTING|DEVELOP\w*|AGENTS|TESTING|README)\.(?:md|rst|txt)$/iu,
];
const [fileCharsMax, filesCharsMax, namesMax] = [7000, 20_000, 60];

/** The files that fit, and the names of the others. The recipe's workflow may take all the room. */
function fileSections(tree: Tree, folder: string, workflow: string): readonly Section[] {
  const depthOf = (path: string): number =>
    path.slice(folder && isInFolder(folder, path) ? folder.length + 1 : 0).split("/").length - 1;
  const near = [...tree.keys()].filter((path) => depthOf(path) <= 2).sort();
  const testing = new Set<string>(testJobsIn(tree).map(({ source }) => source));
  const paths = new Set([
    ...near.filter((path) => path === workflow),
    ...near.filter((path) => testing.has(path)),
    ...telling.flatMap((shape) => near.filter((path) => shape.test(path))),
  ]);
  const texts: string[] = [];
  const unshown: Path[] = [];
  let room = filesCharsMax;
  for (const path of paths) {
    const text = textAt(tree, path) ?? "";
    const isOwn = depthOf(path) === 0 || path.startsWith(".");
    // Guides and the other workflows are mostly about something else.
    const wanted = telling.slice(testing.size > 0 ? 1 : 0, 5);
    const isWanted =
      testing.has(path) || wanted.some((shape) => shape.test(path)) || texts.length === 0;
    const charsMax = path === workflow ? room : Math.min(fileCharsMax, room);
    if (isOwn && isWanted && text.length <= charsMax) {
      texts.push(`==> ${path} <==\n${text.trimEnd()}`);
      room -= text.length;
    } else unshown.push(path);
  }
  const top = new Set([...tree.keys()].map((path) => path.replace(/\/.*/su, "/")));
  return [
    [
      "the top folder",
      [...top]
        .sort()
        .slice(0, 2 * namesMax)
        .join(" "),
    ],
    ["files", texts.join("\n\n")],
    ["other files that may help", unshown.slice(0, namesMax).join(" ")],
  ];
}

/** The last lines of an output. */
export function endOf(output: string, charsMax: number): string {
  const text = withoutCodes(output.slice(-4 * charsMax)).trim();
  return text.length <= charsMax ? text : `…${text.slice(-charsMax).toWellFormed()}`;
}

/** One run of a test command: its counts, and its errors with one example for each cause. */
export function trialText(trial: Trial): string {
  const { test, outcome, report, problem } = trial;
  const commands = [["build", test.build] as const, ["test", test] as const].flatMap(
    ([name, one]) => (one ? `${name}: ${clipped(one.shown ?? one.command, 1000)}` : []),
  );
  const failed = errorsOf(report, outcome.output, namesWith(report, "failed").slice(0, 200));
  const causes = Map.groupBy(failed, ({ error }) => causeIn(error).replace(/\d+/gu, ""));
  const examples = [...causes.values()]
    .sort((a, b) => b.length - a.length)
    .slice(0, 4)
    .map(([first, ...others]) => {
      const more = others.length > 0 ? ` and ${others.length} more like it` : "";
      const { name = "", error = "" } = first ?? {};
      // Python names the cause at the end of a traceback, other languages at its start.
      const text = error.length > 800 ? `${clipped(error, 400)}\n${endOf(error, 400)}` : error;
      return `failed: ${clipped(name, 200)}${more}\n${text}`;
    });
  const skipped = namesWith(report, "skipped").map((name) => clipped(name, 150));
  return [
    ...commands,
    `result after ${Math.ceil(outcome.ms / 1000)} s: ${problem ?? resultText(trial)}`,
    ...examples,
    ...(skipped.length > 0 ? [`skipped: ${listed(skipped)}`] : []),
    ...(problem !== null && examples.length === 0 ? [endOf(outcome.output, 2500)] : []),
  ].join("\n");
}

/** A recipe as the agent writes it. Without commands, the detected ones are used. */
export interface Proposal {
  readonly recipe: RecipeFields;
  readonly build: string | null;
  readonly test: string | null;
}

type Proposed =
  | { readonly kind: "recipe"; readonly proposal: Proposal; readonly note: string }
  | { readonly kind: "given up"; readonly note: string };

const proposedShape = recipeShape.extend({
  build: commandShape.optional(),
  test: commandShape.optional(),
  note: z.string().optional(),
});

const noteOf = (text: string): string => clipped(text.replace(/\s+/gu, " ").trim(), 500);

/** Total. @returns the problem of a text that is no recipe. */
export function readProposed(text: string): Result<Proposed, string> {
  const body = fencedIn(text) ?? text;
  // A sentence with a colon in it is not valid YAML, so prose is taken out first.
  const cause = /^giveUp:([^]*)/mu.exec(body)?.[1];
  if (cause !== undefined) return ok({ kind: "given up", note: noteOf(cause) });
  const prose = /^note: +(?![|>"'])(.*)$/mu;
  // Every value is read as text, or the version 3.10 would become 3.1.
  const document = parseDocument(body.replace(prose, ""), { schema: "failsafe" });
  const [error] = document.errors;
  if (error) return no(`The recipe is not valid YAML: ${yamlMessage(error)}`);
  const read = proposedShape.safeParse(withDefaults(document));
  if (!read.success) {
    const mistakes = read.error.issues.map(
      (issue) => `${issue.path.join(".") || "the recipe"}: ${messageOf(issue)}`,
    );
    return no(mistakes.slice(0, 8).join("\n"));
  }
  const { build = null, test = null, note = prose.exec(body)?.[1] ?? "", ...recipe } = read.data;
  const rewrites = rewritingIn(recipe.env ?? {}, test ?? "");
  if (rewrites !== null)
    return no(`Tests must not rewrite the results that they expect: ${rewrites}`);
  return ok({ kind: "recipe", proposal: { recipe, build, test }, note: noteOf(note) });
}

/** Null where aliases cannot be resolved. */
function withDefaults(document: ReturnType<typeof parseDocument>): unknown {
  const reviver = (key: unknown, value: unknown): unknown => {
    if (key === "port") return Number(value);
    if (key === "install" && typeof value === "object") return { files: [], ...value };
    const isUnset = value === "" || value === "null" || value === "~";
    return isUnset && ["build", "test", "note"].includes(String(key)) ? undefined : value;
  };
  try {
    return document.toJS({ reviver }) ?? {};
  } catch {
    return null;
  }
}
