// What a cancelled job leaves on the issues of its runs, so that none keeps saying "working".
import { pausedComment } from "../../../core/report/status-comment.ts";
import { isInterrupted } from "../../../core/run/awaited.ts";
import { statusMarker } from "../../../core/run/names.ts";
import type { Engine } from "../../../engine/interface.ts";
import type { Clock, Repository } from "../../../engine/ports.ts";

/**
 * Call it after the engine has stopped. Each comment is recorded as outdated first, so that the
 * next job writes it again. Throws OutsideError.
 */
export async function sayPaused(engine: Engine, github: Repository, clock: Clock): Promise<void> {
  for (const run of engine.live()) {
    const { published, started } = run;
    if (published === null || started.check || !isInterrupted(run, clock.now())) continue;
    const { comment } = published;
    await engine.tell(started.run, { kind: "published", at: published.at, revision: 0, comment });
    await github.comment(started.issue.number, statusMarker(started.run), pausedComment(run));
  }
}
