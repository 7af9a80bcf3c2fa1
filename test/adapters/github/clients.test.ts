// The clients of repositories are dropped when unused, but there are never two for one.
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { keepClients } from "../../../src/adapters/github/api/clients.ts";

async function collectGarbage(): Promise<void> {
  setFlagsFromString("--expose-gc");
  await setImmediate();
  (runInNewContext("gc") as () => void)();
}

it("keeps a client that is held or was used in the last minute, and drops the others", async () => {
  const clock = { time: 0, now: () => clock.time };
  const find = keepClients<{ made: number; markUsed(): void }>(clock);
  const clientOf = (key: string) => find(key, (markUsed) => ({ made: clock.time, markUsed }));
  const held = clientOf("held");
  const used = new WeakRef(clientOf("used"));
  clientOf("idle");
  clock.time = 61_000;
  used.deref()?.markUsed();
  for (let n = 0; n < 300; n += 1) clientOf(`other ${n}`);
  await collectGarbage();
  expect(["used", "idle"].map((key) => clientOf(key).made)).toEqual([0, 61_000]);
  expect(clientOf("held")).toBe(held);
});
