// The pages of the manifest flow: confirming a new app, and installing it. Nobody logs in: the
// visitor is the first user. Source: GitHub docs, "Registering a GitHub App from a manifest".
import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { z } from "zod";
import { markup, type Html } from "../../../src/adapters/dashboard/html.ts";
import type { Forge } from "../forge.ts";
import { registerClient } from "../oauth.ts";
import { notFound, Refusal, unprocessable } from "../refusal.ts";
import { keepCode } from "../routes/manifests.ts";
import { userByLogin } from "../store.ts";
import { form, line } from "./parts.ts";

const manifestShape = z.object({
  name: z.string().default(""),
  url: z.url(),
  hook_attributes: z.object({ url: z.url() }),
  redirect_url: z.url(),
  callback_urls: z.array(z.url()).max(10).default([]),
  public: z.boolean().default(false),
  default_permissions: z.record(z.string(), z.enum(["read", "write"])).default({}),
  default_events: z.array(z.string()).default([]),
});

const creating = /^(?:\/organizations\/([\w-]+))?\/settings\/apps(\/new)?$/;
const installing = /^\/apps\/([\w-]+)\/installations\/new$/;

export function openAppPages(forge: Forge): void {
  forge.addSite((request, response) => {
    const url = new URL(request.url ?? "/", forge.url);
    if (!creating.test(url.pathname) && !installing.test(url.pathname)) return false;
    answer(forge, url, request).then(
      (next) =>
        next instanceof URL
          ? response.writeHead(302, { location: next.href }).end()
          : show(response, 200, next),
      (error: unknown) =>
        show(response, error instanceof Refusal ? error.status : 422, markup`${String(error)}`),
    );
    return true;
  });
}

const show = (response: ServerResponse, status: number, body: Html) =>
  response
    .writeHead(status, { "content-type": "text/html; charset=utf-8" })
    .end(`<!doctype html><title>Forge</title>${body.markup}`);

async function answer(forge: Forge, url: URL, request: IncomingMessage): Promise<Html | URL> {
  const fields = new URLSearchParams(await text(request));
  const slug = installing.exec(url.pathname)?.[1];
  if (slug !== undefined) return await install(forge, slug, url, fields.get("repositories"));
  const [, organization, isNew] = creating.exec(url.pathname) ?? [];
  const owner = organization && userByLogin(forge.world.store, organization);
  if (organization && (!owner || owner.type !== "Organization")) throw notFound();
  const given = fields.get("manifest") ?? "";
  const manifest = manifestShape.parse(JSON.parse(given));
  if (isNew) {
    const hidden = markup`<input type="hidden" name="manifest" value="${given}">`;
    const action = url.pathname.replace(/\/new$/, "") + url.search;
    return form(action, "Create GitHub App", hidden, line("name", "App name", manifest.name));
  }
  const code = await create(forge, manifest, fields.get("name") ?? "", organization);
  const back = new URL(manifest.redirect_url);
  back.searchParams.set("code", code);
  for (const state of url.searchParams.getAll("state")) back.searchParams.set("state", state);
  return back;
}

async function create(
  { admin, world }: Forge,
  manifest: z.output<typeof manifestShape>,
  name: string,
  owner: string | undefined,
): Promise<string> {
  if (name.length > 34) throw unprocessable("Name cannot be longer than 34 characters");
  const app = await admin.createApp({
    slug:
      name
        .toLowerCase()
        .match(/[a-z\d]+/g)
        ?.join("-") ?? "",
    permissions: manifest.default_permissions,
    events: manifest.default_events,
    webhookUrl: manifest.hook_attributes.url,
    webhookSecret: randomBytes(20).toString("hex"),
    public: manifest.public,
    ...(owner && { owner }),
  });
  const { secret } = registerClient(world.store, app.appId, manifest.callback_urls);
  return keepCode(world, { ...app, clientSecret: secret });
}

async function install({ admin, world }: Forge, slug: string, url: URL, chosen: string | null) {
  if (![...world.store.apps.values()].some((app) => app.slug === slug)) throw notFound();
  if (chosen === null) return form(url.pathname, "Install", line("repositories", "Repositories"));
  await admin.install(slug, chosen.split(/[\s,]+/));
  return markup`<p>${slug} is installed.</p>`;
}
