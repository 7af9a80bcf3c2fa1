// The hooks of a repository's pre-commit configuration.
import type { Tree } from "../core/tree.ts";
import { entriesOf, field, readYaml, stringsOf } from "./manifests.ts";
import type { Found } from "./tooling.ts";

const source = ".pre-commit-config.yaml";

/** `command` is the hook's id or entry with its arguments; `version` is that of its repository. */
export function hooksIn(tree: Tree): readonly (Found & { readonly version: string | null })[] {
  return entriesOf(field(readYaml(tree, source), "repos")).flatMap(([, repo]) => {
    const [rev = ""] = stringsOf(field(repo, "rev"));
    const version = /^v?(\d+(?:\.\d+)+)$/u.exec(rev)?.[1] ?? null;
    return entriesOf(field(repo, "hooks")).map(([, hook]) => {
      const words = [field(hook, "entry") ?? field(hook, "id"), field(hook, "args")];
      return { command: words.flatMap(stringsOf).join(" "), source, version };
    });
  });
}
