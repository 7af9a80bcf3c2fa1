// Quorum takes a timeout and a reset alike, so the matrix plays one before the effect and the other
// after it.
import { expect, it } from "vitest";
import { readFailure, toOutsideError } from "../../../src/adapters/github/api/errors.ts";
import { makeOctokit } from "../../../src/adapters/github/api/request.ts";
import { faults } from "./faults.ts";

it.each(Object.entries(faults).filter(([named]) => /^(?:reset|timeout)/.test(named)))(
  "a %s is a failure to retry, after which only a write has an unknown outcome",
  async (_name, fault) => {
    const octokit = makeOctokit("http://127.0.0.1", () =>
      fault.respond(async () => new Response()),
    );
    const failure = readFailure(await octokit.request("GET /app").catch((error: unknown) => error));
    expect([false, true].map((write) => toOutsideError(failure, "trying", write, 0))).toMatchObject(
      ["none", "unknown"].map((outcome) => ({ outcome, lasting: false, retryAfterMs: null })),
    );
  },
);
