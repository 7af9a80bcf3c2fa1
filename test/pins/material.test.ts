// What people and agents read about the things that an issue refers to.
import { expect, it } from "vitest";
import { withFeatureState } from "../../src/core/run/state.ts";
import { materialText, type Material } from "../../src/features/linked-material/model/material.ts";
import { materialNotes } from "../../src/features/linked-material/report.ts";
import { fold, startedWith } from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const material: Material = {
  texts: [],
  images: [{ name: "a.png", target: "a.png", shownIn: 7, sha256: "a", mediaType: "image/png" }],
  unread: [],
};
const run = fold(startedWith({ material }));

it("keeps the notes on material", async () => {
  const texts = titled({
    "an image": materialNotes(run),
    "a blind model": materialNotes(
      withFeatureState(run, "linkedMaterial", { unseenImages: { models: ["small"], lost: [] } }),
    ),
    "an image for agents": materialText(material),
    "a lost image for agents": materialText(material, ["a"]),
  });
  await expect(texts).toMatchFileSnapshot("material.txt");
});
