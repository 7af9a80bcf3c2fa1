// The assignments of proposing a brief and of approving briefs: for a run, a part, or a unit that
// failed. A proposed brief is tried on today's code.
import { codePathsOf, pathsOf, type Brief, type Unit } from "../../core/brief/brief.ts";
import {
  briefMistakes,
  type BriefBounds,
  type ChangeBrief,
} from "../../core/brief/checks-before-ballot.ts";
import {
  commandIn,
  contractMistakes,
  readBrief,
  withoutDesign,
  withTestUnits,
} from "../../core/brief/read.ts";
import { openPointsOf, requirementsText, unitText } from "../../core/brief/text.ts";
import { harnessFor } from "../../core/comparison/harness.ts";
import { isSlip } from "../../core/comparison/script-output.ts";
import { installSettings, unitLinesMax } from "../../core/config/settings.ts";
import { codeExcerpts } from "../../core/context/excerpts-for-solutions.ts";
import { repositoryOverview } from "../../core/context/overview-for-brief.ts";
import { faultsOfRefusedBriefs } from "../../core/election/briefs.ts";
import type { Answer, TaskOf } from "../../core/election/election.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { askApproval, askBrief, readApproval } from "../../core/prompts/brief.ts";
import type { Section } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import { isOffLimits, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Toolchain } from "../../core/recipe/toolchains.ts";
import { baseTrialOf, testTermsOf } from "../../core/run/base-tests.ts";
import { followsPlan, writesEarlySolutions } from "../../core/run/early-solutions.ts";
import { isPartOfPlan } from "../../core/run/started.ts";
import { isGated, mayStartProject, type Run } from "../../core/run/state.ts";
import { shownTestCommand } from "../../core/run/test-commands.ts";
import { requirementsOf, testWriters } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { resolvePath, type Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { homeOf } from "../../core/verify/dependencies.ts";
import { isOutdated } from "../../core/verify/test-baseline.ts";
import { maySeePages } from "../../features/application/run.ts";
import { belongsToOthers } from "../../features/child-runs/run/parallel-parts.ts";
import { offersContracts, tryBriefContracts } from "../../features/contracts/engine.ts";
import { isDocumentation } from "../../core/conventions/model/documentation.ts";
import { doubtGenerators } from "../../features/generated-files/engine.ts";
import { rearrangeRule } from "../../features/layout/prompts.ts";
import {
  firstManifestsIn,
  manifestsIn,
  packageMistake,
} from "../../features/new-packages/model.ts";
import { withWishes } from "../../core/plan-edits/run/what-approval-covers.ts";
import { applicationTexts } from "../../features/application/prompts.ts";
import { contractRule } from "../../features/contracts/prompts.ts";
import {
  briefProofSection,
  proofMistakes,
  refsWithTheorems,
  withProofs,
} from "../../features/proofs/engine.ts";
import { outlineSections } from "../../features/specification/run.ts";
import { mayAppendTo, specOf } from "../../features/specification/state.ts";
import { isProposable, mentionsWorkflows } from "../../features/withheld-patches/model.ts";
import { isLeftToPerson } from "../../features/withheld-patches/run.ts";
import { isInFolder } from "../../languages/manifests.ts";
import type { Harness } from "../../languages/scripts.ts";
import { languageOf } from "../../languages/table.ts";
import { redact } from "../secrets.ts";
import { allEnded, requireRan, type RunSandbox } from "../verification/sandbox.ts";
import type { Workplace } from "./agents.ts";
import {
  codeCharsFor,
  faultsSection,
  issueOf,
  issueSections,
  issueWithMaterial,
  overviewChars,
  projectSection,
  recipeSection,
  refsToRead,
  searchesItself,
  searchWordsOf,
  type AgentAssignment,
  type AgentContext,
} from "./assignment.ts";
import { refuseMalformed, type CheckedAnswer } from "./conversation.ts";
import { runProbe } from "./examining/run-probes.ts";
import { examplesScript, harnessOf } from "./run-examples.ts";
import { checksSectionOf, baseReportIfQuick } from "./solving/test-runs-in-tries.ts";
import { protectedFilesSection } from "./working-conditions.ts";
import { diffCharsMax } from "./examining/version-diffs.ts";

const prompts = openPrompts("src/engine/agents/brief.yaml");

/**
 * A requirement for the changelog could only be read, and would make the unit wait for a person.
 */
const docsSection = ({ run }: AgentContext): Section => [
  "done without a requirement or a unit of its own",
  run.started.conventions?.changelog ? "Each unit's authors add its changelog entry." : "",
];

export async function briefAssignment(
  task: TaskOf<"brief">,
  context: AgentContext,
): Promise<AgentAssignment> {
  const { run, tree, sandbox, unit, read } = context;
  const bounds = boundsOf(context);
  const words = unit ? `${unitText(unit)} ${unit.files.join(" ")}` : searchWordsOf(run);
  const { text, paths } = await read(tree, (sources) =>
    repositoryOverview(sources, words, overviewChars(context, 10_000), {
      folder: context.run.started.project?.path,
      hasShell: searchesItself(context),
    }),
  );
  const harness = sandbox && harnessFor(tree, paths);
  const contracts = bounds.given.length === 0 && offersContracts(bounds.issue, paths, context);
  const faults: Section = ["faults of earlier briefs", task.faults.join("\n")];
  const sections = [
    ...situationSections(context),
    docsSection(context),
    protectedFilesSection(context.tree),
    faults,
    ["repository", text] as const,
  ];
  const latest = { tried: null as Answer | null, examples: [] as readonly string[] };
  return {
    task,
    memory: { latest },
    asked: withWishes(
      askBrief(
        sections,
        { ...bounds, ...(contracts && { contractRule }) },
        harness?.setupExample ?? null,
      ),
      wishesOf(context),
    ),
    effort: 5 / 6,
    async check({ body, mode }) {
      if (mode === "as it is" && latest.tried !== null) return { answer: latest.tried };
      const parsed = readBrief(body, bounds.given);
      if (!parsed.ok) return refuseMalformed(parsed.error);
      const again = "Send the corrected brief, whole.";
      const proposed = completeBrief(parsed.value, bounds, run);
      const problem = [
        ...briefMistakes(proposed, bounds),
        ...proofMistakes(proposed, context),
      ].join("\n");
      if (problem !== "")
        return { answer: spoilSample("format", problem), feedback: { problem, next: again } };
      if (proposed.kind === "holds" && sandbox) {
        const checked = await tryHolds(
          proposed.reply,
          { command: commandIn(body), examples: latest.examples },
          { ...context, sandbox },
        );
        latest.tried = checked.answer;
        return checked;
      }
      if (proposed.kind !== "change") return { answer: { kind: "brief", brief: proposed } };
      const { brief, doubts: found } = await tryBrief(proposed, context);
      const doubts = [...(contracts ? contractMistakes(body) : []), ...found];
      latest.tried = { kind: "brief", brief };
      latest.examples = brief.requirements.flatMap(({ example: e }) =>
        e ? `${e.call} gives ${e.today}` : [],
      );
      if (doubts.length === 0) return { answer: latest.tried };
      const next = `${again} Or reply \`ANSWER as it is\`: ${leftOutText(contracts)} left out.`;
      return { answer: latest.tried, feedback: { problem: doubts.join("\n"), next } };
    },
  };
}

/** Adds to a brief what follows from it and from the run, so that its author need not write it. */
function completeBrief(written: Brief, bounds: BriefBounds, run: Run): Brief {
  const isWhole = !bounds.isFollowed && (run.phase.kind === "briefing" || run.units.length === 1);
  const plain = isWhole ? withoutDesign(written) : written;
  const tested = withRunnableTests(withTestUnits(plain, bounds.isTest), run);
  return withProofs(tested, run);
}

/** No agent is asked for tests that nothing can run. */
function withRunnableTests(brief: Brief, { baseTests: { findings } }: Run): Brief {
  if (brief.kind !== "change" || !findings?.test.isBuildOnly) return brief;
  return { ...brief, units: brief.units.map((unit) => ({ ...unit, tests: [], outdated: [] })) };
}

const leftOutText = (contracts: boolean): string =>
  contracts
    ? "examples and contracts that did not run, and contracts of a stays that fail today, are"
    : "examples that did not run are";

/** People's wishes concern the run's plan, and not the new brief of a unit that failed. */
const wishesOf = ({ run }: AgentContext) =>
  run.phase.kind === "briefing" ? run.planning : undefined;

/**
 * What a workspace showed is no evidence, so the author's command is run again on a fresh copy.
 * Without a command, the examples that Quorum ran for its earlier brief will do.
 */
async function tryHolds(
  reply: string,
  { command, examples }: { readonly command: string; readonly examples: readonly string[] },
  { tree, sandbox }: AgentContext & { readonly sandbox: RunSandbox },
): Promise<CheckedAnswer> {
  const withEvidence = (evidence: string): Answer => ({
    kind: "brief",
    brief: { kind: "holds", reply: `${reply}\n\n${evidence}` },
  });
  const withRun = (text: string): CheckedAnswer => ({
    answer: withEvidence(`Run on today's code:\n\n${text.replace(/^/gmu, "    ")}`),
  });
  if (command === "" && examples.length > 0) return withRun(examples.slice(0, 10).join("\n"));
  const outcome = command === "" ? null : requireRan(await sandbox.command({ tree, command }, 1));
  const output = clipText(outcome?.output.trim() ?? "", 1500);
  if (outcome?.kind === "finished" && outcome.code === 0) return withRun(`$ ${command}\n${output}`);
  const problem = outcome ? `The command fails:\n${output}` : "No command shows that it holds.";
  const next = prompts("showCommand");
  return { answer: withEvidence("This was read, not run."), feedback: { problem, next } };
}

/** A ballot on briefs. Every other one sees them in reverse, so that no place is favoured. */
export async function approvalAssignment(
  task: TaskOf<"approval">,
  context: AgentContext,
): Promise<AgentAssignment> {
  const { tree, read, run } = context;
  const inShownOrder = <T>(list: readonly T[]) => (task.n % 2 === 0 ? list : list.toReversed());
  const briefs = inShownOrder(task.briefs);
  const units = briefs.flatMap((brief) => (brief.kind === "change" ? brief.units : []));
  const refs = refsToRead({ files: units.flatMap((unit) => unit.files) });
  const [words, chars] = [issueOf(run), codeCharsFor(context, 5000)];
  const code = await read(tree, (sources) =>
    refs.files.length > 0
      ? codeExcerpts(refsWithTheorems(refs, context).files, sources, words, chars)
      : repositoryOverview(sources, words, chars, { folder: run.started.project?.path }).text,
  );
  return {
    task: { ...task, briefs },
    asked: withWishes(
      askApproval([...situationSections(context), ["today's code", code]], briefs),
      wishesOf(context),
    ),
    effort: 1 / 2,
    check({ body }) {
      const ballot = readApproval(body, briefs.length);
      return ballot.ok
        ? { answer: { kind: "approval", briefs: inShownOrder(ballot.value) } }
        : refuseMalformed(ballot.error);
    },
  };
}

/** Dividing an issue that a solver has whole pays for it twice. Voters can read about so much. */
const solvedLinesMax = 2500;

function boundsOf({ run, index, tree, sandbox }: AgentContext): BriefBounds {
  const { config, parent, conventions } = run.started;
  const { unitsMax, runDepthMax } = config.limits;
  // A pull request to the base branch cannot become one of several into the run branch.
  const published = isSingle(run) && run.units[0]?.branch !== null;
  const free = published ? 1 : Math.max(1, unitsMax - run.plan.units.length + 1);
  // The parts of a plan work side by side, and their lockfiles could not be merged.
  const installs =
    sandbox !== null && !isPartOfPlan(run.started) && installSettings(config).enabled;
  const { path: folder = "" } = run.started.project ?? {};
  const scope = { manifests: tree, install: installSettings(config), folder };
  const recipe = testTermsOf(run)?.recipe ?? run.started.inheritedRecipe;
  const manifests = (installs ? [...manifestsIn(tree), ...firstManifestsIn(tree, recipe)] : [])
    .filter((path) => !isTestPath(path, tree))
    .sort((a, b) => Number(isInFolder(folder, b)) - Number(isInFolder(folder, a)));
  // Only a comparison can show that a rearrangement changes nothing.
  const mayRearrange = index === null && sandbox !== null && unitsMax > 1 && !followsPlan(run);
  const hasEarlySolutions = index === null && writesEarlySolutions(run);
  return {
    rearrangeRule: mayRearrange ? rearrangeRule(tree) : "",
    issue: issueWithMaterial(run),
    pageRule: maySeePages(run) ? applicationTexts.pageRule : "",
    language: config.language,
    splits: Boolean(run.planning?.split),
    hasEarlySolutions,
    awaitsApproval:
      run.phase.kind === "briefing" && (isGated(run) || (mayStartProject(run) && !parent)),
    isFollowed: followsPlan(run) || !testWriters(config).withTests,
    given: index === null ? (parent?.requirements ?? []) : requirementsOf(run, index),
    unitsMax: index === null ? unitsMax : free,
    filesMax: config.limits.filesPerUnitMax,
    isDocumentation: (path) => conventions !== undefined && isDocumentation(conventions, path),
    linesMax: hasEarlySolutions
      ? (config.limits.patchLinesMax ?? solvedLinesMax)
      : unitLinesMax(config),
    parts: index === null && (parent?.depth ?? 0) < runDepthMax,
    metrics: Object.keys(config.measures),
    ...(manifests.length > 0 && {
      packages: {
        manifests,
        mistake: (wanted) => packageMistake(tree, wanted, homeOf(scope, wanted.manifest)),
      },
    }),
    runsCommands: sandbox !== null,
    isTest: (path) => isTestPath(path, tree),
    isLeftToPerson: (path) => isLeftToPerson(run, path),
    mayWrite: (path) =>
      resolvePath(tree, path) !== null &&
      (!isOffLimits(path) || isProposable(path)) &&
      (!specOf(run)?.paths.includes(path) || mayAppendTo(run, null, path)) &&
      !belongsToOthers(run, path),
  };
}

const unitToSplitText = (unit: Unit): string =>
  [
    unitText(unit),
    ...openPointsOf(unit),
    `Files: ${unit.files.join(", ")}. Tests: ${unit.tests.join(", ")}.`,
  ].join("\n");

/** The issue, and what is known beyond it. */
export function situationSections(context: AgentContext): readonly Section[] {
  const { run, unit, index } = context;
  const phase = index === null ? undefined : run.units[index]?.phase;
  const failure =
    unit && phase?.kind === "briefing" ? `${unitText(unit)}\nIt failed: ${phase.cause}` : "";
  const merged = run.plan.units.filter((_, i) => run.units[i]?.phase.kind === "merged");
  return [
    ...issueSections(run),
    ["quotes", run.started.material?.images.length ? prompts("imageQuotes") : ""],
    projectSection(run),
    recipeSection(run),
    ...outlineSections(run, unit),
    ["test command", run.baseTests.findings?.test.isBuildOnly ? "" : shownTestCommand(run)],
    checksSectionOf(run),
    briefProofSection(context),
    ["limits of this part", isPartOfPlan(run.started) ? prompts("partLimits") : ""],
    [
      "workflows",
      mentionsWorkflows(issueOf(run)) && !run.started.pushesWorkflows ? prompts("workflows") : "",
    ],
    ["merged already, and no part of the brief", merged.map(({ title }) => title).join("\n")],
    ["settled requirements, all that the brief is for", requirementsText(boundsOf(context).given)],
    ["the unit to split", unit && run.planning?.split ? unitToSplitText(unit) : ""],
    ["the unit that the brief replaces, and whose failure it has to avoid", failure],
    faultsSection(context),
    [
      "faults of refused briefs",
      failure && faultsOfRefusedBriefs(run.briefing.election).join("\n"),
    ],
    [
      "its best draft",
      phase?.kind === "briefing" && phase.otherwise.kind === "blocked"
        ? clipText(phase.otherwise.draft ?? "", diffCharsMax)
        : "",
    ],
  ];
}

/**
 * Runs examples and contracts on today's code, and checks that the outdated tests exist.
 * @returns the brief with today's result in each example and without those that did not run, and
 * what its author should look at again.
 */
async function tryBrief(brief: ChangeBrief, place: AgentContext) {
  const { tree, sandbox, syntax } = place;
  const doubts = [
    ...(await doubtOutdatedTests(brief, place)),
    ...(await doubtGenerators(brief.units, place)),
  ];
  const results = new Map<string, string>();
  for (const unit of brief.units) {
    const own = brief.requirements.filter((r) => r.example && unit.requirements.includes(r.id));
    const harness = harnessOf(tree, unit);
    const script = harness ? examplesScript(harness, own) : "";
    if (sandbox === null || harness === null || script === "") continue;
    const { rows, noise } = await runProbe({ harness, script }, { tree, sandbox });
    if (rows.length < own.length) doubts.push(`Not all examples ran:\n${noise}`);
    own.forEach(({ id, kind, example }, i) => {
      const row = rows[i];
      if (!row) return;
      const unrun = kind === "stays" ? isSlip(row.result) : staysMissing(row.result, unit, tree);
      const unparsed =
        row.result.startsWith("does not compile: syntax") ||
        (row.result.startsWith("throws SyntaxError") &&
          !isWellFormed(example?.call ?? "", harness, unit, syntax));
      if (unrun || unparsed) doubts.push(`${row.input} gives ${row.result}`);
      if (!unrun) results.set(id, clipText(row.result, 600));
    });
  }
  const contracts = await tryBriefContracts(brief, place);
  doubts.push(...contracts.doubts);
  const requirements = contracts.requirements.map((one) => {
    const today = results.get(one.id);
    return {
      ...one,
      example: one.example && today !== undefined ? { ...one.example, today } : null,
    };
  });
  const plain = (text: string): string => text.replaceAll("'", '"');
  const musts = requirements.filter(({ kind }) => kind === "must");
  if (
    musts.length > 0 &&
    musts.every(({ example: e }) => e && plain(e.today) === plain(e.expected))
  ) {
    doubts.push(prompts("holdsAlready"));
  }
  const units = await allEnded(brief.units.map((unit) => tryToolchains(unit, place)));
  return { brief: { ...brief, requirements, units }, doubts };
}

/** The plan says at once which toolchains cannot be had, and no agent is told of those. */
async function tryToolchains(planned: Unit, { tree, sandbox }: Workplace): Promise<Unit> {
  const { toolchains: wanted, ...unit } = planned;
  if (!wanted || sandbox === null) return planned;
  const [toolchains, missingToolchains]: [Toolchain[], string[]] = [[], []];
  for (const name of wanted) {
    const job = { tree, command: `${name} --version`, toolchains: [name], isUnbuilt: true };
    const outcome = requireRan(await sandbox.command(job, 1));
    const cause = redact(outcome.output.slice(outcome.setupChars ?? 0).trim());
    if (outcome.kind !== "finished" || outcome.code !== 127) toolchains.push(name);
    else missingToolchains.push(clipText(cause, 500));
  }
  return {
    ...unit,
    ...(toolchains[0] && { toolchains }),
    ...(missingToolchains.length > 0 && { missingToolchains }),
  };
}

/** Tells a mistyped call from one of a parser, which throws the same error for its input. */
function isWellFormed(call: string, harness: Harness, unit: Unit, syntax: Syntax): boolean {
  const language = pathsOf(unit)
    .map(languageOf)
    .find((one) => one === harness.language.toLowerCase());
  return language ? syntax.parse(language, call)?.errors.length === 0 : false;
}

/** Whether a result lacks a name or a module that the unit neither mentions nor creates. */
function staysMissing(result: string, unit: Unit, tree: Tree): boolean {
  const [, name, module] =
    /\b(\w+)'? is not defined|(?:find module|module named) '(.*?)'/u.exec(result) ?? [];
  const missing = name ?? module;
  if (missing === undefined || unitText(unit).includes(missing)) return false;
  const known = new Set<string>(tree.keys());
  return codePathsOf(unit).every((path) => known.has(path));
}

async function doubtOutdatedTests(
  { units }: ChangeBrief,
  { run, sandbox, tree }: Workplace,
): Promise<readonly string[]> {
  // Only a whole suite that has named its tests shows which do not exist.
  if (
    baseTrialOf(run) ||
    run.baseTests.findings?.test.part ||
    run.baseTests.findings?.test.byExitCode
  )
    return [];
  const outdated = units.flatMap((unit) => unit.outdated);
  if (sandbox === null || outdated.length === 0) return [];
  const report = await baseReportIfQuick({ run, tree, sandbox });
  if (report === null) return [];
  const names = [...report.tests.keys()];
  return outdated
    .filter((one) => !names.some((name) => isOutdated(name, [one])))
    .map((one) => {
      const shared = (name: string) =>
        one
          .split(/\W+/u)
          .filter((word) => name.includes(word))
          .join("").length;
      const nearest = names.toSorted((a, b) => shared(b) - shared(a)).slice(0, 5);
      return `The test command runs no test named "${one}". The nearest are: ${shortList(nearest)}`;
    });
}
