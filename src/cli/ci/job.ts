// What GitHub Actions or GitLab CI says about the change that one of its jobs has checked out.
import { z } from "zod";
import { readOrEmpty } from "../../adapters/read-limited.ts";
import { jsonIn } from "../../core/text/json.ts";
import { sanitize, sanitizePlain } from "../../core/text/sanitize.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import type { Environment } from "../../service/settings.ts";
import type { Checkout } from "../checkout/checkout.ts";
import { gitText, isAncestor } from "../checkout/git.ts";

export interface CiJob {
  /** The commit that the job was started for. */
  readonly commit: string;
  /** The base is the merge base with this revision. A branch is written `origin/NAME`. */
  readonly target: string;
  /** The title and the visible text of its pull request; empty without one. */
  readonly description: string;
  /** The repository's address, without credentials. */
  readonly url: string;
  /** The header with which the job may read the repository; null if it has none. */
  readonly header: string | null;
  /** How a person gives the job the whole history. */
  readonly remedy: string;
}

export const isCiJob = (env: Environment): boolean =>
  env["GITHUB_ACTIONS"] === "true" || env["GITLAB_CI"] === "true";

/** Null outside these two systems, and for a checkout of another repository. */
export function readCiJob(checkout: Checkout, env: Environment): CiJob | null {
  if (!isCiJob(env)) return null;
  const job = env["GITLAB_CI"] === "true" ? readGitLabJob(env) : readGitHubJob(checkout, env);
  if (job === null) return null;
  const origin = gitText(checkout.path, "remote", "get-url", "origin");
  const isClone = origin !== null && repositoryIn(origin) === repositoryIn(job.url);
  return isClone || hasCommit(checkout, job.commit) ? job : null;
}

/** The last two parts of an address, which its forms for HTTPS and SSH share. */
const repositoryIn = (url: string): string =>
  url
    .toLowerCase()
    .replace(/(?:\.git)?\/?$/u, "")
    .split(/[/:]/u)
    .slice(-2)
    .join("/");

/** Whether HEAD is this commit, or descends from it. */
export const hasCommit = ({ path, head }: Checkout, commit: string): boolean =>
  isAncestor(path, commit, head);

/** Both systems give forty zeros for the commit before a branch's first push. */
const commitIn = (text = ""): string | null => (/^(?!0+$)[\da-f]{40}$/u.test(text) ? text : null);

/** What a reader of the pull request does not see must not excuse a break. */
const descriptionOf = (title = "", body = ""): string =>
  `${sanitizePlain(title)}\n\n${sanitize(body).text}`.trim();

/** Other branches are compared like pull requests, so that a finding stays until it is fixed. */
function targetOfPush(branch?: string, main?: string, before?: string): string {
  const last = main !== undefined && branch === main ? commitIn(before) : null;
  return last ?? `origin/${main ?? "HEAD"}`;
}

function headerFor(login: string, token: string | undefined): string | null {
  if (!token) return null;
  registerSecrets([token]);
  return `Authorization: Basic ${Buffer.from(`${login}:${token}`).toString("base64")}`;
}

const eventShape = z
  .object({
    pull_request: z.object({
      title: z.string(),
      body: z.string().nullish(),
      head: z.object({ sha: z.string() }),
      base: z.object({ ref: z.string() }),
    }),
    merge_group: z.object({ base_sha: z.string() }),
    before: z.string(),
    repository: z.object({ default_branch: z.string() }),
  })
  .partial();

/** Null where the file is missing, as in a container that got only the job's variables. */
export const readEventFile = (env: Environment): unknown =>
  jsonIn(readOrEmpty(env["GITHUB_EVENT_PATH"] ?? "")) ?? null;

/** Sources: GitHub docs, "Events that trigger workflows" and "Webhook events and payloads". */
function readGitHubJob(checkout: Checkout, env: Environment): CiJob | null {
  const { GITHUB_SERVER_URL: site, GITHUB_REPOSITORY: name, GITHUB_REF: ref = "" } = env;
  const commit = commitIn(env["GITHUB_SHA"]);
  const event = eventShape.safeParse(readEventFile(env)).data;
  if (!site || !name || !commit || !event) return null;
  const { pull_request: pull, merge_group: group, repository, before } = event;
  function findTarget(own: string): string {
    if (pull === undefined) {
      const branch = /^refs\/heads\/(.+)/u.exec(ref)?.[1];
      return commitIn(group?.base_sha) ?? targetOfPush(branch, repository?.default_branch, before);
    }
    // The event's `base.sha` can be older than the commit that GitHub merged into.
    const isMerge = /^refs\/pull\/\d+\/merge$/u.test(ref) && own !== pull.head.sha;
    return isMerge && hasCommit(checkout, own) ? `${own}^` : `origin/${pull.base.ref}`;
  }
  const url = `${site}/${name}`;
  const persisted = gitText(checkout.path, "config", "--get-urlmatch", "http.extraheader", url);
  const token = env["INPUT_WORKFLOW-TOKEN"] || env["GITHUB_TOKEN"];
  return {
    commit,
    target: findTarget(commit),
    description: descriptionOf(pull?.title, pull?.body ?? ""),
    url,
    header: headerFor("x-access-token", token) ?? persisted,
    remedy: "Give the job `contents: read`, or set `fetch-depth: 0` for actions/checkout.",
  };
}

/** Source: GitLab docs, "Predefined CI/CD variables reference". */
function readGitLabJob(env: Environment): CiJob | null {
  const [commit, url] = [commitIn(env["CI_COMMIT_SHA"]), URL.parse(env["CI_REPOSITORY_URL"] ?? "")];
  if (!commit || !url) return null;
  const branch = env["CI_MERGE_REQUEST_TARGET_BRANCH_NAME"];
  // The first is set only where the job runs on a merge commit, and the second is then too old.
  const target =
    commitIn(env["CI_MERGE_REQUEST_TARGET_BRANCH_SHA"]) ??
    commitIn(env["CI_MERGE_REQUEST_DIFF_BASE_SHA"]) ??
    (branch
      ? `origin/${branch}`
      : targetOfPush(
          env["CI_COMMIT_BRANCH"],
          env["CI_DEFAULT_BRANCH"],
          env["CI_COMMIT_BEFORE_SHA"],
        ));
  return {
    commit,
    target,
    description: descriptionOf(env["CI_MERGE_REQUEST_TITLE"], env["CI_MERGE_REQUEST_DESCRIPTION"]),
    url: `${url.protocol}//${url.host}${url.pathname}`,
    header: headerFor("gitlab-ci-token", env["CI_JOB_TOKEN"]),
    remedy: 'Set the variable `GIT_DEPTH: "0"` for the job.',
  };
}
