// The first author of conformance tests writes them from the specification, without the code.
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import { isEarlySolutionAction } from "../../../core/run/early-solutions.ts";
import type { Workplace } from "../../../engine/agents/agents.ts";
import { languageOf } from "../../../languages/table.ts";

/** That author gets no shell, because a sandbox would have the program's build. */
export function withoutCodeIfBlind(action: ActionOf<"sample">, place: Workplace): Workplace {
  const { run, tree } = place;
  if (!run.started.parent?.testsBlindly || !isEarlySolutionAction(action)) return place;
  const kept = [...tree].filter(([path]) => languageOf(path) === null || isTestPath(path, tree));
  return { ...place, tree: new Map(kept), sandbox: null };
}
