// The list of verbs: what users need comes first, and the benchmarks stand apart.
import { expect, it } from "vitest";
import { quorum } from "./quorum.ts";

it("lists every verb under a heading, the benchmarks last", async () => {
  const { code, out } = await quorum(["help"]);
  const groups = out
    .split("\n\n")
    .slice(1, -1)
    .map((group) => group.replace(/\n {2}(\S+).*/gu, " $1"));
  expect(groups).toEqual([
    "Try, set up and run: demo check run doctor init start forge",
    "Inspect runs and manage their data: dashboard replay audit flags odds move forget",
    "Benchmarks: eval exercises hanoi scale month simulate protocol timing webhooks cluster " +
      "open-runs",
  ]);
  expect(code).toBe(0);
});
