// The project of a checkout that a command works on, and the sandbox for it.
import { openSandbox, type OpenSandbox } from "../../adapters/sandbox/sandbox.ts";
import { archOf } from "../../adapters/sandbox/seccomp.ts";
import { platformRefusal } from "../../adapters/sandbox/unavailable-reasons.ts";
import {
  chooseProject,
  projectHolding,
  projectNamed,
  settingsFor,
  type ChosenProject,
} from "../../core/config/monorepo-projects.ts";
import { projectShape, type Config } from "../../core/config/settings.ts";
import { ok } from "../../core/kernel.ts";
import { projectRefusal } from "../../core/report/choices.ts";
import { parsePath, type Tree } from "../../core/tree.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { subtree } from "../../languages/manifests.ts";
import { packagingOf } from "../../languages/table.ts";
import { Refusal } from "../verb.ts";
import { copyNameOf, type Checkout } from "./checkout.ts";
import type { Provisions } from "./packages-and-generated-files.ts";

/** The repository of a local run. Existing `--keep` folders depend on these names. */
export const localRef = ({ path }: Checkout) => ({
  installation: 0,
  id: 1,
  owner: "maintainer",
  name: copyNameOf(path),
});

/** What may choose a project of a monorepo. `--project` overrides the issue. */
export interface ProjectScope {
  readonly project: string | null;
  /** The folder that `doctor` was pointed at, from the top of the checkout. */
  readonly folder?: string;
  readonly issue?: { readonly title: string; readonly body: string };
}

/** That of the settings, or else the folder itself if it is a package. */
function projectAt(config: Config, tree: Tree, folder: string): ChosenProject | null {
  const path = parsePath(folder);
  if (path === null) return null;
  const isPackage = [...subtree(tree, path).keys()].some(
    (one) => !one.includes("/") && packagingOf(one),
  );
  const own = isPackage
    ? ({ ...projectShape.parse({ path }), name: path, by: "paths" } as const)
    : null;
  return projectHolding(config, tree, [`${path}/`]) ?? own;
}

/** The chosen project, if any, and the settings for it. Throws Refusal. */
export function chooseScope(
  given: Config,
  tree: Tree,
  { project: value, issue, folder }: ProjectScope,
) {
  const inner = value === null && folder ? projectAt(given, tree, folder) : null;
  if (inner) return { config: settingsFor(given, inner), project: inner };
  const chosen =
    value === null
      ? chooseProject(given, tree, issue ?? { title: "", body: "" })
      : projectNamed(given, tree, { value, by: "option" });
  if (!chosen.ok) throw new Refusal(`${projectRefusal(chosen.error)}. Nothing was started.`);
  const config = settingsFor(given, chosen.value);
  return { config, ...(chosen.value && { project: chosen.value }) };
}

/** Comes before every other check: on another system, fixing anything else would not help. */
export function requireLinux(): void {
  if (process.platform === "linux" && archOf(process.arch) !== null) return;
  const { because, remedy } = platformRefusal(process.platform, process.arch);
  throw new Refusal(`${because} ${remedy} Nothing was started.`);
}

/** The sandbox of `run` and `doctor --repo`. Throws Refusal if this machine has none. */
export async function openLocalSandbox(provisions?: Provisions): Promise<OpenSandbox> {
  const opened = await openSandbox(provisions?.options ?? {});
  if (opened.ok) return opened.value;
  const { because, remedy } = opened.error;
  throw new Refusal(`${because} Nothing was executed and no model was called. ${remedy}`);
}

/** A sandbox whose work ends when `stop` is aborted, and then rejects with its reason. */
export function stoppableSandbox(sandbox: Sandbox, stop: AbortSignal): Sandbox {
  return {
    ...sandbox,
    run: (job) => sandbox.run({ ...job, signal: stop }).finally(() => stop.throwIfAborted()),
    // A caller's own signal includes `stop`.
    async prepare(project, signal = stop) {
      const prepared = await sandbox.prepare?.(project, signal);
      stop.throwIfAborted();
      return prepared ?? ok({ lines: [], warnings: [] });
    },
  };
}
