// Where a unit stands, in one or two words for a table.
import type { Run } from "../run/state.ts";
import { parkedBehind } from "../run/unit/ahead.ts";
import { isUnprepared } from "../../features/new-packages/run.ts";

export function stage(run: Run, i: number): string {
  const phase = run.units[i]?.phase;
  if (isUnprepared(run, i)) return "new packages";
  if (phase?.kind !== "elected" && parkedBehind(run, i) !== null) return "waiting";
  switch (phase?.kind) {
    case "blocked":
      return phase.question ? "has a question" : "blocked";
    case "briefing":
      return "new brief";
    case "merged":
      if (run.units[i]?.skipped) return "skipped";
      if (run.final?.merged) return "merged";
      if (!run.single || phase.commit !== phase.head) return "merged";
      if (run.watch?.isClosed) return "closed";
      return run.review && run.phase.kind !== "review" ? "pull request" : "ready to merge";
    case "child": {
      const child = run.units[i]?.child ?? null;
      if (child === null) return "child run";
      const { merged = 0, units = 0, standing = "working" } = child.view ?? {};
      const so = units > 0 ? `, ${merged} of ${units} merged` : "";
      return `child run in #${child.issue}${so}${standing === "waiting" ? ", waiting" : ""}`;
    }
    case "elected":
      if (run.units[i]?.deferred?.queued) return "in the merge queue";
      return phase.push === null ? "elected" : "pull request";
    default:
      return phase?.kind ?? "";
  }
}
