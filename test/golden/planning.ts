// Stories in which people are asked about a plan, and change it.
import { maintainer } from "../core/run/facts.ts";
import { diamond } from "../engine/eventful.ts";
import { minute, stage, type Stage } from "../engine/stage.ts";

export async function replanned(): Promise<Stage> {
  const one = stage({ plan: diamond, config: { approval: "always" } });
  const said = { at: one.time.now(), by: maintainer };
  const text = { title: "Words", body: "All are right.", updatedAt: said.at, trusted: false };
  for (const event of [
    { kind: "issueEdited", at: said.at, ...text },
    { kind: "rejected", ...said, because: "too coarse", replans: true },
    { kind: "planEdited", ...said, verb: "merge", units: ["u2", "u3"] },
    { kind: "planEdited", ...said, verb: "split", units: ["u2"], how: "by file" },
    { kind: "planEdited", ...said, verb: "drop", units: ["u4"] },
  ] as const) {
    await one.play(minute);
    void one.engine().tell(one.started.run, { ...event, at: one.time.now() });
  }
  await one.play(minute);
  return one;
}

export async function notified(): Promise<Stage> {
  const one = stage({ config: { approval: "always" }, terms: { notifies: true } });
  await one.play(minute);
  return one;
}

export async function answered(): Promise<Stage> {
  const topic = "Which word is meant.";
  const readings = [{ topic, options: ["It says right.", "It says correct."] }];
  const units = diamond.units.slice(0, 1).map((unit) => ({ ...unit, open: [topic], readings }));
  const one = stage({ plan: { units }, terms: { mode: "plan" } });
  const chosen = { kind: "chosen", unit: null, text: "1b" } as const;
  for (const [command, answer] of [
    [chosen, "It says correct."],
    [{ kind: "approved" }, "It says right."],
  ] as const) {
    await one.play(minute);
    const sent = { at: one.time.now(), by: maintainer, planAnswers: [{ topic, answer }] };
    void one.engine().tell(one.started.run, { ...command, ...sent });
  }
  await one.play();
  return one;
}
