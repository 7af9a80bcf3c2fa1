// Runs a command in a sandbox with what a checkout provides.
import { spawnSync } from "node:child_process";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { readProject } from "../../../src/cli/checkout/last-commit.ts";
import { provisionsOf } from "../../../src/cli/checkout/packages-and-generated-files.ts";
import { withoutInstall } from "../../../src/engine/verification/sandbox.ts";
import { job, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, opened } from "../../adapters/sandbox/opened.ts";

export const runs = (program: string, ...words: string[]) => spawnSync(program, words).status === 0;

export async function printed(folder: string, command: string, files: Record<string, string> = {}) {
  const checkout = openCheckout(folder);
  const project = withoutInstall(await readProject(checkout));
  const sandbox = await opened(provisionsOf(checkout).options);
  const outcome = await sandbox.run(
    job(command, { tree: treeOf(files), project, limitMs: 200_000 }),
  );
  await sandbox.close();
  return finished(outcome).output;
}
