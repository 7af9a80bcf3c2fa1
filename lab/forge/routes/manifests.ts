// The last step of the manifest flow: a code is exchanged for the app's key, once, within an hour.
import { randomBytes } from "node:crypto";
import { presentApp } from "../present/account.ts";
import { notFound } from "../refusal.ts";
import { answer, open, type Route } from "../route.ts";
import type { Store } from "../store.ts";
import type { World } from "../world.ts";

interface Created {
  readonly appId: number;
  readonly privateKeyPem: string;
  readonly clientSecret: string;
}

const lifeMs = 3_600_000;
/** Beside the store, so that a kept forge writes no private key to disk. */
const codes = new WeakMap<Store, Map<string, Created>>();

export function keepCode({ store }: World, created: Created): string {
  const code = randomBytes(20).toString("hex");
  codes.set(store, (codes.get(store) ?? new Map<string, Created>()).set(code, created));
  return code;
}

export const manifestRoutes: readonly Route[] = [
  open("POST /app-manifests/{code}/conversions", ({ world, params: { code = "" } }) => {
    const created = codes.get(world.store)?.get(code);
    codes.get(world.store)?.delete(code);
    const app = created && world.store.apps.get(created.appId);
    if (!app || world.now() - app.createdAt > lifeMs) throw notFound();
    const secrets = {
      client_secret: created.clientSecret,
      webhook_secret: app.webhookSecret,
      pem: created.privateKeyPem,
    };
    return answer({ ...presentApp(world, app), ...secrets }, 201);
  }),
];
