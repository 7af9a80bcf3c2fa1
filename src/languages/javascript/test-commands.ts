// The commands that may run a package's tests, best first, and the scripts that check it otherwise.
import { firstOfEach } from "../../core/kernel.ts";
import { selectPaths, textAt, type Tree } from "../../core/tree.ts";
import { shellWord } from "../manifests.ts";
import {
  mapScript,
  type Check,
  type FoundCommand,
  type TestCandidate,
  type TestScript,
} from "../tooling.ts";
import { buildOf, neededBuildOf, needsBuild } from "./build.ts";
import {
  commitsPackages,
  managerOf,
  planNodeInstalls,
  testScriptCall,
  workspaceOf,
  type PackageManager,
  type Workspace,
} from "./install.ts";
import { reportFile, runnerPackages, stepsOf, type ScriptStep } from "./package-scripts.ts";

const npm: PackageManager = { program: "npm", isBerry: false, spec: null, lockfile: null };
const testScript = "the test script of package.json";
/** Tests whose runner is not known. Before a known one, they would pass for its build. */
const runsOtherTests = (command: string): boolean =>
  /^(?:jasmine|karma|uvu|qunit|pytest)\b/u.test(command) ||
  (/^(?:p?npm|yarn|node|tsx|(?:ba)?sh|make|ng) .*\b(?:tests?|spec)\b/u.test(command) &&
    !/build|compile|setup|prepare|clean|\bgen|fixture|seed|helper|copy|migrat/u.test(command));
const needsNetwork = /^(?:npx )?(?:(?:p?npm|yarn)(?:@\S+)? audit|aud|audit-ci)(?: |$)/u;
const otherScripts = ["test:unit", "test-unit", "unit", "tests", "test:run", "test:ci"];

/** Each comes with and without the repository's build, unless it has a build step of its own. */
export function testCandidates(
  tree: Tree,
  hints: readonly FoundCommand[],
): readonly TestCandidate[] {
  const workspace = workspaceOf(tree);
  if (workspace === null) return [];
  // Where nothing is installed, neither is another package manager.
  const manager = planNodeInstalls(tree, { scripts: false }).length > 0 ? managerOf(tree) : npm;
  const parts = (kind: TestCandidate["kind"], command: string, source: string) =>
    runnerCandidates(stepsOf(command, workspace), manager, kind, source);
  const own = testScriptCandidates(workspace, manager);
  const others = [
    ...otherScripts.flatMap((name) =>
      parts("script part", `npm run ${name}`, `the ${name} script of package.json`),
    ),
    ...parts("script part", "npm test --workspaces", "the test scripts of the workspaces"),
    ...runnerPackages
      .filter((name) => workspace.root.dependencies.includes(name))
      .flatMap((name) =>
        parts("runner settings", plainCall(name, tree), "the dependencies in package.json"),
      ),
  ];
  const hinted = hints.flatMap(({ command, source }) => parts("hint", command, source));
  const build = buildOf(workspace, manager);
  const needed = build && neededBuildOf(workspace, manager);
  const isOutputTested = build !== null && needsBuild(workspace);
  const buildsFor = (test: FoundCommand) =>
    isOutputTested && needsBuild(workspace, test)
      ? [needed?.build ?? build, build, null]
      : [null, build];
  const all = [...own, ...others.slice(0, 2), ...hinted.slice(0, 2)].flatMap((one) =>
    one.build === null
      ? buildsFor(one).map((step) => ({ ...one, build: step }))
      : [one, ...afterPrepare(one, one.build, workspace, build)],
  );
  const distinct = firstOfEach(all, (one) => `${one.build?.command}\n${one.command}`);
  const placed = <T extends FoundCommand>(one: T): T => (commitsPackages(tree) ? onPath(one) : one);
  return distinct.map((one) => {
    const unrun = [build, needed?.build].includes(one.build) ? one.build : null;
    const beside = scriptBeside(one, unrun, workspace, manager);
    // What these tests do without is still built once, for the winner.
    const isLeftOut = isOutputTested && one.build === null && buildsFor(one)[0] === null;
    const rest = isLeftOut
      ? { whole: build, steps: [] }
      : build && needed?.build === one.build && { whole: build, steps: needed.others };
    const script = rest ? { whole: null, steps: [], ...beside, builds: rest } : beside;
    return {
      ...placed(one),
      build: one.build && placed(one.build),
      // The package manager finds the programs of the whole script.
      ...(script && { script: { ...mapScript(script, placed), whole: script.whole } }),
    };
  });
}

/** An install by hand runs `prepare`, so the steps before the tests may rely on its build. */
function afterPrepare(
  test: TestCandidate,
  own: FoundCommand,
  { root }: Workspace,
  build: FoundCommand | null,
): readonly TestCandidate[] {
  const isPrepared = build && root.scripts.get("prepare")?.includes("build");
  if (!isPrepared || own.command.includes(build.command)) return [];
  const shown = [build, own].map((one) => one.shown ?? one.command).join("; ");
  return [{ ...test, build: { ...own, shown, command: `(${build.command}) && ${own.command}` } }];
}

/** Without settings, Mocha looks only at the top of `test`. */
function plainCall(runner: string, tree: Tree): string {
  const paths = [...tree.keys()];
  if (runner !== "mocha" || paths.some((path) => path.startsWith(".mocharc"))) return runner;
  const hasCasesBelow = paths.some(
    (path) => /^test\/.+\/.+\.js$/u.test(path) && /^describe\(/mu.test(textAt(tree, path) ?? ""),
  );
  return hasCasesBelow ? "mocha --recursive" : runner;
}

/**
 * What the test script enforces beyond a candidate's named tests; null if nothing.
 * @param build one that the script needs and does not run.
 */
function scriptBeside(
  candidate: TestCandidate,
  build: FoundCommand | null,
  workspace: Workspace,
  manager: PackageManager,
): TestScript | null {
  const { isBerry } = manager;
  if (!workspace.root.scripts.has("test")) return null;
  const all = stepsOf("npm test", workspace);
  const built = (shown: string, commands: readonly string[]): FoundCommand => ({
    command: [...(build ? [build.command] : []), ...commands].join("; "),
    source: testScript,
    shown,
  });
  const steps = all.flatMap((step, i) => {
    const before = all.slice(0, i);
    const isAfterTests = step.kind === "other" && before.some(({ kind }) => kind === "runner");
    if ((step.kind !== "check" && !isAfterTests) || needsNetwork.test(step.text)) return [];
    const needed = [...before.filter(({ kind }) => kind === "other"), step];
    return built(
      step.shown,
      needed.map((one) => stepCommand([one], isBerry)),
    );
  });
  const command = testScriptCall(manager);
  const isOmitted =
    command === candidate.command ||
    // The whole script would run the suite once more, and could show nothing new.
    (candidate.source === testScript && !mayDemandCoverage(workspace.tree)) ||
    all.some(({ wasEndless, text }) => wasEndless || needsNetwork.test(text));
  if (isOmitted && steps.length === 0) return null;
  return { whole: isOmitted ? null : built(command, [command]), steps };
}

const coverageSettings =
  /(?:^|\/)(?:package\.json|\.(?:c8|nyc|tap)rc[^/]*|(?:vite|vitest|jest|nyc|c8)\.[^/]*)$/u;
const coverageDemand = /threshold|check-?coverage|--(?:100|lines|test-coverage-)|"(?:tap|borp)":/iu;
const filesDemandingCoverage = selectPaths(
  (path, { content }) =>
    coverageSettings.test(path) && typeof content === "string" && coverageDemand.test(content),
);

/** Quorum runs the tests without coverage, so only the script itself enforces a threshold. */
const mayDemandCoverage = (tree: Tree): boolean => filesDemandingCoverage(tree).length > 0;

/** A repository that commits node_modules has no install, which would put its programs on PATH. */
const onPath = <T extends FoundCommand>(found: T): T => ({
  ...found,
  shown: found.shown ?? found.command,
  command: `PATH=$PWD/node_modules/.bin:$PATH; ${found.command}`,
});

/**
 * The script as it stands comes first, unless its text already shows that its runners alone do
 * better: they need options to report, or a linter or a failed runner could stop the others.
 */
function testScriptCandidates(
  workspace: Workspace,
  manager: PackageManager,
): readonly TestCandidate[] {
  const script = workspace.root.scripts.get("test");
  if (script === undefined) return [];
  const source = testScript;
  const whole = { command: testScriptCall(manager), source, build: null };
  const steps = stepsOf("npm test", workspace);
  const part = runnerCandidates(steps, manager, "script part", source);
  if (steps.some(({ wasEndless }) => wasEndless)) {
    const tests = steps.filter(({ kind }) => kind !== "check");
    const once = { command: runAllCommand(tests, manager.isBerry), shown: shownOf(tests) };
    return part[0] ? part : [{ ...whole, ...once, kind: "script" }];
  }
  const isPlain =
    steps.every(({ kind }, i) => i === 0 || kind === "other") &&
    /^(?:node|tsx) (?!.*coverage)/u.test(script) &&
    steps[0]?.text.includes("--test-reporter=tap") === true;
  if (isPlain || !steps.some(({ kind }) => kind === "runner")) {
    return [{ ...whole, kind: "script" }, ...part];
  }
  return [...part, { ...whole, kind: "script part" }];
}

/**
 * The steps before the first runner are the build. Those after the last one may be tests too, so
 * only a second candidate leaves them out.
 */
function runnerCandidates(
  all: readonly ScriptStep[],
  { isBerry }: PackageManager,
  kind: TestCandidate["kind"],
  source: string,
): readonly TestCandidate[] {
  const steps = all.filter((one) => one.kind !== "check");
  const first = steps.findIndex((one) => one.kind === "runner" || runsOtherTests(one.written));
  const last = steps.findLastIndex((one) => one.kind === "runner");
  if (last < 0) return [];
  const before = steps.slice(0, first);
  const command = before.map((one) => stepCommand([one], isBerry)).join(" && ");
  const build = first === 0 ? null : { command, source, shown: shownOf(before) };
  return [...new Set([steps.length, last + 1])]
    .map((end) => steps.slice(first, end))
    .map((tests) => ({
      kind,
      source,
      build,
      command: runAllCommand(tests.length > 1 ? tests.map(allowNoTests) : tests, isBerry),
      shown: shownOf(tests),
    }));
}

/** A run of only some test files may leave one of several runners without any. */
const allowNoTests = (step: ScriptStep): ScriptStep =>
  step.text.includes(reportFile) && !/pass-?with-?no-?tests/iu.test(step.text)
    ? { ...step, text: `${step.text} --passWithNoTests` }
    : step;

const shownOf = (steps: readonly ScriptStep[]): string =>
  [...new Set(steps.map(({ shown }) => shown))].join("; ");

/** Runs every step even if one fails, and fails if any did. */
function runAllCommand(steps: readonly ScriptStep[], isBerry: boolean): string {
  const prints = (group: readonly ScriptStep[]) =>
    group.some(({ text }) => text.includes(reportFile));
  if (steps.length === 1 && !prints(steps)) return stepCommand(steps, isBerry);
  const groups: ScriptStep[][] = [];
  for (const [i, step] of steps.entries()) {
    if (step.text === steps[i - 1]?.text) groups.at(-1)?.push(step);
    else groups.push([step]);
  }
  const print = `; cat ${reportFile} 2>/dev/null && rm ${reportFile} && echo`;
  const lines = groups.map((group) => {
    const line = `${stepCommand(group, isBerry)} || r=$?${prints(group) ? print : ""}`;
    return group.length === 1 ? line : `for d in ${foldersOf(group)}; do ${line}; done`;
  });
  return ["r=0", ...lines, "exit $r"].join("; ");
}

const foldersOf = (steps: readonly ScriptStep[]): string =>
  steps.map(({ folder }) => shellWord(`./${folder}`)).join(" ");

/** @param group one step, or the same in several folders, of which `$d` is the current one. */
function stepCommand(group: readonly ScriptStep[], isBerry: boolean): string {
  const { text = "", folder = "" } = group[0] ?? {};
  // Yarn's Plug'n'Play has no node_modules: only Yarn can find programs.
  const run = isBerry ? `yarn exec ${shellWord(text)}` : text;
  if (group.length === 1 && folder === "") return run.includes(" && ") ? `(${run})` : run;
  const to = group.length === 1 ? foldersOf(group) : '"$d"';
  return `(cd ${to} && PATH=$PWD/node_modules/.bin:$PATH && ${run})`;
}

/** The linter comes last, because its script may rewrite the files that the others read. */
const checkScriptNames = [
  ["build", "compile"],
  ["typecheck", "type-check", "check:types", "types", "check"],
  ["lint"],
];

export function packageChecksOf(tree: Tree): readonly Check[] {
  const scripts = workspaceOf(tree)?.root.scripts;
  return checkScriptNames.flatMap((names) => {
    const name = names.find((one) => scripts?.has(one));
    if (name === undefined) return [];
    const command = `${managerOf(tree).program} run ${name}`;
    return { command, source: "package.json", isLinter: name === "lint" };
  });
}
