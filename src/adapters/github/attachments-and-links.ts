// What an issue refers to, read from GitHub: for a run there, and for a local one.
import { z } from "zod";
import { no, ok, type Result } from "../../core/kernel.ts";
import {
  lastingError,
  type Bytes,
  type Clock,
  type Sources,
  type Thread,
  type Trust,
} from "../../engine/ports.ts";
import { materialLimits } from "../../features/linked-material/model/material.ts";
import {
  assetIdOf,
  isStorageAddress,
  type CommentAnchor,
  type IssueSite,
} from "../../features/linked-material/model/references.ts";
import { httpFetch } from "../http.ts";
import { writtenText } from "./api/written-text.ts";
import { defaultPacing, makeRateLimit } from "./api/rate-limit.ts";
import { givenTokens, makeApi, makeOctokit, type Api } from "./api/request.ts";
import { askForIssue, makeMayWrite } from "./api/user-access.ts";
import { partOf } from "./repository/related-issues.ts";
import { isBareCommand, wasWrittenBefore } from "./trigger/start.ts";

/** Permissions are asked live, once for each person in a thread. */
export function makeSources(api: Api, origin: string): Sources {
  const { owner, name } = api.repository;
  return makeSourcesOver(api, { origin, repository: `${owner}/${name}` }, () => {
    const mayWrite = makeMayWrite(api);
    return ({ user }) => mayWrite(user);
  });
}

/**
 * For a local run. GitHub tells permissions only to those who have write access themselves, so the
 * badge beside a name decides here.
 * @param token empty for none.
 */
export function makePersonalSources(
  site: IssueSite,
  apiUrl: string,
  token: string,
  clock: Clock,
): Sources {
  const { send, requireUsable } = makeImpatientFetch(apiUrl, token);
  const [owner = "", name = ""] = site.repository?.split("/") ?? [];
  const tokens = givenTokens(async () => {
    requireUsable();
    return token;
  });
  // A person at a terminal does not wait for a rate limit to end.
  const rateLimit = { ...makeRateLimit(clock, defaultPacing), pause: () => undefined };
  const parts = { octokit: makeOctokit(apiUrl, send), tokens, rateLimit, clock };
  const api = makeApi(parts, { installation: 0, id: 0, owner, name });
  const hasBadge: HasWriteAccess = ({ author_association: badge = "" }) =>
    Promise.resolve(["OWNER", "MEMBER", "COLLABORATOR"].includes(badge));
  const sources = makeSourcesOver(api, site, () => hasBadge);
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
function makeImpatientFetch(apiUrl: string, token: string) {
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
    const origin = URL.parse(apiUrl)?.origin ?? "";
    if (isSilent(origin)) throw lastingError(`${origin} does not respond`);
    if (isRefused) throw lastingError("GitHub refused GH_TOKEN or GITHUB_TOKEN");
  };
  return { send, requireUsable };
}

const makeSourcesOver = (api: Api, site: IssueSite, openAccess: () => HasWriteAccess): Sources => ({
  site,
  attachment: (address, shownIn) => readAttachment(api, site, address, shownIn),
  committed: (revision, path) => readCommitted(api, revision, path),
  thread: (number, comment, trust) => readThread(api, openAccess(), { number, comment }, trust),
});

const contentsShape = z.union([
  z.array(z.unknown()).transform(() => null),
  z.object({ encoding: z.string().optional(), content: z.string().optional() }),
]);

/** Source: GitHub docs, "Get repository content"; above 1 MB, the encoding is `none`. */
async function readCommitted(api: Api, ref: string, path: string): Promise<Bytes | null> {
  const found = await api.call({
    route: "GET /repos/{owner}/{repo}/contents/{path}",
    doing: "reading a file that the issue links to",
    parameters: { path, ...(ref !== "HEAD" && { ref }) },
    shape: contentsShape,
    expected: [404],
  });
  if (!found.ok) return null;
  const { encoding, content = "" } = found.value ?? {};
  if (encoding === "base64") return ok(Buffer.from(content, "base64"));
  return no({ because: encoding === "none" ? "it has more than 1 MB" : "it is not a file" });
}

// Downloads what people attached to an issue. GitHub has no API for that.
//
// An attachment of a public repository redirects anybody to a signed address on a storage host.
// For a private one, GitHub answers 404 to installation tokens and fine-grained tokens. Its images
// can still be read, because the issue's rendered HTML has signed addresses; its files cannot.
// Sources: cli/cli#9046, josegonzalez/python-github-backup#478.

const timeoutMs = 30_000;
const redirectsMax = 4;

/** Throws OutsideError when GitHub's API fails. */
async function readAttachment(
  api: Api,
  site: IssueSite,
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
  const signed = id && shownIn !== null ? await findSignedAddress(api, site, id, shownIn) : null;
  const bytes =
    (signed ? await download(api, site, signed) : null) ??
    (other ? await download(api, site, other, await api.token("read")) : null);
  const because =
    "GitHub did not hand it out: it was deleted, or it is a private repository's attachment, " +
    "which apps and workflows cannot download. Paste its text into the issue";
  return bytes ?? no({ because });
}

/** @returns null if GitHub wants other credentials, or has no such file. */
async function download(
  api: Api,
  site: IssueSite,
  address: string,
  token = "",
): Promise<Bytes | null> {
  const once = (): Promise<Bytes | null> =>
    followRedirects(api, site, address, token).catch((error: unknown) => {
      const isLate = error instanceof Error && error.name === "TimeoutError";
      const what = isLate ? `took more than ${timeoutMs / 1000} s` : "failed";
      const because = `the download ${what}; check that GitHub's storage hosts can be reached`;
      return no({ because, isPassing: true } as const);
    });
  const first = await once();
  return first?.ok === false && first.error.isPassing ? await once() : first;
}

async function followRedirects(
  api: Api,
  site: IssueSite,
  first: string,
  token: string,
): Promise<Bytes | null> {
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
    if (!isStorageAddress(address, site)) return null;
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

const renderedShape = z.object({ body_html: z.string().nullish() });

/** Source: GitHub docs, "Get an issue", the media type `full`. */
async function findSignedAddress(api: Api, site: IssueSite, id: string, number: number) {
  const signedIn = (posts: readonly z.output<typeof renderedShape>[]): string | undefined =>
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
    shape: renderedShape.extend({ pull_request: z.unknown().optional() }),
    expected: [301, 404, 410],
  });
  if (!issue.ok) return undefined;
  const inList = async (kind: CommentAnchor["kind"]) => {
    const { route, parameters } = postsCall(kind, number);
    const shape = z.array(renderedShape);
    return signedIn(
      await api.list({ ...call, route, parameters: { ...parameters, mediaType }, shape }),
    );
  };
  const signed = signedIn([issue.value]) ?? (await inList("issuecomment"));
  if (signed !== undefined || !issue.value.pull_request) return signed;
  return (await inList("discussion_r")) ?? (await inList("pullrequestreview"));
}

// Reads an issue, a pull request or a comment that an issue refers to, as far as it is trusted.

const postShape = z.object({
  id: z.number(),
  body: writtenText.nullish(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  author_association: z.string().optional(),
  created_at: z.string().optional(),
  updated_at: z.string().optional(),
  /** A review has this in place of the other two times. */
  submitted_at: z.string().nullish(),
  path: z.string().optional(),
  diff_hunk: z.string().optional(),
});
type Post = z.output<typeof postShape>;

const issueShape = postShape.extend({
  title: writtenText,
  state: z.string(),
  repository_url: z.string(),
  pull_request: z.object({ merged_at: z.string().nullish() }).nullish(),
});

/** Whether the author of a post has write access. Throws OutsideError when GitHub cannot say. */
type HasWriteAccess = (post: Post) => Promise<boolean>;

const listRoutes = {
  issuecomment: "GET /repos/{owner}/{repo}/issues/{issue_number}/comments",
  discussion_r: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
  pullrequestreview: "GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews",
} as const;

const noSuchThread = "GitHub shows no such issue or pull request";
const untrustedText = "written by somebody without write access";
const lateText = "written or edited after the run was asked for";

/** Throws OutsideError when GitHub fails. */
async function readThread(
  api: Api,
  hasWriteAccess: HasWriteAccess,
  { number, comment }: { readonly number: number; readonly comment: CommentAnchor | null },
  { author, until }: Trust,
): Promise<Result<Thread, string>> {
  const issue = await readIssue(api, number);
  if (!issue.ok) return issue;
  const { title, state, pull_request: pull } = issue.value;

  /** @returns null if the text counts, or else why not. */
  const objectionTo = async (one: Post): Promise<string | null> => {
    if (one.user?.type === "Bot") return "written by a bot";
    const isAuthor = author !== null && one.user?.id === author.id;
    // Labels and comments also change an issue's time, so it is checked only for authors without
    // write access.
    if (one === issue.value && (await hasWriteAccess(one))) return null;
    if (!isAuthor && !(await hasWriteAccess(one))) return untrustedText;
    const created = one.created_at ?? one.submitted_at ?? "";
    return wasWrittenBefore(created, one.updated_at ?? created, until) ? null : lateText;
  };

  const kind = comment?.kind ?? "issuecomment";
  const comments = pull || kind === "issuecomment" ? await listPosts(api, kind, number) : [];
  if (comment) {
    const one = comments.find(({ id }) => id === comment.id);
    if (!one?.body) return no("there is no such comment, or it has no text");
    const objection = await objectionTo(one);
    if (objection !== null) return no(objection);
    // The lines under review, and their file's name, are the words of whoever proposed them.
    const because = one.path && !pull?.merged_at ? await objectionTo(issue.value) : null;
    const posts = [threadPostOf(because === null ? one : { ...one, path: undefined })];
    const withheld = because === null ? [] : [{ part: "the reviewed lines", because }];
    return ok({ what: "on its own", posts, diff: "", withheld });
  }
  const objection = await objectionTo(issue.value);
  const heading = `Title: ${title}\nBy ${issue.value.user?.login}:`;
  const posts = objection === null ? [{ heading, body: issue.value.body ?? "" }] : [];
  const leftOut: string[] = [];
  for (const one of comments) {
    if (!one.body || one.user?.type === "Bot" || isBareCommand(one.body)) continue;
    const because = await objectionTo(one);
    if (because === null) posts.push(threadPostOf(one));
    else leftOut.push(because);
  }
  // Merged changes are the repository's own code, whoever proposed them.
  const diff = pull && (objection === null || pull.merged_at) ? await readDiff(api, number) : null;
  if (objection !== null && posts.length === 0 && diff === null) return no(objection);
  const withheld = [
    ...(objection === null ? [] : [{ part: "the title and text", because: objection }]),
    ...(pull && diff === null ? [{ part: "the changes", because: objection ?? "" }] : []),
    ...(diff?.isWhole === false ? [{ part: "some changes", because: "too many, or no text" }] : []),
    ...[...Map.groupBy(leftOut, (because) => because)].map(([because, { length }]) => ({
      part: length === 1 ? "1 comment" : `${length} comments`,
      because,
    })),
  ];
  const what = `${pull?.merged_at ? "merged" : state} ${pull ? "pull request" : "issue"}`;
  return ok({ what, posts, diff: diff?.text ?? "", withheld });
}

async function readIssue(api: Api, number: number) {
  const issue = await askForIssue(api, number, `reading #${number}`, issueShape);
  if (!issue.ok) return no(noSuchThread);
  // GitHub redirects to an issue that was transferred.
  const isHere = typeof partOf(api, { ...issue.value, number }) === "number";
  return isHere ? issue : no("it was moved to another repository");
}

const postsCall = (kind: CommentAnchor["kind"], number: number) => ({
  route: listRoutes[kind],
  parameters: kind === "issuecomment" ? { issue_number: number } : { pull_number: number },
});

const listPosts = (api: Api, kind: CommentAnchor["kind"], number: number) =>
  api.list({
    ...postsCall(kind, number),
    doing: `reading the comments on #${number}`,
    shape: z.array(postShape),
  });

function threadPostOf({ user, body, path, diff_hunk: hunk }: Post): Thread["posts"][number] {
  const place = path === undefined ? "" : `, on these lines of ${path}:\n${hunk ?? ""}\nIt says`;
  return { heading: `Comment by ${user?.login}${place}:`, body: body ?? "" };
}

const filesMax = 100;

async function readDiff(api: Api, number: number) {
  const files = await api.want({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/files",
    doing: `reading the changes of #${number}`,
    parameters: { pull_number: number, per_page: filesMax },
    shape: z.array(
      z.object({ filename: z.string(), status: z.string(), patch: z.string().optional() }),
    ),
  });
  return {
    text: files.map((one) => `${one.filename} (${one.status})\n${one.patch ?? ""}`).join("\n"),
    isWhole: files.length < filesMax && files.every((one) => one.patch || one.status === "renamed"),
  };
}
