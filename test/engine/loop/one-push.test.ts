// A push that is in progress is in no journal yet, and must hold the next one back all the same.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, stage, type Stage } from "../stage.ts";

it("pushes each unit once when an earlier one is elected during a push", async () => {
  const sleep = (ms: number) =>
    new Promise<void>((resolve) => one.time.at(one.time.now() + ms, resolve));
  const pushing = Promise.withResolvers<void>();
  const pushed: number[] = [];
  const one: Stage = stage({
    plan: planOf(unit("u1"), unit("u2")),
    terms: { sandboxed: false },
    agents: (agents) => ({
      ...agents,
      async sample(action, ...rest) {
        if (action.unit === 0) await pushing.promise;
        return await agents.sample(action, ...rest);
      },
    }),
    repository: (repository) => ({
      ...repository,
      async commit(draft) {
        pushing.resolve();
        await sleep(10 * minute);
        return await repository.commit(draft);
      },
    }),
    watch: (event) => {
      if (event.kind === "pushed") pushed.push(event.unit);
    },
  });
  await one.play();
  expect(one.summary().merged).toBe(2);
  expect(pushed).toEqual([1, 0]);
});
