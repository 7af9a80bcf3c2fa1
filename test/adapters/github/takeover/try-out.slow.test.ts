// Runs that would end the process which folds them.
import { expect, it, onTestFinished } from "vitest";
import { makeTryOut } from "../../../../src/adapters/github/takeover/try-out.ts";
import { isolates, opened } from "../../sandbox/opened.ts";
import { recorded } from "./recorded.ts";

it.runIf(isolates)("names the run that takes all memory, and passes the others", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.end());
  const tryOut = makeTryOut(sandbox);
  const { started, events } = recorded("approved");
  const config = { ...started.config, vote: { ...started.config.vote, proposals: 30_000_000 } };
  const verdicts = await tryOut([events, [{ ...started, sandboxed: false, config }], events]);
  expect(verdicts).toEqual([null, expect.stringContaining("more than 512 MiB"), null]);
});

it("passes no run without a sandbox", async () => {
  const verdicts = await makeTryOut(null)([recorded("approved").events]);
  expect(verdicts).toEqual([expect.stringContaining("no sandbox")]);
});
