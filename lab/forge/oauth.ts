// The apps as OAuth clients, and the tokens that people granted them. Beside the store, so that a
// kept forge writes no secret to disk.
import { randomBytes } from "node:crypto";
import type { App, Store, User } from "./store.ts";

interface Oauth {
  readonly clients: Map<App, { readonly secret: string; readonly callbackUrls: readonly string[] }>;
  readonly grants: Map<string, { app: App; user: User; expiresAt: number }>;
}

const known = new WeakMap<Store, Oauth>();

export function oauthOf(store: Store): Oauth {
  const oauth = known.get(store) ?? { clients: new Map(), grants: new Map() };
  known.set(store, oauth);
  return oauth;
}

/** Gives an app a new client secret. @param callbackUrls where people may be sent with a code. */
export function registerClient(store: Store, appId: number, callbackUrls: readonly string[]) {
  const app = store.apps.get(appId);
  if (!app) throw new Error(`There is no app ${appId}`);
  const secret = randomBytes(20).toString("hex");
  oauthOf(store).clients.set(app, { secret, callbackUrls });
  return { id: app.clientId, secret };
}
