// The second reading of passed checks.
import { expect, it } from "vitest";
import { awaitsCi, confirmGreen } from "../../../src/core/ci/ci-passed-or-failed.ts";

const first = confirmGreen("a succeeded", null, 100, 30);

it("neither shortens nor extends the wait for a reading in between", () => {
  expect(first).toMatchObject({ ci: "pending", confirmAt: 130 });
  expect(confirmGreen("a succeeded", first, 129, 30)).toEqual(first);
});

it("is green after the wait, and stays green", () => {
  const second = confirmGreen("a succeeded", first, 130, 30);
  expect(second).toEqual({ ci: "green", because: "a succeeded" });
  expect(confirmGreen("a succeeded", second, 131, 30)).toEqual(second);
});

it("waits again when another check has appeared", () => {
  expect(confirmGreen("a, b succeeded", first, 130, 30).confirmAt).toBe(160);
});

it("does not count the wait as silence of CI", () => {
  expect(awaitsCi(first)).toBe(false);
});
