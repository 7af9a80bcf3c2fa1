// The webhook endpoint: checks size and signature, stores the delivery, then responds with 202.
import { createHmac, hash, timingSafeEqual } from "node:crypto";
import { readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { z } from "zod";
import { packageFile } from "../../core/package-files.ts";
import { jsonIn } from "../../core/text/json.ts";
import type { Inbox } from "../../engine/inbox.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import type { Clock } from "../../engine/ports.ts";
import { identifyDelivery, parsePayload } from "./webhook/payload.ts";

interface IngressParts {
  /** The webhook secret, and the one before it during a rotation. */
  readonly secrets: readonly string[];
  /** Takes webhooks in addition to the standard path. */
  readonly path?: string | undefined;
  /** Null: only probes are answered. */
  readonly inbox: Pick<Inbox, "put"> | null;
  readonly clock: Clock;
  readonly log: Log;
  /** Called after a new delivery is durable. */
  readonly arrived: () => void;
  /** Why the process cannot work, or null when it can; /readyz says ready or not, no more. */
  readonly unready: () => string | null;
}

export type HttpHandler = (request: IncomingMessage, response: ServerResponse) => void;

export const webhookPath = "/api/github/webhooks";
/** GitHub sends no larger body. Source: GitHub docs, "Webhook events and payloads", payload cap. */
export const bodyBytesMax = 25 * 1024 * 1024;

const responseTexts = {
  202: "accepted\n",
  400: "bad request\n",
  401: "signature does not match\n",
  404: "not found\n",
  405: "method not allowed\n",
  413: "payload too large\n",
  503: "not accepted, deliver again\n",
};

const remedy =
  "GitHub received an error and will be asked to redeliver; if the disk is full, free up space: " +
  "Quorum resumes automatically";

const signatureForm = /^sha256=[0-9a-f]{64}$/;
const headersShape = z.object({
  "x-github-delivery": z.string().regex(/^[A-Za-z0-9-]{1,100}$/),
  "x-github-event": z.string().regex(/^[a-z0-9_]{1,60}$/),
});

/** For this long after a delivery could not be stored, the process reports that it is not ready. */
const unkeptMs = 60_000;

/** Nothing of a request is ever echoed, and nothing is acknowledged before it is durable. */
export function makeIngress(parts: IngressParts): HttpHandler {
  let unkeptAt: number | null = null;
  const keeps = (): boolean => unkeptAt === null || parts.clock.now() - unkeptAt > unkeptMs;
  return (request, response) => {
    const path = (request.url ?? "/").split("?")[0];
    if (path === "/quorum.schema.json") return sendSchema(response);
    if (path === "/healthz") return respond(response, 200, "ok\n");
    if (path === "/readyz") {
      const ready = parts.unready() === null && keeps();
      return respond(response, ready ? 200 : 503, ready ? "ready\n" : "not ready\n");
    }
    const { inbox } = parts;
    if (!inbox || (path !== webhookPath && path !== parts.path))
      return refuseAndClose(response, 404);
    if (request.method !== "POST") return refuseAndClose(response, 405);
    receiveDelivery({ ...parts, inbox }, request).then(
      (status) => {
        if (status !== 202) return refuseAndClose(response, status);
        unkeptAt = null;
        respond(response, 202, responseTexts[202]);
      },
      (error: unknown) => {
        unkeptAt = parts.clock.now();
        parts.log.error({ because: causeOf(error), remedy }, "webhook not stored");
        refuseAndClose(response, 503);
      },
    );
  };
}

let schema: Buffer | undefined;

/** For editors, which may run in a browser. It is the same for everybody. */
function sendSchema(response: ServerResponse): void {
  schema ??= readFileSync(packageFile("docs/quorum.schema.json"));
  const headers = { "content-type": "application/schema+json", "access-control-allow-origin": "*" };
  response.writeHead(200, headers).end(schema);
}

async function receiveDelivery(
  parts: IngressParts & { readonly inbox: Pick<Inbox, "put"> },
  request: IncomingMessage,
): Promise<202 | 400 | 401 | 413> {
  if (Number(request.headers["content-length"] ?? 0) > bodyBytesMax) return 413;
  const signature = request.headers["x-hub-signature-256"];
  // A body of up to 25 MB is not even read without a well-formed signature.
  if (typeof signature !== "string" || !signatureForm.test(signature)) return 401;
  const raw = await readBody(request);
  if (raw === "too large") return 413;
  if (raw === "broken off") return 400;
  if (!isSigned(raw, signature, parts.secrets)) return 401;
  const headers = headersShape.safeParse(request.headers);
  const payload = raw.toString("utf8");
  const body = parseObject(payload);
  if (!headers.success || body === null) return 400;
  const delivery = headers.data["x-github-delivery"];
  const signed = identifyDelivery(parsePayload(body), hash("sha256", raw));
  const event = signed.event ?? headers.data["x-github-event"];
  const at = parts.clock.now();
  const kept = await parts.inbox.put({ delivery, event, semanticKey: signed.key, payload, at });
  const ms = parts.clock.now() - at;
  // Logging and handling come after the responses to all deliveries that shared this sync.
  setImmediate(() => {
    parts.log.info({ delivery, event, kept, ms }, "webhook");
    if (kept === "new") parts.arrived();
  });
  return 202;
}

function readBody(request: IncomingMessage): Promise<Buffer | "too large" | "broken off"> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on("data", (chunk: Buffer) => {
      size += chunk.length;
      if (size > bodyBytesMax) {
        request.pause();
        resolve("too large");
      } else chunks.push(chunk);
    });
    request.on("end", () => resolve(Buffer.concat(chunks, size)));
    request.on("error", () => resolve("broken off"));
    request.on("aborted", () => resolve("broken off"));
  });
}

function parseObject(text: string): object | null {
  const value = jsonIn(text);
  return typeof value === "object" && !Array.isArray(value) ? value : null;
}

function respond(response: ServerResponse, status: number, body: string): void {
  response.writeHead(status, { "content-type": "text/plain", "x-content-type-options": "nosniff" });
  response.end(body);
}

/** Refuses and hangs up, so that an unread body is not read any further. */
function refuseAndClose(response: ServerResponse, status: keyof typeof responseTexts): void {
  response.setHeader("connection", "close");
  respond(response, status, responseTexts[status]);
}

/**
 * Whether a body was signed with a webhook secret, of which there are two during a rotation.
 * Compares in constant time, and against every secret, so that the answer's time tells nothing.
 * @param header the X-Hub-Signature-256 header, `sha256=` and 64 hex digits.
 * Source: GitHub docs, "Validating webhook deliveries".
 */
export function isSigned(body: Uint8Array, header: string, secrets: readonly string[]): boolean {
  if (!signatureForm.test(header)) return false;
  const given = Buffer.from(header.slice("sha256=".length), "hex");
  let signed = false;
  for (const secret of secrets) {
    const made = createHmac("sha256", secret).update(body).digest();
    if (timingSafeEqual(made, given)) signed = true;
  }
  return signed;
}
