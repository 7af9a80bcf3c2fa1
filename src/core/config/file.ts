// Finds and decodes a repository's settings file. A file that exists is never ignored, and one in
// the wrong place is pointed out.
import { no, ok, type Result } from "../kernel.ts";
import { decode, decodeText } from "../text/encoding.ts";
import { bytesOf } from "../text/file-content.ts";
import { fileNameOf, type Entry } from "../tree.ts";
import { configBytesMax, configOfSingleLayer, parseLayer, type Layer } from "./parse.ts";
import { configSchema, defaultConfig, type Config } from "./settings.ts";

export const settingsPaths = [".github/quorum.yml", ".github/quorum.yaml"] as const;

export interface InvalidSettings {
  readonly path: string;
  readonly mistakes: readonly string[];
}

export interface SettingsFile {
  readonly path: string;
  readonly layer: Layer;
}

/** The settings of this tree alone; the defaults where there is no file. */
export function readSettings(tree: ReadonlyMap<string, Entry>): Result<Config, InvalidSettings> {
  const file = readLayer(tree, settingsPaths);
  if (!file.ok) return file;
  if (file.value === null) return ok(defaultConfig);
  const config = configOfSingleLayer(file.value.layer);
  return config.ok ? config : no({ path: file.value.path, mistakes: config.error });
}

/** The one file that may have either of two names; null where there is none. */
export function readLayer(
  tree: ReadonlyMap<string, Entry>,
  paths: readonly string[],
): Result<SettingsFile | null, InvalidSettings> {
  const [first, second] = paths.flatMap((path) => {
    const entry = tree.get(path);
    return entry ? { path, read: parseFile(entry) } : [];
  });
  if (!first) return ok(null);
  const { path, read } = first;
  if (!read.ok) return no({ path, mistakes: read.error });
  if (second && !(second.read.ok && meaningOf(second.read.value) === meaningOf(read.value))) {
    return no({ path, mistakes: [`${second.path} has different settings; delete one of the two`] });
  }
  return ok({ path, layer: read.value });
}

const meaningOf = (layer: Layer): string => JSON.stringify(configOfSingleLayer(layer));

function parseFile(entry: Entry): Result<Layer, readonly string[]> {
  const { mode, content } = entry;
  if (mode === "120000") return no(["it is a symbolic link; commit the file itself"]);
  if (content.length > configBytesMax) {
    return no([`the file is larger than ${configBytesMax} bytes`]);
  }
  const text = decodeText(content);
  if (text.includes("\0"))
    return no(["it is not a text file in UTF-8 or UTF-16; save it as UTF-8"]);
  const read = parseLayer(text);
  const commands = read.ok ? [read.value.values["test"], read.value.values["setup"]] : [];
  const suspect = !read.ok || JSON.stringify(commands).includes("\u00A0");
  const pasted = suspect ? pastingMistakes(text) : [];
  if (pasted.length > 0) return no([...pasted, ...(read.ok ? [] : read.error)]);
  // Code pages cannot be told apart. That is harmless in a comment, but not in a command.
  const { encoding } = decode(bytesOf(entry));
  const guessed = encoding === "windows-1252" && /\P{ASCII}/u.test(JSON.stringify(read));
  return guessed
    ? no(["a setting has non-ASCII characters in an encoding such as Windows-1252; save as UTF-8"])
    : read;
}

/** What copying from a web page leaves behind, outside comments and quotes. */
const pastingMistakes = (text: string): readonly string[] =>
  text.split("\n").flatMap((line, n) => {
    if (line.startsWith("```")) return `line ${n + 1} is a Markdown code fence; remove it`;
    return /^[^#"']*\u00A0/.test(line) ? `line ${n + 1} has a no-break space; use a space` : [];
  });

// Files that are meant as settings, under a name or in a folder where Quorum does not read them.
// They are named and not applied: settings can allow merges, so only the documented names count.

const notesMax = 3;

/** A file's name without folder, letter case, leading dot and the extensions that settings get. */
export function settingsStem(path: string): string | null {
  const name = fileNameOf(path).toLowerCase();
  return /^\.?(.+?)(?:\.(?:ya?ml|json|toml|txt))+\s*$/u.exec(name)?.[1] ?? null;
}

const isRead = (path: string): boolean => settingsPaths.some((one) => one === path);

/** Whether the name alone makes it worth reading the file. */
export const mayBeMisplaced = (path: string): boolean =>
  settingsStem(path) === "quorum" && !isRead(path);

const setsKey = new RegExp(`^(?:${Object.keys(configSchema.shape).join("|")}) *:`, "mu");

/** Outside `.github`, the name may be that of a workflow or of another product's file. */
function holdsSettings({ content }: Entry): boolean {
  const text = decodeText(content.slice(0, configBytesMax));
  return setsKey.test(text) && !/^jobs *:/mu.test(text);
}

/**
 * One sentence for each such file. They contain file names, so escape them before showing them.
 * @param prefix names the repository, where it is not the one that the reader is in.
 */
export function misplacedNotes(files: ReadonlyMap<string, Entry>, prefix = ""): readonly string[] {
  const used = settingsPaths.find((path) => files.has(path));
  const isMeant = (path: string, entry: Entry): boolean => {
    if (/^\.github\/[^/]+$/iu.test(path)) return true;
    // Beside settings that are read, those in deeper folders are examples or fixtures.
    return (used === undefined || !path.includes("/")) && holdsSettings(entry);
  };
  const remedy =
    used === undefined
      ? `settings belong in \`${prefix}${settingsPaths[0]}\`, spelled exactly so. Move it there.`
      : `the settings are those of \`${prefix}${used}\`. Move what you need there, and delete it.`;
  return [...files]
    .filter(([path, entry]) => mayBeMisplaced(path) && isMeant(path, entry))
    .slice(0, notesMax)
    .map(([path]) => `\`${prefix}${path}\` is not read: ${remedy}`);
}
