// Which Coq files are compiled, with which options and under which names.
import { textAt, type Path, type Tree } from "../../../core/tree.ts";

export interface CoqProject {
  /** Where Coq runs; empty, or with a slash at its end. */
  readonly folder: string;
  /** `-Q` and `-R` with their arguments. */
  readonly loadPath: readonly string[];
  readonly options: readonly string[];
  /** `file` is relative to the folder. */
  readonly libraries: readonly { path: Path; file: string; name: string }[];
}

interface Binding {
  readonly flag: string;
  /** Like `CoqProject.folder`, and relative to it. */
  readonly folder: string;
  readonly prefix: string;
}

export const isProjectFile = (path: string): boolean => /(?:^|\/)_CoqProject$/u.test(path);

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

const normalized = (path: string): string =>
  path
    .split("/")
    .filter((part) => part !== "." && part !== "")
    .join("/");

/** By the topmost `_CoqProject` above any source. If it lists no files, all below it count. */
export function projectOf(tree: Tree, isSource: (path: string) => boolean): CoqProject {
  const paths = [...tree.keys()].sort();
  const sources = paths.filter(isSource);
  const [settings] = paths
    .filter((one) => isProjectFile(one) && sources.some((path) => path.startsWith(folderOf(one))))
    .sort((a, b) => a.length - b.length);
  const folder = settings ? folderOf(settings) : commonFolder(sources);
  const { bindings, options, listed } = parse((settings && textAt(tree, settings)) ?? "");
  const files = sources
    .filter((path) => path.startsWith(folder))
    .map((path) => ({ path, file: path.slice(folder.length) }))
    .filter(({ file }) => listed.length === 0 || listed.some((one) => isIn(one, file)));
  const isBound = files.every(({ file }) => bindings.some((one) => file.startsWith(one.folder)));
  const all = isBound ? bindings : [{ flag: "-R", folder: "", prefix: "" }, ...bindings];
  return {
    folder,
    loadPath: all.flatMap((one) => [one.flag, one.folder.slice(0, -1) || ".", one.prefix]),
    options,
    libraries: files.map((one) => ({ ...one, name: nameOf(one.file, all) })),
  };
}

const isIn = (entry: string, file: string): boolean =>
  entry === "" || file === entry || file.startsWith(`${entry}/`);

function commonFolder(paths: readonly string[]): string {
  let folder = folderOf(paths[0] ?? "");
  while (!paths.every((path) => path.startsWith(folder))) folder = folderOf(folder.slice(0, -1));
  return folder;
}

/** A later binding overrides an earlier one. */
function nameOf(file: string, bindings: readonly Binding[]): string {
  const { folder = "", prefix = "" } = bindings.findLast((b) => file.startsWith(b.folder)) ?? {};
  const parts = file.slice(folder.length, -".v".length).split("/");
  return [prefix, ...parts].filter((part) => part !== "").join(".");
}

/** The format of `coq_makefile -f`. */
function parse(text: string) {
  const words = (text.match(/#.*|"[^"]*"?|[^\s"#]+/gu) ?? [])
    .filter((word) => !word.startsWith("#"))
    .map((word) => (word === "''" ? "" : word.replaceAll('"', "")));
  const [bindings, options, listed]: [Binding[], string[], string[]] = [[], [], []];
  for (let at = 0; at < words.length; at += 1) {
    const [word = "", first = "", second = ""] = words.slice(at, at + 3);
    if (word === "-Q" || word === "-R") {
      const folder = normalized(first);
      bindings.push({ flag: word, folder: folder && `${folder}/`, prefix: second });
    } else if (word === "-arg") options.push(...(first.replaceAll("'", "").match(/\S+/gu) ?? []));
    else if (!word.startsWith("-") && first !== "=") listed.push(normalized(word));
    const takesTwo = word === "-Q" || word === "-R" || first === "=";
    at += takesTwo ? 2 : Number(word.startsWith("-"));
  }
  return { bindings, options, listed };
}
