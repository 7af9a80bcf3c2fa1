// Downloads what people attached to an issue. GitHub has no API for that.
//
// An attachment of a public repository redirects anybody to a signed address on a storage host.
// For a private one, GitHub answers 404 to installation tokens and fine-grained tokens. Its images
// can still be read, because the issue's rendered HTML has signed addresses; its files cannot.
// Sources: cli/cli#9046, josegonzalez/python-github-backup#478.
import { z } from "zod";
import { no, ok } from "../../core/kernel.ts";
import { materialLimits } from "../../features/linked-material/model/material.ts";
import {
  assetIdOf,
  isStorage,
  type Site,
} from "../../features/linked-material/model/references.ts";
import type { Bytes } from "../../engine/sources.ts";
import type { Api } from "./api/request.ts";

const timeoutMs = 30_000;
const redirectsMax = 4;

/** Throws OutsideError when GitHub's API fails. */
export async function readAttachment(
  api: Api,
  site: Site,
  address: string,
  shownIn: number | null,
): Promise<Bytes> {
  const id = assetIdOf(address, site);
  const isOnSite = new URL(address).origin === site.origin;
  const open = await download(api, site, address);
  if (open) return open;
  // A copied address has a signature that ends after minutes; the one on the website lasts.
  const other = isOnSite ? address : id && `${site.origin}/user-attachments/assets/${id}`;
  const lasting = other && !isOnSite ? await download(api, site, other) : null;
  if (lasting) return lasting;
  const signed = id && shownIn !== null ? await findSigned(api, site, id, shownIn) : null;
  const bytes =
    (signed ? await download(api, site, signed) : null) ??
    (other ? await download(api, site, other, await api.token("read")) : null);
  const because =
    "GitHub did not hand it out: it was deleted, or it is a private repository's attachment, " +
    "which apps and workflows cannot download. Paste its text into the issue";
  return bytes ?? no({ because });
}

/** @returns null if GitHub wants other credentials, or has no such file. */
async function download(api: Api, site: Site, address: string, token = ""): Promise<Bytes | null> {
  const once = (): Promise<Bytes | null> =>
    follow(api, site, address, token).catch((error: unknown) => {
      const isLate = error instanceof Error && error.name === "TimeoutError";
      const what = isLate ? `took more than ${timeoutMs / 1000} s` : "failed";
      const because = `the download ${what}; check that GitHub's storage hosts can be reached`;
      return no({ because, isPassing: true } as const);
    });
  const first = await once();
  return first?.ok === false && first.error.isPassing ? await once() : first;
}

async function follow(api: Api, site: Site, first: string, token: string): Promise<Bytes | null> {
  const signal = AbortSignal.timeout(timeoutMs);
  let address = first;
  for (let hop = 0; hop <= redirectsMax; hop += 1) {
    // Only the website itself gets the token, never the address that it redirects to.
    const credentials = hop === 0 && token !== "" && { authorization: `token ${token}` };
    const headers = { "user-agent": "quorum", ...credentials };
    const response = await api.fetch(address, { headers, redirect: "manual", signal });
    const { status } = response;
    if (status === 200 && !isSignInPage(response, first)) return await readBody(response);
    await response.body?.cancel();
    if (status >= 500 || status === 429) {
      return no({ because: `GitHub answered ${status}`, isPassing: true });
    }
    const location = status >= 300 && status < 400 ? response.headers.get("location") : null;
    if (location === null) return null;
    address = URL.parse(location, address)?.href ?? "";
    if (!isStorage(address, site)) return null;
  }
  return null;
}

/** GitHub Enterprise Server and single sign-on answer with a page where GitHub answers 404. */
const isSignInPage = ({ headers }: Response, address: string): boolean =>
  /^text\/html\b/iu.test(headers.get("content-type") ?? "") &&
  !(/\.html?$/iu.test(new URL(address).pathname) && headers.has("content-disposition"));

async function readBody({ body }: Response): Promise<Bytes> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body ?? []) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes > materialLimits.fileBytes) {
      return no({ because: `it has more than ${materialLimits.fileBytes / 1e6} MB` });
    }
  }
  return ok(Buffer.concat(chunks));
}

const rendered = z.object({ body_html: z.string().nullish() });

/** Source: GitHub docs, "Get an issue", the media type `full`. */
async function findSigned(api: Api, site: Site, id: string, number: number) {
  const signedIn = (posts: readonly z.output<typeof rendered>[]): string | undefined =>
    posts
      .flatMap(({ body_html: html }) => [...(html ?? "").matchAll(/ src="([^"]+\?[^"]+)"/gu)])
      .map(([, address = ""]) => address.replaceAll("&amp;", "&"))
      .find((address) => assetIdOf(address, site) === id);
  const mediaType = { format: "full" };
  const call = { phase: "read", doing: `reading the images of #${number}` } as const;
  const issue = await api.call({
    ...call,
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}",
    parameters: { issue_number: number, mediaType },
    shape: rendered.extend({ pull_request: z.unknown().optional() }),
    expected: [301, 404, 410],
  });
  if (!issue.ok) return undefined;
  const inList = async (route: string, parameters: object) =>
    signedIn(
      await api.list({
        ...call,
        route,
        parameters: { ...parameters, mediaType },
        shape: z.array(rendered),
      }),
    );
  const signed =
    signedIn([issue.value]) ??
    (await inList("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", {
      issue_number: number,
    }));
  if (signed !== undefined || !issue.value.pull_request) return signed;
  const pull = { pull_number: number };
  return (
    (await inList("GET /repos/{owner}/{repo}/pulls/{pull_number}/comments", pull)) ??
    (await inList("GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews", pull))
  );
}
