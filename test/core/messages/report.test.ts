// What the thread says while a plan waits for approval.
import { expect, it } from "vitest";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { messageReply } from "../../../src/core/messages/report.ts";
import { notedText } from "../../../src/core/open-points/report.ts";
import { messageOf } from "../../../lab/simulate/messages.ts";
import { minute, stage } from "../../engine/stage.ts";

async function waiting() {
  const one = stage({ config: { approval: "always" } });
  await one.play(minute);
  const run = one.run();
  return { run, sent: { at: run.at, by: run.started.by } };
}

it.each(["approve", "merge"] as const)(
  "names the command once for the wish to %s",
  async (wish) => {
    const { run, sent } = await waiting();
    const [heard] = evolve(run, messageOf(run, "Go ahead, with 1b.", run.at)).messages ?? [];
    const noted = notedText(run, { kind: "chosen", ...sent, unit: null, text: "1b" });
    for (const results of [[], [noted]]) {
      const reply = heard && messageReply(run, { ...heard, reading: { wish }, results }, "read");
      expect(reply?.match(/quorum approve/gu)).toHaveLength(1);
    }
  },
);

it.each([{}, { replans: true } as const])("speaks of a rejected plan: %j", async (how) => {
  const { run, sent } = await waiting();
  const text = statusComment(
    evolve(run, { kind: "rejected", ...sent, because: "too brief", ...how }),
  );
  expect(text.match(/\w*\W+brief/giu)).toEqual(["too brief"]);
});
