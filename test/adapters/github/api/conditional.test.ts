// What is kept for conditional requests, and what is not.
import { expect, it } from "vitest";
import { withConditionalRequests } from "../../../../src/adapters/github/api/request.ts";

/** A server whose bodies never change. `confirmed` lists the paths that it answered with 304. */
function serving(bodyOf: (path: string) => string, charactersMax?: number) {
  const confirmed: string[] = [];
  const server: typeof fetch = async (input, init) => {
    const { url, headers: asked } = new Request(input, init);
    const path = new URL(url).pathname;
    if (asked.get("if-none-match") === `"${path}"`) {
      confirmed.push(path);
      return new Response(null, { status: 304, headers: { "x-ratelimit-remaining": "7" } });
    }
    const headers = { etag: `"${path}"`, "content-type": "application/json", link: "<next>" };
    return new Response(bodyOf(path), { headers });
  };
  const fetcher = withConditionalRequests(server, charactersMax);
  const send = (path: string, method = "GET") => fetcher(`https://github.test${path}`, { method });
  return { confirmed, send };
}

it("a 304 yields the kept body and link, with the current rate limit", async () => {
  const { send, confirmed } = serving(() => "[1]");
  await send("/a");
  const again = await send("/a");
  expect(confirmed).toEqual(["/a"]);
  expect([again.status, await again.text()]).toEqual([200, "[1]"]);
  expect(again.headers.get("link")).toBe("<next>");
  expect(again.headers.get("x-ratelimit-remaining")).toBe("7");
});

it("the least recently used response goes when the cache is full", async () => {
  const { send, confirmed } = serving(() => '"12345678"', 160);
  for (let i = 0; i < 16; i += 1) await send(`/${i}`);
  for (const path of ["/0", "/16", "/0", "/2", "/1"]) await send(path);
  expect(confirmed).toEqual(["/0", "/0", "/2"]);
});

it.each([
  ["a truncated body", '{"a":', "GET"],
  ["a large body", `"${"a".repeat(20)}"`, "GET"],
  ["the response to a write", "{}", "POST"],
])("%s is not kept", async (_name, body, method) => {
  const { send, confirmed } = serving(() => body, 160);
  expect(await (await send("/a", method)).text()).toBe(body);
  await send("/a");
  expect(confirmed).toEqual([]);
});
