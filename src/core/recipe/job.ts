// One job of a workflow with one entry of its matrix: what it sets up, and which commands it runs.
import type { LanguageSupport } from "../../languages/language.ts";
import {
  commandsIn,
  entriesOf,
  field,
  hasFile,
  hasOverlongLine,
  pathFrom,
  readText,
  readYaml,
  stringsOf,
} from "../../languages/manifests.ts";
import { supportedLanguages } from "../../languages/table.ts";
import type { Tree } from "../tree.ts";
import {
  evaluateCondition,
  fillExpressions,
  isDecided,
  type ExpressionContexts,
} from "./expressions.ts";
import { setups } from "./recipe.ts";
import {
  actionService,
  containerService,
  runnerService,
  servicesContext,
  withOwnPorts,
  type StatedService,
} from "./services.ts";

type Variables = Readonly<Record<string, string>>;

export interface WorkflowStep {
  /** One command, without the variables in front of it. */
  readonly program: string;
  readonly purpose: Purpose;
  readonly folder: string;
  /** Those of the workflow, the job, the step and the command, as far as they are known. */
  readonly env: Variables;
  /** The command does the same when it runs alone, outside its script and GitHub's runner. */
  readonly isPlain: boolean;
}

export interface WorkflowJob {
  /** By main program, as the workflow writes them; empty where it names none. */
  readonly versions: Variables;
  readonly services: readonly StatedService[];
  /** In their order, up to the last test. */
  readonly steps: readonly WorkflowStep[];
  /** All that it does besides setting up the versions and services above. */
  readonly allSteps: readonly WorkflowStep[];
}

/** Stands for something that cannot be read as commands, such as an action. */
export const opaqueStep = (program: string, folder = ""): WorkflowStep => ({
  program,
  purpose: "other",
  folder,
  env: {},
  isPlain: false,
});

const fileCharsMax = 100_000;
const stepsMax = 100;
const servicesMax = 20;
const actionsMax = 3;
const variablesMax = 200;

/** A workflow or an action; null if it is malformed or too large. */
export function readDefinition(tree: Tree, path: string): unknown {
  return (readText(tree, path)?.length ?? 0) <= fileCharsMax ? readYaml(tree, path) : null;
}

interface Definition {
  readonly workflow: unknown;
  readonly job: unknown;
  readonly steps: readonly unknown[];
}

/** @param matrix undefined if another job computes it. */
export function readJob(tree: Tree, definition: Definition, matrix?: object): WorkflowJob {
  const { workflow, job } = definition;
  const given = { ...(matrix && { matrix }), env: {} };
  const top = withVariables(given, field(workflow, "env"));
  const container = field(job, "container");
  const image = fillExpressions(field(container, "image") ?? container, top);
  const containers = entriesOf(field(job, "services"))
    .slice(0, servicesMax)
    .flatMap(([label, one]) => containerService(label, one, image !== "", top) ?? []);
  const services = withOwnPorts(containers);
  const outer = { ...top, job: { services: servicesContext(services) } };
  let contexts = withVariables(withVariables(outer, field(container, "env")), field(job, "env"));
  const usualFolder = [job, workflow]
    .map((one) => field(one, "defaults", "run", "working-directory"))
    .find((one) => one !== undefined);
  const versions = imageVersions(image);
  const steps: WorkflowStep[] = [];
  const isImageKnown = image === "" || Object.keys(versions).length > 0;
  const allSteps = isImageKnown ? [] : [opaqueStep(`container: ${image}`)];
  for (const step of definition.steps) {
    const own = withVariables(contexts, field(step, "env"));
    if (evaluateCondition(field(step, "if"), own) === false) continue;
    const [action = "", ref = ""] = fillExpressions(field(step, "uses"), own)
      .toLowerCase()
      .split("@");
    // Such a job tests what another one packaged, with settings that fail on the sources.
    if (action === "actions/download-artifact") {
      allSteps.push(opaqueStep(`uses: ${action}, and all that follows it`));
      break;
    }
    const named = actionVersions(tree, action, ref, field(step, "with"), own);
    const service = actionService(action, field(step, "with"), own);
    const isRead = service !== null || (named !== null && Object.values(named).every(isDecided));
    if (!isRead && field(step, "run") === undefined) allSteps.push(unreadStep(step, action));
    Object.assign(versions, named);
    const script = fillExpressions(field(step, "run"), own);
    const folder = fillExpressions(field(step, "working-directory") ?? usualFolder, own);
    const commands = readScript(tree, script, folder, own.env);
    const started = commands.map(({ program }) => runnerService(program));
    services.push(...[service, ...started].filter((one) => !!one));
    const others = commands.filter((_, i) => !started[i]);
    steps.push(...others);
    const whole = isReadWhole(script) ? others : [scriptStep(script, commands[0]?.folder)];
    const isDemanded = [step, job].every((one) => mustPass(one, own));
    allSteps.push(...whole.map((one) => (isDemanded ? one : { ...one, isPlain: false })));
    contexts = { ...contexts, env: { ...contexts.env, ...variablesForLaterSteps(script) } };
  }
  const end = steps.findLastIndex(({ purpose }) => purpose === "test") + 1;
  return {
    versions: { ...interpretersOf(steps), ...versions },
    services,
    steps: steps.slice(0, end),
    allSteps,
  };
}

/** GitHub's runners have the usual interpreters without any action. */
function interpretersOf(steps: readonly WorkflowStep[]): Variables {
  const scripts = steps.filter(
    ({ purpose, program }) => purpose === "test" && !callsRunner(program),
  );
  const called = setups
    .filter(({ program }) => scripts.some((step) => step.program.startsWith(`${program} `)))
    .map(({ program }) => [program, ""] as const);
  return Object.fromEntries(called);
}

/** A step or job that CI may skip, or allows to fail, must not be demanded of a change. */
const mustPass = (owner: unknown, contexts: ExpressionContexts): boolean =>
  evaluateCondition(field(owner, "if"), contexts) === true &&
  evaluateCondition(field(owner, "continue-on-error") ?? false, contexts) === false;

export const runsAnother = (command: string): boolean => /\$\(|`/u.test(command);

/** Whether a script is no more than its single commands, one after the other. */
function isReadWhole(script: string): boolean {
  const commands = commandsIn(script);
  const hidesWork = (one: string): boolean =>
    /^[{}]/u.test(one) || (/^(?:cd |export |\w+=)/u.test(one) && runsAnother(one));
  const isShort = !hasOverlongLine(script) && commands.length <= stepsMax;
  return isShort && !isBranching(script) && !commands.some(hidesWork);
}

function unreadStep(step: unknown, action: string): WorkflowStep {
  const keys = entriesOf(step).map(([key]) => key);
  if (action === "") return opaqueStep(`a step with ${keys.join(", ")}`);
  const [other] = stringsOf(field(step, "with", "repository"));
  return opaqueStep(`uses: ${action}${other && isDecided(other) ? ` for ${other}` : ""}`);
}

const scriptStep = (script: string, folder?: string): WorkflowStep =>
  opaqueStep(
    script
      .replace(/^[ \t]*#.*/gmu, "")
      .replace(/\s+/gu, " ")
      .trim(),
    folder,
  );

/** A variable whose value is not known hides an outer one of its name. */
function withVariables<Known extends ExpressionContexts>(contexts: Known, table: unknown) {
  const own = entriesOf(table).map(
    ([name, value]) => [name, fillExpressions(value, contexts)] as const,
  );
  const all = Object.entries({ ...contexts.env, ...Object.fromEntries(own) }).slice(-variablesMax);
  return { ...contexts, env: Object.fromEntries(all.filter(([, value]) => isDecided(value))) };
}

/** With the steps of parallel groups, and of the repository's own actions, in their place. */
export function stepsOf(tree: Tree, job: unknown): readonly unknown[] {
  const listed = (owner: unknown) =>
    entriesOf(field(owner, "steps"))
      .slice(0, stepsMax + 1)
      .flatMap(([, step]) => [field(step, "parallel") ?? step].flat().slice(0, stepsMax + 1));
  const pathOf = (step: unknown) =>
    stringsOf(field(step, "uses")).find((one) => one.startsWith("./"));
  const steps = listed(job);
  const own = steps
    .filter((step) => pathOf(step) && !field(step, "if") && !field(step, "continue-on-error"))
    .slice(0, actionsMax);
  const all = steps.flatMap((step) => {
    if (!own.includes(step)) return [step];
    const read = (ending: string) =>
      readDefinition(tree, pathFrom("", `${pathOf(step)}/action.${ending}`));
    const inner = listed(field(read("yml") ?? read("yaml"), "runs"));
    return inner.length > 0 ? inner : [step];
  });
  return all.length > stepsMax ? [...all.slice(0, stepsMax), { uses: "further steps" }] : all;
}

function imageVersions(image: string): Record<string, string> {
  const [name = "", tag = ""] = (image.split("/").at(-1) ?? "").split(":");
  const program = setups.find(({ images }) => images?.test(name))?.program;
  return program ? { [program]: /^[\d.]*/u.exec(tag)?.[0] ?? "" } : {};
}

/** Null for an action that sets up no toolchain. */
function actionVersions(
  tree: Tree,
  action: string,
  ref: string,
  inputs: unknown,
  contexts: ExpressionContexts,
): Variables | null {
  const { program, input = "" } = setups.find(({ actions }) => actions.test(action)) ?? {};
  if (program === undefined) return null;
  const file = fillExpressions(field(inputs, `${input}-file`), contexts);
  // A file with more than a version is a manifest, which detection reads.
  const inFile = /^\s*(\S+)\s*$/u.exec(readText(tree, pathFrom("", file)) ?? "")?.[1];
  const inRef = action.endsWith("/rust-toolchain") && /^1\.\d+/u.test(ref) ? ref : undefined;
  const version = fillExpressions(field(inputs, input), contexts) || (inFile ?? inRef ?? "");
  // These actions also serve repositories that take the version from elsewhere.
  return version === "" && /uv$|pdm$|gradle/u.test(action) ? {} : { [program]: version };
}

const assignment = /(\w+)=(?:"([^"$`\\]*)"|'([^']*)'|([^\s"'$`\\~]*))(?= |$)/gu;

const assignedIn = (text: string): Variables =>
  Object.fromEntries(
    [...text.matchAll(assignment)].map(([, name, ...values]) => [name, values.join("")]),
  );

/** Variables that a step sets for the later ones. */
function variablesForLaterSteps(script: string): Variables {
  const lines = isBranching(script) ? [] : commandsIn(script);
  const pattern = /^echo (["']?)(\w+)=([^"'$`\\]*)\1 *>> *"?\$\{?GITHUB_ENV/u;
  return Object.fromEntries(
    lines.flatMap((line) => {
      const [, , name, value = ""] = pattern.exec(line) ?? [];
      return name === undefined ? [] : [[name, value.trim()]];
    }),
  );
}

const isBranching = (script: string): boolean =>
  /^[ \t]*(?:if|for|while|until|case) |<</mu.test(script);

function readScript(
  tree: Tree,
  script: string,
  start: string,
  outer: Variables,
): readonly WorkflowStep[] {
  const enter = (from: string, to: string) =>
    pathFrom(from && `${from}/`, to.replace(/^\$\{\{ *github\.workspace *\}\}/u, "."));
  const steps: WorkflowStep[] = [];
  const isStraight = !isBranching(script);
  let [folder, env] = [enter("", start), outer];
  for (const command of commandsIn(script).slice(0, stepsMax)) {
    const { variables, program } = splitCommand(command);
    const target = /^cd (\S+)$/u.exec(program)?.[1];
    if (target !== undefined) folder = enter(folder, target);
    else if (program.startsWith("export ")) env = { ...env, ...assignedIn(program) };
    else {
      const known = { ...env, ...assignedIn(variables) };
      const used = [...program.matchAll(/\$\{?(\w*)/gu)].map(([, name = ""]) => name);
      const isPlain =
        isStraight &&
        used.every((name) => name === "PWD" || Object.hasOwn(known, name)) &&
        !/`|&$/u.test(program) &&
        !/^\.\.|[$~]/u.test(folder);
      steps.push({
        program,
        purpose: purposeOf(program, folder, tree),
        folder,
        env: known,
        isPlain,
      });
    }
  }
  return steps;
}

// What a shell command of a workflow is for, judged by its words.

type Purpose =
  /** Only prints, or installs packages, which Quorum does itself. */
  | "irrelevant"
  /** A type check, a linter, or a formatter. */
  | "check"
  /** Starts a container, or otherwise needs root or the network. */
  | "outside"
  | "test"
  /** Makes files or tables that tests expect, whichever command runs them. */
  | "preparation"
  | "build"
  | "other";

const makeTest = /^make (?:\S+ )*[\w-]*(?:tests?|check)\b/u;
const interpreter = /^(?:python[\d.]*|bash|sh|node|ruby|php|perl)$/u;

const checkers =
  "lint|eslint|fmt|format|prettier|ruff|flake8|black|mypy|pyright|types?|type-?check|clippy|vet|" +
  "rubocop";

/** One of these among the first words, also as a script such as `test:lint`. */
const callOf = (names: string): RegExp =>
  new RegExp(String.raw`^(?:[^\s-]\S* ){0,4}(?:-m )?(?:\w[\w-]*[:-])?(?:${names})(?![\w./])`, "u");

/** The first that matches decides. `test` is looked for between the two lists. */
const beforeTests: readonly (readonly [Purpose, RegExp])[] = [
  ["preparation", /^(?:echo|printf) [^|>]*>>? *[\w.][\w./-]*$/u],
  [
    "irrelevant",
    /^(?:echo|printf|set|ls|cat|pwd|env|which|source|\.|git|sleep|corepack|exit)(?: |$)/u,
  ],
  ["irrelevant", / --?version$|^(?:sudo )?(?:\S+=\S+ )?(?:apt|apt-get|brew|rustup|gem)\b/u],
  ["outside", /^(?:sudo|docker|docker-compose|podman|curl|wget|kubectl|ssh)\b/u],
  ["preparation", /^(?:mkdir|cp|touch|chmod|ln|createdb|createuser|psql|mysql|mysqladmin) /u],
  ["irrelevant", /^(?!.*\b(?:mvn|gradle)w?\b)(?:\S+ ){1,6}(?:install|ensurepip)\b/u],
  ["irrelevant", /^(?:(?:p?npm|bun|yarn) (?:ci|i|add)|uv (?:sync|venv|add)|go (?:get|mod))\b/u],
  ["irrelevant", /^yarn(?: --\S+)*$| -m venv\b/u],
  ["outside", /\bhttps?:\/\/(?!localhost|127\.)/u],
  ["other", callOf("audit|codecov|coveralls")],
  ["check", callOf(checkers)],
];
const afterTests: readonly (readonly [Purpose, RegExp])[] = [
  ["preparation", /\b(?:migrate|migrations?:\w+|alembic upgrade|db upgrade|db:\w+|db push)\b/u],
  ["preparation", /\b(?:collectstatic|compilemessages|key:generate)\b/u],
  [
    "build",
    /^(?:cmake|make|ninja|meson|\.\/configure)\b|\b(?:build|build_ext|compile|generate)\b/u,
  ],
  ["check", /\btsc(?: |$)/u],
];

/** The command without the variables and the launchers, such as `uv run`, in front of it. */
function splitCommand(command: string) {
  const [, variables = "", rest = ""] =
    /^(?:env (?=\w+=))?((?:\w+=(?:"[^"]*"|'[^']*'|[^\s"']*) +)*)(.*)$/su.exec(command) ?? [];
  // Launchers are dropped: the sandbox lacks most of them, and has their programs on its PATH.
  const program = rest
    .replace(/^(?:(?:uv|poetry|pipenv|pdm) run(?: --(?:frozen|locked|no-sync))*) (?!-)/u, "")
    .replace(/^coverage run(?: -[^m]\S*)* /u, "python3 ")
    .replace(/^(?=[\w-]+\.py(?: |$))/u, "python3 ");
  return { variables, program };
}

/** The file of the repository that a command runs, by its path from the top. */
function scriptOf(program: string, folder: string, tree: Tree): string | null {
  const [first = "", ...rest] = program.split(" ");
  const name = interpreter.test(first) ? rest.find((word) => !word.startsWith("-")) : first;
  const path = pathFrom(`${folder}/`, name ?? "").replace(/^\//u, "");
  return hasFile(tree, path) && (name !== first || first.includes("/")) ? path : null;
}

const runnersIn = (text: string): readonly LanguageSupport[] =>
  supportedLanguages.filter(({ testing }) =>
    testing.inWorkflows.commands.some((one) => one.test(text)),
  );

/** Whether a command calls a runner or a package's script, which detection knows how to call. */
export const callsRunner = (program: string): boolean => runnersIn(program).length > 0;

/** The languages that a command tests. A script or a Makefile is read. */
export function testedBy(program: string, folder: string, tree: Tree): readonly LanguageSupport[] {
  if (callsRunner(program)) return runnersIn(program);
  const makefile = folder === "" ? "Makefile" : `${folder}/Makefile`;
  const script = makeTest.test(program) ? makefile : scriptOf(program, folder, tree);
  const lines = (readText(tree, script ?? "") ?? "").slice(0, 50_000).split("\n");
  return [...new Set(lines.filter(({ length }) => length <= 500).flatMap(runnersIn))];
}

function purposeOf(program: string, folder: string, tree: Tree): Purpose {
  const matching = (rules: typeof beforeTests) => rules.find(([, one]) => one.test(program))?.[0];
  const script = scriptOf(program, folder, tree)?.split("/").at(-1) ?? "";
  const isTest =
    callsRunner(program) ||
    makeTest.test(program) ||
    /(?:^|run|[_.-])tests?(?:uite)?(?:$|[_.-])/u.test(script) ||
    /^(?:dotnet|mix|swift|dart|flutter|zig build|just|task) test\b/u.test(program);
  return matching(beforeTests) ?? (isTest ? "test" : (matching(afterTests) ?? "other"));
}
