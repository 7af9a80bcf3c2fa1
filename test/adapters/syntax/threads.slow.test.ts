// A parser thread that is late is waited for while it works and has processor time left.
import { afterEach, expect, it, vi } from "vitest";
import { ParserThreads } from "../../../src/adapters/syntax/open.ts";

afterEach(() => void vi.restoreAllMocks());

const threads = new ParserThreads();
const parses = (): boolean =>
  threads.read({ how: "parse", language: "python", text: "a = 1" }) !== null;

it.each([
  ["gets its time in pieces", [200, 400], true],
  ["has stopped working", [200, 201], false],
  ["has used up its time", [200, 2000], false],
])("handles a thread that %s", (_, usedMs, parsed) => {
  expect(parses()).toBe(true);
  const wait = vi.spyOn(Atomics, "wait");
  const usage = vi.spyOn(process, "cpuUsage").mockReturnValueOnce({ user: 0, system: 0 });
  for (const ms of usedMs) {
    wait.mockReturnValueOnce("timed-out");
    usage.mockReturnValueOnce({ user: ms * 1000, system: 0 });
  }
  expect(parses()).toBe(parsed);
});
