// What an issue refers to, read from GitHub: for a run there, and for a local one.
import { z } from "zod";
import { no, ok } from "../../core/kernel.ts";
import type { Site } from "../../features/linked-material/model/references.ts";
import type { Bytes, Sources } from "../../engine/sources.ts";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import { httpFetch } from "../http.ts";
import { atLeast, permissionOf } from "./api/permission.ts";
import { defaultPacing, makeRateLimit } from "./api/rate-limit.ts";
import { makeApi, makeOctokit, type Api } from "./api/request.ts";
import { readAttachment } from "./attachments.ts";
import { noSuchThread, readThread, type HasWriteAccess } from "./threads.ts";

/** Permissions are asked live, once for each person in a thread. */
export function makeSources(api: Api, origin: string): Sources {
  const { owner, name } = api.repository;
  return sourcesOver(api, { origin, repository: `${owner}/${name}` }, () => {
    const known = new Map<number, boolean>();
    return async ({ user }) => {
      if (user === null) return false;
      const has = known.get(user.id) ?? atLeast(await permissionOf(api, user), "write");
      known.set(user.id, has);
      return has;
    };
  });
}

/**
 * For a local run. GitHub tells permissions only to those who have write access themselves, so the
 * badge beside a name decides here.
 * @param token empty for none.
 */
export function personalSources(site: Site, apiUrl: string, token: string, clock: Clock): Sources {
  const { send, requireUsable } = openLine(apiUrl, token);
  const [owner = "", name = ""] = site.repository?.split("/") ?? [];
  const tokens = {
    token: () =>
      Promise.resolve()
        .then(requireUsable)
        .then(() => token),
    grants: () => Promise.resolve(true),
    drop: () => undefined,
  };
  // A person at a terminal does not wait for a rate limit to end.
  const rateLimit = { ...makeRateLimit(clock, defaultPacing), pause: () => undefined };
  const parts = { octokit: makeOctokit(apiUrl, send), tokens, rateLimit, clock };
  const api = makeApi(parts, { installation: 0, id: 0, owner, name });
  const hasBadge: HasWriteAccess = ({ author_association: badge = "" }) =>
    Promise.resolve(["OWNER", "MEMBER", "COLLABORATOR"].includes(badge));
  const sources = sourcesOver(api, site, () => hasBadge);
  return {
    ...sources,
    async thread(...all) {
      const thread = await sources.thread(...all);
      if (thread.ok || thread.error !== noSuchThread || token !== "") return thread;
      const more = site.origin === "https://github.com" ? "" : " and GITHUB_API_URL";
      return no(`${noSuchThread}; for a private repository, set GH_TOKEN${more}`);
    },
  };
}

const failuresMax = 2;

/**
 * Gives up on a host that keeps failing to respond and on a token that is refused, so that a person
 * without a network does not wait for each reference in turn.
 */
function openLine(apiUrl: string, token: string) {
  const failures = new Map<string, number>();
  const isSilent = (origin: string): boolean => (failures.get(origin) ?? 0) >= failuresMax;
  let isRefused = false;
  const send: typeof fetch = async (url, init) => {
    const { origin } = new URL(url instanceof Request ? url.url : url);
    if (isSilent(origin)) throw new Error(`${origin} does not respond`);
    const headers = new Headers(init?.headers);
    if (token === "") headers.delete("authorization");
    const response = await httpFetch(url, { ...init, headers }).catch((error: unknown) => {
      failures.set(origin, (failures.get(origin) ?? 0) + 1);
      throw error;
    });
    failures.delete(origin);
    // The website refuses some tokens that the API takes, and only the API has this header.
    const isApi = headers.has("x-github-api-version");
    isRefused ||= isApi && token !== "" && response.status === 401;
    return response;
  };
  const requireUsable = (): void => {
    const lasting = { outcome: "none", lasting: true } as const;
    const origin = URL.parse(apiUrl)?.origin ?? "";
    if (isSilent(origin)) throw new OutsideError(`${origin} does not respond`, lasting);
    if (isRefused) throw new OutsideError("GitHub refused GH_TOKEN or GITHUB_TOKEN", lasting);
  };
  return { send, requireUsable };
}

const sourcesOver = (api: Api, site: Site, openAccess: () => HasWriteAccess): Sources => ({
  site,
  attachment: (address, shownIn) => readAttachment(api, site, address, shownIn),
  committed: (revision, path) => readCommitted(api, revision, path),
  thread: (number, comment, trust) => readThread(api, openAccess(), { number, comment }, trust),
});

const contents = z.union([
  z.array(z.unknown()).transform(() => null),
  z.object({ encoding: z.string().optional(), content: z.string().optional() }),
]);

/** Source: GitHub docs, "Get repository content"; above 1 MB, the encoding is `none`. */
async function readCommitted(api: Api, ref: string, path: string): Promise<Bytes | null> {
  const found = await api.call({
    route: "GET /repos/{owner}/{repo}/contents/{path}",
    phase: "read",
    doing: "reading a file that the issue links to",
    parameters: { path, ...(ref !== "HEAD" && { ref }) },
    shape: contents,
    expected: [404],
  });
  if (!found.ok) return null;
  const { encoding, content = "" } = found.value ?? {};
  if (encoding === "base64") return ok(Buffer.from(content, "base64"));
  return no({ because: encoding === "none" ? "it has more than 1 MB" : "it is not a file" });
}
