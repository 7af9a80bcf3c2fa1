// An exclusive job has the machine to itself.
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
