// One edit of one file; an answer is a list of them, applied in order.
import type { Path } from "../tree.ts";

export type Edit =
  | { readonly kind: "replace"; readonly path: Path; readonly old: string; readonly new: string }
  | { readonly kind: "create"; readonly path: Path; readonly text: string }
  | { readonly kind: "append"; readonly path: Path; readonly text: string }
  | { readonly kind: "delete"; readonly path: Path };
