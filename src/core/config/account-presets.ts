// Settings that an account shares in its `.github` repository: the fallback, and presets.
import { no, ok, type Result } from "../kernel.ts";
import type { Entry } from "../tree.ts";
import {
  misplacedNotes,
  readLayer,
  readSettings,
  settingsPaths,
  type InvalidSettings,
  type SettingsFile,
} from "./file.ts";
import { configOf } from "./parse.ts";
import { defaultConfig, type Config } from "./settings.ts";

export const sharedRepository = ".github";
export const presetsFolder = ".github/quorum";

/**
 * Those of the files that the shared repository has, and those beside them whose names have the
 * same `settingsStem`. All paths are in one folder.
 */
export type SharedFiles = (paths: readonly string[]) => Promise<ReadonlyMap<string, Entry>>;

export interface Settings {
  readonly config: Config;
  /** The files that were read, each overriding the next; none for the defaults. */
  readonly sources: readonly string[];
  /** About files that are meant as settings and are not read; absent for none. */
  readonly notes?: readonly string[];
}

const filesMax = 4;

/**
 * The repository's own file on top of those that it extends, or without one, the account's file.
 * `extends` can name nothing outside the shared repository: mistakes quote the file in public.
 * @param shared absent in a local run, which reads the repository's own file alone.
 * @param paths the names that the repository's own file may have.
 */
export async function resolveSettings(
  tree: ReadonlyMap<string, Entry>,
  shared: SharedFiles | undefined,
  paths: readonly string[] = settingsPaths,
): Promise<Result<Settings, InvalidSettings>> {
  const notes = [...misplacedNotes(tree)];
  const settings = shared
    ? await resolveLayers(tree, withMisplacedNotes(shared, notes), paths)
    : resolveOwnFile(tree);
  return settings.ok && notes.length > 0 ? ok({ ...settings.value, notes }) : settings;
}

/** Adds to the notes whenever the account's own file is looked for. */
const withMisplacedNotes =
  (shared: SharedFiles, notes: string[]): SharedFiles =>
  async (paths) => {
    const files = await shared(paths);
    if (paths !== settingsPaths) return files;
    // The repository's name invites putting the file at its top.
    const near = files.size > 0 ? files : await shared(["quorum.yml"]);
    notes.push(...misplacedNotes(near, `${sharedRepository}:`));
    return files;
  };

async function resolveLayers(
  tree: ReadonlyMap<string, Entry>,
  shared: SharedFiles,
  paths: readonly string[],
): Promise<Result<Settings, InvalidSettings>> {
  const own = readLayer(tree, paths);
  const first = own.ok && own.value === null ? await readShared(shared, sharedRepository) : own;
  if (!first.ok) return first;
  if (first.value === null) return ok({ config: defaultConfig, sources: [] });
  const files = [first.value];
  for (let file = first.value; file.layer.extends !== null;) {
    const name = file.layer.extends;
    const next = await readShared(shared, name);
    if (!next.ok) return next;
    const invalid = (mistake: string) => no({ path: file.path, mistakes: [`extends: ${mistake}`] });
    if (next.value === null) return invalid(missingPresetText(name));
    const { path } = next.value;
    if (files.some((one) => one.path === path)) return invalid(`${path} extends itself`);
    if (files.length === filesMax) return invalid(`more than ${filesMax} files extend each other`);
    files.push((file = next.value));
  }
  const config = configOf(files.map(({ layer }) => layer));
  const sources = files.map(({ path }) => path);
  return config.ok
    ? ok({ config: config.value, sources })
    : no({ path: first.value.path, mistakes: config.error });
}

function resolveOwnFile(tree: ReadonlyMap<string, Entry>): Result<Settings, InvalidSettings> {
  const config = readSettings(tree);
  const sources = settingsPaths.filter((path) => tree.has(path));
  return config.ok ? ok({ config: config.value, sources }) : config;
}

const pathsOf = (name: string): readonly string[] =>
  name === sharedRepository
    ? settingsPaths
    : ["yml", "yaml"].map((ending) => `${presetsFolder}/${name}.${ending}`);

const missingPresetText = (name: string): string =>
  `this account's ${sharedRepository} repository has no ${pathsOf(name)[0]}, ` +
  "or it is private and the app is not installed on it";

async function readShared(
  shared: SharedFiles,
  name: string,
): Promise<Result<SettingsFile | null, InvalidSettings>> {
  const read = readLayer(await shared(pathsOf(name)), pathsOf(name));
  const qualified = <T extends { readonly path: string }>(one: T): T => ({
    ...one,
    path: `${sharedRepository}:${one.path}`,
  });
  return read.ok ? ok(read.value && qualified(read.value)) : no(qualified(read.error));
}
