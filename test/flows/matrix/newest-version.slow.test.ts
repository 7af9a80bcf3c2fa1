// GitHub answers in a newer version of its API than Quorum names.
import { afterEach, it } from "vitest";
import { tearDown } from "../stage.ts";
import { expectEveryOperationToMeet } from "./play.ts";

afterEach(tearDown);

it("every operation works with the responses of the newest API version", () => {
  // Not checked against the contract, which describes the version that Quorum names.
  const newest: typeof fetch = (url, init) => {
    const headers = new Headers(init?.headers);
    headers.set("x-github-api-version", "2026-03-10");
    return fetch(url, { ...init, headers });
  };
  return expectEveryOperationToMeet({ respond: (send) => send() }, newest);
});
