// A checkout's last commit as the project that `run` would work on.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createCopy } from "../../adapters/git/copy.ts";
import { gitRepository } from "../../adapters/git/repository.ts";
import { openSandbox, type OpenSandbox } from "../../adapters/sandbox/sandbox.ts";
import { archOf } from "../../adapters/sandbox/seccomp.ts";
import { platformRefusal } from "../../adapters/sandbox/unavailable-reasons.ts";
import { misplacedNotes } from "../../core/config/file.ts";
import { chooseProject, projectNamed, settingsFor } from "../../core/config/monorepo-projects.ts";
import type { Config } from "../../core/config/settings.ts";
import { guideNotes } from "../../core/context/agents-md-instructions.ts";
import { sha } from "../../core/kernel.ts";
import { projectRefusal } from "../../core/report/run-conditions.ts";
import type { Tree } from "../../core/tree.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import { OutsideError } from "../../engine/ports.ts";
import { baseProject } from "../../engine/verification/sandbox.ts";
import { Refusal } from "../verb.ts";
import { copyNameOf, settingsOf, type Checkout } from "./checkout.ts";
import type { Provisions } from "./packages-and-generated-files.ts";

/** The repository of a local run. Existing `--keep` folders depend on these names. */
export const localRef = ({ path }: Checkout) => ({
  installation: 0,
  id: 1,
  owner: "maintainer",
  name: copyNameOf(path),
});

/** Throws Refusal if the commit or its settings cannot be read. */
export async function readProject(checkout: Checkout): Promise<SandboxProject> {
  const head = sha(checkout.head);
  const dir = mkdtempSync(join(tmpdir(), "quorum-copy-"));
  try {
    await createCopy(dir, checkout.path, head);
    const tree = await gitRepository(dir).tree(head);
    return baseProject(localRef(checkout), { head, tree }, settingsOf(checkout));
  } catch (error) {
    throw error instanceof OutsideError
      ? new Refusal(`Quorum started no run. ${error.message}`)
      : error;
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

/** What may choose a project of a monorepo. `--project` overrides the issue. */
export interface ProjectScope {
  readonly project: string | null;
  readonly issue?: { readonly title: string; readonly body: string };
}

/** The chosen project, if any, and the settings for it. Throws Refusal. */
export function chooseScope(given: Config, tree: Tree, { project: value, issue }: ProjectScope) {
  const chosen =
    value === null
      ? chooseProject(given, tree, issue ?? { title: "", body: "" })
      : projectNamed(given, tree, { value, by: "option" });
  if (!chosen.ok) throw new Refusal(`${projectRefusal(chosen.error)}. Nothing was started.`);
  const config = settingsFor(given, chosen.value);
  return { config, ...(chosen.value && { project: chosen.value }) };
}

/**
 * Reads the chosen project with its settings. Throws Refusal. @param test the value of `--test`.
 */
export async function readScoped(checkout: Checkout, scope: ProjectScope, test: string | null) {
  const whole = await readProject(checkout);
  const { config, project } = chooseScope(settingsOf(checkout), whole.base.tree, scope);
  return {
    project: { ...whole, ...(project && { folder: project.path }) },
    notes: [...misplacedNotes(whole.base.tree), ...guideNotes(whole.base.tree, config)],
    settings: { ...config, project, ...(test !== null && { test, testSource: "--test" }) },
  };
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
