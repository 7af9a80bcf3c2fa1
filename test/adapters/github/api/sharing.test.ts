// Identical reads share a request, but never one that began before them.
import { expect, it } from "vitest";
import { makeSharedReads } from "../../../../src/engine/limits/queues.ts";
import { until } from "../../../until.ts";

function reading() {
  const share = makeSharedReads<string>();
  const sent: { answer(value: string): void; fail(error: Error): void }[] = [];
  const read = (key = "a") =>
    share(key, () => new Promise((answer, fail) => sent.push({ answer, fail })));
  const request = async (nth: number) => {
    await until(`request ${nth}`, () => sent.length >= nth);
    return sent[nth - 1];
  };
  return { read, request, sent };
}

it("those who ask while a read is in flight share the next one", async () => {
  const { read, request, sent } = reading();
  const early = [read(), read()];
  const first = await request(1);
  const late = [read(), read(), read()];
  first?.answer("old");
  (await request(2))?.answer("new");
  expect(await Promise.all([...early, ...late])).toEqual(["old", "old", "new", "new", "new"]);
  expect(sent).toHaveLength(2);
});

it("a failure reaches neither later callers nor other reads", async () => {
  const { read, request } = reading();
  const [failing, other] = [read(), read("b")];
  (await request(2))?.answer("b");
  const later = read();
  (await request(1))?.fail(new Error("reset"));
  await expect(failing).rejects.toThrow("reset");
  (await request(3))?.answer("a");
  expect([await later, await other]).toEqual(["a", "b"]);
});
