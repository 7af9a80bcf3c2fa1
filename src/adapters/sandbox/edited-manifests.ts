// Lets a job see the entry points and commands that its tree declares and its install lacks. They
// are written inside the job, so an edit never causes an install, which would have a network.
import { readManifest } from "../../core/red-flags/manifest-edits.ts";
import { manifestFormatOf } from "../../core/red-flags/test-and-protected-paths.ts";
import { isSameEntry, selectPaths, type Tree } from "../../core/tree.ts";
import type { SandboxJob } from "../../core/verify/sandbox-port.ts";
import { undoScript } from "../../languages/editable-manifests.ts";
import { remember } from "./snapshots/store.ts";

const manifestsIn = selectPaths((path) => manifestFormatOf(path) !== undefined);
const undo = `[ ! -e ${undoScript} ] || tac ${undoScript} | sh; rm -f ${undoScript}`;

const activationSteps = (base: Tree, tree: Tree): readonly string[] =>
  manifestsIn(base).flatMap((path) => {
    if (isSameEntry(base.get(path), tree.get(path))) return [];
    const [old, now] = [readManifest(base, path), readManifest(tree, path)];
    if (!old.ok || !now.ok) return [];
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    const edit = { tree, folder, installed: old.value, edited: now.value };
    return manifestFormatOf(path)?.activate?.(edit) ?? [];
  });

export function openManifestActivation(): (job: SandboxJob) => SandboxJob {
  /** A workspace keeps its install, while an agent takes an edit back or tries another version. */
  const changedWorkspaces = new Map<string, true>();
  return (job) => {
    const steps = job.project ? activationSteps(job.project.manifests, job.tree) : [];
    const name = job.workspace?.name;
    if (name && steps.length > 0) remember(changedWorkspaces, name, true);
    const all = name && changedWorkspaces.has(name) ? [undo, ...steps] : steps;
    return all.length === 0 ? job : { ...job, command: `(${all.join("\n")})\n${job.command}` };
  };
}
