// A commit's JPEG files at their addresses on GitHub's site. As on the forge's other pages, a
// request without credentials acts as the owner.
import type { IncomingMessage, ServerResponse } from "node:http";
import { markup } from "../../src/adapters/dashboard/html.ts";
import { readObject } from "./object-reader.ts";
import { repositoryByName } from "./store.ts";
import type { World } from "./world.ts";

const picturePath = /^\/([^/]+)\/([^/]+)\/(?:blob|raw)\/([0-9a-f]{40})\/([\w/-]+\.jpg)$/;

export const pictureSite =
  (world: World) =>
  (request: IncomingMessage, response: ServerResponse): boolean => {
    const url = new URL(request.url ?? "/", world.url);
    const isOwn = `http://${request.headers.host}` === world.url && picturePath.test(url.pathname);
    if (!isOwn || request.headers.authorization !== undefined) return false;
    answerTo(world, url).then(
      ({ status, headers, body }) => response.writeHead(status, headers).end(body),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
    return true;
  };

async function answerTo(world: World, { pathname, searchParams }: URL) {
  const [, owner = "", name = "", commit, file] = picturePath.exec(pathname) ?? [];
  const repository = repositoryByName(world.store, owner, name);
  const found = repository && (await readObject(repository.dir, `${commit}:${file}`));
  if (found?.type !== "blob") return { status: 404 };
  const raw = `/${owner}/${name}/raw/${commit}/${file}`;
  if (pathname === raw) {
    return { status: 200, headers: { "content-type": "image/jpeg" }, body: found.content };
  }
  if (searchParams.get("raw") === "true") return { status: 302, headers: { location: raw } };
  const page = markup`<!doctype html><title>${file ?? ""}</title><img src="${raw}" alt="">`;
  return { status: 200, headers: { "content-type": "text/html" }, body: page.markup };
}
