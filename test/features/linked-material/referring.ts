// A run with a child, whose issue shows two images and refers to a text.
import { hash } from "node:crypto";
import { no, ok } from "../../../src/core/kernel.ts";
import type { Bytes } from "../../../src/engine/ports.ts";
import type { Play } from "../../engine/stage.ts";
import { inner, parted } from "../child-runs/parted.ts";
import { png } from "./pictures.ts";

export const shot = png(2);

const image = (name: string, bytes: Uint8Array) =>
  ({
    name,
    target: `https://github.com/user-attachments/files/1/${name}`,
    shownIn: 7,
    sha256: hash("sha256", bytes),
    mediaType: "image/png",
  }) as const;

/** Every download gives the first image, so the second has changed since the run started. */
export const referring = (download: () => Bytes = () => ok(shot)): Play => ({
  plan: parted,
  inner,
  terms: {
    material: {
      texts: [{ name: "#1", heading: "#1, closed issue", text: "The rule." }],
      images: [image("a.png", shot), image("b.png", png(3))],
      unread: [{ name: "#2", because: "written by a bot" }],
    },
  },
  repository: (usual) => ({
    ...usual,
    sources: {
      site: { origin: "https://github.com", repository: "octo/hello" },
      attachment: async () => download(),
      committed: async () => null,
      thread: async () => no("it is not asked for again"),
    },
  }),
});
