// A person's push onto a branch of the simulated GitHub.
import { standsAt } from "../../lab/simulate/hub.ts";
import type { Sha } from "../../src/core/kernel.ts";
import { treeOf } from "../core/patch/trees.ts";
import type { Stage } from "./stage.ts";

/** Puts a commit on top of a branch; CI reports on it. @param merges a branch to merge in. */
export function pushOnto(
  { github, time }: Stage,
  branch: string,
  files: Record<string, string> = { "person.md": "mine" },
  { green = true, merges = "" } = {},
): Sha {
  const [tip, other] = [standsAt(github, branch), standsAt(github, merges)];
  if (tip === null) throw new Error(`no ${branch}`);
  const parents = other === null ? [tip] : [tip, other];
  const before = parents.flatMap((one) => [...(github.commits.get(one)?.tree ?? [])]);
  const made = github.commit(new Map([...before, ...treeOf(files)]), parents, "person");
  github.move(branch, tip, made, time.now(), "person");
  github.ci.set(made, { at: time.now() + 5000, green });
  return made;
}
