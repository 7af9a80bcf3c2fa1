// A file is taken for what its bytes are, and no image is passed on that a provider would refuse.
import { expect, it } from "vitest";
import { contentOf } from "../../../src/features/linked-material/model/material.ts";
import { png } from "./pictures.ts";

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");
const jpeg = (size: string) => hex(`ffd8 ffe0 0004 0000 ffc4 0002 ffc2 000b 08 ${size} 01011100`);
const frame = "21f9 04 00000000 00 2c 00000000 01000100 00 02 02 4401 00";
const gif = (frames: number) =>
  hex(`474946383961 01000100 80 0000 000000ffffff ${frame.repeat(frames)} 3b`);
const webp = (type: string, data: string) =>
  Buffer.concat([Buffer.from(`RIFF\x16\0\0\0WEBP${type}\n\0\0\0`), hex(data)]);

function verdict(bytes: Uint8Array): string {
  const content = contentOf(bytes);
  if (content.kind === "image") return content.mediaType;
  return content.kind === "text" ? `text ${content.text}` : content.because;
}

const tooWide = "the image has more than 8000 pixels a side";
const animation = "it is an animation, which not all models take";
const neither = "it is neither text nor a PNG, JPEG, GIF or WebP image";

it.each([
  ["a PNG at the limit", png(8000), "image/png"],
  ["a wider PNG", png(8001), tooWide],
  ["a heavy PNG", png(1, 3_750_000), "the image has more than 3.75 MB"],
  ["half a PNG", png().subarray(0, 50), "the image is damaged"],
  ["a JPEG", jpeg("1f40 0001"), "image/jpeg"],
  ["a tall JPEG", jpeg("1f41 0001"), tooWide],
  ["a GIF", gif(1), "image/gif"],
  ["a recording", gif(2), animation],
  ["a lossy WebP", webp("VP8 ", "000000 9d012a 401f 0100"), "image/webp"],
  ["a tall lossy WebP", webp("VP8 ", "000000 9d012a 0100 411f"), tooWide],
  ["a wide lossless WebP", webp("VP8L", "2f 401f0000 0000000000"), tooWide],
  ["a tall extended WebP", webp("VP8X", "00000000 000000 401f00"), tooWide],
  ["an animated WebP", webp("VP8X", "02000000 000000 000000"), animation],
  ["a log from Windows", Buffer.from("\uFEFFgrüß\r\n", "utf16le"), "text grüß\n"],
  ["a log in Latin-1", Buffer.from("grüß", "latin1"), "text grüß"],
  ["a log with a NUL and colours", Buffer.from("ok\0\x1b[31m"), "text ok\0\x1b[31m"],
  ["a video", Buffer.from("\0\0\0 ftypisom"), neither],
  ["an archive", hex("504b0304 1400 0000 0800 0000 0000"), neither],
  ["a PDF", Buffer.from("%PDF-1.7\n"), neither],
  ["nothing", Buffer.alloc(0), "it is empty"],
])("%s", (_, bytes, expected) => {
  expect(verdict(bytes)).toBe(expected);
});
