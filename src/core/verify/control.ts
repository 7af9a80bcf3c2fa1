// The control of a verification: the same tree with failing tests, which a true report must show.
import { supportAt } from "../../languages/table.ts";
import { isTestPath } from "../red-flags/paths.ts";
import type { Report } from "../test-output/reader.ts";
import { withChanges, type Tree, type Change, type Entry } from "../tree.ts";

/** What a run of the test command came to. */
export interface Ran extends Report {
  readonly code: number;
}

/**
 * Code under test can print a report and end the process before its tests fail. Such a report looks
 * the same whatever the tests are, so the same command is run once more on the candidate with a
 * failing test at the end of every test file.
 * @returns null when no file is known to hold tests that can be added to.
 */
export function controlTree(tree: Tree): Tree | null {
  const changes: Change[] = [];
  tree.forEach((entry, path) => {
    const testing = supportAt(path)?.testing;
    if (!testing?.withFailingTest || typeof entry.content !== "string") return;
    if (!testing.hasInlineTests && !isTestPath(path, tree)) return;
    const n = changes.length + 1;
    let known = controls.get(entry);
    if (known?.n !== n || known.path !== path) {
      const content = testing.withFailingTest(entry.content, n);
      controls.set(
        entry,
        (known = { n, path, entry: content === null ? null : { ...entry, content } }),
      );
    }
    if (known.entry) changes.push(known);
  });
  return changes.length === 0 ? null : withChanges(tree, changes);
}

/** Most files get the same failing test as last time, and then need not be hashed again. */
const controls = new WeakMap<Entry, Change & { readonly n: number }>();

/** Whether the control's failing tests can be seen: beside the same run without them. */
export function seesFailure(plain: Ran, control: Ran): boolean {
  if (!control.complete || control.code !== plain.code) return true;
  return [...control.tests].some(
    ([name, status]) => status === "failed" && plain.tests.get(name) !== "failed",
  );
}
