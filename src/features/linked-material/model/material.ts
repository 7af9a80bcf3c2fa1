// What an issue refers to, as a run stores it and as agents read it. Images are stored by their
// address and hash, never as bytes, so that a journal stays small.
import { z } from "zod";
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

interface Header {
  readonly width: number;
  readonly height: number;
  readonly isAnimated?: boolean;
}

const unusable = (because: string): Content => ({ kind: "unusable", because });

const latin1 = (bytes: Uint8Array, from: number, to: number): string =>
  String.fromCharCode(...bytes.subarray(from, to));

/** A reader returns null, or throws RangeError, for a damaged file. */
const formats: readonly (readonly [
  MediaType,
  isIts: (start: string) => boolean,
  read: (view: DataView, bytes: Uint8Array) => Header | null,
])[] = [
  ["image/png", (start) => start.startsWith("\x89PNG\r\n\x1a\n"), readPng],
  ["image/jpeg", (start) => start.startsWith("\xff\xd8\xff"), readJpeg],
  ["image/gif", (start) => /^GIF8[79]a/u.test(start), readGif],
  ["image/webp", (start) => /^RIFF.{4}WEBP/su.test(start), readWebp],
];

export function contentOf(bytes: Uint8Array): Content {
  const start = latin1(bytes, 0, 12);
  const [mediaType, , read] = formats.find(([, isIts]) => isIts(start)) ?? [];
  if (mediaType === undefined || read === undefined) return textOf(bytes);
  const { imageBytes, imageSidePixels } = materialLimits;
  if (bytes.length > imageBytes) return unusable(`the image has more than ${imageBytes / 1e6} MB`);
  let header: Header | null = null;
  try {
    header = read(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), bytes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  // A provider refuses the whole call for one image that it cannot use.
  if (!header?.width || !header.height) return unusable("the image is damaged");
  if (header.isAnimated) return unusable("it is an animation, which not all models take");
  return Math.max(header.width, header.height) > imageSidePixels
    ? unusable(`the image has more than ${imageSidePixels} pixels a side`)
    : { kind: "image", mediaType };
}

/** Control characters other than those that terminals and logs use. */
const isControl = (code: number): boolean => code < 7 || (code > 13 && code < 32 && code !== 27);

function textOf(bytes: Uint8Array): Content {
  const neither = unusable("it is neither text nor a PNG, JPEG, GIF or WebP image");
  // Videos and fonts start with a NUL.
  if (bytes[0] === 0 || latin1(bytes, 0, 5) === "%PDF-") return neither;
  const text = decodeText(bytes);
  const codes = Array.from(text.slice(0, 2000), (char) => char.charCodeAt(0));
  if (codes.filter(isControl).length > 2 + codes.length / 50) return neither;
  return text.trim() === "" ? unusable("it is empty") : { kind: "text", text };
}

/** Source: W3C, "Portable Network Graphics Specification", chunk layout and IHDR. */
function readPng(view: DataView, bytes: Uint8Array): Header | null {
  for (let at = 8; latin1(bytes, at + 4, at + 8) !== "IEND";) at += view.getUint32(at) + 12;
  const hasHeader = latin1(bytes, 12, 16) === "IHDR";
  return hasHeader ? { width: view.getUint32(16), height: view.getUint32(20) } : null;
}

/** Source: ITU-T T.81, annex B. Of the markers C0 to CF, all but three start a frame. */
function readJpeg(view: DataView): Header | null {
  for (let at = 2; view.getUint8(at) === 0xff;) {
    const marker = view.getUint8(at + 1);
    if (marker >> 4 === 0xc && ![0xc4, 0xc8, 0xcc].includes(marker)) {
      return { height: view.getUint16(at + 5), width: view.getUint16(at + 7) };
    }
    at += marker === 0xff ? 1 : 2 + view.getUint16(at + 2);
  }
  return null;
}

/** Source: CompuServe, "Graphics Interchange Format, Version 89a". */
function readGif(view: DataView): Header | null {
  const paletteBytes = (flags: number): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);
  let frames = 0;
  let at = 13 + paletteBytes(view.getUint8(10));
  while (view.getUint8(at) !== 0x3b) {
    const isFrame = view.getUint8(at) === 0x2c;
    if (isFrame) frames += 1;
    at += isFrame ? 11 + paletteBytes(view.getUint8(at + 9)) : 2;
    while (view.getUint8(at) !== 0) at += view.getUint8(at) + 1;
    at += 1;
  }
  const [width, height] = [view.getUint16(6, true), view.getUint16(8, true)];
  return frames === 0 ? null : { width, height, isAnimated: frames > 1 };
}

/** Source: RFC 9649, "WebP Image Format". */
function readWebp(view: DataView, bytes: Uint8Array): Header | null {
  if (view.getUint32(4, true) + 8 > bytes.length) return null;
  const bits = (at: number, skipped: number, count: number): number =>
    (view.getUint32(at, true) >>> skipped) & (2 ** count - 1);
  switch (latin1(bytes, 12, 16)) {
    case "VP8 ":
      return { width: bits(26, 0, 14), height: bits(26, 16, 14) };
    case "VP8L":
      return { width: bits(21, 0, 14) + 1, height: bits(21, 14, 14) + 1 };
    case "VP8X": {
      const isAnimated = bits(20, 1, 1) === 1;
      return { width: bits(24, 0, 24) + 1, height: bits(26, 8, 24) + 1, isAnimated };
    }
    default:
      return null;
  }
}

/** Absent while agents got every image of the issue that was read. */
export interface LinkedMaterialState {
  readonly unseenImages: UnseenImages;
}
