// Reads a repository's workflows: which way CI will see a run, according to their `on:` filters,
// and whether one of them runs Quorum's action.
import { RE2JS } from "re2js";
import { parse, parseDocument } from "yaml";
import { z } from "zod";
import type { Config } from "../../../core/config/settings.ts";
import { orElse, type Sha } from "../../../core/kernel.ts";
import type { CiRoute } from "../../../core/run/started.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import { isSurelySkipped } from "../../../core/recipe/expressions.ts";
import { runsScript } from "../../../core/red-flags/test-and-protected-paths.ts";
import { fileNameOf, textAt, type Path, type Tree } from "../../../core/tree.ts";
import { boxMarker } from "../../../core/decisions/run/boxes.ts";
import { isWorkflowFile } from "../../../languages/manifests.ts";
import type { JournalRef } from "../action/journal-ref.ts";

const nameList = z.union([z.string().transform((one) => [one]), z.array(z.string())]);

const filters = z.object({
  branches: nameList.optional(),
  "branches-ignore": nameList.optional(),
  tags: nameList.optional(),
  "tags-ignore": nameList.optional(),
  types: nameList.optional(),
});

const triggers = z.union([
  nameList.transform((list) => Object.fromEntries(list.map((one) => [one, null]))),
  z.record(z.string(), z.unknown()),
]);

const triggersShape = z.object({ on: triggers });

type Filters = z.output<typeof filters>;
type Triggers = Readonly<Record<string, unknown>>;

interface Branches {
  readonly base: string;
  readonly line: string;
  /** A name that unit branches of the run will look like. */
  readonly unit: string;
}

/**
 * `units`: a push of a unit or its pull request starts something · `line`: only what happens on
 * the way from the run branch to the base does · `none`: nothing does, as far as workflows say.
 * Filters by path are taken to match: then CI is waited for rather than passed over. Checks that
 * are required of another app than GitHub Actions are taken to start everywhere.
 */
export const ciRoute = (tree: Tree, config: Config, branches: Branches): CiRoute =>
  routeOf([...workflowsOf(tree).values()], config, branches);

const requiresOtherApp = ({ checks }: Config): boolean =>
  checks.required.some(({ app }) => app !== null && app !== actionsApp.slug);

const targetOf = (config: Config, branches: Branches): string =>
  config.merge.into === "base" ? branches.base : branches.line;

function routeOf(all: readonly Triggers[], config: Config, branches: Branches): CiRoute {
  if (requiresOtherApp(config)) return "units";
  const target = targetOf(config, branches);
  if (all.some((on) => pushStarts(on, branches.unit) || pullStarts(on, target))) return "units";
  const late = all.some((on) => pushStarts(on, branches.line) || pullStarts(on, branches.base));
  return late ? "final" : "none";
}

/** Whether a merge into the run branch brings code to a workflow that has not run it as a unit. */
export const startsAfterMerge = (tree: Tree, { base, line, unit }: Branches): boolean =>
  [...workflowsOf(tree).values()].some((on) => {
    if (pushStarts(on, unit)) return false;
    const startsLater = (read: Filters): boolean =>
      passesBranchFilter(read, line)
        ? (read.types?.includes("closed") ?? false)
        : passesBranchFilter(read, base);
    return pushStarts(on, line) || pullFiltersOf(on).some(startsLater);
  });

/** The workflows that start on a run's code before its review, and then name secrets. */
function jobsWithSecrets(tree: Tree, branches: Branches) {
  const all = [...workflowsOf(tree)].map(([path, on]) => {
    const text = textAt(tree, path) ?? "";
    const document: unknown = orElse(() => parse(text, { logLevel: "error" }), null);
    const { name = path } = z.object({ name: z.string() }).safeParse(document).data ?? {};
    return { path, on, name, document };
  });
  const started = new Set(
    all
      .filter(({ on }) => startsBeforeReview(on, branches))
      .map((one) => ({ ...one, document: withoutSkippedJobs(one.document, one.on, branches) })),
  );
  // A workflow can call another, or follow one. The loop also visits those that it adds.
  for (const { name, document } of started) {
    const json = JSON.stringify(document);
    for (const other of all) {
      const followed = followedShape.safeParse(other.on).data?.workflow_run.workflows ?? [];
      if (json.includes(`"./${other.path}"`) || admitsBranch(followed, name)) started.add(other);
    }
  }
  return [...started].filter(({ document }) => namesSecrets(JSON.stringify(document)));
}

export const workflowsWithSecrets = (tree: Tree, branches: Branches): readonly string[] => [
  ...new Set(jobsWithSecrets(tree, branches).map(({ path }) => path)),
];

const stepsShape = z.object({
  steps: z.array(z.object({ run: z.string().catch(""), uses: z.string().catch("") })),
});

/** The scripts that those workflows run by name, and the folders of their own actions. */
export function scriptsWithSecrets(tree: Tree, branches: Branches): readonly string[] {
  const steps = jobsWithSecrets(tree, branches)
    .flatMap(({ document }) => Object.values(anyJobsShape.safeParse(document).data?.jobs ?? {}))
    .flatMap((job) => stepsShape.safeParse(job).data?.steps ?? []);
  const commands = steps.map(({ run }) => run).join("\n");
  const isRun = (path: Path) => commands.includes(fileNameOf(path)) && runsScript(commands, path);
  const actions = steps.flatMap(({ uses }) => /^\.\/(.*[^/])/u.exec(uses)?.[1] ?? []);
  return [...new Set([...[...tree.keys()].filter(isRun), ...actions])];
}

const anyJobsShape = z.looseObject({ jobs: z.record(z.string(), z.looseObject({})) });

/** Without the jobs that none of a run's pushes and pull requests can start. */
function withoutSkippedJobs(document: unknown, on: Triggers, { line, unit }: Branches): unknown {
  const workflow = anyJobsShape.safeParse(document).data;
  if (!workflow) return document;
  const onBranches = [line, unit].map((name) => ({ ref: `refs/heads/${name}`, ref_name: name }));
  const refs = {
    push: onBranches,
    create: onBranches,
    // Once it is merged, a pull request has the ref of the run branch.
    pull_request: [{ ref: "refs/pull/1/merge", ref_name: "1/merge" }, ...onBranches],
    pull_request_target: [{}],
  };
  const events = Object.entries(refs)
    .filter(([event]) => Object.hasOwn(on, event))
    .flatMap(([event_name, all]) => all.map((one) => ({ event_name, ref_type: "branch", ...one })));
  // These names and numbers are only samples, so a condition that may tell them apart is not known.
  const isAboutOurs = (text: string) =>
    /(?:'|pull\/)\d|[<>]/u.test(text) || text.includes(line.toLowerCase().split("/", 1).join());
  const jobs = Object.entries(workflow.jobs).filter(
    ([, { if: condition }]) =>
      isAboutOurs(JSON.stringify(condition ?? "").toLowerCase()) ||
      !events.every((github) => isSurelySkipped(condition, github)),
  );
  const isIdle = jobs.length === 0 && Object.keys(workflow.jobs).length > 0;
  return isIdle ? null : { ...workflow, jobs: Object.fromEntries(jobs) };
}

const followedShape = z.object({ workflow_run: z.object({ workflows: nameList }) });

function startsBeforeReview(on: Triggers, { base, line, unit }: Branches): boolean {
  const opens = ["opened", "synchronize", "reopened", "ready_for_review"];
  const startsOn = (branch: string, events: readonly string[]): boolean =>
    pullFiltersOf(on).some(
      (read) =>
        passesBranchFilter(read, branch) &&
        (read.types ?? opens).some((one) => events.includes(one)),
    );
  return (
    Object.hasOwn(on, "create") ||
    [unit, line].some((branch) => pushStarts(on, branch)) ||
    startsOn(base, opens) ||
    startsOn(line, [...opens, "closed"])
  );
}

const ownToken = /\bsecrets(?:\.|\[')GITHUB_TOKEN\b/giu;

/**
 * Every job has the workflow's own token anyway, but an OIDC token opens other services.
 * @param json a workflow without its comments.
 */
const namesSecrets = (json: string): boolean =>
  ['"secrets":"inherit"', '"id-token":"write"'].some((one) => json.includes(one)) ||
  json
    .replace(ownToken, "")
    .split("${{")
    .slice(1)
    .some((rest) => /(?<![\w.'-])secrets(?![\w-])/iu.test(rest.split("}}", 1).join("")));

/**
 * The route with a workflow's token, for which only `pull_request` starts anything.
 * @returns also the paths of the workflows that only an App would start, and whether the final
 * pull request starts everything that those of units do.
 */
export function ciWithToken(tree: Tree, config: Config, branches: Branches) {
  const all = [...workflowsOf(tree)];
  const target = targetOf(config, branches);
  const pulls = all.map(([, { push: _never, ...on }]) => on);
  const starts = (on: Triggers) => pullStarts(on, target) || pullStarts(on, branches.base);
  const startsForApp = (on: Triggers): boolean =>
    pushStarts(on, branches.unit) || (target === branches.line && pushStarts(on, target));
  return {
    route: routeOf(pulls, config, branches),
    unstarted: all.filter(([, on]) => startsForApp(on) && !starts(on)).map(([path]) => path),
    finalCovers:
      !requiresOtherApp(config) &&
      pulls.every((on) => !pullStarts(on, target) || pullStarts(on, branches.base)),
  };
}

/** By path, without Quorum's own. Files that do not parse start nothing, as on GitHub. */
function workflowsOf(tree: Tree): ReadonlyMap<Path, Triggers> {
  const found = new Map<Path, Triggers>();
  for (const path of tree.keys()) {
    if (!isWorkflowFile(path)) continue;
    const text = textAt(tree, path) ?? "";
    const on = onlyUsesAction(text) ? null : readTriggers(text);
    if (on !== null) found.set(path, on);
  }
  return found;
}

const bytesMax = 512 * 1024;

function readTriggers(text: string): Triggers | null {
  if (text.length > bytesMax) return null;
  const document = orElse(() => parseDocument(text, { version: "1.2" }), null);
  if (document === null || document.errors.length > 0) return null;
  return orElse(() => triggersShape.parse(document.toJS({ maxAliasCount: 100 })).on, null);
}

/** Whether pushing commits to a branch starts the workflow. */
function pushStarts(on: Triggers, branch: string): boolean {
  const read = filtersOf(on, "push");
  if (read === undefined) return false;
  const named = read.branches ?? read["branches-ignore"];
  const onlyTags = named === undefined && (read.tags ?? read["tags-ignore"]) !== undefined;
  return !onlyTags && passesBranchFilter(read, branch);
}

/** Whether a pull request into a branch starts the workflow when it is opened or pushed to. */
function pullStarts(on: Triggers, target: string): boolean {
  const read = filtersOf(on, "pull_request");
  if (read === undefined) return false;
  const types = read.types ?? ["opened", "synchronize"];
  return (
    types.some((one) => one === "opened" || one === "synchronize") &&
    passesBranchFilter(read, target)
  );
}

function filtersOf(on: Triggers, event: string): Filters | undefined {
  if (!Object.hasOwn(on, event)) return undefined;
  return filters.safeParse(on[event] ?? {}).data;
}

const pullFiltersOf = (on: Triggers): readonly Filters[] =>
  ["pull_request", "pull_request_target"].flatMap((event) => filtersOf(on, event) ?? []);

function passesBranchFilter(read: Filters, branch: string): boolean {
  if (read.branches !== undefined) return admitsBranch(read.branches, branch);
  const ignore = read["branches-ignore"];
  return ignore === undefined || !admitsBranch(ignore, branch);
}

// GitHub's filter patterns for branches. Matching takes at most the pattern's length times the
// name's.

/** Stars, or else a set or one character, with the signs that repeat it. */
const patternPiece = /(\*+)|(?:\[(.[^\]]*)\]|\\?(.))([?+]*)/gsu;

/**
 * `*`, `**`, `?` (none or one of the character before), `+` (one or more of it), `[a-z]`, `\`.
 * Source: GitHub docs, "Workflow syntax", filter pattern cheat sheet.
 */
export function matchesBranchPattern(pattern: string, name: string): boolean {
  const pieces = [...pattern.slice(0, 500).matchAll(patternPiece)];
  const sources = pieces.map(([, stars, set, char = "", repeats = ""]) => {
    // `*` stops at a slash, `**` does not.
    if (stars) return stars === "*" ? "[^/]*" : ".*";
    return (set ? characterClassOf(set) : escaped(char)) + repeats.slice(-1);
  });
  return RE2JS.compile(sources.join(""), RE2JS.DOTALL).matches(name);
}

/** Patterns in order: the last one that matches decides, `!` takes away. Empty admits nothing. */
export function admitsBranch(patterns: readonly string[], name: string): boolean {
  let admitted = false;
  for (const pattern of patterns) {
    const negative = pattern.startsWith("!");
    if (matchesBranchPattern(negative ? pattern.slice(1) : pattern, name)) admitted = !negative;
  }
  return admitted;
}

const escaped = (char: string): string => `\\x{${char.codePointAt(0)?.toString(16)}}`;
const noCharacter = "[^\\s\\S]";

/** A range that runs backwards holds nothing. */
function characterClassOf(set: string): string {
  const ranges = [...set.matchAll(/(.)(?:-(.))?/gsu)].flatMap(([, from = "", to = from]) => {
    const [low = 0, high = 0] = [from.codePointAt(0), to.codePointAt(0)];
    return low <= high ? `${escaped(from)}-${escaped(to)}` : [];
  });
  return ranges.length > 0 ? `[${ranges.join("")}]` : noCharacter;
}

// Whether a repository has a workflow in which Quorum's action handles labels and commands.

const stepShape = z.object({
  uses: z.string().default(""),
  with: z.record(z.string(), z.unknown()).catch({}),
});
const jobsShape = z.object({
  on: z.unknown(),
  jobs: z.record(
    z.string(),
    z.object({ if: z.unknown().optional(), steps: z.array(stepShape).default([]) }),
  ),
});

const charsMax = 64 * 1024;

export const treeUsesAction = (tree: Tree): boolean =>
  [...tree.keys()].some((path) => isWorkflowFile(path) && usesAction(textAt(tree, path) ?? ""));

/** The same without downloading other files. Throws OutsideError. */
export async function commitUsesAction(git: Pick<JournalRef, "list" | "read">, commit: Sha) {
  const { files } = await git.list(commit);
  const texts = await git.read(
    [...files].flatMap(([path, id]) => (isWorkflowFile(path) ? id : [])),
  );
  return [...texts.values()].some(usesAction);
}

/**
 * Whether a tick on a pull request into this branch starts Quorum's job. Conditions are not
 * evaluated, so one that reads the event has to name the boxes, as that of `quorum init` does.
 */
export const startsOnTicks = (tree: Tree, branch: string): boolean =>
  [...tree.keys()].filter(isWorkflowFile).some((path) => {
    const text = textAt(tree, path) ?? "";
    const own = jobsWithAction(text).indexOf(true);
    const on = own < 0 ? undefined : filtersOf(readTriggers(text) ?? {}, "pull_request");
    if (!on?.types?.includes("edited") || !passesBranchFilter(on, branch)) return false;
    const condition = JSON.stringify(Object.values(parseWorkflow(text)?.jobs ?? {})[own]?.if ?? "");
    return condition.includes(boxMarker) || !condition.includes("github.event");
  });

const usesAction = (text: string): boolean => jobsWithAction(text).includes(true);

/** Whether a workflow has no job but Quorum's, and so is no CI. */
const onlyUsesAction = (text: string): boolean =>
  usesAction(text) && !jobsWithAction(text).includes(false);

/** Anybody can publish a copy of the action, so it is known by its name or by its key's input. */
function jobsWithAction(text: string): readonly boolean[] {
  if (text.length > charsMax || !/quorum|model-key/i.test(text)) return [];
  const workflow = parseWorkflow(text);
  if (!workflow || !/"(?:issues|issue_comment)"/.test(JSON.stringify(workflow.on ?? ""))) return [];
  return Object.values(workflow.jobs).map(({ steps }) =>
    steps
      // The step that only checks takes a key too, but is CI and handles no command.
      .filter((one) => !/^[^/]+\/[^/]+\/check\/?@/.test(one.uses))
      .some((one) => /\/quorum(?:-action)?\/?(?:@|$)/i.test(one.uses) || "model-key" in one.with),
  );
}

/** A file that does not parse starts nothing, as on GitHub. */
export function parseWorkflow(text: string) {
  return orElse(
    () => jobsShape.parse(JSON.parse(JSON.stringify(parse(text, { logLevel: "error" })))),
    null,
  );
}
