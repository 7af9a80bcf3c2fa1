// Finds a repository's formatters and linters, and which of them run in the sandbox.
import { clipped } from "../../../core/text/clip.ts";
import { usedTools, type StyleCommands } from "../../../languages/style.ts";
import { supportAt, supported } from "../../../languages/table.ts";
import { inFolder, isInFolder, subtree } from "../../../languages/folder.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { inSections, readSections } from "../../../languages/sections.ts";
import type { Tree } from "../../../core/tree.ts";

export interface StyleTool extends StyleCommands {
  readonly name: string;
  readonly source: string;
  /** As in `StyleRow`; null for all files. */
  readonly extensions: string | null;
  /** It runs in this folder, on the files there. Absent for the top. */
  readonly folder?: string;
}

/** A command replaces detection, and false turns it off. */
interface StyleSettings {
  readonly format?: string | false | null;
  readonly lint?: string | false | null;
  readonly project?: (Pick<StyleSettings, "format" | "lint"> & { path: string }) | undefined;
}

type Step = "format" | "lint";

/** Runs a command in the sandbox and returns its output. */
export type Execute = (tree: Tree, command: string) => Promise<string>;

export const reads = (
  { extensions, folder = "" }: Pick<StyleTool, "extensions" | "folder">,
  path: string,
): boolean =>
  isInFolder(folder, path) &&
  (extensions?.split(" ").some((one) => path.endsWith(`.${one}`)) ?? true);

/** False for the warning about a tool that reads none of these files. */
export function concerns(warning: string, paths: readonly string[]): boolean {
  const rows = supported.flatMap(({ style = [] }) => style);
  const row = rows.find(({ name }) => warning.startsWith(`${name} (from `));
  return !row || paths.some((path) => reads(row, path));
}

/** For a project, each step is the repository's unless the project sets it or has a tool for it. */
export function styleTools(tree: Tree, settings: StyleSettings): readonly StyleTool[] {
  const { project } = settings;
  if (!project) return toolsAt(tree, settings);
  const { path: folder } = project;
  const wanted = (step: Step) => project[step] ?? (settings[step] === false ? false : null);
  const own = toolsAt(subtree(tree, folder), { format: wanted("format"), lint: wanted("lint") });
  const left = (step: Step) =>
    project[step] === false || own.some((tool) => tool[step]) ? false : (settings[step] ?? null);
  return [
    ...own.map((tool) => ({ ...tool, folder, probe: `(${inFolder(folder, tool.probe)}\n)` })),
    ...toolsAt(tree, { format: left("format"), lint: left("lint") }),
  ];
}

function toolsAt(tree: Tree, settings: StyleSettings): readonly StyleTool[] {
  const rows = supported.flatMap(({ style = [] }) => style);
  const detects = (step: Step): boolean => (settings[step] ?? null) === null;
  const found = usedTools(rows, tree).map(({ row, source, options }): StyleTool => {
    const { format, lint, fix, ...rest } = row.commands(options, tree);
    const fixing = settings.format === false ? lint : (fix ?? lint);
    return {
      ...rest,
      name: row.name,
      extensions: row.extensions,
      source,
      ...(format && detects("format") && { format }),
      ...(fixing && detects("lint") && { lint: fixing }),
    };
  });
  const set = (["format", "lint"] as const).flatMap((step): readonly StyleTool[] => {
    const command = settings[step];
    if (!command) return [];
    const program = /^[\w./-]+(?= |$)/u.exec(command)?.[0] ?? "sh";
    const probe = `type ${shellWord(program)}`;
    const about = { name: clipped(command, 60), source: "the settings", extensions: null, probe };
    return [{ ...about, [step]: command.replaceAll("{files}", () => '"$@"') }];
  });
  return [...set, ...found.filter(({ format, lint }) => format ?? lint)];
}

/**
 * Tries the tools in one job, or in none if there is no tool.
 * @param causeIn picks the line of an output that says why it failed.
 */
export async function probeStyle(
  tree: Tree,
  settings: StyleSettings,
  execute: Execute,
  causeIn: (output: string) => string,
) {
  const all = styleTools(tree, settings);
  const output = all.length === 0 ? "" : await execute(tree, inSections(all.map((t) => t.probe)));
  const sections = readSections(output, all.length);
  const tools = all.filter((_, i) => sections?.[i]?.code === 0);
  const named = ({ name, source }: StyleTool): string => `${name} (from ${source})`;
  const line = (title: string, some: readonly StyleTool[]): readonly string[] =>
    some.length === 0 ? [] : [`${title}: ${some.map(named).join(", ")}`];
  const warnings = all.flatMap((tool, i) => {
    // A formatter that is only used for documents or settings has no say in the code.
    const isRead = [...tree.keys()].some((path) => reads(tool, path) && supportAt(path));
    if (tools.includes(tool) || !isRead) return [];
    const cause = causeIn(sections?.[i]?.output ?? "") || "it did not finish";
    return [`${named(tool)} cannot run in the sandbox, so CI may object to the style: ${cause}`];
  });
  const [formatters, linters] = [tools.filter((t) => t.format), tools.filter((t) => t.lint)];
  return { tools, warnings, lines: [...line("formatter", formatters), ...line("linter", linters)] };
}
