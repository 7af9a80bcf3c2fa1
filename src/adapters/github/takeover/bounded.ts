// The journal's ref as the App reads it: within a limit on the memory that its contents take.
import { OutsideError } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/limits.ts";
import type { Api } from "../api/request.ts";
import { journalRef, makeJournalRef, startOver, type JournalRef } from "../action/journal-ref.ts";

export const mebibyte = 1024 * 1024;

const limits = { ...appTreeLimits, bytesMax: 16 * mebibyte };
const blobsAtOnce = 100;
/** What an object or a list takes once it is parsed, however short its text is. */
const objectBytes = 64;

/**
 * @param bytesMax for all reads together; a file counts each time that it is named. Beyond it,
 * `read` throws a lasting OutsideError.
 */
export function boundedRef(api: Api, url: string, bytesMax: number): JournalRef {
  const ref = makeJournalRef(api, url, limits);
  let left = bytesMax;
  return {
    ...ref,
    async read(ids) {
      const texts = new Map<string, string>();
      for (let from = 0; from < ids.length; from += blobsAtOnce) {
        const some = ids.slice(from, from + blobsAtOnce);
        const read = await ref.read(some);
        for (const id of some) {
          const text = read.get(id) ?? "";
          if (left < 0 || (left -= bytesOf(text)) < 0) throw tooLarge(bytesMax);
          texts.set(id, text);
        }
      }
      return texts;
    },
  };
}

function bytesOf(json: string): number {
  let objects = 0;
  for (const opening of ["{", "["]) {
    for (let at = json.indexOf(opening); at >= 0; at = json.indexOf(opening, at + 1)) objects += 1;
  }
  return json.length + objects * objectBytes;
}

const tooLarge = (bytesMax: number): OutsideError =>
  new OutsideError(
    `The journal in ${journalRef} is too large to load: it takes more than ` +
      `${bytesMax / mebibyte} MiB. ${startOver}`,
    { outcome: "none", lasting: true },
  );
