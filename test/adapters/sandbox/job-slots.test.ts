// An exclusive job has the machine to itself, and agents do not queue behind tests.
import { setImmediate as settled } from "node:timers/promises";
import { expect, it } from "vitest";
import { openSlots } from "../../../src/adapters/sandbox/job-slots.ts";

it("starts an exclusive job when all others have ended, and no other until it ends", async () => {
  const slots = openSlots(3);
  const running = new Map<string, number>();
  const start = (name: string) =>
    void slots.take(name, name === "alone").then((slot) => running.set(name, slot));
  async function end(name: string) {
    slots.give(running.get(name) ?? NaN);
    running.delete(name);
    await settled();
    return [...running.keys()];
  }
  for (const name of ["a", "b", "alone", "c", "d"]) start(name);
  await settled();
  expect(await end("a")).toEqual(["b"]);
  expect(await end("b")).toEqual(["alone"]);
  expect(await end("alone")).toEqual(["c", "d"]);
});

it("starts an agent's command and its probe while tests wait, one of each", async () => {
  const slots = openSlots(1);
  const started = new Map<string, number>();
  for (const kind of ["tests", "other", "command"] as const) {
    for (const name of [kind, `second ${kind}`])
      void slots.take("", false, kind).then((slot) => started.set(name, slot));
  }
  await settled();
  expect([...started.keys()]).toEqual(["tests", "other", "command"]);
  for (const name of ["command", "other"]) slots.give(started.get(name) ?? NaN);
  await settled();
  expect([...started.keys()].slice(3)).toEqual(["second command", "second other"]);
});
