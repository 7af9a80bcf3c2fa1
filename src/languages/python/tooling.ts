// How Python repositories are installed and tested.
import type { Tooling } from "../tooling.ts";
import { testCandidates } from "./test-commands.ts";
import { hasMember, installs } from "./install.ts";
import { usesPython, versionOf } from "./manifests.ts";

export const tooling: Tooling = {
  toolchains: (tree) =>
    usesPython(tree) ? [{ program: "python3", version: versionOf(tree) }] : [],
  installs: (tree, options) => (usesPython(tree) ? installs(tree, options) : []),
  recipePrelude: { scriptsOff: "export PIP_ONLY_BINARY=:all: UV_NO_BUILD=1" },
  hasMember,
  testCandidates: (tree, hints) => (usesPython(tree) ? testCandidates(tree, hints) : []),
};
