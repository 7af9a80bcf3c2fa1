// Lists every step that CI runs for a change. A step is left out only if it is known to do nothing
// that tests or checks depend on, and whatever cannot be read is listed as a step of its own.
import {
  entriesOf,
  field,
  isInFolder,
  isWorkflowFile,
  stringsOf,
} from "../../languages/manifests.ts";
import { firstOfEach, memoizeWeakly } from "../kernel.ts";
import { clipText } from "../text/clip.ts";
import type { Tree } from "../tree.ts";
import { evaluateCondition } from "./expressions.ts";
import {
  opaqueStep,
  readDefinition,
  readJob,
  runsAnother,
  stepsOf,
  type WorkflowStep,
} from "./job.ts";
import { eventsIn, linuxEntries, sizeOf, testJobsIn } from "./workflows.ts";

export interface CiStep extends WorkflowStep {
  /** The path of its workflow. */
  readonly source: string;
}

/** How people, the setup agent and its stored answer name a step. */
export const stepText = ({ program, folder }: WorkflowStep): string =>
  clipText(program, 160) + (folder && ` (in ${clipText(folder, 80)})`);

export const stepKey = ({ program, folder }: WorkflowStep): string => `${folder}\n${program}`;

/** @param folder that of a monorepo's project, or "". Steps of other folders are left out. */
export const ciStepsIn = (tree: Tree, folder: string): readonly CiStep[] =>
  allStepsIn(tree).filter(
    (step) => isInFolder(step.folder, `${folder}/`) || isInFolder(folder, `${step.folder}/`),
  );

const otherServices = new RegExp(
  String.raw`^(?:(?:\.gitlab-ci|\.circleci/config|\.travis|azure-pipelines|\.drone|\.cirrus|` +
    String.raw`\.?appveyor|\.woodpecker|bitbucket-pipelines|\.buildkite/pipeline)\.ya?ml|` +
    "Jenkinsfile)$",
  "u",
);

/** The control process reads workflows, so its work is bounded. */
const [workflowsMax, entriesMax, budgetChars, jobCharsMin] = [50, 24, 1_000_000, 1000];

const allStepsIn = memoizeWeakly((tree: Tree): readonly CiStep[] => {
  const budget = { chars: budgetChars };
  const steps = [...guardingWorkflows(tree)].flatMap(([source, workflow]) => {
    const jobs = entriesOf(field(workflow, "jobs"));
    const own =
      jobs.length === 0
        ? [opaqueStep(`all of ${source}`)]
        : jobs.flatMap(([id, job]) => stepsOfJob(tree, { id, job, workflow }, budget));
    return own.map((step) => ({ ...step, source }));
  });
  const foreign = [...tree.keys()]
    .filter((path) => otherServices.test(path))
    .map((source) => ({ ...opaqueStep(`all of ${source}`), source }));
  return firstOfEach([...steps, ...foreign], stepKey).filter((step) => !isIdle(step));
});

/** Those that judge a change, by their paths. One that is too large or malformed is null. */
function guardingWorkflows(tree: Tree): ReadonlyMap<string, unknown> {
  const paths = [...tree.keys()].filter(isWorkflowFile).sort();
  const all = new Map<string, unknown>(
    paths.map((path, i) => [path, i < workflowsMax ? readDefinition(tree, path) : null]),
  );
  const testing = new Set(testJobsIn(tree).map(({ source }) => source));
  const found = new Map(
    [...all].filter(([path, workflow]) => {
      return workflow === null || testing.has(path) || mayRunBeforeMerge(field(workflow, "on"));
    }),
  );
  for (const workflow of found.values()) {
    for (const [, job] of entriesOf(field(workflow, "jobs"))) {
      const called = stringsOf(field(job, "uses"))[0]?.replace(/^\.\//u, "") ?? "";
      if (all.has(called)) found.set(called, all.get(called));
    }
  }
  return found;
}

function mayRunBeforeMerge(on: unknown): boolean {
  const filter = (key: string) => stringsOf(field(on, "push", key));
  const isForFewRefs =
    filter("branches").length + filter("tags").length > 0 &&
    filter("branches-ignore").length === 0 &&
    !filter("branches").some((name) => /^(?:\*|quorum)/u.test(name));
  return eventsIn(on).some(
    (name) => ["pull_request", "merge_group"].includes(name) || (name === "push" && !isForFewRefs),
  );
}

function stepsOfJob(
  tree: Tree,
  { id, job, workflow }: { id: string; job: unknown; workflow: unknown },
  budget: { chars: number },
): readonly WorkflowStep[] {
  const [called] = stringsOf(field(job, "uses"));
  if (evaluateCondition(field(job, "if"), {}) === false || called?.startsWith("./")) return [];
  if (called !== undefined) return [opaqueStep(`uses: ${called.split("@")[0]}`)];
  const whole = [opaqueStep(`the job ${id}`)];
  if (budget.chars < jobCharsMin) return whole;
  const steps = stepsOf(tree, job);
  const chars = Math.max(jobCharsMin, sizeOf([field(workflow, "env"), job, steps]));
  budget.chars -= jobCharsMin;
  const all = linuxEntries(job);
  const entries = all.slice(0, Math.min(entriesMax, Math.floor(budget.chars / 4 / chars)));
  if (entries.length === 0) return whole;
  budget.chars -= chars * entries.length;
  const [first = [], ...others] = entries.map(
    (entry) => readJob(tree, { workflow, job, steps }, entry).allSteps,
  );
  // Further entries of a matrix mostly repeat a step with another version.
  const shapeOf = (step: WorkflowStep): string => stepKey(step).replace(/\d[\d.]*/gu, "0");
  const shapes = new Set(first.map(shapeOf));
  const further = firstOfEach(others.flat(), shapeOf).filter((one) => !shapes.has(shapeOf(one)));
  const read = [...first, ...further];
  return entries.length < all.length
    ? [...read, opaqueStep(`more entries of the job ${id}`)]
    : read;
}

const idleCommand = new RegExp(
  String.raw`^(?:echo|printf|set|ls|cat|pwd|which|sleep|corepack|git config)(?: [^|>]*)?$|` +
    String.raw`^\S+(?: -m \S+)? (?:--?version|-V|version)$|^(?:source|\.) \S*bin/activate$|^env$|` +
    // Detection takes over the variables that are set to a plain text.
    String.raw`^echo (?:["']?\w+=[^$\x60]*>> *"?\$\{?GITHUB_ENV|.*GITHUB_(?:OUTPUT|STEP_SUMMARY))`,
  "u",
);

/** These fetch the code, keep caches, send results elsewhere, or are Quorum itself. */
const idleAction = new RegExp(
  "^uses: (?:actions/(?:checkout|cache(?:/restore|/save)?|upload-artifact)|swatinem/rust-cache|" +
    String.raw`pnpm/action-setup|(?:codecov|coverallsapp)/.+|[\w.-]+/quorum(?:/check)?)$`,
  "u",
);

const isIdle = ({ program }: WorkflowStep): boolean =>
  (idleCommand.test(program) && !runsAnother(program)) || idleAction.test(program);
