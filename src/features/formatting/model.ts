// Formats and lints the files of a change, and leaves alone what the base already gets wrong.
import type { Edit } from "../../core/patch/edit.ts";
import { rewrite } from "../../core/patch/rewrite.ts";
import { inFolder, pathIn } from "../../languages/folder.ts";
import { shellWord } from "../../languages/manifests.ts";
import { inSections, readSections } from "../../languages/sections.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { newComplaints, objects, type NewComplaint } from "./model/complaints.ts";
import { reads, type Execute, type StyleTool } from "./model/tools.ts";

interface Draft {
  readonly base: Tree;
  readonly tree: Tree;
  readonly paths: readonly Path[];
  /** They are tests of code that does not exist yet. */
  readonly isAhead: boolean;
}

interface Styled {
  /** What the tools changed, as edits to the draft's tree. */
  readonly edits: readonly Edit[];
  readonly complaints: readonly string[];
  /** The lines that they are about; absent without any. */
  readonly lines?: readonly NonNullable<NewComplaint["place"]>[];
}

const untouched: Styled = { edits: [], complaints: [] };

/**
 * Takes no job if no tool reads the files, one if they are clean, and otherwise a second on the
 * base. A job that does not finish changes nothing.
 */
export async function applyStyle(
  all: readonly StyleTool[],
  { base, tree, paths: changed, isAhead }: Draft,
  execute: Execute,
): Promise<Styled> {
  const paths = [...new Set(changed)]
    .filter((path) => textAt(tree, path) !== null && all.some((tool) => reads(tool, path)))
    .sort();
  if (paths.length === 0) return untouched;
  const tools = all.filter((tool) => paths.some((path) => reads(tool, path)));
  const after = await pass(tools, tree, paths, execute);
  if (after === null) return untouched;
  const editsOf = (of: Tree, { texts }: typeof after, path: Path): readonly Edit[] => {
    const text = texts.get(path);
    return text === undefined ? [] : rewrite(of, path, text);
  };
  const edits = paths.flatMap((path) => editsOf(tree, after, path));
  if (edits.length === 0 && !after.linted.some(objects)) return untouched;
  const before = await pass(tools, base, counterparts(paths, base), execute);
  if (before === null) return untouched;
  // Part of a formatter's result may not be valid code, so such a file stays as it was written.
  const unformatted = paths.filter((path) => editsOf(base, before, path).length > 0);
  const found = tools.flatMap(({ name, unresolved }, i) => {
    const [now, old] = [after.linted[i], before.linted[i]];
    const own = now && old ? newComplaints(now, old, isAhead ? unresolved : undefined) : [];
    return own.map((one) => ({ ...one, said: `${name}: ${one.said}` }));
  });
  const lines = found.flatMap(({ place }) => place ?? []);
  return {
    edits: edits.filter(({ path }) => !unformatted.includes(path)),
    complaints: found.map(({ said }) => said),
    ...(lines.length > 0 && { lines }),
  };
}

/** A new file is stood in for by a neighbor, which shows if the linter fails there anyway. */
function counterparts(paths: readonly Path[], base: Tree): readonly Path[] {
  const found = paths.flatMap((path) => {
    if (textAt(base, path) !== null) return path;
    const folderOf = (one: string): string => one.slice(0, one.lastIndexOf("/") + 1);
    const ending = path.slice(path.lastIndexOf("."));
    const alike = [...base.keys()].filter((one) => one.endsWith(ending) && textAt(base, one));
    return alike.find((one) => folderOf(one) === folderOf(path)) ?? alike[0] ?? [];
  });
  return [...new Set(found)];
}

async function pass(
  tools: readonly StyleTool[],
  tree: Tree,
  paths: readonly Path[],
  execute: Execute,
) {
  const word = (path: string): string => shellWord(`./${path}`);
  const calls = (step: "format" | "lint"): readonly string[] =>
    tools.map((tool) => {
      const { [step]: command, folder = "" } = tool;
      const files = paths.flatMap((path) => (reads(tool, path) ? word(pathIn(folder, path)) : []));
      return command && files.length > 0
        ? `sh -c ${shellWord(inFolder(folder, command))} sh ${files.join(" ")}`
        : ":";
    });
  const format = calls("format").join("; ");
  const sums = `cksum ${paths.map(word).join(" ")}`;
  const isSame = `${sums} | cmp -s - /tmp/formatted`;
  const commands = [
    `rm -f /tmp/fixed; ${format}; ${sums} >/tmp/formatted`,
    ...calls("lint"),
    // What a linter fixed is formatted again. Both move lines, so the linters then run again too.
    `if ${isSame}; then echo same; else { ${format}; } >/dev/null 2>&1; : >/tmp/fixed; fi`,
    ...calls("lint").map((call) => `test ! -e /tmp/fixed || ${call}`),
    ...paths.map((path) => `cat ${word(path)}`),
  ];
  const sections = readSections(await execute(tree, inSections(commands)), commands.length);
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
