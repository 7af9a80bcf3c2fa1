// Which repositories are worked on when there are more of them than slots.
import { setImmediate } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { openRepositorySlots } from "../../../src/engine/loop/slots.ts";

function stage(count: number) {
  const time = { now: 0 };
  const at = (_: number, wake: () => void) => (queueMicrotask(wake), () => {});
  const inSlot = openRepositorySlots(count, { now: () => time.now, at });
  const running = new Map<string, () => void>();
  const ask = (repository: number, name: string, signal = new AbortController().signal) =>
    inSlot(repository, signal, () => new Promise<void>((end) => running.set(name, end)));
  async function finish(...names: string[]): Promise<string[]> {
    for (const name of names) running.get(name)?.();
    for (const name of names) running.delete(name);
    await setImmediate();
    return [...running.keys()];
  }
  return { time, ask, finish };
}

describe("the slots of repositories", () => {
  it("let all work of a repository share one, and go to the longest waiting", async () => {
    const { ask, finish } = stage(2);
    for (const name of ["1a", "1b", "2a", "3a", "4a", "3b", "1c"]) void ask(parseInt(name), name);
    expect(await finish()).toEqual(["1a", "1b", "2a", "1c"]);
    expect(await finish("1a", "1b")).toEqual(["2a", "1c"]);
    expect(await finish("2a")).toEqual(["1c", "3a", "3b"]);
    expect(await finish("1c")).toEqual(["3a", "3b", "4a"]);
  });

  it("make a repository that always has work yield after five minutes", async () => {
    const { time, ask, finish } = stage(1);
    for (const name of ["1a", "2a"]) void ask(parseInt(name), name);
    time.now = 300_001;
    void ask(1, "1b");
    expect(await finish("1a")).toEqual(["2a"]);
    expect(await finish("2a")).toEqual(["1b"]);
  });

  it("drop waiting work whose run is stopped", async () => {
    const { ask, finish } = stage(1);
    const stop = new AbortController();
    const [, stopped] = [ask(1, "1a"), ask(2, "2a", stop.signal), ask(3, "3a")];
    stop.abort(new Error("stopped"));
    await expect(stopped).rejects.toThrow("stopped");
    expect(await finish("1a")).toEqual(["3a"]);
  });
});
