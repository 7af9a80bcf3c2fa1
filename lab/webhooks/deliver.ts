// A process of its own that delivers signed webhooks at a rate and says how each was acknowledged.
import { randomUUID } from "node:crypto";
import { Agent, request } from "node:http";
import { z } from "zod";
import { random } from "../simulate/random.ts";
import { signWebhook } from "./sign.ts";

const orderShape = z.object({
  url: z.string(),
  secret: z.string(),
  deliveries: z.number(),
  ratePerSecond: z.number(),
  /** Sends nothing more after a delivery that got no answer. */
  stopsAtFailure: z.boolean(),
});

export type Order = z.output<typeof orderShape>;

const ackShape = z.object({
  delivery: z.string(),
  /** The HTTP status; 0 when there was no answer. */
  status: z.number(),
  /** Since the process began to send, in milliseconds. */
  sentAt: z.number(),
  /** From the request to the end of its answer. */
  ms: z.number(),
  /** How long after its planned moment the request was sent. */
  lagMs: z.number(),
});

export type Ack = z.output<typeof ackShape>;

/** What this program writes to its standard output when every delivery was answered. */
export const acksShape = z.array(ackShape);

/** GitHub waits no longer. Source: GitHub docs, "Best practices for using webhooks". */
const answerMsMax = 10_000;

/**
 * Sends at random moments, as independent people do (a Poisson process), and never waits for an
 * answer before the next request, so that a slow answer delays and hides no other.
 */
async function deliver(order: Order): Promise<readonly Ack[]> {
  const agent = new Agent({ keepAlive: true });
  const chance = random("deliveries");
  const began = performance.now();
  const acks: Promise<Ack>[] = [];
  let due = began;
  let count = order.deliveries;
  const noted = (ack: Ack): Ack => {
    if (ack.status === 0 && order.stopsAtFailure) count = 0;
    return ack;
  };
  await new Promise<void>((resolve) => {
    const sendDue = (): void => {
      for (; acks.length < count && due <= performance.now(); due += gap()) {
        acks.push(post(order, agent, acks.length, { began, due }).then(noted));
      }
      if (acks.length < count) setTimeout(sendDue, Math.max(0, due - performance.now()));
      else resolve();
    };
    const gap = (): number => (-Math.log(1 - chance()) * 1000) / order.ratePerSecond;
    sendDue();
  });
  const answered = await Promise.all(acks);
  agent.destroy();
  return answered;
}

function post(
  order: Order,
  agent: Agent,
  n: number,
  { began, due }: { began: number; due: number },
): Promise<Ack> {
  const { event, body } = webhook(n);
  const delivery = randomUUID();
  const headers = {
    "content-type": "application/json",
    "content-length": body.length,
    "x-github-event": event,
    "x-github-delivery": delivery,
    "x-hub-signature-256": signWebhook(body, order.secret),
  };
  const options = { method: "POST", agent, headers, timeout: answerMsMax };
  return new Promise((resolve) => {
    const sent = performance.now();
    const told = (status: number): void =>
      resolve({
        delivery,
        status,
        sentAt: sent - began,
        ms: performance.now() - sent,
        lagMs: sent - due,
      });
    const call = request(order.url, options, (answer) => {
      answer.resume();
      answer.on("end", () => told(answer.statusCode ?? 0));
    });
    call.on("timeout", () => call.destroy(new Error("no answer in time")));
    call.on("error", () => told(0));
    call.end(body);
  });
}

/** As large as GitHub's, which name some fifty addresses for each repository and person. */
const addresses = Array.from(
  { length: 150 },
  (_, i) => `https://api.github.com/repos/maintainer/library/part-${i}{/number}{/more}`,
);

const place = {
  repository: {
    id: 1,
    name: "library",
    owner: { login: "maintainer" },
    default_branch: "main",
    addresses,
  },
  installation: { id: 1 },
  sender: { id: 1, login: "maintainer", type: "User" },
};

/** Three in four are finished checks, which wake runs; the others comments without a command. */
function webhook(n: number): { readonly event: string; readonly body: Buffer } {
  const at = "2026-01-01T00:00:00Z";
  const head = n.toString(16).padStart(40, "0");
  const check = { id: n, head_sha: head, app: { id: 2 }, check_suite: { head_branch: "main" } };
  const comment = { id: n, body: `Comment ${n}`, user: place.sender, created_at: at };
  const issue = { id: 1, number: 1, title: "An issue", body: "", updated_at: at };
  const [event, about] =
    n % 4 === 3
      ? ["issue_comment", { action: "created", issue, comment }]
      : ["check_run", { action: "completed", check_run: check }];
  return { event, body: Buffer.from(JSON.stringify({ ...about, ...place })) };
}

if (import.meta.main) {
  const order = orderShape.parse(JSON.parse(process.argv[2] ?? ""));
  process.stdout.write(JSON.stringify(await deliver(order)));
}
