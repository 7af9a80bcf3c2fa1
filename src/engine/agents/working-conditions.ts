// What an agent must know before it starts: protected files, formatters, generators, failing tests,
// and missing packages.
import { pathsOf } from "../../core/brief/brief.ts";
import { issueText } from "../../core/brief/issue.ts";
import { takeFitting } from "../../core/context/view.ts";
import { memoizeWeakly } from "../../core/kernel.ts";
import type { Section } from "../../core/prompts/question.ts";
import { isOffLimits, isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { baseTrialOf } from "../../core/run/base-tests.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { selectPaths, type Tree } from "../../core/tree.ts";
import { styleTools } from "../../features/formatting/model.ts";
import { mentionsWorkflows } from "../../features/withheld-patches/model.ts";
import { isLeftToPerson } from "../../features/withheld-patches/run.ts";
import { inFolder } from "../../languages/manifests.ts";
import { supportedLanguages } from "../../languages/table.ts";
import { checksOf } from "../verification/recipe-checks.ts";
import type { Workplace } from "./agents.ts";
import type { AgentDraft } from "./workspace.ts";

const prompts = openPrompts("src/engine/agents/working-conditions.yaml");

const [listCharsMax, packagesMax] = [700, 200];

function listText(items: readonly string[]): string {
  const kept = takeFitting(items, listCharsMax);
  const more = kept.length < items.length ? ` and ${items.length - kept.length} more` : "";
  return kept.join(", ") + more;
}

/** Manifests near the top are the likeliest to be edited, so they come before hidden files. */
const rankOf = (path: string): number =>
  path.split("/").length + 2 * Number(/(?:^|\/)\./u.test(path));

function protectedList(paths: readonly string[]): string {
  const names = [...new Set(paths.map((path) => path.replace(/(?<=^\.github\/).*/su, "")))];
  return listText(names.toSorted((a, b) => rankOf(a) - rankOf(b)));
}

/** For a small correction, or one of somebody else's change, which edits no manifest. */
export function protectedSection(all: readonly string[]): Section {
  const paths = protectedList(all);
  return [
    "protected files",
    paths && `${prompts("protectedPaths", { paths })} ${prompts("doWithout")}`,
  ];
}

/** For a correction of somebody else's change, whose generators Quorum does not run again. */
export const generatedSection: Section = ["generated files", prompts("generate")];

function writingRules({ run, tree }: Workplace, draft: AgentDraft): string {
  const closed = draft.protectedPaths();
  const all = protectedIn(tree);
  const [fixed, others] = [
    closed.filter((path) => isLeftToPerson(run, path)),
    all.filter((path) => !isLeftToPerson(run, path)),
  ];
  const planned = run.plan.units.flatMap(pathsOf).filter((path) => isProtectedPath(path, tree));
  const proposes = fixed.length > 0 || mentionsWorkflows(issueText(run.started.issue));
  return [
    (others[0] ?? planned[0]) && prompts("onlyIfNeeded", { paths: protectedList(others) }),
    planned[0] && prompts("planned", { paths: listText(planned) }),
    fixed[0] && prompts("protectedPaths", { paths: listText(fixed) }),
    proposes && prompts("propose"),
  ]
    .filter(Boolean)
    .join("\n");
}

const protectedIn = selectPaths((path) => isProtectedPath(path));

/** For the author of a brief. */
export function protectedFilesSection(tree: Tree): Section {
  const { fixed = [], others = [] } = Object.groupBy(protectedIn(tree), (path) =>
    isOffLimits(path) ? "fixed" : "others",
  );
  const lines = [
    others[0] && listText(others.toSorted((a, b) => rankOf(a) - rankOf(b))),
    fixed[0] && prompts("offLimits", { paths: listText(fixed) }),
  ];
  return ["protected files", lines.filter(Boolean).join("\n")];
}

/** Early solvers start before the base's tests have ended. */
function failingTestsText({ run }: Workplace): string {
  const { findings } = run.baseTests;
  if (!findings) return baseTrialOf(run) ? prompts("untestedBase") : "";
  const { red, counts } = findings;
  const more = counts.failed > red.length ? [`and ${counts.failed - red.length} more`] : [];
  return red.length > 0 ? [prompts("failingTests"), ...red, ...more].join("\n") : "";
}

/** Early solvers start before the tools have been tried. */
function styleText({ run, tree, sandbox }: Workplace): string {
  if (sandbox === null) return "";
  const { config, project } = run.started;
  const tools = run.baseTests.findings
    ? (run.baseTests.findings.style ?? [])
    : styleTools(tree, { ...config, project });
  const commands = tools.flatMap(({ format, lint, folder = "" }) =>
    [format ?? [], lint ?? []]
      .flat()
      .map((one) => `\`${inFolder(folder, one.replaceAll('"$@"', "FILES"))}\``),
  );
  return commands[0] ? prompts("style", { commands: commands.join(", ") }) : prompts("noStyle");
}

function checksText({ run, sandbox }: Workplace): string {
  const commands = checksOf(run).map(({ command }) => `\`${command}\``);
  return sandbox && commands[0] ? prompts("checks", { commands: commands.join(", ") }) : "";
}

function generatorsText({ sandbox, generators }: Workplace): string {
  if (sandbox === null || !generators) return "";
  const commands = generators.commands.map((one) => `\`${one}\``).join(", ");
  const known = commands && prompts("knownGenerators", { commands });
  return `${prompts("generate")} ${prompts("nameGenerator")} ${known}`.trim();
}

const optionalPackagesIn = memoizeWeakly((tree: Tree) =>
  supportedLanguages.flatMap(({ testing: { optionalPackages } }) => {
    const names = [...new Set(optionalPackages?.namesIn(tree))].slice(0, packagesMax);
    return optionalPackages && names[0]
      ? { names, command: optionalPackages.printMissing(names) }
      : [];
  }),
);

/** Takes one job for all agents of a tree, and none where no package is optional. */
async function missingText({ tree, sandbox }: Workplace): Promise<string> {
  if (sandbox === null) return "";
  const jobs = optionalPackagesIn(tree).map(async ({ names, command }) => {
    const outcome = await sandbox.command({ tree, command, isUnbuilt: true }, 1);
    const printed = outcome.kind === "finished" ? outcome.output.split("\n") : [];
    return names.filter((name) => printed.includes(name));
  });
  const names = listText((await Promise.all(jobs)).flat());
  return names && prompts("missing", { names });
}

export async function conditionSections(
  place: Workplace,
  draft: AgentDraft,
): Promise<readonly Section[]> {
  return [
    ["protected files", writingRules(place, draft)],
    ["formatting", styleText(place)],
    ["type checks and linters", checksText(place)],
    ["generated files", generatorsText(place)],
    ["tests that fail already", failingTestsText(place)],
    ["missing packages", await missingText(place)],
  ];
}
