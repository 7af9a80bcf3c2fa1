// The project of the folder that `doctor` is pointed at.
import { expect, it } from "vitest";
import { chooseScope } from "../../../src/cli/checkout/project.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { treeOf } from "../../core/patch/trees.ts";

it.each([
  ["web", "web"],
  ["docs", undefined],
])("takes the folder %s for the project %s", (folder, path) => {
  const tree = treeOf({ "web/package.json": "{}", "docs/a.md": "" });
  expect(chooseScope(defaultConfig, tree, { project: null, folder }).project?.path).toBe(path);
});
