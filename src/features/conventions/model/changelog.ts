// Finds how a repository collects the changes for its next release.
import {
  entriesOf,
  field,
  hasFile,
  readJson,
  readText,
  readToml,
} from "../../../languages/manifests.ts";
import { stringsOf } from "../../../languages/manifests.ts";
import type { Tree } from "../../../core/tree.ts";
import { word, type Changelog } from "./conventions.ts";
import { workflowsIn } from "./history.ts";

const generatorFile = /^\.?(?:releaserc|release\.config\.|release-please-|versionrc|cliff\.toml)/u;
const generator = /semantic-release|release-please|standard-version|changelogen|git-cliff/u;
const handsOff =
  /(?:do not|don['’]t|never) (?:update|edit|modify|change|touch) (?:the )?\W?change/iu;

/** @param guides what contributors are told. @returns null where they write no entries. */
export function changelogIn(tree: Tree, guides: string): Changelog | null {
  if (hasFile(tree, ".changeset/config.json")) {
    const ignored = stringsOf(field(readJson(tree, ".changeset/config.json"), "ignore"));
    return { kind: "changesets", ignored };
  }
  const paths = [...tree.keys()];
  const fragments = fragmentsIn(tree, paths);
  if (fragments !== null) return fragments;
  const tools = [readText(tree, "package.json") ?? "", ...workflowsIn(tree)];
  if (paths.some((path) => generatorFile.test(path))) return null;
  if (tools.some((text) => generator.test(text)) || handsOff.test(guides)) return null;
  const path = paths.find(
    (one) => changelogFile.test(one) && unreleasedIn(readText(tree, one) ?? "") !== null,
  );
  return path === undefined ? null : { kind: "unreleased", path };
}

const changelogFile = /^(?:docs\/)?(?:change(?:log|s)|history|news)(?:\.(?:md|rst|txt))?$/iu;
const unreleased = /^(?:#{1,3} .{0,40}\bunreleased\b.*|.{0,40}\bunreleased\b.*\n[-=~^]{3,})$/imu;
const release = /^(?:#{1,3} \D{0,12}\d+\.\d|\D{0,12}\d+\.\d.*\n[-=~^]{3,}$)/mu;

/** The heading and the text of the section for the next release; null where there is none. */
export function unreleasedIn(text: string) {
  const found = unreleased.exec(text);
  if (!found || release.test(text.slice(0, found.index))) return null;
  const rest = text.slice(found.index + found[0].length);
  return { heading: found[0], entries: rest.slice(0, release.exec(rest)?.index) };
}

const fragmentFolder = /^((?:[^/]+\/){0,2}(?:changelog\.d|newsfragments))\/[^/]+$/u;
const towncrierTypes = ["feature", "bugfix", "doc", "removal", "misc"];

/** Source: towncrier's documentation, "Configuration Reference". */
function fragmentsIn(tree: Tree, paths: readonly string[]): Changelog | null {
  const config = ["towncrier.toml", "pyproject.toml"]
    .map((file) => field(readToml(tree, file), "tool", "towncrier"))
    .find((one) => one !== undefined);
  const setting = (key: string) => stringsOf(field(config, key))[0];
  const named = setting("directory")?.replace(/^\.\/|\/$/gu, "");
  const folder =
    named ??
    paths.flatMap((path) => fragmentFolder.exec(path)?.[1] ?? []).find((one) => !/test/u.test(one));
  if (folder === undefined) return null;
  const declared = [
    ...entriesOf(field(config, "type")).flatMap(([, one]) =>
      stringsOf(field(one, "directory") ?? stringsOf(field(one, "name"))[0]?.toLowerCase()),
    ),
    ...entriesOf(field(config, "fragment")).map(([type]) => type),
  ].filter((one) => word.test(one));
  const names = paths.filter((path) => path.startsWith(`${folder}/`) && !/\/[._]/u.test(path));
  const like = [...names.filter((one) => !/readme|template/iu.test(one)), setting("filename")];
  return {
    kind: "fragments",
    folder,
    types: config === undefined ? [] : declared.length > 0 ? declared.slice(0, 40) : towncrierTypes,
    extension: /\.(?:md|rst|txt)$/u.exec(like[0] ?? ".rst")?.[0] ?? "",
  };
}
