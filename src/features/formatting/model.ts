// Finds a repository's formatters and linters, and runs them on the files of a change. What the
// base already gets wrong is left alone.
import { editsForText } from "../../core/patch/between.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { writtenLines, type FlaggedLine } from "../../core/red-flags/flag.ts";
import { clipText } from "../../core/text/clip.ts";
import { redactShapes } from "../../core/text/redact.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";
import { folderPrefixOf, textAt, type Path, type Tree } from "../../core/tree.ts";
import {
  inFolder,
  inSections,
  isInFolder,
  pathIn,
  readSections,
  shellWord,
  subtree,
  type Section,
} from "../../languages/manifests.ts";
import { usedTools, type StyleTool } from "../../languages/style.ts";
import { supportAt, supportedLanguages } from "../../languages/table.ts";
import type { ToolCache } from "../../languages/testing.ts";

interface Draft {
  readonly base: Tree;
  readonly tree: Tree;
  readonly paths: readonly Path[];
  /** They are tests of code that does not exist yet. */
  readonly isAhead: boolean;
}

export interface StyleResult {
  /** What the tools changed, as edits to the draft's tree. */
  readonly edits: readonly Edit[];
  readonly complaints: readonly NewComplaint[];
}

const untouched: StyleResult = { edits: [], complaints: [] };

/** Formatters read files as UTF-8, and would destroy the letters of another encoding. */
const isUtf8Text = (tree: Tree, path: Path): boolean =>
  textAt(tree, path) !== null && !tree.get(path)?.encoding;

/**
 * Takes no job if no tool reads the files, one if they are clean, and otherwise a second on the
 * base. A job that does not finish changes nothing.
 */
export async function applyStyle(
  all: readonly StyleTool[],
  { base, tree, paths: changed, isAhead }: Draft,
  execute: ExecuteStyleCommand,
): Promise<StyleResult> {
  const paths = [...new Set(changed)]
    .filter((path) => isUtf8Text(tree, path) && all.some((tool) => readsFile(tool, path)))
    .sort();
  if (paths.length === 0) return untouched;
  const tools = all.filter((tool) => paths.some((path) => readsFile(tool, path)));
  const after = await runTools(tools, tree, paths, execute);
  if (after === null) return untouched;
  const editsOf = (of: Tree, { texts }: typeof after, path: Path): readonly Edit[] => {
    const text = texts.get(path);
    return text === undefined ? [] : editsForText(of, path, text);
  };
  const edits = paths.flatMap((path) => editsOf(tree, after, path));
  if (edits.length === 0 && !after.linted.some(hasComplained)) return untouched;
  // A check of the whole project is slow and fixes nothing, so only a complaint needs the base's.
  const needed = tools.map((tool, i) =>
    tool.cache && after.linted[i] && !hasComplained(after.linted[i]) ? { ...tool, lint: "" } : tool,
  );
  const before = await runTools(needed, base, counterpartsOf(paths, base), execute);
  if (before === null) return untouched;
  // A file that is unformatted on the base stays as written: formatting only the changed lines
  // could give invalid code.
  const unformatted = paths.filter((path) => editsOf(base, before, path).length > 0);
  const found = tools.flatMap(({ name, unresolved }, i) => {
    const [now, old] = [after.linted[i], before.linted[i]];
    const own = now && old ? newComplaints(now, old, isAhead ? unresolved : undefined) : [];
    return own.map((one) => ({ ...one, said: `${name}: ${one.said}` }));
  });
  return { edits: edits.filter(({ path }) => !unformatted.includes(path)), complaints: found };
}

/**
 * The same files on the base. For a new file a neighbor is taken, which shows whether the linter
 * fails there anyway.
 */
function counterpartsOf(paths: readonly Path[], base: Tree): readonly Path[] {
  const found = paths.flatMap((path) => {
    if (isUtf8Text(base, path)) return path;
    const ending = path.slice(path.lastIndexOf("."));
    const alike = [...base.keys()].filter(
      (one) => one.endsWith(ending) && textAt(base, one) && isUtf8Text(base, one),
    );
    return alike.find((one) => folderPrefixOf(one) === folderPrefixOf(path)) ?? alike[0] ?? [];
  });
  return [...new Set(found)];
}

function cacheOf(tools: readonly StyleTool[]): ToolCache | undefined {
  const { cache, lint, folder = "" } = tools.find((one) => one.cache && one.lint) ?? {};
  if (!cache || !lint) return undefined;
  return { paths: [folder ? `${folder}/${cache}` : cache], fill: inFolder(folder, lint) };
}

async function runTools(
  tools: readonly StyleTool[],
  tree: Tree,
  paths: readonly Path[],
  execute: ExecuteStyleCommand,
) {
  const word = (path: string): string => shellWord(`./${path}`);
  const calls = (step: "format" | "lint"): readonly string[] =>
    tools.map((tool) => {
      const { [step]: command, folder = "" } = tool;
      const files = paths.flatMap((path) =>
        readsFile(tool, path) ? word(pathIn(folder, path)) : [],
      );
      return command && files.length > 0
        ? `sh -c ${shellWord(inFolder(folder, command))} sh ${files.join(" ")}`
        : ":";
    });
  const format = calls("format").join("; ");
  const sums = `cksum ${paths.map(word).join(" ")}`;
  const isSame = `${sums} | cmp -s - /tmp/formatted`;
  const commands = [
    `rm -f /tmp/fixed; ${format}; ${sums} >/tmp/formatted`,
    // A check of the whole project waits for the second round, if there will be one.
    ...calls("lint").map((call, i) => (tools[i]?.cache ? `! ${isSame} || ${call}` : call)),
    // What a linter fixed is formatted again. Both move lines, so the linters then run again too.
    `if ${isSame}; then echo same; else { ${format}; } >/dev/null 2>&1; : >/tmp/fixed; fi`,
    ...calls("lint").map((call) => `test ! -e /tmp/fixed || ${call}`),
    ...paths.map((path) => `cat ${word(path)}`),
  ];
  const output = await execute(tree, inSections(commands), cacheOf(tools));
  const sections = readSections(output, commands.length);
  if (sections === null) return null;
  const texts = new Map(
    paths.flatMap((path, i) => {
      const file = sections[2 * tools.length + 2 + i];
      return file?.code === 0 ? [[path, file.output] as const] : [];
    }),
  );
  const first = sections[tools.length + 1]?.output.trim() === "same" ? 1 : tools.length + 2;
  const linted = sections.slice(first, first + tools.length).map((one, i) => {
    const inner = [...texts].map(
      ([path, text]) => [pathIn(tools[i]?.folder ?? "", path), text] as const,
    );
    return { ...one, texts: new Map([...texts, ...inner]) };
  });
  return { texts, linted };
}

// Finds a repository's formatters and linters, and which of them run in the sandbox.

export const formattersOf = (tools: readonly StyleTool[]): readonly StyleTool[] =>
  tools.flatMap(({ lint: _lint, ...tool }) => (tool.format ? tool : []));

/** A command replaces detection, and false turns it off. */
interface StyleSettings {
  readonly format?: string | false | null;
  readonly lint?: string | false | null;
  readonly project?: (Pick<StyleSettings, "format" | "lint"> & { path: string }) | undefined;
}

type Step = "format" | "lint";

/** Runs a command in the sandbox and returns its output. */
export type ExecuteStyleCommand = (
  tree: Tree,
  command: string,
  cache?: ToolCache,
) => Promise<string>;

const styleRows = () => supportedLanguages.flatMap(({ style = [] }) => style);

const readsFile = (
  { extensions, folder = "" }: Pick<StyleTool, "extensions" | "folder">,
  path: string,
): boolean =>
  isInFolder(folder, path) &&
  (extensions?.split(" ").some((one) => path.endsWith(`.${one}`)) ?? true);

/** False for the warning about a tool that reads none of these files. */
export function warningConcerns(warning: string, paths: readonly string[]): boolean {
  const row = styleRows().find(({ name }) => warning.startsWith(`${name} (from `));
  return !row || paths.some((path) => readsFile(row, path));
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
  const detects = (step: Step): boolean => (settings[step] ?? null) === null;
  const found = usedTools(styleRows(), tree).map(({ row, source, options }): StyleTool => {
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
    const about = { name: clipText(command, 60), source: "the settings", extensions: null, probe };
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
  execute: ExecuteStyleCommand,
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
    const isRead = [...tree.keys()].some((path) => readsFile(tool, path) && supportAt(path));
    if (tools.includes(tool) || !isRead) return [];
    const cause = causeIn(sections?.[i]?.output ?? "") || "it did not finish";
    return [`${named(tool)} cannot run in the sandbox, so CI may object to the style: ${cause}`];
  });
  const [formatters, linters] = [tools.filter((t) => t.format), tools.filter((t) => t.lint)];
  return { tools, warnings, lines: [...line("formatter", formatters), ...line("linter", linters)] };
}

// Reads what linters print, and tells new complaints from those that the base has too.

/** `printed` is its line of output. */
type Complaint = ReturnType<typeof complaintsIn>[number];

/** One run of a linter, and the texts of the changed files after it. */
interface LinterRun extends Section {
  readonly texts: ReadonlyMap<string, string>;
}

const forms = [
  // Workflow commands of GitHub Actions.
  /^::(?:error|warning) (?:.*?,)??file=(?<path>[^,]+),line=(?<line>\d+)(?:,.*?)??::(?<message>.+)/u,
  // `path:line:column: message`, as compilers print it.
  /^(?:\w+: )?(?<path>[^:]+\.\w+):(?<line>\d+)(?::\d+)?:? (?<message>.+)/u,
  // `line:column message` below a line with the path.
  /^(?<line>\d+):\d+ +(?<message>(?:error|warning) .+)/u,
];

const linesIn = (output: string): readonly string[] =>
  withoutCodes(output)
    .split("\n")
    .map((line) => line.slice(0, 600).trim())
    .filter((line) => line !== "");

function complaintsIn(output: string) {
  let heading = "";
  return linesIn(output).flatMap((printed) => {
    const found = forms.map((form) => form.exec(printed)?.groups).find((one) => one);
    if (!found && /^\.?\/.*\.\w+$/u.test(printed)) heading = printed;
    if (!found) return [];
    const path = (found["path"] ?? heading).replace(/^(?:\/w\/)?(?:\.\/)?/u, "");
    const message = (found["message"] ?? "").replace(/\s+/gu, " ");
    return [{ path, line: Number(found["line"]), message, printed }];
  });
}

/** Whether a linter failed or complained. */
const hasComplained = ({ code, output }: Section): boolean =>
  code !== 0 || complaintsIn(output).length > 0;

/** Numbers in a message change when code moves or grows. */
const kindOf = ({ path, message }: Complaint): string => `${path} ${message.replace(/\d+/gu, "")}`;

/** A code such as `E501`, a cop of RuboCop, or the name that ends an error of ESLint. */
const ruleOf = ({ message }: Complaint): string | undefined =>
  /^\[?[A-Z]+\d+|\b[A-Z]\w+\/\w+:/u.exec(message)?.[0] ?? /^error .* (\S+)$/u.exec(message)?.[1];

const sourceOf = ({ path, line }: Complaint, { texts }: LinterRun): string =>
  texts.get(path)?.split("\n")[line - 1]?.trim().slice(0, 200) ?? "";

/** Removing the last use of a name brings a complaint about its declaration, which is old. */
const unused = /\bunused\b|\b(?:never|not) used\b/iu;

interface NewComplaint {
  readonly said: string;
  /** Absent where the linter's output cannot be read. */
  readonly place?: Omit<FlaggedLine, "id">;
}

/**
 * The complaints about lines that were written, beyond those of the same kind in the base.
 * @param ignored matches printed lines that do not count.
 */
export function newComplaints(
  after: LinterRun,
  base: LinterRun,
  ignored?: string,
): readonly NewComplaint[] {
  const all = complaintsIn(after.output);
  if (all.length === 0) {
    const tail = linesIn(after.output).slice(-12).join("\n");
    return after.code !== 0 && base.code === 0 ? [{ said: tail || `exit code ${after.code}` }] : [];
  }
  const written = new Map(
    [...after.texts].map(([path, text]) => [path, writtenLines(base.texts.get(path) ?? "", text)]),
  );
  const isWritten = ({ path, line }: Complaint): boolean => written.get(path)?.has(line) === true;
  const known = Map.groupBy(complaintsIn(base.output), kindOf);
  // The repository does not enforce a rule that its own code breaks often.
  const broken = Map.groupBy(complaintsIn(base.output).filter(ruleOf), ruleOf);
  const counted = all
    .filter(({ printed }) => !ignored || !new RegExp(ignored, "u").test(printed))
    .filter((one) => (broken.get(ruleOf(one))?.length ?? 0) < 3);
  return [...Map.groupBy(counted, kindOf)].flatMap(([kind, same]) =>
    same
      .toSorted((a, b) => Number(isWritten(a)) - Number(isWritten(b)))
      .slice(known.get(kind)?.length ?? 0)
      .filter((one) => isWritten(one) || unused.test(one.message))
      .map((one) => {
        const { path, line, message } = one;
        const text = sourceOf(one, after);
        const said = `${path}:${line}: ${message}\n  ${text}`.trim();
        return { said, place: { path, line, text: redactShapes(text) } };
      }),
  );
}
