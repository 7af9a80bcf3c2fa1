// The events of a run that waits for its blockers.
import type { Instant } from "../../core/kernel.ts";
import type { Started } from "../../core/run/started.ts";
import type { BlockerReading } from "./model.ts";

export type BlockerEvent = { readonly at: Instant } & (
  | { readonly kind: "blockersRead"; readonly found: BlockerReading }
  | { readonly kind: "unblocked"; readonly started: Started }
);
