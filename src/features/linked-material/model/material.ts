// What an issue refers to, as a run stores it and as agents read it. Images are stored by their
// address and hash, never as bytes, so that a journal stays small.
import { z } from "zod";

export const materialLimits = {
  /** References that are followed. */
  references: 20,
  /** Characters of all texts together. */
  chars: 24_000,
  /** Bytes of one file. */
  fileBytes: 10_000_000,
  images: 8,
  /** Bytes of one image: 5 MB in base64, the most that providers take. */
  imageBytes: 3_750_000,
  /** Bytes of all images, which every model call carries. */
  allImageBytes: 8_000_000,
  imageSidePixels: 8000,
  /** References that are named as not read; the rest are counted. */
  unread: 30,
} as const;

const text = z.object({
  /** The reference as people recognise it. */
  name: z.string(),
  /** Tells agents what the text is. */
  heading: z.string(),
  text: z.string(),
});

const image = z.object({
  name: z.string(),
  /** The address or path from which it is read again. */
  target: z.string(),
  /** The issue or pull request that shows it; null for an issue file. */
  shownIn: z.int().nullable(),
  sha256: z.string().regex(/^[0-9a-f]{64}$/u),
  mediaType: z.enum(["image/png", "image/jpeg", "image/gif", "image/webp"]),
});

/** `because` is a clause in lowercase that is not escaped. */
const unread = z.object({ name: z.string(), because: z.string() });

export const materialShape = z.object({
  texts: z.array(text).max(materialLimits.references).readonly(),
  images: z.array(image).max(materialLimits.images).readonly(),
  unread: z.array(unread).max(materialLimits.unread).readonly(),
  /** How many more were not read. */
  moreUnread: z.int().optional(),
});

export type Material = Readonly<z.output<typeof materialShape>>;
export type StoredImage = Readonly<z.output<typeof image>>;
export type Unread = Readonly<z.output<typeof unread>>;

/** Images that were read at the start, and that agents did not get all the same. */
export interface UnseenImages {
  /** The names of models that take no images. */
  readonly models: readonly string[];
  /** The hashes of images that could not be read again. */
  readonly lost: readonly string[];
}

/** The name under which a model gets the image with this index. */
export const imageLabel = (index: number): string => `image ${index + 1}`;

/** The texts alone: a quote from them counts as a quote of the issue. */
export const quotableText = (material: Material | undefined): string =>
  (material?.texts ?? []).map((one) => `[${one.heading}]\n${one.text}`).join("\n\n");

/** All that agents are told; empty if the issue refers to nothing. Short lines come first. */
export function materialText(material: Material | undefined, lost: readonly string[] = []): string {
  if (material === undefined) return "";
  const images = material.images.map(({ name, sha256 }, i) =>
    lost.includes(sha256)
      ? `Not read: ${name} (it is gone)`
      : `${name} is attached as ${imageLabel(i)}.`,
  );
  const missing = material.unread.map(({ name, because }) => `Not read: ${name} (${because})`);
  const lines = [...images, ...missing].join("\n");
  return [lines, quotableText(material)].filter((one) => one !== "").join("\n\n");
}
