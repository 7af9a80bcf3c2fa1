// What a run remembers of the images that its agents did not get.
import type { Event } from "../../core/run/event.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { UnseenImages } from "./model/material.ts";

/** People are told once of each model that got no images, and of each image that is gone. */
export function withUnseenImages(run: Run, more: UnseenImages | undefined): Run {
  if (more === undefined) return run;
  const known = run.features.linkedMaterial?.unseenImages ?? { models: [], lost: [] };
  const models = [...new Set([...known.models, ...more.models])];
  const lost = [...new Set([...known.lost, ...more.lost])];
  const inScenes = [...new Set([...(known.inScenes ?? []), ...(more.inScenes ?? [])])];
  const noted = withFeatureState(run, "linkedMaterial", {
    unseenImages: { models, lost, ...(inScenes.length > 0 && { inScenes }) },
  });
  const isNews = models.length > known.models.length || lost.length > known.lost.length;
  return isNews ? markStatusStale(noted) : inScenes.length > 0 ? noted : run;
}

export const recordUnseenImages = (run: Run, event: Event): Run =>
  event.kind === "answered" ? withUnseenImages(run, event.unseenImages) : run;
