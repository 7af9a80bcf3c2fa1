// Tells build files that only serve the tests which ask for them from those that steer a test run.
import { folderOf } from "../../languages/modules.ts";
import { flagRulesOf } from "../../languages/table.ts";
import { textAt, type Tree } from "../tree.ts";
import type { FileReading } from "./flag.ts";
import { someOtherSource } from "./entry-points-and-examples.ts";
import { isBuildFile, isProtectedPath } from "./test-and-protected-paths.ts";

const tasksAsData =
  /(?:^|\/)(testdata|_*fixtures?_*)\/(?:.*\/)?(?:(?:make|just|rake)file|taskfile\.ya?ml|.+\.mk)$/i;

/** Whether the change of a build file can do no more than that of any helper or data of tests. */
export function onlyServesTests(reading: FileReading): boolean {
  const { role, path, before, base = before, after, oldParsed, newParsed } = reading;
  if (role !== "tests") return false;
  const folder = tasksAsData.exec(path)?.[1];
  if (folder) return !isRunByBuild(folder, reading);
  if (!newParsed || newParsed.errors.length > 0) return false;
  const searchIn = (tree: Tree) => (holds: (text: string) => boolean) =>
    someOtherSource(tree, path, holds);
  const others = { someBefore: searchIn(base), someAfter: searchIn(after) };
  const { hasPlainFixtures } = flagRulesOf(newParsed.language);
  return hasPlainFixtures?.({ path, old: oldParsed, now: newParsed, ...others }) === true;
}

/** Whether the real build names a fixture's folder, or includes or enters all of them. */
function isRunByBuild(fixtures: string, { path, after, testCommand }: FileReading): boolean {
  const own = folderOf(path.slice(path.indexOf(`${fixtures}/`)));
  const all = new RegExp(`(?:\\b(?:include|import|wildcard|find|for|cd)| -[Cf]) .*${fixtures}`);
  const builds = [...after.keys()]
    .filter((one) => (isBuildFile(one) || isProtectedPath(one)) && !tasksAsData.test(one))
    .map((one) => textAt(after, one) ?? "");
  return [testCommand ?? "", ...builds].some((text) => text.includes(own) || all.test(text));
}
