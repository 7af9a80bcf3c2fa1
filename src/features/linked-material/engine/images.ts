// Gets the bytes of a run's images for its prompts. The journal has only their addresses and
// hashes, so each process reads them again and keeps the latest in memory.
import { hash } from "node:crypto";
import type { Image } from "../../../core/prompts/prompt.ts";
import { imageLabel, type StoredImage } from "../model/material.ts";
import { referenceTo } from "../model/references.ts";
import type { Run } from "../../../core/run/state.ts";
import { OutsideError, type Ports } from "../../../engine/ports.ts";
import { readFile } from "./files.ts";
import type { Sources } from "../../../engine/sources.ts";

/** Throws OutsideError when it has to be tried again. `lost` has the hashes of those now gone. */
export type Images = (
  run: Run,
) => Promise<{ readonly images: readonly Image[]; readonly lost: readonly string[] }>;

const keptCharsMax = 64_000_000;

export function openImages(ports: Pick<Ports, "repository">): Images {
  /** The least recently used first. */
  const kept = new Map<string, { readonly base64: Promise<string | null>; chars: number }>();

  const remember = async (key: string, read: () => Promise<string | null>) => {
    const entry = kept.get(key) ?? { base64: read(), chars: 0 };
    kept.delete(key);
    kept.set(key, entry);
    try {
      entry.chars = (await entry.base64)?.length ?? 0;
    } finally {
      if (entry.chars === 0) kept.delete(key);
    }
    let chars = [...kept.values()].reduce((sum, one) => sum + one.chars, 0);
    for (const [oldest, one] of kept) {
      if (chars <= keptCharsMax) break;
      chars -= one.chars;
      kept.delete(oldest);
    }
    return await entry.base64;
  };

  return async ({ started: { material, repository }, unseenImages }) => {
    const [images, lost]: [Image[], string[]] = [[], []];
    for (const [i, image] of (material?.images ?? []).entries()) {
      const { sha256, mediaType } = image;
      if (repository === null || unseenImages?.lost.includes(sha256)) continue;
      const base64 = await remember(`${repository.id} ${sha256}`, () =>
        readAgain(image, ports.repository(repository).sources),
      );
      if (base64 === null) lost.push(sha256);
      else images.push({ name: imageLabel(i), mediaType, base64 });
    }
    return { images, lost };
  };
}

/** @returns base64; null if the image is gone or is another one now. */
async function readAgain(image: StoredImage, sources: Sources | undefined): Promise<string | null> {
  const bytes = sources?.local ? sources.local.kept(image.sha256) : await download(image, sources);
  const isSame = bytes !== null && hash("sha256", bytes) === image.sha256;
  return isSame ? Buffer.from(bytes).toString("base64") : null;
}

/** The address is checked again, since people with write access can edit the Action's journal. */
async function download({ name, target, shownIn }: StoredImage, sources: Sources | undefined) {
  const reference = sources && referenceTo(target, sources.site);
  if (!reference || reference.kind === "thread" || reference.kind === "elsewhere") return null;
  const { bytes } = await readFile(reference, shownIn, sources);
  if (bytes.ok) return bytes.value;
  if (!bytes.error.isPassing) return null;
  throw new OutsideError(
    `The issue's image ${name} was not read: ${bytes.error.because}. Quorum retries automatically.`,
    { outcome: "none" },
  );
}
