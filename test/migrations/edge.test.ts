// What holds for journals of every older format: nothing is lost silently, and nothing rewritten.
import { describe, expect, it } from "vitest";
import { headlineOf } from "../../src/core/report/headline.ts";
import { earlySolutionActions } from "../../src/core/run/early-solutions.ts";
import type { Event } from "../../src/core/run/event.ts";
import { raiseFormat, runAfter, stepsIn } from "../../src/engine/journal/edge.ts";
import { foldJournal } from "../../src/engine/journal/fold.ts";
import { maintainer } from "../core/run/facts.ts";
import { stage } from "../engine/stage.ts";
import { asStored, storedEventsOf } from "../golden/golden.ts";
import { takenUp } from "../golden/taken-up.ts";

const ofEachFormat = ["format1/done", "plain", "outcomes-recorded"];

const without = (name: string, isLeftOut: (event: Event) => boolean) =>
  storedEventsOf(name).filter((event) => !isLeftOut(event));

const withOther = (name: string, kind: string, fields: object) =>
  storedEventsOf(name).map((one) => (one.kind === kind ? asStored({ ...one, ...fields }) : one));

const hasRole = (role: string) => (one: Event) =>
  one.kind === "answered" && one.sample.role === role;

describe("a conversion that cannot place", () => {
  const poll = { kind: "step", unit: 9, attempt: 1, step: 0 };
  const isOfCode = (one: Event) => one.kind === "decided" && one.of === "code";
  const config = { ...runAfter(storedEventsOf("plain")).started.config, provers: { lean: {} } };

  it.each([
    ["a merge of format 1", "merged", withOther("format1/done", "merged", { unit: 9 })],
    ["a paid vote of format 1", "restored", withOther("format1/done", "sampled", { poll })],
    ["a call for a plan that nobody elected", "called", without("plain", hasRole("approval"))],
    ["a push without a winner", "pushed", without("plain", hasRole("code"))],
    ["a push of format 3", "pushed", without("outcomes-recorded", isOfCode)],
    [
      "a merge of format 3",
      "merged",
      without("overruled", (one) => isOfCode(one) || one.kind === "pushed"),
    ],
    [
      "the calls of a run that is refused today",
      "called",
      withOther("plain", "started", { config, sandboxed: false }),
    ],
  ])("%s leaves the run unreadable, and its journal as it is", async (_, kind, events) => {
    const one = stage();
    const { run: id } = runAfter(events.slice(0, 1)).started;
    one.journal.append(id, 0, events);
    const { unreadable, version } = foldJournal(one.journal, id);
    expect(unreadable).toContain(
      `beyond event ${version} (the event ${kind} of an earlier format has no place in the run)`,
    );
    one.engine().resume();
    expect(await one.engine().tell(id, { kind: "retried", at: 0, by: maintainer })).toBe(false);
    expect([...one.journal.read(id)].flat()).toEqual(events);
  });
});

describe.each(ofEachFormat)("the journal %s", (name) => {
  const events = storedEventsOf(name);
  const { run: id } = runAfter(events).started;

  it("has the version of its stored events, which stay as they are", () => {
    const read = structuredClone(events);
    expect(foldJournal({ read: () => [read] }, id).version).toBe(events.length);
    expect(read).toEqual(events);
  });

  it("means the same after its format is raised", () => {
    const run = runAfter(events);
    expect(runAfter([...events, raiseFormat(run.at)])).toMatchObject({
      phase: run.phase,
      spend: run.spend,
      units: run.units,
    });
  });

  it("goes on with formatRaised before any other event", async () => {
    const open = events.slice(0, events.map(({ kind }): string => kind).indexOf("lineOpened") + 1);
    const one = await takenUp([open]);
    await one.play();
    const journal = [...one.journal.read(id)].flat();
    expect(journal.slice(0, open.length)).toEqual(open);
    expect(journal[open.length]).toMatchObject({ kind: "formatRaised", format: 4 });
    expect(journal.filter(({ kind }) => kind === "formatRaised")).toHaveLength(1);
  });
});

it.each(["overruled", "outcomes-recorded", "solved-ahead", "settles-by-ballot"])(
  "%s buys no early solution once a unit's solvers have answered",
  (name) => {
    const late = [...stepsIn(storedEventsOf(name))].filter(({ run }) =>
      run.units.some(({ phase }) => phase.kind === "elected" || phase.kind === "blocked"),
    );
    expect(late).not.toEqual([]);
    expect(late.flatMap(({ run }) => earlySolutionActions(run))).toEqual([]);
  },
);

it("a pull request that was opened without an editor still waits for its review", () => {
  expect(headlineOf(runAfter(storedEventsOf("without-tests"))).state).toBe("needs a person");
});
