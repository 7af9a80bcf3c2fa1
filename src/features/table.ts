// The features that add to pull requests, in the order in which their lines appear.
import { backlogFeature } from "./backlog/report.ts";
import type { Feature } from "./feature.ts";
import { finalPullRequestFeature } from "../core/final-pull-request/report.ts";
import { generatedFilesFeature } from "./generated-files/report.ts";
import { layoutFeature } from "./layout/report.ts";
import { manualCommitsFeature } from "./manual-commits/report.ts";
import { newPackagesFeature } from "./new-packages/report.ts";
import { newProjectFeature } from "./new-project/report.ts";
import { proofsFeature } from "./proofs/report.ts";
import { withheldPatchesFeature } from "./withheld-patches/report.ts";

export const features: readonly Feature[] = [
  backlogFeature,
  finalPullRequestFeature,
  layoutFeature,
  manualCommitsFeature,
  newPackagesFeature,
  withheldPatchesFeature,
  generatedFilesFeature,
  newProjectFeature,
  proofsFeature,
];
