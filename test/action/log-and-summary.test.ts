// What a job prints for people.
import { expect, it, onTestFinished, vi } from "vitest";
import { openJobLog } from "../../src/action/log-and-summary.ts";
import { registerSecrets } from "../../src/engine/secrets.ts";

it("prints one plain line for each problem, without secrets and without each write", () => {
  const printed = vi.spyOn(console, "log").mockImplementation(() => undefined);
  onTestFinished(() => printed.mockRestore());
  registerSecrets(["the-key-of-the-model"]);
  const { log } = openJobLog("info");
  log.info({ method: "POST", path: "/repos/octo/hello/pulls" }, "GitHub write");
  log.info({ issue: 7, result: "not permitted" }, "event handled");
  log.info({ issue: 7, progress: "25 s · $0.01 spent · u1 verifying" }, "run is working");
  log.warn({ because: "refused\nthe-key-of-the-model" }, "sweep interrupted");
  expect(printed.mock.calls.flat()).toEqual([
    "#7 event handled: not permitted",
    "#7 run is working: 25 s · $0.01 spent · u1 verifying",
    "warning: sweep interrupted: refused [redacted]",
  ]);
});
