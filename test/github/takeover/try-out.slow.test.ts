// Runs that would end the process which folds them.
import { expect, it } from "vitest";
import { tryOut } from "../../../src/github/takeover/try-out.ts";
import { recorded } from "./recorded.ts";

it("names the run that takes all memory, and passes those around it", async () => {
  const { started, events } = recorded("approved");
  const config = { ...started.config, vote: { ...started.config.vote, proposals: 30_000_000 } };
  const verdicts = await tryOut([events, [{ ...started, sandboxed: false, config }], events]);
  expect(verdicts).toEqual([null, expect.stringContaining("more than 512 MiB"), null]);
});
