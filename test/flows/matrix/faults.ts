// The faults of the matrix, and a fetch that lets distinct requests meet one of them once.
import { phrases } from "../../pins/phrases.ts";
import { operationIn } from "./operations.ts";

export interface Fault {
  /** @param send passes the request on to the forge, where it takes effect. */
  respond(send: () => Promise<Response>): Promise<Response>;
  /** Only for a final refusal, for which Quorum may need a person: how it must name the cause. */
  readonly named?: RegExp;
  /** How long the forge's reads show what was before a write. */
  readonly readLagMs?: number;
  /** The request takes effect, but Quorum cannot read the answer. */
  readonly losesAnswer?: true;
}

const refusal = (status: number, message: string, headers = {}): Fault => ({
  respond: async () => Response.json({ message }, { status, headers }),
});

/** The request takes effect, and then the same happens. */
const after = (fault: Fault): Fault => ({
  losesAnswer: true,
  async respond(send) {
    await (await send()).arrayBuffer();
    return await fault.respond(send);
  },
});

const timeout: Fault = {
  respond: () => Promise.reject(new DOMException("The operation timed out", "TimeoutError")),
};

const reset: Fault = {
  async respond() {
    const cause = Object.assign(new Error("read ECONNRESET"), { code: "ECONNRESET" });
    throw new TypeError("fetch failed", { cause });
  },
};

const html: Fault = {
  respond: async () =>
    new Response("<html>Unicorn!</html>", {
      status: 502,
      headers: { "content-type": "text/html" },
    }),
};

const truncated: Fault = {
  losesAnswer: true,
  async respond(send) {
    const response = await send();
    const bytes = await response.bytes();
    return new Response(bytes.length > 0 ? bytes.subarray(0, bytes.length / 2) : null, response);
  },
};

const readLagMs = 10_000;

/** Each group has a test file of its name. */
export const groups = {
  denials: {
    "401": { ...refusal(401, "Bad credentials"), named: /Bad credentials/ },
    "404": { ...refusal(404, "Not Found"), named: /Not Found/ },
  },
  rejections: {
    "409": refusal(409, "Conflict"),
    "422": {
      ...refusal(422, "Validation Failed"),
      named: new RegExp(`Validation Failed|${phrases.dequeued}`),
    },
  },
  outages: {
    "403 secondary limit": refusal(403, "You have exceeded a secondary rate limit."),
    "429": refusal(429, "Too Many Requests", { "retry-after": "30" }),
    "500 before the effect": refusal(500, "Server Error"),
    "timeout before the effect": timeout,
  },
  lostAnswers: {
    "502 in HTML after the effect": after(html),
    "truncated body": truncated,
    "reset after the effect": after(reset),
  },
  lags: {
    "read lag": { respond: (send) => send(), readLagMs },
    "read lag with a lost response": { ...after(reset), readLagMs },
  },
} satisfies Record<string, Record<string, Fault>>;

export const faults: Readonly<Record<string, Fault>> = {
  ...Object.fromEntries(Object.values(groups).flatMap((group) => Object.entries<Fault>(group))),
  "timeout after the effect": after(timeout),
  "reset before the effect": reset,
};

/** Requests to one address differ in what they are for by these fields of their bodies. */
const purpose =
  /"(?:state|head|ref|head_sha|permissions)":[^}]*?["}](?=[,}])|quorum:[a-z]+|filter blob|deepen/g;

export interface Injector {
  readonly wrap: (fetcher: typeof fetch) => typeof fetch;
  /** The operation of each request that met the fault. */
  readonly fired: readonly string[];
  /** The operations that were sent without a time limit, and so could never time out. */
  readonly unlimited: ReadonlySet<string>;
}

/** Per operation and story. Recovery makes new commits, so distinct requests never run out. */
const requestsMax = 5;

export function injector(fault: Fault): Injector {
  const met = new Set<string>();
  const fired: string[] = [];
  const unlimited = new Set<string>();
  const wrap: Injector["wrap"] =
    (fetcher) =>
    (input, init = {}) => {
      const url = new URL(input instanceof Request ? input.url : input);
      const body = typeof init.body === "string" ? init.body : "";
      const operation = operationIn(init.method ?? "GET", url.pathname, body);
      const whole = `${operation} ${url.href} ${body.match(purpose)?.join()}`;
      // Each new label gives the run another name.
      const request = whole.replaceAll(/quorum(?:%2F|\/)1-\w+/g, "run");
      if (!init.signal) unlimited.add(operation);
      const send = () => fetcher(input, init);
      const isSpent = fired.filter((one) => one === operation).length >= requestsMax;
      if (isSpent || met.has(request)) return send();
      met.add(request);
      fired.push(operation);
      return fault.respond(send);
    };
  return { wrap, fired, unlimited };
}
