// The pictures that a repository keeps, as files.
import assert from "node:assert";

type Pictures = readonly { readonly name: string; readonly base64: string }[];

/** The bytes by file name, in order. Names become refs, paths and addresses without escaping. */
export function pictureFiles(name: string, pictures: Pictures): Map<string, Buffer> {
  const files = new Map(pictures.map((one) => [one.name, Buffer.from(one.base64, "base64")]));
  const hasPlainFiles = pictures.every((one) => /^\w[\w-]*\.jpg$/.test(one.name));
  assert(/^\w[\w-]*\/\w[\w-]*$/.test(name) && hasPlainFiles, "pictures with an unusual name");
  assert(files.size === pictures.length, "two pictures with the same name");
  return files;
}
