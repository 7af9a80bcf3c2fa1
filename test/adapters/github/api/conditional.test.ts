// What is kept for conditional requests, and what is not.
import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { withConditionalRequests } from "../../../../src/adapters/github/api/request.ts";

/** JSON that deflates to little more than so many bytes. */
const noise = (bytes: number): string =>
  JSON.stringify(createHash("shake128", { outputLength: bytes }).digest("base64"));

/** A server whose bodies never change. `confirmed` lists the paths that it answered with 304. */
function serving(bodyOf: (path: string) => string, bytesMax?: number) {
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
  const fetcher = withConditionalRequests(server, bytesMax);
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
  const { send, confirmed } = serving(() => noise(1000), 8800);
  for (let i = 0; i < 8; i += 1) await send(`/${i}`);
  for (const path of ["/0", "/8", "/0", "/2", "/1"]) await send(path);
  expect(confirmed).toEqual(["/0", "/0", "/2"]);
});

it("keeps a list of 100 pull requests with 17,000 characters each", async () => {
  const pull = `{"body":${noise(3000)},"links":"${"https://github.test/".repeat(650)}"}`;
  const { send, confirmed } = serving(() => `[${Array(100).fill(pull).join()}]`);
  for (const path of ["/pulls", "/pulls"]) await send(path);
  expect(confirmed).toEqual(["/pulls"]);
});

it.each([
  ["a truncated body", '{"a":', "GET"],
  ["a large body", noise(3000), "GET"],
  ["the response to a write", "{}", "POST"],
])("%s is not kept", async (_name, body, method) => {
  const { send, confirmed } = serving(() => body, 8800);
  expect(await (await send("/a", method)).text()).toBe(body);
  await send("/a");
  expect(confirmed).toEqual([]);
});
