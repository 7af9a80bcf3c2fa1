// Outgoing HTTP for all adapters: through the operator's proxy, except to this machine.
import { Agent, EnvHttpProxyAgent } from "undici";

/** Callers set their own deadlines. The default would end every request after 300 seconds. */
const noTimeouts = { headersTimeout: 0, bodyTimeout: 0 };
const verified = { rejectUnauthorized: true };
/** For agents that send credentials: NODE_TLS_REJECT_UNAUTHORIZED=0 does not apply to them. */
export const verifiedTls = { connect: verified, requestTls: verified, proxyTls: verified };
const direct = new Agent({ ...noTimeouts, connect: verified });
let proxied: EnvHttpProxyAgent | undefined;

/** `fetch` without a time limit. Also rejects if a proxy is needed and its address is invalid. */
export const httpFetch: typeof fetch = async (input, init) => {
  const url = input instanceof Request ? input.url : String(input);
  // Node's types describe the dispatcher of another version of undici.
  const route: object = { dispatcher: isLocal(url) ? direct : (proxied ??= proxyAgent()) };
  return await fetch(input, { ...init, ...route });
};

function proxyAgent(): EnvHttpProxyAgent {
  try {
    return new EnvHttpProxyAgent({ ...noTimeouts, ...verifiedTls, ...proxiesIn(process.env) });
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
