// Finds the jobs of a repository's workflows that run tests, chooses the main one, and derives a
// recipe from it and the settings.
import {
  entriesOf,
  field,
  isInFolder,
  isWorkflowFile,
  stringsOf,
  subtree,
} from "../../languages/manifests.ts";
import { supportAt, supportedLanguages } from "../../languages/table.ts";
import type { Setup } from "../../languages/testing.ts";
import type { ToolchainNeed } from "../../languages/tooling.ts";
import { memoizeWeakly, orElse } from "../kernel.ts";
import type { Tree } from "../tree.ts";
import { evaluateCondition, fillExpressions } from "./expressions.ts";
import {
  readDefinition,
  readJob,
  stepsOf,
  testedBy,
  type WorkflowJob,
  type WorkflowStep,
} from "./job.ts";
import {
  envShape,
  portOf,
  servicesMax,
  setups,
  variablesMax,
  type Recipe,
  type RecipeFields,
  type Service,
} from "./recipe.ts";
import { standsFor } from "./services.ts";

/** A job that runs tests, read with the entry of its matrix that needs the fewest services. */
interface TestJob extends WorkflowJob {
  /** The path of its workflow. */
  readonly source: string;
  /** The `versions` of each entry that runs the tests on Linux. */
  readonly allVersions: readonly WorkflowJob["versions"][];
  /** By its name, it is not the usual suite, but a benchmark or a test of the whole system. */
  readonly isSpecial: boolean;
  readonly hasUsualName: boolean;
  /** It starts for a change on any branch, and has no condition that may skip it. */
  readonly guardsChanges: boolean;
}

type Entry = Readonly<Record<string, unknown>>;

const workflowsMax = 50;
const jobsMax = 30;
/** GitHub allows no larger matrix. */
const entriesMax = 256;
const axesMax = 10;
const testsMax = 10;
/**
 * The control process reads workflows, so its work is bounded. A job counts with its size once for
 * each entry that is read, and gets at most a quarter of what is left.
 */
const budgetChars = 1_000_000;
const jobCharsMin = 1000;

const unrelated = /(?:^|[^a-z])(?:lint\w*|release|deploy\w*|publish\w*|cd|codeql)(?:$|[^a-z])/u;
const special = new RegExp(
  "e2e|end.to.end|browser|playwright|cypress|bench|fuzz|nightly|cover|docs|msrv|min.?ver|" +
    "minimal|experimental|sonar|packag|smoke|example|downstream|sanitiz|valgrind|miri|wasm|" +
    "legacy|compat|oldest",
  "u",
);
const otherSystem = /windows|macos|darwin/iu;
const unusualVersion =
  /pypy|graal|jruby|truffle|nightly|beta|alpha|canary|head|dev$|-ea|rc\.?\d|\dt$/iu;

export const testJobsIn = memoizeWeakly(readWorkflows);

/**
 * The job that tests most of the code in a folder; null if none tests any of it.
 * @param folder that of a monorepo's project, or "".
 */
export function mainTestJob(tree: Tree, folder: string): TestJob | null {
  const rated = testJobsIn(tree).flatMap((job) => {
    const tests = testsOf(job, folder);
    const isOwn = tests[0]?.folder === folder;
    // A few files of another language are no reason to prefer a job.
    const quarters = Math.round(4 * shareTestedBy(tests, tree, folder));
    const isAbove = folder !== "" && !isOwn;
    const cost = [job.isSpecial, isAbove, -quarters, !isOwn, lacksAnything(job), !job.hasUsualName];
    return tests.length > 0 ? [{ job, cost }] : [];
  });
  return cheapest(rated)?.job ?? null;
}

/** The steps that test a folder: first those that run in it, then those below and above it. */
export const testsOf = ({ steps }: WorkflowJob, folder: string): readonly WorkflowStep[] =>
  steps
    .filter(({ purpose }) => purpose === "test")
    .filter(
      (step) => isInFolder(step.folder, `${folder}/`) || isInFolder(folder, `${step.folder}/`),
    )
    .toSorted((a, b) => Number(b.folder === folder) - Number(a.folder === folder))
    .slice(0, testsMax);

/** The share of a folder's source files that lie where the steps run, in a language they test. */
function shareTestedBy(steps: readonly WorkflowStep[], tree: Tree, folder: string): number {
  const reaches = steps.map((step) => ({
    place: step.folder,
    languages: testedBy(step.program, step.folder, tree),
  }));
  const sources = [...tree.keys()].filter((path) => isInFolder(folder, path) && supportAt(path));
  const tested = sources.filter((path) =>
    reaches.some(
      ({ place, languages }) =>
        isInFolder(place, path) &&
        (languages.length === 0 || languages.some((one) => one === supportAt(path))),
    ),
  );
  return tested.length / (sources.length || 1);
}

/** Compares the costs from first to last. Of equal items, the earliest wins. */
const cheapest = <Rated extends { readonly cost: readonly (number | boolean)[] }>(
  rated: readonly Rated[],
): Rated | undefined =>
  rated.toSorted(
    (a, b) => a.cost.map((one, i) => Number(one) - Number(b.cost[i])).find(Boolean) ?? 0,
  )[0];

/** Whether it starts anything that a sandbox cannot have. */
const lacksAnything = ({ services, steps }: WorkflowJob): boolean =>
  services.some(({ service }) => service === null) ||
  steps.some(({ purpose }) => purpose === "outside");

function readWorkflows(tree: Tree): readonly TestJob[] {
  const paths = [...tree.keys()].filter(isWorkflowFile);
  const found: TestJob[] = [];
  let leftChars = budgetChars;
  for (const source of paths.sort().slice(0, workflowsMax)) {
    const workflow = readDefinition(tree, source);
    if (!runsOnChanges(field(workflow, "on"))) continue;
    const file = source.replace(/^.*\/|\.ya?ml$/gu, "").toLowerCase();
    for (const [key, definition] of entriesOf(field(workflow, "jobs")).slice(0, jobsMax)) {
      const id = key.toLowerCase();
      const isUnrelated =
        unrelated.test(id) || (unrelated.test(file) && !/\bci\b|test/u.test(file));
      if ((isUnrelated && !id.includes("test")) || found.length === jobsMax) continue;
      const steps = stepsOf(tree, definition);
      const chars = Math.max(jobCharsMin, sizeOf([field(workflow, "env"), definition, steps]));
      if (chars > leftChars / 4) continue;
      const entries = linuxEntries(definition).slice(0, Math.floor(leftChars / 4 / chars));
      leftChars -= chars * Math.max(1, entries.length);
      const read = readEntries(entries, (entry) =>
        readJob(tree, { workflow, job: definition, steps }, entry),
      );
      const isSpecial = isUnrelated || special.test(`${file} ${id}`);
      const hasUsualName = /^(?:unit.?)?tests?$|^(?:unit|ci|build)$/u.test(id);
      const guardsChanges =
        runsBeforeMerge(field(workflow, "on")) &&
        evaluateCondition(field(definition, "if"), {}) === true;
      if (read) found.push({ ...read, source, isSpecial, hasUsualName, guardsChanges });
    }
  }
  return found;
}

export function sizeOf(value: unknown): number {
  // An alias of YAML can refer to what contains it.
  return orElse(() => JSON.stringify(value).length, Infinity);
}

export const eventsIn = (on: unknown) => [...stringsOf(on), ...entriesOf(on).map(([name]) => name)];

function runsBeforeMerge(on: unknown): boolean {
  const events = eventsIn(on);
  const isFiltered = !!(field(on, "push", "branches") ?? field(on, "push", "tags"));
  const isForAll = !isFiltered || stringsOf(field(on, "push", "branches")).includes("**");
  return events.includes("pull_request") || (events.includes("push") && isForAll);
}

/** Not only on a schedule, by hand, or for tags. */
function runsOnChanges(on: unknown): boolean {
  const events = eventsIn(on);
  const isForTags = !!field(on, "push", "tags") && !field(on, "push", "branches");
  return events.some(
    (name) =>
      /^(?:pull_request|merge_group|workflow_call)/u.test(name) || (name === "push" && !isForTags),
  );
}

/** Undefined stands for the entries of a matrix that another job computes. */
export function linuxEntries(job: unknown): readonly (Entry | undefined)[] {
  const matrix = field(job, "strategy", "matrix");
  const isComputed = [matrix, ...entriesOf(matrix).map(([, axis]) => axis)].some(
    (one) => typeof one === "string",
  );
  return (isComputed ? [undefined] : expandMatrix(matrix)).filter((entry) => {
    const contexts = entry ? { matrix: entry } : {};
    const labels = stringsOf(field(job, "runs-on")).map((one) => fillExpressions(one, contexts));
    return (
      !otherSystem.test(labels.join(" ")) && evaluateCondition(field(job, "if"), contexts) !== false
    );
  });
}

/** All combinations but the excluded. An `include` extends those that it fits, or is one more. */
function expandMatrix(matrix: unknown): readonly Entry[] {
  const axes = entriesOf(matrix)
    .filter(([name]) => name !== "include" && name !== "exclude")
    .slice(0, axesMax);
  const listed = (key: string) =>
    entriesOf(field(matrix, key))
      .slice(0, entriesMax)
      .map(([, one]) => Object.fromEntries(entriesOf(one)));
  const agrees = (entry: Entry, other: Entry, keys: readonly string[]) =>
    keys.every((key) => JSON.stringify(entry[key]) === JSON.stringify(other[key]));
  const excluded = listed("exclude");
  let entries: readonly Entry[] = axes.length > 0 ? [{}] : [];
  for (const [name, values] of axes) {
    entries = entries
      .flatMap((entry) =>
        entriesOf(values)
          .slice(0, entriesMax)
          .map(([, value]) => ({ ...entry, [name]: value })),
      )
      .slice(0, entriesMax);
  }
  entries = entries.filter(
    (entry) => !excluded.some((one) => agrees(entry, one, Object.keys(one))),
  );
  const added: Entry[] = [];
  for (const extra of listed("include")) {
    const shared = axes.map(([name]) => name).filter((name) => Object.hasOwn(extra, name));
    if (!entries.some((entry) => agrees(entry, extra, shared))) added.push(extra);
    entries = entries.map((entry) =>
      agrees(entry, extra, shared) ? { ...entry, ...extra } : entry,
    );
  }
  return entries.length + added.length > 0 ? [...entries, ...added] : [{}];
}

const valuesOf = (entry: Entry = {}): readonly string[] =>
  Object.values(entry).flatMap((value) => (typeof value === "string" ? value.toLowerCase() : []));

function readEntries(
  entries: readonly (Entry | undefined)[],
  readWith: (entry: Entry | undefined) => WorkflowJob,
): (WorkflowJob & Pick<TestJob, "allVersions">) | null {
  const allValues = [...new Set(entries.flatMap(valuesOf))];
  const rated = entries.flatMap((entry) => {
    const read = readWith(entry);
    // A job starts all its services even if the matrix has an entry for each, and one for SQLite.
    const own = valuesOf(entry);
    const namesOne = own.some(
      (value) => value.includes("sqlite") || read.services.some((one) => standsFor(value, one)),
    );
    const services = read.services.filter(
      (one) =>
        !namesOne ||
        own.some((value) => standsFor(value, one)) ||
        !allValues.some((value) => standsFor(value, one)),
    );
    const job = { ...read, services };
    const isUnusual =
      field(entry, "experimental") === true ||
      Object.values(job.versions).some((one) => unusualVersion.test(one));
    return job.steps.length > 0
      ? [{ job, cost: [isUnusual, lacksAnything(job), services.length] }]
      : [];
  });
  const best = cheapest(rated);
  const usual = rated.filter(({ cost }) => cost[0] === best?.cost[0]);
  return best ? { ...best.job, allVersions: usual.map(({ job }) => job.versions) } : null;
}

// The recipe that a repository states itself, which takes no agent to find.

export interface RecipeSettings {
  readonly recipe?: RecipeFields | undefined;
  readonly project?: { readonly path: string } | undefined;
}

/** Each field of the settings replaces that of the workflow. */
export function statedRecipe(tree: Tree, settings: RecipeSettings): Recipe {
  const own = settings.recipe ?? {};
  const folder = settings.project?.path ?? "";
  const job = mainTestJob(tree, folder);
  const read = Object.entries(job ? fieldsOf(job, tree, folder) : {}).filter(
    ([key, value]) =>
      Object.keys(value).length > 0 && !Object.hasOwn(own, key === "lacks" ? "services" : key),
  );
  const sources = [
    ...(Object.keys(own).length > 0 ? ["the settings"] : []),
    ...(job && read.length > 0 ? [job.source] : []),
  ];
  return { source: sources.join(" and ") || "the manifests", ...Object.fromEntries(read), ...own };
}

function fieldsOf(job: TestJob, tree: Tree, folder: string) {
  const needs = [...new Set([folder, ""])].flatMap((one) => needsIn(tree, one));
  const tested = [...new Set(testsOf(job, folder).map((step) => step.folder))].flatMap((one) =>
    needsIn(tree, one),
  );
  const used = [...needs, ...tested].map(({ program }) => program);
  const toolchains = setups
    .filter(({ program }) => Object.hasOwn(job.versions, program))
    .flatMap((setup) => {
      // A second language in the job usually serves only a tool, so its version does not matter.
      const isTool = used.length > 0 && !used.includes(setup.program);
      const range =
        isTool && setup.allowsNewer !== "always" ? "*" : rangeFor(setup, job, needs, tree);
      return range === null ? [] : [[setup.program, range] as const];
    });
  const [first] = testsOf(job, folder);
  return {
    toolchains: Object.fromEntries(toolchains),
    ...servicesOf(job),
    env: first ? variablesOf(first) : {},
  };
}

function needsIn(tree: Tree, folder: string): readonly ToolchainNeed[] {
  const inner = subtree(tree, folder);
  return supportedLanguages.flatMap(({ tooling }) => tooling?.toolchains?.(inner) ?? []);
}

/** Without the patch level, which conda-forge may lack. `stable` and `3.x` name no release. */
const usualRelease = /^v?(\d{1,3}\.\d{1,3})\b/u;

/**
 * As wide as the workflow allows, so that a toolchain which the host has is not downloaded in
 * another version. Null leaves the choice to the manifests.
 */
function rangeFor(
  setup: Setup,
  job: TestJob,
  needs: readonly ToolchainNeed[],
  tree: Tree,
): string | null {
  const { program, release = usualRelease, allowsNewer } = setup;
  const need = needs.find((one) => one.program === program);
  const isNamed = !!need?.version;
  const isPinned = /^[=~]?\d[\d.x]*$/u.test(need?.version?.range ?? "");
  if (isPinned || (isNamed && allowsNewer === "always")) return null;
  const named = job.allVersions.map(
    (versions) => release.exec(versions[program] ?? "")?.[1] ?? null,
  );
  const releases = [...new Set(named.filter((one) => one !== null))].sort((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
  const [oldest, newest] = [releases[0], releases.at(-1)];
  if (oldest === undefined) return need ? null : "*";
  const areSeveral = oldest !== newest || testsOtherVersions(program, job, tree);
  const isOpen = allowsNewer === "always" || named.includes(null) || (allowsNewer && areSeveral);
  if (isOpen) return isNamed && need?.version?.source !== "a workflow" ? null : `>=${oldest}`;
  return oldest === newest ? oldest : `>=${oldest} <=${newest}`;
}

/** A job may only add an old version to those of another job, or of a shared workflow. */
function testsOtherVersions(program: string, job: TestJob, tree: Tree): boolean {
  const own = Number.parseFloat(job.versions[program] ?? "");
  return (
    testJobsIn(tree).some(({ allVersions }) =>
      allVersions.some((one) => Number.parseFloat(one[program] ?? "") > own),
    ) ||
    entriesOf(field(readDefinition(tree, job.source), "jobs")).some(
      ([id, one]) => /test|^ci$/iu.test(id) && field(one, "uses") !== undefined,
    )
  );
}

function servicesOf(job: TestJob) {
  const services: Service[] = [];
  const lacks: string[] = [];
  for (const { names, service } of job.services) {
    const fits =
      service !== null &&
      services.length < servicesMax &&
      !services.some((other) => portOf(other) === portOf(service));
    if (fits) services.push(service);
    else lacks.push([...new Set(names)].join(": ").slice(0, 100));
  }
  return { services, lacks: lacks.slice(0, servicesMax) };
}

/** Variables for CI itself and for tools, which say nothing about the repository's own code. */
const forTools = [
  /^(?:CI|TERM|\w*COLORS?|CLICOLOR\w*)$/u,
  /^(?:GITHUB|GH|RUNNER|ACTIONS|CODECOV|COVERALLS|COVERAGE|SONAR|QUORUM|XDG|SSL_CERT)_/u,
  ...supportedLanguages.map(({ testing }) => testing.inWorkflows.toolVariables),
];

/** With such a name or value, a variable may make tests rewrite the results that they expect. */
const rewriting = {
  name: /(?:^|_)(?:UPDATE|OVERWRITE|REWRITE|REGEN|SNAP|GOLDEN|(?:RECORD|BLESS|INSTA)(?:_|$))/iu,
  value: /^(?:overwrite|update|record|bless)$/iu,
};

/** For Mocha, `-u` names the interface. */
const rewritingOption = new RegExp(
  String.raw`\b(?:jest|vitest|test)\b[^;&|\n]* -u\b(?! (?:bdd|tdd|qunit|exports)(?!\S))|` +
    String.raw`--(?:update-?snapshots?|snapshot-update|bless)\b`,
  "iu",
);

/** The variable or option that clearly makes tests rewrite the results that they expect. */
export function rewritingIn(env: Readonly<Record<string, string>>, command: string): string | null {
  const isOn = ([name, value]: readonly [string, string]): boolean =>
    rewriting.value.test(value) ||
    (rewriting.name.test(name) &&
      !/(?:^|_)(?:NO|DISABLE|SKIP)_/u.test(name) &&
      /^(?:1|true|yes|on|all|always)$/iu.test(value));
  const inline = [...command.matchAll(/\b(\w+)=["']?(\w+)/gu)].map(
    ([, name = "", value = ""]) => [name, value] as const,
  );
  const texts = [command, ...Object.values(env)].join("\n");
  return (
    [...Object.entries(env), ...inline].find(isOn)?.[0] ?? rewritingOption.exec(texts)?.[0] ?? null
  );
}

/** Those of a step's variables that a recipe takes over. */
export function variablesOf({ env }: WorkflowStep): Readonly<Record<string, string>> {
  const taken = Object.entries(env).filter(
    ([name, value]) =>
      ![...forTools, rewriting.name].some((one) => one.test(name)) &&
      !rewriting.value.test(value) &&
      envShape.safeParse({ [name]: value }).success,
  );
  return Object.fromEntries(taken.slice(0, variablesMax));
}
