// Routes for the tokens that people grant to apps: what one can see, and its revocation.
import { randomBytes } from "node:crypto";
import { z } from "zod";
import { installationOf } from "../auth.ts";
import { oauthOf } from "../oauth.ts";
import { presentInstallation } from "../present/account.ts";
import { presentRepository } from "../present/repository.ts";
import { notFound, Refusal } from "../refusal.ts";
import { nothing, numberIn, open, page, type Request, type Route } from "../route.ts";
import type { App, Installation, User } from "../store.ts";
import type { World } from "../world.ts";

export const userTokenSeconds = 28_800;

export function grantToken({ store, now }: World, app: App, user: User): string {
  const text = `ghu_${randomBytes(18).toString("hex")}`;
  oauthOf(store).grants.set(text, { app, user, expiresAt: now() + userTokenSeconds * 1000 });
  return text;
}

function grantOf({ caller }: Request): { readonly app: App; readonly user: User } {
  if (caller.kind === "user" && caller.app) return { app: caller.app, user: caller.user };
  throw new Refusal(403, "You must authenticate with an access token authorized to a GitHub App.");
}

/** Only explicit access counts: being public is not enough. */
const sharedWith = (user: User, { repositories }: Installation) =>
  [...repositories].filter(
    ({ owner, levels }) => owner === user || (levels.get(user.id) ?? "none") !== "none",
  );

export const userAccessRoutes: readonly Route[] = [
  open("GET /user/installations", (request) => {
    const { app, user } = grantOf(request);
    const all = [...request.world.store.installations.values()].filter(
      (one) => one.app === app && sharedWith(user, one).length > 0,
    );
    const { items, total, headers } = page(request, all);
    const installations = items.map((one) => presentInstallation(request.world, one));
    return { status: 200, body: { total_count: total, installations }, headers };
  }),
  open("GET /user/installations/{installation_id}/repositories", (request) => {
    const { world, params } = request;
    const { app, user } = grantOf(request);
    const installation = installationOf(world.store, app, numberIn(params, "installation_id"));
    if (installation.suspended) throw new Refusal(403, "This installation has been suspended");
    const { items, total, headers } = page(request, sharedWith(user, installation));
    const repositories = items.map((one) => presentRepository(world, one));
    return { status: 200, body: { total_count: total, repositories }, headers };
  }),
  open("DELETE /applications/{client_id}/token", ({ world, caller, params, body }) => {
    const text = z.object({ access_token: z.string() }).safeParse(body).data?.access_token ?? "";
    const app = oauthOf(world.store).grants.get(text)?.app;
    const isOwn = caller.kind === "nobody" && app !== undefined && caller.client === app;
    if (!isOwn || app.clientId !== params["client_id"]) throw notFound();
    oauthOf(world.store).grants.delete(text);
    return nothing;
  }),
];
