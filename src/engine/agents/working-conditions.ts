// What an agent must know before it starts: protected files, formatters, generators, failing tests,
// and missing packages.
import { issueText } from "../../core/brief/issue.ts";
import { takeFitting } from "../../core/context/view.ts";
import { memoizeWeakly } from "../../core/kernel.ts";
import type { Section } from "../../core/prompts/question.ts";
import {
  isOffLimits,
  isPartlyEditable,
  manifestFormatOf,
} from "../../core/red-flags/test-and-protected-paths.ts";
import { baseTrialOf } from "../../core/run/base-tests.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { selectPaths, type Tree } from "../../core/tree.ts";
import { styleTools } from "../../features/formatting/model.ts";
import { mentionsWorkflows } from "../../features/withheld-patches/model.ts";
import { hasFile, inFolder } from "../../languages/manifests.ts";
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
function protectedList(paths: readonly string[]): string {
  const rankOf = (path: string): number =>
    path.split("/").length + 2 * Number(/(?:^|\/)\./u.test(path));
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

const manifestsIn = selectPaths((path) => manifestFormatOf(path) !== undefined);

function editableText(tree: Tree, closed: readonly string[] = []): string {
  const formats = manifestsIn(tree)
    .filter((path) => isPartlyEditable(path, tree) && !closed.includes(path))
    .flatMap((path) => manifestFormatOf(path) ?? []);
  const keys = [...new Set(formats)].map((one) => `${one.file}: ${[...one.editable].join(", ")}`);
  const mayIgnore = hasFile(tree, ".gitignore") ? !closed.includes(".gitignore") : keys.length > 0;
  const ignoring = mayIgnore ? [prompts("ignoring")] : [];
  return [...(keys[0] ? [prompts("editable"), ...keys] : []), ...ignoring].join("\n");
}

function writingRules({ run }: Workplace, draft: AgentDraft): string {
  const closed = draft.protectedPaths();
  const paths = protectedList(closed);
  const rules = [paths && prompts("protectedPaths", { paths }), editableText(draft.first, closed)];
  const mayNeedEdit = rules.some(Boolean) || mentionsWorkflows(issueText(run.started.issue));
  return mayNeedEdit ? [...rules, prompts("propose")].filter(Boolean).join("\n") : "";
}

/** The files that no author may write, even if the brief names them. */
export const offLimitsSection = memoizeWeakly((tree: Tree): Section => {
  const paths = protectedList([...tree.keys()].filter((path) => isOffLimits(path, [path], tree)));
  const closed = paths && prompts("offLimits", { paths });
  return ["protected files", `${closed}\n${editableText(tree)}`.trim()];
});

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
