// Outgoing HTTP for all adapters: through the operator's proxy, except to this machine.
import { Agent, Dispatcher1Wrapper, EnvHttpProxyAgent, type Dispatcher } from "undici";

/** Callers set their own deadlines. The default would end every request after 300 seconds. */
const noTimeouts = { headersTimeout: 0, bodyTimeout: 0 };
const verified = { rejectUnauthorized: true };
/** For agents that send credentials: NODE_TLS_REJECT_UNAUTHORIZED=0 does not apply to them. */
const verifiedTls = { connect: verified, requestTls: verified, proxyTls: verified };
/** Plain HTTP goes through a tunnel too, so that a proxy neither caches nor rewrites it. */
export const proxyOptions = { ...verifiedTls, proxyTunnel: true };
const direct = new Agent({ ...noTimeouts, connect: verified });
let proxied: EnvHttpProxyAgent | undefined;

const fetchThrough =
  (interceptor?: Dispatcher.DispatcherComposeInterceptor): typeof fetch =>
  async (input, init) => {
    const url = input instanceof Request ? input.url : String(input);
    const agent = isLocal(url) ? direct : (proxied ??= proxyAgent());
    // GitHub runs the Action on Node 24, whose `fetch` needs the wrapper.
    const dispatcher = new Dispatcher1Wrapper(interceptor ? agent.compose(interceptor) : agent);
    // Node's types describe the dispatcher of another version of undici.
    const route: object = { dispatcher };
    return await fetch(input, { ...init, ...route });
  };

/** `fetch` without a time limit. Also rejects if a proxy is needed and its address is invalid. */
export const httpFetch = fetchThrough();

/**
 * Like `httpFetch`, but fails the request if `check` throws. It is called before connecting, and
 * again right before each write to the socket, because any time can pass in between.
 */
export function checkedFetch(check: () => void): typeof fetch {
  const send = fetchThrough((dispatch) => (options, handler) => {
    // `fetch` gives every body as an async iterable, which undici takes but does not declare.
    const chunks = options.body as AsyncIterable<Uint8Array> | null;
    const content: object = { body: chunks && checkEach(chunks, check) };
    return dispatch({ ...options, ...content }, checkAtStart(handler, check));
  });
  return async (input, init) => {
    // Not in the interceptor: `check` may abort the request, which crashes Node inside `fetch()`.
    check();
    return await send(input, init);
  };
}

/** Node sends all of a write by itself, however long that takes. */
const writeBytesMax = 65_536;

/** Not `for await`, whose error would wait forever for `fetch` to cancel its copy of the body. */
async function* checkEach(chunks: AsyncIterable<Uint8Array>, check: () => void) {
  const source = chunks[Symbol.asyncIterator]();
  let next = await source.next();
  if (next.done) check();
  for (; !next.done; next = await source.next()) {
    for (let at = 0; at < next.value.length; at += writeBytesMax) {
      check();
      yield next.value.subarray(at, at + writeBytesMax);
    }
  }
}

type Handler = Dispatcher.DispatchHandler;

const checkAtStart = (handler: Handler, check: () => void): Handler => ({
  onRequestStart(...args) {
    handler.onRequestStart?.(...args);
    check();
  },
  onResponseStart: (...args) => handler.onResponseStart?.(...args),
  onResponseData: (...args) => handler.onResponseData?.(...args),
  onResponseEnd: (...args) => handler.onResponseEnd?.(...args),
  onResponseError: (...args) => handler.onResponseError?.(...args),
});

function proxyAgent(): EnvHttpProxyAgent {
  try {
    return new EnvHttpProxyAgent({ ...noTimeouts, ...proxyOptions, ...proxiesIn(process.env) });
  } catch {
    // The original error can contain the proxy's password.
    throw new Error("HTTPS_PROXY or HTTP_PROXY is not a valid proxy address");
  }
}

/** Empty for none. As in curl, lowercase names win and the scheme is optional. */
export function proxiesIn(env: Readonly<Record<string, string | undefined>>) {
  const text = (name: string): string => env[name.toLowerCase()]?.trim() || env[name]?.trim() || "";
  const url = (name: string): string => text(name).replace(/^(?!\w+:\/\/|$)/u, "http://");
  return {
    httpProxy: url("HTTP_PROXY"),
    httpsProxy: url("HTTPS_PROXY"),
    noProxy: text("NO_PROXY"),
  };
}

export const isLocal = (url: string): boolean =>
  /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(URL.parse(url)?.hostname ?? "");
