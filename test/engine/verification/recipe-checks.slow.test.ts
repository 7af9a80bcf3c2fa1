// The checks of CI in a whole run: a change must pass them, and its pull request names the others.
import { expect, it } from "vitest";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { job, workflow } from "../../core/recipe/repository.ts";
import { files, needy } from "../../features/setup-agent/needy.ts";
import { stage } from "../stage.ts";

const steps = ["sudo apt-get install a", "npm run typecheck", "./scan.sh", "npm test"];
const base = treeOf({ ...files, ".github/workflows/ci.yml": workflow({ test: job(steps) }) });

async function played(isBrokenByChanges: boolean) {
  const events: Event[] = [];
  const { play, needs } = needy(["ANSWER\ngiveUp: The scanner needs a network."], {
    base,
    watch: (event) => events.push(event),
  });
  needs.mode = undefined;
  const one = stage({
    ...play,
    sandbox: (usual) => ({
      run(given) {
        if (given.command !== "npm run typecheck") return usual.run(given);
        const code = Number(isBrokenByChanges && given.tree.size !== base.size);
        return Promise.resolve({ kind: "finished", code, output: "a wrong type", ms: 1 });
      },
    }),
  });
  await one.play();
  return { run: one.run(), verdicts: events.filter((event) => event.kind === "verified") };
}

it("verifies no change that breaks a check", async () => {
  const { run, verdicts } = await played(true);
  expect(verdicts[0]).toMatchObject({ because: expect.stringContaining("a wrong type") });
  expect([new Set(verdicts.map(({ verdict }) => verdict)), run.merged]).toEqual([
    new Set(["failed"]),
    0,
  ]);
});

it("names the checks that did not run in the pull request, but no set-up", async () => {
  const { run } = await played(false);
  expect(run.phase.kind).toBe("done");
  expect(finalPull(run).body).toContain("Not run, and left to CI: `./scan.sh`.");
});
