// Writes a response: its headers, its entity tag, or the fault that replaces it.
import { createHash, randomBytes } from "node:crypto";
import type { IncomingHttpHeaders, ServerResponse } from "node:http";
import type { ApiFault } from "./faults.ts";
import { stringify } from "./json.ts";
import { rateHeaders, type Rate } from "./rates.ts";
import type { Answer } from "./route.ts";

/**
 * The response to a GET with its ETag, or 304 when the client has it already. GitHub's responses
 * vary by `Authorization`, so a tag is assumed to hold for one token only.
 * Source: GitHub docs, "Best practices for using the REST API", conditional requests.
 */
export function tagged(answer: Answer, asked: IncomingHttpHeaders): Answer {
  if (answer.status !== 200 || "bytes" in answer) return answer;
  const hash = createHash("sha256").update(`${asked.authorization} ${stringify(answer.body)}`);
  const etag = `W/"${hash.digest("hex")}"`;
  if (asked["if-none-match"] === etag) return { status: 304, body: null, headers: { etag } };
  return { ...answer, headers: { ...answer.headers, etag } };
}

const requestId = (): string =>
  randomBytes(14)
    .toString("hex")
    .toUpperCase()
    .replace(/^(.{4})(.{7})(.{7})(.*)$/, "$1:$2:$3:$4");

export function write(response: ServerResponse, answer: Answer, rate: Rate, now: number): void {
  const headers = {
    date: new Date(now).toUTCString(),
    "x-github-request-id": requestId(),
    "x-github-media-type": "github.v3; format=json",
    ...rateHeaders(rate),
    ...answer.headers,
  };
  if ("bytes" in answer) {
    response.writeHead(answer.status, headers).end(answer.bytes);
    return;
  }
  if (answer.status === 204 || answer.status === 304) {
    response.writeHead(answer.status, headers).end();
    return;
  }
  const type = { "content-type": "application/json; charset=utf-8" };
  response.writeHead(answer.status, { ...type, ...headers }).end(stringify(answer.body));
}

export function spoil(response: ServerResponse, fault: ApiFault, rate: Rate): void {
  switch (fault.kind) {
    case "broken":
      response.destroy();
      return;
    case "error":
      response.writeHead(fault.status, {
        "content-type": "application/json",
        ...rateHeaders(rate),
      });
      response.end(JSON.stringify({ message: "Server Error" }));
      return;
    case "limited": {
      const wait = { "retry-after": String(fault.retryAfterSeconds) };
      const type = { "content-type": "application/json" };
      response.writeHead(fault.status, { ...type, ...rateHeaders(rate), ...wait });
      const message = "You have exceeded a secondary rate limit. Please wait before you try again.";
      response.end(JSON.stringify({ message, documentation_url: "https://docs.github.com/rest" }));
    }
  }
}
