// A checkout's last commit as the project that `run` would work on.
import { createCopy } from "../../adapters/git/copy.ts";
import { gitRepository } from "../../adapters/git/repository.ts";
import { withTemporaryFolder } from "../../adapters/make-folder.ts";
import { misplacedNotes } from "../../core/config/file.ts";
import { guideNotes } from "../../core/context/agents-md-instructions.ts";
import { sha } from "../../core/kernel.ts";
import type { SandboxProject } from "../../core/verify/sandbox-port.ts";
import { OutsideError } from "../../engine/ports.ts";
import { baseProject } from "../../engine/verification/sandbox.ts";
import { Refusal } from "../verb.ts";
import type { Checkout } from "./checkout.ts";
import { settingsOf } from "./settings.ts";
import { chooseScope, localRef, type ProjectScope } from "./project.ts";

/** Throws Refusal if the commit or its settings cannot be read. */
export async function readProject(checkout: Checkout): Promise<SandboxProject> {
  const head = sha(checkout.head);
  return await withTemporaryFolder("quorum-copy-", async (dir) => {
    await createCopy(dir, checkout.path, head);
    const tree = await gitRepository(dir).tree(head);
    return baseProject(localRef(checkout), { head, tree }, settingsOf(checkout));
  }).catch((error: unknown) => {
    throw error instanceof OutsideError
      ? new Refusal(`Quorum started no run. ${error.message}`)
      : error;
  });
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
