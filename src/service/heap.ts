// Keeps the App's heap close to what it needs, since it runs for weeks and mostly waits.
import { setFlagsFromString } from "node:v8";

/** By default, V8 lets the heap grow to four times its live data. It reads this at each growth. */
export const keepHeapSmall = (): void => setFlagsFromString("--heap-growing-percent=15");
