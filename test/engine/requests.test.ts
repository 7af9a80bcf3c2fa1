// A request for a change that meets a crash or a waiver at the worst moment.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import type { Event } from "../../src/core/run/event.ts";
import { maintainer } from "../core/run/facts.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

const terms = { follows: true } as const;

function tell(one: Stage, event: object): void {
  void one.engine().tell(one.started.run, { at: one.time.now(), ...event } as Event);
}
const request = { kind: "fixRequested", by: maintainer, key: "1", text: "Shout." };

it.each([
  ["a request", [request]],
  ["a request and a stop", [request, { kind: "stopped", by: maintainer }]],
])("takes back a pass that a killed job did not record, after %s", async (_, events) => {
  const repository: Play["repository"] = (usual) => ({
    ...usual,
    async check(draft) {
      await usual.check(draft);
      if (draft.conclusion === "success" && one.deaths() === 0) one.die();
    },
  });
  const one = stage({ terms, adopts: true, commitMs: 20, repository });
  await one.play(1);
  await one.time.run(() => one.deaths() > 0, 10 * minute);
  const [passed] = one.github.gates.filter(({ passes }) => passes);
  await one.play(1001);
  for (const event of events) tell(one, event);
  await one.play(20_000);
  const gates = one.github.gates.filter(({ head }) => head === passed?.head);
  expect(gates.map(({ passes }) => passes)).toEqual([true, false]);
});

it("pushes a change that was elected just before its request was waived", async () => {
  let fails = true;
  const one = stage({
    plan: { units: [unit("u1")] },
    terms,
    agents: (usual) => ({
      ...usual,
      sample: async (action, place, call) =>
        action.unit === 1 && fails
          ? { kind: "spoiled", flag: "check", cause: "an existing test fails" }
          : await usual.sample(action, place, call),
    }),
  });
  await one.play(20 * minute);
  tell(one, request);
  await one.play(20 * minute);
  fails = false;
  tell(one, { kind: "retried", by: maintainer });
  await one.time.run(() => one.run().units[1]?.phase.kind === "elected", 60 * minute);
  tell(one, { kind: "requestsEnded", keys: ["fix 1"], because: "it was approved" });
  await one.play(20 * minute);
  expect(one.run().remarks?.rounds.map(({ outcome }) => outcome?.kind)).toEqual(["pushed"]);
});

it("adds nothing to the journal of a stopped run that a job takes over", async () => {
  const merge = { ...defaultConfig.merge, into: "base", approvals: 1 } as const;
  const one = stage({ terms, adopts: true, commitMs: 20, config: { merge } });
  await one.play(10 * minute);
  expect(one.run().units[0]?.gatePosted?.conclusion).toBe("action_required");
  tell(one, { kind: "stopped", by: maintainer });
  await one.play(10 * minute);
  one.die();
  await one.play(minute);
  const events = [...one.journal.read(one.started.run)].flat();
  expect(events.filter(({ kind }) => kind === "resumed")).toEqual([]);
});
