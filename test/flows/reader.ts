// What a person sees on the local GitHub, read over its API.
import { z } from "zod";
import { digest } from "../../src/core/kernel.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";

const user = z.object({ login: z.string() });
const comment = z.object({ id: z.number(), body: z.string(), user });
const reaction = z.object({ content: z.string() });
const pull = z.object({
  number: z.number(),
  title: z.string(),
  body: z.string().nullable(),
  state: z.string(),
  draft: z.boolean(),
  merged_at: z.string().nullable(),
  user,
  head: z.object({ ref: z.string(), sha: z.string() }),
  base: z.object({ ref: z.string() }),
});
const check = z.object({
  name: z.string(),
  status: z.string(),
  conclusion: z.string().nullable(),
  app: z.object({ slug: z.string() }),
  output: z.object({
    title: z.string().nullable(),
    summary: z.string().nullable(),
    text: z.string().nullable(),
    annotations_count: z.number(),
  }),
});

const commitStatus = z.object({
  context: z.string(),
  state: z.string(),
  description: z.string().nullable(),
});

const issueShape = z.object({ title: z.string(), body: z.string().nullable(), user });

/** Ends the marker of the comment which says that a pull request is ready for review. */
export const readyMark = `${digest("ready").slice(0, 12)} -->`;

export type Comment = z.output<typeof comment>;
export type Pull = z.output<typeof pull>;
export type Check = z.output<typeof check>;

export interface Reader {
  /** Numbers of an issue's sub-issues. */
  subIssues(number: number): Promise<readonly number[]>;
  /** Numbers of the issues that it is blocked by. */
  blockedBy(number: number): Promise<readonly number[]>;
  /** Title, text and author of an issue; null for none. */
  issue(number: number): Promise<z.output<typeof issueShape> | null>;
  comments(issue: number): Promise<readonly Comment[]>;
  /** @param path such as `issues/7` or `issues/comments/12`. */
  reactions(path: string): Promise<readonly string[]>;
  /** Waits for Quorum's answer to a comment. @returns "Done" for a 👍, else the reply. */
  answer(issue: number, comment: number): Promise<string>;
  /** The run's status comment; null before there is one. Throws when there are several. */
  status(issue: number): Promise<Comment | null>;
  /** Waits until the status comment says something. @returns its text. */
  told(issue: number, words: RegExp | string): Promise<string>;
  /** Every pull request, oldest first. */
  pulls(): Promise<readonly Pull[]>;
  /** The newest check of a name on a commit. */
  check(sha: string, named: string): Promise<Check | null>;
  /** The text of the gate's check on the nth pull request; empty before there is one. */
  evidence(nth: number): Promise<string>;
  /** The newest commit status of a name. */
  commitStatus(sha: string, named: string): Promise<z.output<typeof commitStatus> | null>;
  /** Paths of the files at a commit. */
  files(sha: string): Promise<readonly string[]>;
  /** Where a branch stands; null for none. */
  head(branch: string): Promise<string | null>;
}

/** @param root address of the repository in the API. */
export function makeReader(root: string, fetcher: typeof fetch, token: string): Reader {
  const get = async <T>(path: string, shape: z.ZodType<T>): Promise<T | null> => {
    const headers = { authorization: `token ${token}` };
    const answer = await fetcher(`${root}/${path}`, { headers });
    return answer.ok ? shape.parse(await answer.json()) : null;
  };
  const comments = async (issue: number): Promise<readonly Comment[]> =>
    (await get(`issues/${issue}/comments?per_page=100`, z.array(comment))) ?? [];
  const numbers = async (path: string): Promise<readonly number[]> =>
    ((await get(path, z.array(z.object({ number: z.number() })))) ?? []).map((one) => one.number);
  const status = async (issue: number): Promise<Comment | null> => {
    const all = await comments(issue);
    const [first, ...more] = all.filter((one) => one.body.includes("<!-- quorum:status "));
    if (more.length > 0) throw new Error(`${more.length + 1} status comments on #${issue}`);
    return first ?? null;
  };
  const reactions = async (path: string): Promise<readonly string[]> =>
    (await get(`${path}/reactions`, z.array(reaction)))?.map((one) => one.content) ?? [];
  return {
    comments,
    reactions,
    answer: (issue, id) => answerTo({ comments, reactions }, issue, id),
    issue: (number) => get(`issues/${number}`, issueShape),
    subIssues: (number) => numbers(`issues/${number}/sub_issues`),
    blockedBy: (number) => numbers(`issues/${number}/dependencies/blocked_by`),
    status,
    async told(issue, words) {
      let body = "";
      await until(`#${issue} is told ${String(words)}`, async () => {
        body = (await status(issue))?.body ?? "";
        return typeof words === "string" ? body.includes(words) : words.test(body);
      });
      return body;
    },
    async pulls() {
      const all = await get("pulls?state=all&per_page=100", z.array(pull));
      return (all ?? []).toReversed();
    },
    async check(sha, named) {
      const path = `commits/${sha}/check-runs?per_page=100`;
      const read = await get(path, z.object({ check_runs: z.array(check) }));
      return read?.check_runs.find((one) => one.name === named) ?? null;
    },
    async evidence(nth) {
      const head = (await this.pulls())[nth]?.head;
      return (head && (await this.check(head.sha, "quorum/gate")))?.output.text ?? "";
    },
    async commitStatus(sha, named) {
      const all = await get(`commits/${sha}/statuses`, z.array(commitStatus));
      return all?.find(({ context }) => context === named) ?? null;
    },
    async files(sha) {
      const tree = z.object({ tree: z.array(z.object({ path: z.string() })) });
      return ((await get(`git/trees/${sha}?recursive=1`, tree))?.tree ?? []).map((f) => f.path);
    },
    async head(branch) {
      const shape = z.object({ object: z.object({ sha: z.string() }) });
      return (await get(`git/ref/heads/${branch}`, shape))?.object.sha ?? null;
    },
  };
}

const markersAndEditNotes = new RegExp(
  `<!-- quorum:\\w+(?: \\d+)? -->|<sub>${phrases.editedReply}.*`,
  "g",
);

async function answerTo(reader: Pick<Reader, "comments" | "reactions">, issue: number, id: number) {
  let answer = "";
  await until(`an answer to comment ${id}`, async () => {
    const all = await reader.comments(issue);
    const reply = all.find((one) => one.body.includes(`<!-- quorum:answer ${id} -->`))?.body ?? "";
    if ((await reader.reactions(`issues/comments/${id}`)).includes("+1")) answer = "Done";
    else if (!reply.includes(phrases.carriedOut)) answer = reply;
    return answer !== "";
  });
  return answer.replaceAll(markersAndEditNotes, "").trim();
}
