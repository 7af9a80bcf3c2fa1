// Loads the documents that the issue points to, before any model call.
import type { ActionOf } from "../../core/run/action.ts";
import { specificationIn } from "./model/find.ts";
import { pointersOf } from "./run.ts";
import { specLimits } from "./model/section.ts";
import type { ActionContext, Outcome } from "../../engine/actions/context.ts";

export async function loadSpec(
  _action: ActionOf<"loadSpec">,
  { run, trees, now }: ActionContext,
): Outcome<"loadSpec"> {
  const { base, config } = run.started;
  const tree = await trees.at(run, base.head);
  const found = specificationIn(tree, pointersOf(run), specLimits(config).section);
  return found.ok
    ? [{ kind: "specLoaded", at: now(), spec: found.value }]
    : [{ kind: "failed", at: now(), because: found.error }];
}
