// The context of a check for a small change, without its tests and without installs.
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert, sha } from "../../../src/core/kernel.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject, withoutInstall } from "../../../src/engine/verification/sandbox.ts";
import { openCheckContext, type CheckMeans } from "../../../src/features/check/engine/context.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";

/** Null deletes a file. */
export type Files = Readonly<Record<string, string | null>>;

function treeOf(files: Files) {
  const kept = Object.entries(files).flatMap(([path, text]) =>
    text === null ? [] : [[path, text]],
  );
  return withFiles(new Map(), Object.fromEntries(kept));
}

export async function contextOf(
  sandbox: Sandbox | null,
  base: Files,
  changed: Files,
  more: Partial<CheckMeans> = {},
) {
  assert(sandbox !== null, "tests without a sandbox are skipped");
  const repository = { installation: 0, id: 1, owner: "a", name: "b" };
  const commit = { head: sha("a".repeat(40)), tree: treeOf(base) };
  const change = {
    project: withoutInstall(baseProject(repository, commit, defaultConfig)),
    settings: defaultConfig,
    head: treeOf({ ...base, ...changed }),
    description: "",
    trustsManifests: true,
  };
  return openCheckContext(
    change,
    { sandbox, syntax: await openSyntax(), agent: null, ...more },
    { base: null, head: null, problem: null },
  );
}
