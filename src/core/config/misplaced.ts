// Files that are meant as settings, under a name or in a folder where Quorum does not read them.
// They are named and not applied: settings can allow merges, so only the documented names count.
import { decodeText } from "../text/encoding.ts";
import type { Entry } from "../tree.ts";
import { schema } from "./config.ts";
import { settingsPaths } from "./file.ts";
import { configBytesMax } from "./parse.ts";

const notesMax = 3;

/** A file's name without folder, letter case, leading dot and the extensions that settings get. */
export function settingsStem(path: string): string | null {
  const name = path.slice(path.lastIndexOf("/") + 1).toLowerCase();
  return /^\.?(.+?)(?:\.(?:ya?ml|json|toml|txt))+\s*$/u.exec(name)?.[1] ?? null;
}

const isRead = (path: string): boolean => settingsPaths.some((one) => one === path);

/** Whether the name alone makes it worth reading the file. */
export const mayBeMisplaced = (path: string): boolean =>
  settingsStem(path) === "quorum" && !isRead(path);

const setsKey = new RegExp(`^(?:${Object.keys(schema.shape).join("|")}) *:`, "mu");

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
