// How JavaScript repositories are installed and tested: with Deno, or from their package.json.
import type { InstallOptions, Tooling } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { splitBuild } from "./build.ts";
import { testCandidates } from "./test-commands.ts";
import { checks } from "./checks.ts";
import { denoCandidates, denoInstall, denoNeed, denoProxy, denoSettings } from "./deno.ts";
import { berryProxy, installs, localHeaders, yarnPatience } from "./install.ts";
import { bunNeeds } from "./manager.ts";
import { toolchains } from "./node-version.ts";
import { hasMember } from "./workspace.ts";

const denoIn = (tree: Tree, options?: InstallOptions): string | null =>
  options?.usesOnlyNode ? null : denoSettings(tree);

const noScripts =
  "export npm_config_ignore_scripts=true pnpm_config_ignore_scripts=true YARN_ENABLE_SCRIPTS=0";

export const tooling: Tooling = {
  toolchains: (tree, options) =>
    denoIn(tree, options) === null
      ? [...toolchains(tree), ...bunNeeds(tree, options)]
      : [denoNeed(tree)],
  installs(tree, options) {
    const settings = denoIn(tree, options);
    return settings === null ? installs(tree, options) : [denoInstall(tree, settings)];
  },
  recipePrelude: {
    proxy: `export ${berryProxy} ${denoProxy} npm_config_audit=false; ${yarnPatience}`,
    always: `export ${localHeaders}`,
    scriptsLater: noScripts,
    scriptsOff: noScripts,
  },
  hasMember,
  checks,
  splitBuild,
  testCandidates(tree, hints) {
    const settings = denoIn(tree);
    return settings === null ? testCandidates(tree, hints) : denoCandidates(tree, settings);
  },
};
