// A run whose change shows in a page, on a machine without a browser.
import { unit } from "../../../lab/simulate/plans.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, stage, type Stage } from "../../engine/stage.ts";

export async function playedWithoutBrowser(changesPage = true): Promise<Stage> {
  const one = stage({
    plan: planOf({ ...unit("u1"), ...(changesPage && { changesPage }) }),
    terms: { hasSetupAgent: true, detectsTests: true },
    sandbox: (usual) => ({
      run: async (job) =>
        job.project?.recipe?.hasScenes
          ? { kind: "finished", code: 1, output: "", ms: 1 }
          : usual.run(job),
    }),
  });
  await one.play(60 * minute);
  return one;
}
