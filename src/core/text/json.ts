// Reads JSON for callers to whom a malformed text is no error.
import { orElse } from "../kernel.ts";

/** @returns undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  return orElse(() => JSON.parse(text), undefined);
}
