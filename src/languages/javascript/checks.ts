// The scripts that check a package besides its tests.
import type { Check } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { managerOf } from "./manager.ts";
import { workspaceOf } from "./workspace.ts";

/** The linter comes last, because its script may rewrite the files that the others read. */
const kinds = [
  ["build", "compile"],
  ["typecheck", "type-check", "check:types", "types", "check"],
  ["lint"],
];

export function checks(tree: Tree): readonly Check[] {
  const scripts = workspaceOf(tree)?.root.scripts;
  return kinds.flatMap((names) => {
    const name = names.find((one) => scripts?.has(one));
    if (name === undefined) return [];
    const command = `${managerOf(tree).program} run ${name}`;
    return { command, source: "package.json", isLinter: name === "lint" };
  });
}
