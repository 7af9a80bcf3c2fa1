// One repository's pages and git remote, for a person, at the paths that they have on GitHub.
// Nobody logs in: a request without credentials acts as the owner, unless another site sent it.
import type { IncomingMessage, ServerResponse } from "node:http";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { markup } from "../../../src/adapters/dashboard/html.ts";
import { findRepository } from "../admin.ts";
import { notFound, Refusal, unprocessable } from "../refusal.ts";
import { actionsPages } from "./actions.ts";
import { serveGit } from "./git.ts";
import { renderMarkdown } from "./markdown.ts";
import type { Visit } from "./page.ts";
import { document, plain } from "./parts.ts";
import { threadPages } from "./threads.ts";

type Site = Pick<Visit, "forge" | "runner" | "name" | "draft">;

const views = new Map(Object.entries({ ...threadPages.views, ...actionsPages.views }));
const forms = new Map(Object.entries({ ...threadPages.forms, ...actionsPages.forms }));
const pageHeaders = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    "default-src 'none'; img-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'",
};

export const openSite = (site: Site): void =>
  site.forge.addSite((request, response) => serve(site, request, response));

/** @returns false for a request that belongs to the API. */
function serve(site: Site, request: IncomingMessage, response: ServerResponse): boolean {
  const home = `/${site.name}`;
  const isOwn = request.url === "/" || request.url?.startsWith(home);
  if (!isOwn || request.headers.authorization !== undefined) return false;
  answer(site, request, response).catch((error: unknown) => {
    const message = error instanceof Error ? error.message : String(error);
    response.writeHead(error instanceof Refusal ? error.status : 500, pageHeaders);
    response.end(document(home, "That did not work", markup`<p>${message}</p>`));
  });
  return true;
}

async function answer(site: Site, request: IncomingMessage, response: ServerResponse) {
  const { forge, name } = site;
  const { host, origin = forge.url } = request.headers;
  if (`http://${host}` !== forge.url || origin !== forge.url) {
    throw new Refusal(403, `Open the forge at ${forge.url}.`);
  }
  const repository = findRepository(forge.world, name);
  if (repository === null) throw notFound();
  const home = `/${name}`;
  const url = new URL(request.url ?? "/", forge.url);
  const path = url.pathname.slice(home.length).replace(/\/$/, "");
  const posted = request.method === "POST" ? await bodyOf(request) : null;
  const service = /^\.git\/(?:info\/refs\?service=)?git-(upload-pack|receive-pack)$/.exec(
    path + url.search,
  )?.[1];
  if (service !== undefined) {
    const scene = { world: forge.world, repository, actor: { user: repository.owner, app: null } };
    const { type, bytes } = await serveGit(scene, service, posted);
    return response.writeHead(200, { "content-type": type }).end(bytes);
  }
  const fields = new URLSearchParams(posted?.toString("utf8"));
  const field = (key: string): string => {
    const value = fields.get(key)?.replaceAll("\r\n", "\n").trim();
    if (!value) throw unprocessable(`The field "${key}" is empty. Go back and fill it in.`);
    return value;
  };
  const number = Number(/\d+/.exec(path)?.[0]);
  const isBrowser = request.headers.accept?.includes("text/html");
  const render = (text: string) => (isBrowser ? renderMarkdown : plain)(text, forge.url);
  const visit = { ...site, repository, home, as: repository.owner.login, number, field, render };
  const pattern = path.replace(/\d+/, "N");
  const [view, form] = [views.get(pattern), forms.get(pattern)];
  if (posted && form)
    return response.writeHead(303, { location: home + (await form(visit)) }).end();
  if (posted || !view) throw new Refusal(404, "The forge has no such page.");
  const { title, body } = await view(visit);
  return response.writeHead(200, pageHeaders).end(document(home, title, body));
}

async function bodyOf(request: IncomingMessage): Promise<Buffer> {
  const bytes = await buffer(request);
  return request.headers["content-encoding"] === "gzip" ? gunzipSync(bytes) : bytes;
}
