// The dashboard on the App's public port, for people who sign in through GitHub.
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import { LRUCache } from "lru-cache";
import { z } from "zod";
import type { Instant } from "../../core/kernel.ts";
import type { Access, SignIn } from "../../engine/dashboard-ports.ts";
import { noticeReply, redirect, refusalReply } from "./frame.ts";
import { markup } from "./html.ts";
import { callbackPath, dashboardPath, type Site, type SiteReply, type Visit } from "./http.ts";
import type { Pages } from "./viewer.ts";

interface PublicParts {
  /** The dashboard's public address. Links and redirects never come from a request's headers. */
  readonly url: string;
  readonly secret: string;
  readonly signIn: SignIn;
  readonly pages: Pages;
  readonly now: () => Instant;
}

export const recheckMs = 3 * 60_000;
/** As long as GitHub's tokens last. */
const sessionMs = 8 * 3_600_000;
const peopleMax = 1000;

/** May reject. */
export function publicSite(parts: PublicParts): Site {
  const { url, secret, signIn, pages, now } = parts;
  const { origin, pathname: base, protocol } = new URL(url);
  const terms = { secret, now, path: "/", isSecure: protocol === "https:" };
  const session = makeCookie({ ...terms, name: "quorum", shape: z.string(), lifeMs: sessionMs });
  const shape = z.object({ state: z.string(), page: z.string() });
  const attempt = makeCookie({ ...terms, name: "quorum-sign-in", shape, lifeMs: 600_000 });
  const checks = makeAccessChecks(parts);

  const invitation = (status: number, text: string, page = ""): SiteReply =>
    noticeReply(
      status,
      "Sign in",
      markup`<p>${text}</p>
<a class="button primary" href="${base}/sign-in?page=${encodeURIComponent(page)}"
 >Sign in with GitHub</a>`,
    );

  const begin = (wanted: string): SiteReply => {
    const state = randomBytes(24).toString("hex");
    const page = /^\/[\w/?=&-]{0,200}$/.test(wanted) ? wanted : "";
    return redirect(signIn.address(url + callbackPath, state), attempt.set({ state, page }));
  };

  const finish = async ({ cookie }: Visit, query: URLSearchParams): Promise<SiteReply> => {
    const [begun, code] = [attempt.read(cookie), query.get("code")];
    if (begun === null || begun.state !== query.get("state")) {
      return invitation(403, "This sign-in has expired, or began in another browser. Try again.");
    }
    const token = code === null ? null : await signIn.exchange(code, url + callbackPath);
    if (token === null)
      return invitation(403, "GitHub did not sign you in. Try again.", begun.page);
    return redirect(base + begun.page, session.set(token), attempt.cleared);
  };

  return async (visit) => {
    const { pathname, search, searchParams: query } = new URL(origin + visit.target);
    const path = pathname.slice(dashboardPath.length);
    const token = session.read(visit.cookie);
    if (visit.method === "POST" && path === "/sign-out" && visit.origin === origin) {
      if (token !== null) await checks.end(token);
      return redirect(base, session.cleared);
    }
    if (visit.method !== "GET" && visit.method !== "HEAD") return refusalReply();
    if (path === "/sign-in") return begin(query.get("page") ?? "");
    if (path === callbackPath) return await finish(visit, query);
    const access = token === null ? null : await checks.access(token);
    if (access === null) {
      return invitation(401, "See the runs of the repositories that you can read.", path + search);
    }
    const viewer = { name: access.login, repositories: access.repositories };
    return await pages({ viewer, base, path, query });
  };
}

/** Asks GitHub again every few minutes. If that fails, the old answer is not used. */
function makeAccessChecks({ signIn, now }: PublicParts) {
  const known = new LRUCache<string, { until: Instant; access: Promise<Access | null> }>({
    max: peopleMax,
  });
  return {
    access(token: string): Promise<Access | null> {
      const last = known.peek(token);
      if (last && last.until > now()) return last.access;
      const check = { until: now() + recheckMs, access: signIn.access(token) };
      check.access.catch(() => (check.until = now() + 10_000));
      known.set(token, check);
      return check.access;
    },
    /** Other processes learn of it from GitHub. Signing out succeeds even while GitHub is down. */
    async end(token: string): Promise<void> {
      known.set(token, { until: Infinity, access: Promise.resolve(null) });
      await signIn.revoke(token).catch(() => {});
    },
  };
}

// Encrypted cookies with an expiry. Every process that has the secret can read them.

interface CookieTerms<T> {
  readonly name: string;
  readonly secret: string;
  readonly shape: z.ZodType<T>;
  readonly path: string;
  readonly isSecure: boolean;
  readonly lifeMs: number;
  readonly now: () => Instant;
}

const [ivBytes, tagBytes] = [12, 16];

export function makeCookie<T>(terms: CookieTerms<T>) {
  const { secret, shape, path, isSecure, lifeMs, now } = terms;
  // With this prefix, browsers let no other subdomain set the cookie.
  const name = isSecure ? `__Host-${terms.name}` : terms.name;
  const key = Buffer.from(hkdfSync("sha256", secret, "", `quorum cookie ${name}`, 32));
  const line = (value: string, ms: number): string =>
    `${name}=${value}; Path=${path}; Max-Age=${Math.floor(ms / 1000)}; HttpOnly; SameSite=Lax` +
    (isSecure ? "; Secure" : "");

  const decrypt = (text: string): T | null => {
    const bytes = Buffer.from(text, "base64url");
    try {
      const iv = bytes.subarray(0, ivBytes);
      const cipher = createDecipheriv("aes-256-gcm", key, iv, { authTagLength: tagBytes });
      cipher.setAuthTag(bytes.subarray(-tagBytes));
      const clear = [cipher.update(bytes.subarray(ivBytes, -tagBytes)), cipher.final()];
      const [until, value]: unknown[] = JSON.parse(Buffer.concat(clear).toString());
      return Number(until) > now() ? shape.parse(value) : null;
    } catch {
      return null;
    }
  };

  return {
    cleared: line("", 0),
    /** @returns the value of a Set-Cookie header. */
    set(value: T): string {
      const iv = randomBytes(ivBytes);
      const cipher = createCipheriv("aes-256-gcm", key, iv);
      const hidden = [cipher.update(JSON.stringify([now() + lifeMs, value])), cipher.final()];
      const bytes = Buffer.concat([iv, ...hidden, cipher.getAuthTag()]);
      return line(bytes.toString("base64url"), lifeMs);
    },
    /** @param header the Cookie header. @returns null if it is missing, changed or expired. */
    read(header: string): T | null {
      const pair = header.split("; ").find((one) => one.startsWith(`${name}=`));
      return pair === undefined ? null : decrypt(pair.slice(name.length + 1));
    },
  };
}
