// The operator's dashboard, on a loopback port of its own. Coming from this machine proves nothing,
// since proxies and tunnels do too: the token does. It is posted, never sent in a URL.
import { createHmac, hash } from "node:crypto";
import { z } from "zod";
import type { Instant } from "../../core/kernel.ts";
import { noticeReply, redirect, refusalReply } from "./frame.ts";
import { markup } from "./html.ts";
import type { Site, SiteReply } from "./http.ts";
import { makeCookie } from "./sign-in-and-sessions.ts";
import type { Pages } from "./viewer.ts";

const sessionMs = 12 * 3_600_000;
const viewer = { name: "Operator", repositories: null };

/** May reject. */
export function loopbackSite(token: string, pages: Pages, now: () => Instant): Site {
  // Browsers send a cookie to every port of a host, but only for its path, which is secret.
  const base = `/${createHmac("sha256", token).update("path").digest("hex").slice(0, 16)}`;
  const terms = { name: "quorum-operator", secret: token, path: base, isSecure: false, now };
  const session = makeCookie({ ...terms, shape: z.literal(true), lifeMs: sessionMs });

  return async ({ method, target, host, origin, cookie, isForwarded, body }) => {
    // Another site's name that resolves to this machine is refused. A tunnel may change the port.
    const isOwn = /^(?:127\.0\.0\.1|localhost)(?::\d{1,5})?$/.test(host) && !isForwarded;
    const url = URL.parse(`http://${host}${target}`);
    const isForm = method === "POST" && origin === `http://${host}`;
    if (!isOwn || url === null || !(isForm || method === "GET" || method === "HEAD")) {
      return refusalReply();
    }
    const isInside = url.pathname.startsWith(base);
    const path = url.pathname.slice(base.length);
    if (isForm && isInside && path === "/sign-out") return redirect("/", session.cleared);
    if (isForm) {
      const given = new URLSearchParams(body).get("token")?.trim() ?? "";
      // Hashes are compared, so that the time taken reveals nothing.
      if (hash("sha256", given) !== hash("sha256", token)) return signInForm(true);
      return redirect(isInside ? url.pathname + url.search : base, session.set(true));
    }
    if (!isInside || session.read(cookie) === null) return signInForm(false);
    return await pages({ viewer, base, path, query: url.searchParams });
  };
}

const signInForm = (isWrong: boolean): SiteReply =>
  noticeReply(
    401,
    "Sign in",
    markup`<form method="post" id="token-form">
<label for="token">Operator token</label>
<input id="token" name="token" type="password" autocomplete="current-password" required autofocus
 aria-describedby="hint">
<p id="hint" class="muted">
${isWrong && markup`<b class="bad" role="alert">This token is wrong.</b>`}
It is set in <code>QUORUM_DASHBOARD_TOKEN</code>, or printed by <code>quorum dashboard</code>.
</p>
<button class="button primary">Sign in</button>
</form>`,
  );
