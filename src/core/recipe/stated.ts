// The recipe that a repository states itself, read at no cost.
import type { Tree } from "../tree.ts";
import type { Recipe } from "./recipe.ts";

export const statedRecipe = (_tree: Tree, _settings: object): Recipe => ({
  source: "the manifests",
});
