// Requests of a worker whose lease ends while they are on their way out.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { machineClock } from "../../src/adapters/clock.ts";
import { checkedFetch, httpFetch } from "../../src/adapters/http.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { draw, prompt, settings } from "./models/questions.ts";

/** A server that echoes, and a `fetch` whose lease ends at this event of undici. */
async function losingLeaseAt(event: string) {
  const seen: unknown[] = [];
  const server = createServer((request, response) => {
    seen.push(request.method);
    text(request).then(
      (body) => response.writeHead(201, { etag: "a" }).end(body),
      () => {},
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const lease = new AbortController();
  const lose = () => lease.abort("lost");
  subscribe(`undici:${event}`, lose);
  onTestFinished(() => {
    unsubscribe(`undici:${event}`, lose);
    server.close().closeAllConnections();
  });
  const send = checkedFetch(() => {
    if (lease.signal.aborted) throw new Error("lease ended");
  });
  return { seen, send, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const refused = { cause: { message: "lease ended" } };

it.each([
  ["POST", "client:connected", "{}"],
  ["POST", "client:sendHeaders", "{}"],
  ["PUT", "client:sendHeaders", ""],
  ["DELETE", "client:connected", null],
])("sends no %s when the lease ends at %s", async (method, event, body) => {
  const { seen, send, url } = await losingLeaseAt(event);
  await expect(send(url, { method, body })).rejects.toMatchObject(refused);
  expect(seen).toEqual([]);
});

it("makes no model call when the lease ends while it connects", async () => {
  const { seen, send, url } = await losingLeaseAt("client:connected");
  const model = openModel(settings({ OPENAI_BASE_URL: url }), machineClock, null, undefined, send);
  expect(await model.sample(prompt, draw)).toMatchObject({ kind: "failed" });
  expect(seen).toEqual([]);
});

it("gives the whole answer to what was sent in time, and sends nothing after it", async () => {
  const { seen, send, url } = await losingLeaseAt("request:bodySent");
  const body = "ü".repeat(500_000);
  const answer = await send(url, { method: "POST", body });
  expect([answer.status, answer.headers.get("etag"), await answer.text()]).toEqual([
    201,
    "a",
    body,
  ]);
  await expect(send(url)).rejects.toThrow("lease ended");
  expect(seen).toEqual(["POST"]);
});

it("does not finish an upload during which the lease ends", async () => {
  const { send, url } = await losingLeaseAt("request:bodyChunkSent");
  await expect(send(url, { method: "POST", body: "a".repeat(1e6) })).rejects.toMatchObject(refused);
});

it.each([
  ["GET", 1, null],
  ["GET", 2, null],
  ["POST", 1, "{}"],
  ["POST", 2, "{}"],
  ["POST", 3, "{}"],
])("rejects a %s that check %i also aborts, on an open connection", async (method, nth, body) => {
  const { seen, url } = await losingLeaseAt("never");
  await httpFetch(url).then((answer) => answer.text());
  await setTimeout(10);
  const lease = new AbortController();
  let checks = 0;
  const send = checkedFetch(() => {
    checks += 1;
    if (checks === nth) lease.abort(new Error("lease ended"));
    lease.signal.throwIfAborted();
  });
  await expect(send(url, { method, body, signal: lease.signal })).rejects.toThrow("lease ended");
  expect(seen).toEqual(["GET"]);
});
