// Webhooks through a smee channel: the ingress decides, and a lost connection is made again.
import { expect, it, onTestFinished } from "vitest";
import { signWebhook } from "../../../../lab/webhooks/sign.ts";
import { makeIngress, webhookPath } from "../../../../src/adapters/github/webhook-endpoint.ts";
import { openRelay } from "../../../../src/adapters/github/webhook/smee-relay.ts";
import type { IncomingDelivery } from "../../../../src/engine/inbox.ts";
import type { Clock } from "../../../../src/engine/ports.ts";
import { openServer } from "../../../../src/service/http-server.ts";
import { openChannel } from "../../../cli/app-setup/channel.ts";
import { until } from "../../../until.ts";

const secrets = ["7c1e9a40d2b86f35"] as const;

async function stage() {
  const channel = await openChannel();
  const [kept, logged] = [new Array<IncomingDelivery>(), new Array<string>()];
  const say = (fields: object, text: string) => void logged.push(text + JSON.stringify(fields));
  const log = { debug: () => {}, info: () => {}, warn: say, error: say };
  const timers = new Set<{ when: number; wake: () => void }>();
  const clock: Clock = {
    now: () => 0,
    at(when, wake) {
      const timer = { when, wake };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  };
  /** Ends a wait of this length, once there is one. */
  const elapse = (ms: number) =>
    until(`a wait of ${ms} ms`, () => {
      const timer = [...timers].find(({ when }) => when === ms);
      timer?.wake();
      return timer !== undefined && (timers.delete(timer) || true);
    });
  const inbox = { put: async (one: IncomingDelivery) => (kept.push(one), "new" as const) };
  const parts = { secrets, clock, log };
  const ingress = makeIngress({ ...parts, inbox, arrived: () => {}, unready: () => null });
  const server = await openServer(ingress, "127.0.0.1", 0);
  const relay = openRelay({ ...parts, channel: channel.url, target: server.url + webhookPath });
  onTestFinished(() => relay.close().then(() => server.close()));
  await relay.tried;
  const deliver = (body: string, signature = signWebhook(body, secrets[0])) => {
    const named = { "x-github-event": "issues", "x-github-delivery": "d-1" };
    const headers = { ...named, "x-hub-signature-256": signature };
    return fetch(channel.url, { method: "POST", headers, body });
  };
  return { channel, relay, kept, logged, deliver, elapse };
}

it.each([
  '{"body":"ä 😀 <b>\\n"}',
  String.raw`{"body":"\u001B[0m and the text \\u001b"}`,
  String.raw`{"body":"\u003cb\u003e \u0026 \u2028"}`,
])("restores the signed bytes of %s", async (body) => {
  const { deliver, kept, logged } = await stage();
  await deliver(body);
  await until("a result", () => kept.length + logged.length > 0);
  expect(kept).toMatchObject([{ payload: body, event: "issues", delivery: "d-1" }]);
});

it("takes nothing that is changed, unsigned or no webhook, and continues after it", async () => {
  const { channel, deliver, kept, logged } = await stage();
  await deliver('{"a":2}', signWebhook('{"a":1}', secrets[0]));
  await deliver('{"a":2}', "");
  channel.send("not JSON");
  await deliver('{"a":3}');
  await until("the last is kept", () => kept.length > 0);
  expect(kept).toMatchObject([{ payload: '{"a":3}' }]);
  expect(logged).toHaveLength(3);
  expect(logged[0]).toContain("signature does not match");
});

it("reconnects after a hang-up, with longer pauses, and after silence", async () => {
  const { channel, relay, deliver, kept, logged, elapse } = await stage();
  channel.state.isDown = true;
  channel.hangUp();
  await elapse(1000);
  await until("the second failure", () => logged.length === 2);
  expect(relay.isConnected()).toBe(false);
  channel.state.isDown = false;
  await elapse(2000);
  await elapse(75_000);
  await elapse(1000);
  await until("it is connected", () => relay.isConnected());
  await deliver("{}");
  await until("it is kept", () => kept.length === 1);
  expect(channel.state.connections).toBe(4);
  expect(logged.join()).toContain("it stopped responding");
  expect(logged.join()).not.toContain(new URL(channel.url).pathname);
});
