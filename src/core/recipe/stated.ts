// The recipe that a repository states itself, read at no cost.
import type { Recipe } from "./recipe.ts";

export const statedRecipe = (): Recipe => ({ source: "the manifests" });
