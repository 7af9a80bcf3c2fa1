// Keeps the App's heap close to what it needs, since it runs for weeks and mostly waits.
import { setFlagsFromString } from "node:v8";

/**
 * By default, V8 lets the heap grow to four times its live data, and unused buffers pile up to
 * 64 MB. It reads these flags whenever it sets the next limit.
 */
export function keepHeapSmall(): void {
  setFlagsFromString("--heap-growing-percent=12");
  // Other versions do not know this flag, and would say so on standard error.
  if (process.versions.v8.startsWith("13.")) {
    setFlagsFromString("--external-memory-accounted-in-global-limit");
  }
}
