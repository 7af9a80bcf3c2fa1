// What a local approving review covers.
import { expect, it } from "vitest";
import { openReviews } from "../../src/cli/terminal-questions.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import {
  commit,
  described,
  opened,
  planOf,
  plus,
  readyUnit,
  stateOf,
  unit,
} from "../core/run/facts.ts";

function waiting(head: string, attempt = 1, outdated = ["old"]): Run {
  const plan = planOf({ ...unit("u1"), revised: true, outdated }, unit("u2"));
  const run = described(
    plus(opened(plan, { config: { merge: { into: "base" } } }), readyUnit(0, commit(head))),
  );
  const state = { ...stateOf(run, 0), attempt, describedAttempt: attempt };
  return { ...run, units: run.units.with(0, state) };
}

it("is repeated for a rebase, but not for another attempt or another reason", () => {
  const heads: string[] = [];
  const reviews = openReviews(
    () => null,
    ({ head }) => void heads.push(head),
  );
  expect(reviews.renew(waiting("2"))).toBe(false);
  for (const review of reviews.waiting(waiting("2"))) reviews.approve(review);
  const later = [waiting("3"), waiting("4", 2), waiting("5", 1, ["other"])];
  expect(later.map((run) => reviews.renew(run))).toEqual([true, false, false]);
  expect(heads).toEqual([commit("2"), commit("3")]);
});

it("is repeated at the first poll of the rebased unit, while other units still work", async () => {
  const heads: string[] = [];
  const reviews = openReviews(
    () => null,
    ({ head }) => void heads.push(head),
  );
  for (const review of reviews.waiting(waiting("2"))) reviews.approve(review);
  reviews.watch({ kind: "pullPolled" } as Event, waiting("3"));
  await Promise.resolve();
  expect(heads).toEqual([commit("2"), commit("3")]);
});
