// How JavaScript repositories are installed and tested: with Deno, or from their package.json.
import type { InstallOptions, Tooling } from "../../../project/tooling.ts";
import type { Tree } from "../../../tree.ts";
import { testCandidates } from "./candidates.ts";
import { checks } from "./checks.ts";
import { denoCandidates, denoInstall, denoNeed, denoSettings } from "./deno.ts";
import { installs } from "./install.ts";
import { bunNeeds } from "./manager.ts";
import { toolchains } from "./node-version.ts";
import { hasMember } from "./workspace.ts";

const denoIn = (tree: Tree, options?: InstallOptions): string | null =>
  options?.usesOnlyNode ? null : denoSettings(tree);

export const tooling: Tooling = {
  toolchains: (tree, options) =>
    denoIn(tree, options) === null
      ? [...toolchains(tree), ...bunNeeds(tree, options)]
      : [denoNeed(tree)],
  installs(tree, options) {
    const settings = denoIn(tree, options);
    return settings === null ? installs(tree, options) : [denoInstall(tree, settings)];
  },
  hasMember,
  checks,
  testCandidates(tree, hints) {
    const settings = denoIn(tree);
    return settings === null ? testCandidates(tree, hints) : denoCandidates(tree, settings);
  },
};
