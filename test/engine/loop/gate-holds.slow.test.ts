// A bug that may hide a request leaves no gate passed, and the request is met after the fix.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { requestTexts, withRequests } from "../../../lab/simulate/requests.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { haltingFailure } from "../../../src/engine/loop/failures.ts";
import { OutsideError, type Repository } from "../../../src/engine/ports.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { minute, stage, twoUnits, type Play, type Stage } from "../stage.ts";

const isPassed = (one: Stage) => one.github.gates.at(-1)?.passes;
const roundsOf = (one: Stage) => one.run().remarks?.rounds.map(({ outcome }) => outcome?.kind);
const sent = (one: Stage) => ({ at: one.time.now(), by: maintainer });

async function tell(one: Stage, event: Event, ms = minute): Promise<boolean> {
  const [isTaken] = await Promise.all([one.engine().tell(one.started.run, event), one.play(ms)]);
  return isTaken;
}
const ask = (one: Stage, ms?: number) =>
  tell(one, { kind: "fixRequested", ...sent(one), text: requestTexts.easy }, ms);
const retry = (one: Stage) => tell(one, { kind: "retried", ...sent(one) }, 20 * minute);

/** A run whose gate has passed, and whose `evolve` then throws where `bug.meets` says so. */
async function passed(play: Play = {}) {
  const bug: { meets: (event: Event) => boolean } = { meets: () => false };
  const one = stage({
    plan: planOf(unit("u1")),
    terms: { follows: true },
    agents: withRequests,
    commitMs: 20,
    evolve(run, event) {
      if (bug.meets(event)) throw new TypeError("planted");
      return evolve(run, event);
    },
    ...play,
  });
  await one.play(30 * minute);
  expect([one.run().phase.kind, isPassed(one)]).toEqual(["review", true]);
  return { one, bug };
}

async function expectRequestMet(one: Stage): Promise<void> {
  expect(await retry(one)).toBe(true);
  expect([roundsOf(one), isPassed(one)]).toEqual([["pushed"], true]);
}

describe.each<[string, Play]>([
  ["of one unit", {}],
  ["of two units", { plan: twoUnits }],
  ["that is dormant", { loadedMax: 0 }],
  ["of the Action", { adopts: true }],
])("a run %s", (_, play) => {
  it("holds its gate after a bug at a request, which a retry then carries out", async () => {
    const { one, bug } = await passed(play);
    bug.meets = ({ kind }) => kind === "fixRequested";
    await ask(one);
    expect(isPassed(one)).toBe(false);
    expect(one.github.comments[0]?.body).toMatch(/met a bug in Quorum: planted/u);
    expect(await retry(one)).toBe(false);
    bug.meets = () => false;
    await expectRequestMet(one);
  });

  it("holds it after a crash, even if the halt itself cannot be applied", async () => {
    const { one, bug } = await passed(play);
    const from = one.time.now();
    bug.meets = ({ at }) => at >= from;
    await ask(one, 10);
    one.die();
    expect(isPassed(one)).toBe(true);
    await one.play(minute);
    expect(isPassed(one)).toBe(false);
    bug.meets = () => false;
    one.die();
    await one.play(minute);
    await expectRequestMet(one);
  });

  it("holds it if a new version cannot fold an old event, and passes it again", async () => {
    const { one, bug } = await passed(play);
    bug.meets = ({ kind }) => kind === "finalPolled";
    one.die();
    await one.play(2000);
    one.engine().wake();
    await one.play(minute);
    expect(isPassed(one)).toBe(false);
    bug.meets = () => false;
    await retry(one);
    expect([one.run().phase.kind, isPassed(one)]).toEqual(["review", true]);
  });
});

it("reads the reviews of the meantime before the gate can pass again", async () => {
  const { one } = await passed();
  await tell(one, haltingFailure("A bug", one.time.now()));
  const gates = one.github.gates.length;
  one.github.pulls[0]?.changesRequestedBy.push("ann");
  await retry(one);
  expect(one.github.gates.slice(gates - 1).map(({ passes }) => passes)).toEqual([false, false]);
});

it("tries until GitHub takes the hold", async () => {
  let isDown = false;
  const failure = new OutsideError("503", { outcome: "none" });
  const repository = (inner: Repository): Repository => ({
    ...inner,
    check: (draft) => (isDown ? Promise.reject(failure) : inner.check(draft)),
  });
  const { one } = await passed({ repository });
  isDown = true;
  await tell(one, haltingFailure("A bug", one.time.now()), 60 * minute);
  isDown = false;
  await one.play(6 * minute);
  expect(isPassed(one)).toBe(false);
});

it("does not write a status without end if its result meets the bug", async () => {
  const { one, bug } = await passed();
  const comments = () => one.calls.filter((call) => call === "comment").length;
  const [before, from] = [comments(), one.time.now()];
  bug.meets = ({ kind, at }) => kind === "published" && at >= from;
  await ask(one, 30 * minute);
  expect(comments() - before).toBeLessThanOrEqual(3);
  expect(isPassed(one)).toBe(false);
});

it("holds the gate for as long as a bug keeps reviews from being read", async () => {
  let isBroken = false;
  const { one } = await passed({
    async around(_, { kind }, work) {
      if (isBroken && kind === "pollFinal") throw new TypeError("planted");
      return await work();
    },
  });
  isBroken = true;
  one.engine().wake();
  await one.play(minute);
  expect(isPassed(one)).toBe(false);
  isBroken = false;
  await retry(one);
  expect(isPassed(one)).toBe(true);
});
