// The images of an issue reach every sample, although the journal has none of their bytes.
import { expect, it } from "vitest";
import { no, ok } from "../../../src/core/kernel.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { issueSections } from "../../../src/engine/agents/assignment.ts";
import { stage } from "../../engine/stage.ts";
import { referring, shot } from "./referring.ts";

it("in a run and in its child, through crashes and a download that fails for a while", async () => {
  let failures = 3;
  const down = no({ because: "GitHub answered 503", isPassing: true } as const);
  const seen = new Set<string>();
  const one = stage({
    ...referring(() => ((failures -= 1) >= 0 ? down : ok(shot))),
    commitMs: 20,
    dies: (n) => (n % 41 ? null : "after"),
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        const { run, images = [] } = place;
        const hasText = issueSections(run).some(([, text]) => text.includes("The rule."));
        const shown = images.map(({ base64 }) => base64).join();
        seen.add(`${run.started.parent ? "child" : "top"} ${hasText} ${shown}`);
        return usual.sample(action, place, call);
      },
    }),
  });
  await one.play();
  expect([one.run().phase.kind, one.deaths() > 0]).toEqual(["done", true]);
  expect([...seen]).toEqual(
    ["top", "child"].map((run) => `${run} true ${shot.toString("base64")}`),
  );
  expect(statusComment(one.run())).toContain(
    "- `b.png`: it was deleted or changed during the run.",
  );
});
