// What the setup agent is asked and told, and how its recipes are read. It never sees an issue.
import { isMap, parseDocument, stringify } from "yaml";
import { z } from "zod";
import { messageOf, yamlMessage } from "../../core/config/parse.ts";
import { no, ok, orElse, type Result } from "../../core/kernel.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { fencedIn } from "../../core/prompts/tools.ts";
import {
  commandShape,
  recipeShape,
  type Recipe,
  type RecipeFields,
} from "../../core/recipe/recipe.ts";
import { rewritingIn, testJobsIn } from "../../core/recipe/workflows.ts";
import { clipText } from "../../core/text/clip.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import type { SuitePart } from "../../core/verify/affected-tests.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { errorsOf } from "../../core/verify/test-baseline.ts";
import type { SkippedStep } from "../../core/verify/test-command-order.ts";
import {
  causeIn,
  namesWith,
  resultText,
  shortCommandText,
  type Trial,
} from "../../core/verify/usable-test-command.ts";
import { isInFolder } from "../../languages/manifests.ts";
import type { FoundCommand } from "../../languages/tooling.ts";

const prompts = openPrompts("src/features/setup-agent/prompts.yaml");

/** What detection did, as the agent is shown it. */
interface Detected {
  /** Why that is not enough. */
  readonly shortfall: string;
  readonly recipe: Recipe;
  /** What the agent's own `install` would replace. */
  readonly installs: readonly FoundCommand[];
  readonly shellLimitMs: number;
  /** For all of the agent's work. */
  readonly limitMs: number;
  /** A recipe that worked before, if that is what was run. */
  readonly earlier: RecipeProposal | null;
  /** What was installed and run, with the results. */
  readonly report: string;
  /** The test command that a person chose, which a recipe cannot replace. */
  readonly chosenTest: string | null;
  /** The steps of CI to decide on; null if only the tests are wanted. */
  readonly steps: readonly SkippedStep[] | null;
}

/** @param folder that of a monorepo's project; "" for the whole repository. */
export function setupQuestion(tree: Tree, folder: string, detected: Detected): AgentQuestion {
  const { source, ...fields } = detected.recipe;
  const { recipe, settled: _settled, ...commands } = detected.earlier ?? {};
  const { steps } = detected;
  const yamlOf = (value: object) =>
    Object.keys(value).length > 0 ? stringify(value).trimEnd() : "";
  const sections: Section[] = [
    ["why detection is not enough", detected.shortfall],
    ["the detected recipe", yamlOf(fields)],
    [
      "the detected installs",
      detected.installs.map((one) => `${one.source}: ${shortCommandText(one)}`).join("\n"),
    ],
    ["your last recipe, which worked for an earlier commit", yamlOf({ ...recipe, ...commands })],
    ["what was run", detected.report],
    ["steps of CI that are not run", (steps ?? []).map(numberedStep).join("\n")],
    ["the maintainers' test command, which is used in place of yours", detected.chosenTest ?? ""],
    ["the folder of the only project whose tests are wanted", folder],
    ["the time limit of a shell command", `${detected.shellLimitMs / 1000} s`],
    ["the time limit of all your work", `${Math.round(detected.limitMs / 60_000)} min`],
    ...fileSections(tree, folder, source, steps ?? []),
  ];
  const goal = steps ? prompts("followCi") : prompts("onlyTests");
  const form = [prompts("form"), ...(steps ? [prompts("ciForm")] : []), prompts("giveUp")];
  return { task: `${goal}\n\n${prompts("rules")}`, sections, form: form.join("\n\n") };
}

const numberedStep = ({ text, source, cause, isSettled }: SkippedStep, i: number): string =>
  `${i + 1}. ${text} [${source}]${cause ? ` (${cause})` : ""}` +
  (isSettled ? " (settled by your last recipe)" : "");

/** Files that say how a repository is set up, the most telling first. */
const setupFiles = [
  /^\.github\/workflows\/[^/]*(?:test|\bci\b|build|main|check)[^/]*\.ya?ml$/iu,
  /^(?:\.gitlab-ci|\.circleci\/config|\.travis|azure-pipelines)\.ya?ml$/u,
  /^(?:\.github\/actions\/.+\.ya?ml|\.pre-commit-config\.yaml|\.?mise\.toml|[Jj]ustfile)$/u,
  /(?:^|\/)(?:package\.json|pyproject\.toml|tox\.ini|Makefile|\.env\.(?:example|sample|test))$/u,
  /(?:^|\/)(?:Cargo\.toml|pom\.xml|build\.(?:sbt|gradle|gradle\.kts)|CMakeLists\.txt|Gemfile)$/u,
  /(?:^|\/)(?:docker-)?compose[^/]*\.ya?ml$|(?:^|\/)Dockerfile[^/]*$|devcontainer\.json$/u,
  /^\.github\/(?:workflows|actions)\/.*\.ya?ml$/u,
  /(?:^|\/)(?:CONTRIBUTING|DEVELOP\w*|AGENTS|TESTING|README)\.(?:md|rst|txt)$/iu,
];
const [fileCharsMax, filesCharsMax, namesMax] = [7000, 30_000, 60];

/** The files that fit, and the names of the others. The recipe's workflow may take all the room. */
export function fileSections(
  tree: Tree,
  folder: string,
  workflow: string,
  steps: readonly SkippedStep[] = [],
): readonly Section[] {
  const depthOf = (path: string): number =>
    path.slice(folder && isInFolder(folder, path) ? folder.length + 1 : 0).split("/").length - 1;
  const near = [...tree.keys()]
    .filter((path) => depthOf(path) <= 2 || path.startsWith(".github/actions/"))
    .sort();
  const testing = new Set<string>([...testJobsIn(tree), ...steps].map(({ source }) => source));
  const paths = new Set([
    ...near.filter((path) => path === workflow),
    ...near.filter((path) => testing.has(path)),
    ...setupFiles.flatMap((shape) => near.filter((path) => shape.test(path))),
  ]);
  const texts: string[] = [];
  const unshown: Path[] = [];
  let room = filesCharsMax;
  for (const path of paths) {
    const text = textAt(tree, path) ?? "";
    const isOwn = depthOf(path) === 0 || path.startsWith(".");
    // Guides and the other workflows are mostly about something else.
    const wanted = setupFiles.slice(testing.size > 0 ? 1 : 0, 6);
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

export const sampleText = ({ files, all }: SuitePart): string =>
  `This was a sample: ${files.length} of ${all} test files. ` + prompts("sample");

/** The last lines of an output. */
export function endOf(output: string, charsMax: number): string {
  const text = withoutCodes(output.slice(-4 * charsMax)).trim();
  return text.length <= charsMax ? text : `…${text.slice(-charsMax).toWellFormed()}`;
}

/** One run of a test command: its counts, and its errors with one example for each cause. */
export function trialText(trial: Trial): string {
  const { test, outcome, report, problem } = trial;
  const commands = [["build", test.build] as const, ["test", test] as const].flatMap(
    ([name, one]) => (one ? `${name}: ${clipText(one.shown ?? one.command, 1000)}` : []),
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
      const text = error.length > 800 ? `${clipText(error, 400)}\n${endOf(error, 400)}` : error;
      return `failed: ${clipText(name, 200)}${more}\n${text}`;
    });
  const skipped = namesWith(report, "skipped").map((name) => clipText(name, 150));
  return [
    ...commands,
    `result after ${Math.ceil(outcome.ms / 1000)} s: ${problem ?? resultText(trial)}`,
    ...examples,
    ...(skipped.length > 0 ? [`skipped: ${shortList(skipped)}`] : []),
    ...(problem !== null && examples.length === 0 ? [endOf(outcome.output, 2500)] : []),
  ].join("\n");
}

/** A recipe as the agent writes it. Without commands, the detected ones are used. */
export interface RecipeProposal {
  readonly recipe: RecipeFields;
  readonly build: string | null;
  readonly test: string | null;
  /** Type checks and linters, besides those that are taken from the workflows. */
  readonly checks?: readonly string[];
  /** The texts of the steps of CI that the recipe replaces, or that nothing needs. */
  readonly settled?: readonly string[];
}

type ProposedAnswer =
  | { readonly kind: "recipe"; readonly proposal: RecipeProposal; readonly note: string }
  | { readonly kind: "given up"; readonly note: string };

const proposedShape = recipeShape.extend({
  build: commandShape.optional(),
  test: commandShape.optional(),
  settled: z.array(z.string().regex(/^\d+$/u, "must be the number of a step")).optional(),
});

const noteOf = (text: string): string => clipText(text.replace(/\s+/gu, " ").trim(), 500);

/**
 * Never throws. Fails with the problem of a text that is no recipe.
 * @param steps as they were numbered in the question.
 */
export function readProposed(
  text: string,
  steps: readonly SkippedStep[] = [],
): Result<ProposedAnswer, string> {
  const read = readYamlAnswer(text, proposedShape);
  if (!read.ok) return read;
  const { fields, note } = read.value;
  if (fields === null) return ok({ kind: "given up", note });
  const { build = null, test = null, checks, settled: numbers, ...recipe } = fields;
  const unknown = numbers?.find((number) => !steps[Number(number) - 1]);
  if (unknown !== undefined) return no(`settled: there is no step ${unknown}`);
  const settled = numbers?.flatMap((number) => steps[Number(number) - 1]?.text ?? []);
  const rewrites = rewritingIn(recipe.env ?? {}, test ?? "");
  if (rewrites !== null)
    return no(`Tests must not rewrite the results that they expect: ${rewrites}`);
  const proposal = { recipe, build, test, ...(checks && { checks }), ...(settled && { settled }) };
  return ok({ kind: "recipe", proposal, note });
}

/** @returns no fields if the agent gives up, and then its cause as the note. */
export function readYamlAnswer<Fields>(
  text: string,
  shape: z.ZodType<Fields>,
): Result<{ readonly fields: Fields | null; readonly note: string }, string> {
  const body = fencedIn(text) ?? text;
  // A sentence with a colon in it is not valid YAML, so prose is taken out first.
  const cause = /^giveUp:([^]*)/mu.exec(body)?.[1];
  if (cause !== undefined) return ok({ fields: null, note: noteOf(cause) });
  const prose = /^note: +(?![|>"'])(.*)$/mu;
  // Every value is read as text, or the version 3.10 would become 3.1.
  const document = parseDocument(body.replace(prose, ""), { schema: "failsafe" });
  const [error] = document.errors;
  if (error) return no(`The recipe is not valid YAML: ${yamlMessage(error)}`);
  const written = isMap(document.contents) ? document.get("note") : undefined;
  if (written !== undefined) document.delete("note");
  const note = noteOf(typeof written === "string" ? written : (prose.exec(body)?.[1] ?? ""));
  const read = shape.safeParse(withDefaults(document));
  if (read.success) return ok({ fields: read.data, note });
  const mistakes = read.error.issues.map(
    (issue) => `${issue.path.join(".") || "the recipe"}: ${messageOf(issue)}`,
  );
  return no(mistakes.slice(0, 8).join("\n"));
}

/** Null where aliases cannot be resolved. */
function withDefaults(document: ReturnType<typeof parseDocument>): unknown {
  const reviver = (key: unknown, value: unknown): unknown => {
    if (key === "port") return Number(value);
    if (key === "install" && typeof value === "object") return { files: [], ...value };
    const isUnset = value === "" || value === "null" || value === "~";
    return isUnset && ["build", "test"].includes(String(key)) ? undefined : value;
  };
  return orElse(() => document.toJS({ reviver }) ?? {}, null);
}
