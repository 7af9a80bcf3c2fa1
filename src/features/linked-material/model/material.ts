// What an issue refers to, as a run stores it and as agents read it. Images are stored by their
// address and hash, never as bytes, so that a journal stays small.
import { imageSize } from "image-size";
import { z } from "zod";
import { orElse } from "../../../core/kernel.ts";
import { decodeText } from "../../../core/text/encoding.ts";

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
export type UnreadReference = Readonly<z.output<typeof unread>>;

/** Images that agents did not get. */
export interface UnseenImages {
  /** The names of models whose servers refused the images that were read at the start. */
  readonly models: readonly string[];
  /** The same for the screenshots of scenes. */
  readonly inScenes?: readonly string[];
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

// Tells by its bytes whether a file is an image that models take, a text, or neither.

type MediaType = StoredImage["mediaType"];

type Content =
  | { readonly kind: "image"; readonly mediaType: MediaType }
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "unusable"; readonly because: string };

const unusable = (because: string): Content => ({ kind: "unusable", because });

/** How the files of each type start, and how to count their frames: 0 if they are cut off. */
const formats: readonly (readonly [MediaType, start: RegExp, (bytes: Buffer) => number])[] = [
  ["image/png", /^\x89PNG\r\n\x1a\n/u, (bytes) => Number(bytes.includes("\0\0\0\0IEND"))],
  ["image/jpeg", /^\xff\xd8\xff/u, () => 1],
  ["image/gif", /^GIF8[79]a/u, countGifFrames],
  ["image/webp", /^RIFF.{4}WEBP/su, countWebpFrames],
];

export function contentOf(given: Uint8Array): Content {
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length);
  const format = formats.find(([, start]) => start.test(bytes.toString("latin1", 0, 12)));
  if (format === undefined) return textOf(bytes);
  const [mediaType, , countFrames] = format;
  const { imageBytes, imageSidePixels } = materialLimits;
  if (bytes.length > imageBytes) return unusable(`the image has more than ${imageBytes / 1e6} MB`);
  // `image-size` reads only the header, and so notices neither a lost end nor an animation.
  const [size, frames] = [
    orElse(() => imageSize(bytes), null),
    orElse(() => countFrames(bytes), 0),
  ];
  // A provider refuses the whole call for one image that it cannot use.
  if (!size?.width || !size.height || frames === 0) return unusable("the image is damaged");
  if (frames > 1) return unusable("it is an animation, which not all models take");
  return Math.max(size.width, size.height) > imageSidePixels
    ? unusable(`the image has more than ${imageSidePixels} pixels a side`)
    : { kind: "image", mediaType };
}

/** Control characters other than those that terminals and logs use. */
const isControl = (code: number): boolean => code < 7 || (code > 13 && code < 32 && code !== 27);

function textOf(bytes: Buffer): Content {
  const neither = unusable("it is neither text nor a PNG, JPEG, GIF or WebP image");
  // Videos and fonts start with a NUL.
  if (bytes[0] === 0 || bytes.toString("latin1", 0, 5) === "%PDF-") return neither;
  const text = decodeText(bytes);
  const codes = Array.from(text.slice(0, 2000), (char) => char.charCodeAt(0));
  if (codes.filter(isControl).length > 2 + codes.length / 50) return neither;
  return text.trim() === "" ? unusable("it is empty") : { kind: "text", text };
}

/** Source: CompuServe, "Graphics Interchange Format, Version 89a". Throws if it is cut off. */
function countGifFrames(bytes: Buffer): number {
  const paletteBytes = (flags: number): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);
  let frames = 0;
  let at = 13 + paletteBytes(bytes.readUInt8(10));
  while (bytes.readUInt8(at) !== 0x3b) {
    const isFrame = bytes[at] === 0x2c;
    if (isFrame) frames += 1;
    at += isFrame ? 11 + paletteBytes(bytes.readUInt8(at + 9)) : 2;
    while (bytes[at] !== 0) at += bytes.readUInt8(at) + 1;
    at += 1;
  }
  return frames;
}

/** 2 stands for any animation. Source: RFC 9649, "WebP Image Format". */
function countWebpFrames(bytes: Buffer): number {
  if (bytes.readUInt32LE(4) + 8 > bytes.length) return 0;
  return bytes.toString("latin1", 12, 16) === "VP8X" && bytes.readUInt8(20) & 2 ? 2 : 1;
}

/** Absent while agents got every image of the issue that was read. */
export interface LinkedMaterialState {
  readonly unseenImages: UnseenImages;
}
