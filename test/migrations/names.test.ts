// The names of formats 1 to 3 end at the edge, in journals and in saved conversations.
import { expect, it } from "vitest";
import { journalFormat } from "../../src/core/run/started.ts";
import { todaysConversations } from "../../src/engine/journal/edge.ts";
import { fromFormat3, renamedKinds } from "../../src/migrations/format3.ts";
import { claim, fault } from "../core/run/answers.ts";
import { startedWith } from "../core/run/facts.ts";
import { allNames, eventsOf, storedEventsOf } from "../golden/golden.ts";

const oldName = new RegExp(
  [
    `"kind":"(?:${Object.keys(renamedKinds).join("|")})","at"`,
    '"(?:dismissed|remote|isMarked|lookMs)":',
    '"ciRoute":"line"',
    '"line":"[0-9a-f]{40}"',
    '"key":"(?:look|lookChild|lookLine|measureLine|openLine|rehearse)["/]',
  ].join("|"),
  "u",
);

const convert = (stored: object) => fromFormat3(JSON.parse(JSON.stringify(stored)));

const olderNames = allNames().filter((name) =>
  storedEventsOf(name).some((one) => one.kind === "started" && one.format !== journalFormat),
);

it.each(olderNames)("leaves no old name in the events of %s", (name) => {
  expect(JSON.stringify(storedEventsOf(name))).toMatch(oldName);
  expect(oldName.exec(JSON.stringify(eventsOf(name)))?.[0]).toBeUndefined();
  expect(eventsOf(name).filter(({ kind }) => kind in renamedKinds)).toEqual([]);
});

it.each([
  ["look/1/abc", "pollPull/1/abc"],
  ["lookChild/1/2", "pollChild/1/2"],
  ["lookLine", "pollFinal"],
  ["measureLine/abc", "measureBranch/abc"],
  ["openLine", "openBranch"],
  ["rehearse", "testBase"],
  ["push/1/1/abc", "push/1/1/abc"],
])("counts a failure of %s for the action %s", (key, today) => {
  const converted = convert({ kind: "faltered", at: 1, key, because: "503" });
  expect(converted).toEqual({ kind: "actionFailed", at: 1, key: today, because: "503" });
});

const [wrong, huge, odd, old] = ["a", "b", "c", "d"].map((one) => claim(`${one}.`, `${one}()`));
const corrected = fault("Zero.", "f(0)");
const lists = {
  faults: [corrected],
  dismissed: [wrong],
  remote: [huge, { ...odd, isMarked: true }, { ...old, isOld: true }, wrong],
};
const findings = [
  { ...wrong, status: "blocking" },
  { ...huge, status: "rare" },
  { ...odd, status: "doubted" },
  { ...old, status: "old" },
  { ...corrected, status: "corrected" },
];

it("gives each finding of a winner its status, and the worse one if it has two", () => {
  const outcome = { kind: "elected", won: { examined: lists } };
  expect(convert({ kind: "decided", of: "code", outcome })).toHaveProperty("outcome.won", {
    examined: { findings },
  });
  const repairing = convert({ ...startedWith(), repairs: { won: outcome.won } });
  expect(repairing).toHaveProperty("repairs.won", { examined: { findings } });
});

it("continues a saved conversation under today's key, with today's findings", async () => {
  const last = { kind: "vote", objections: [], remote: [huge] };
  const usable = { kind: "code", examination: lists };
  const saved = new Map([["rehearse", JSON.stringify({ turns: [], last, usable })]]);
  const store = todaysConversations({
    keys: () => [...saved.keys()],
    load: async (_, key) => saved.get(key) ?? null,
    save: (_, key, json) => {
      if (json === null) saved.delete(key);
      else saved.set(key, json);
    },
  });
  const { run } = startedWith();
  expect(store.keys(run)).toEqual(["testBase"]);
  expect(JSON.parse((await store.load(run, "testBase")) ?? "")).toEqual({
    turns: [],
    last: { kind: "vote", objections: [], rare: [huge] },
    usable: { kind: "code", examination: { findings } },
  });
  store.save(run, "testBase", null);
  expect(saved.size).toBe(0);
});

it.each([
  ["the run of #7, which it is a part of, was stopped, by ann", true],
  ["its issue was closed", undefined],
])("knows whether a child was stopped with its parent from %j", (because, isWithParent) => {
  const stop = { kind: "stopped", because };
  expect(convert(stop)).toEqual({ ...stop, isWithParent });
  const view = { because: `stopped by ann: ${because}`, progress: {} };
  expect(convert({ kind: "childSeen", view })).toEqual({
    kind: "childSeen",
    view: { ...view, isStoppedWithParent: isWithParent },
  });
});
