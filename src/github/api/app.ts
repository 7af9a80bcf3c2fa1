// Requests that the app makes as itself, and the listing of what it is installed on.
import type { Octokit } from "@octokit/rest";
import { z } from "zod";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import type { RepositoryRef } from "../../core/run/names.ts";
import * as answers from "./responses.ts";
import { timeoutMs } from "./request.ts";
import type { Identity } from "../repository/comments.ts";
import { outsideError, readFailure } from "./errors.ts";
import type { Tokens } from "./tokens.ts";

export interface Attempt {
  /** Decimal digits: delivery ids exceed 2^53. */
  readonly id: string;
  readonly guid: string;
  readonly delivered_at: string;
  readonly status_code: number;
  readonly event: string;
}

export interface AsApp {
  identity(): Promise<Identity>;
  /** One page of deliveries, newest first, and the next page's cursor. Null reads the first. */
  attempts(cursor: string | null): Promise<{ attempts: readonly Attempt[]; next: string | null }>;
  redeliver(id: string): Promise<void>;
  /** Everything the app is installed on and not suspended. */
  repositories(): Promise<readonly (RepositoryRef & { readonly defaultBranch: string })[]>;
}

const attemptShape = z.object({
  // Octokit parses an integer above 2^53 as a bigint.
  id: z.union([z.bigint(), z.int(), z.string().regex(/^\d+$/)]).transform(String),
  guid: z.string(),
  delivered_at: z.string(),
  status_code: z.number(),
  event: z.string(),
});

const installations = z.array(z.object({ id: z.number(), suspended_at: z.string().nullish() }));

const repositoriesShape = z
  .object({
    repositories: z.array(
      z.object({
        id: z.number(),
        name: z.string(),
        owner: z.object({ login: z.string() }),
        default_branch: z.string(),
        archived: z.boolean().optional(),
      }),
    ),
  })
  .transform((answer) => answer.repositories);

const perPage = 100;
const pagesMax = 30;

type Send = <T>(
  route: string,
  authorization: string,
  parameters: object,
  shape: z.ZodType<T>,
) => Promise<{ readonly data: T; readonly link: string }>;

const makeSend =
  (octokit: Octokit, clock: Clock): Send =>
  async (route, authorization, parameters, shape) => {
    const doing = `asking for ${route}`;
    try {
      const answer = await octokit.request(route, {
        ...parameters,
        headers: { authorization },
        request: { signal: AbortSignal.timeout(timeoutMs) },
      });
      return { data: shape.parse(answer.data), link: answer.headers.link ?? "" };
    } catch (error) {
      if (error instanceof z.ZodError) {
        const message = `While ${doing}, GitHub's response could not be read.`;
        throw new OutsideError(message, { outcome: "none", cause: error });
      }
      throw outsideError(readFailure(error), doing, false, clock.now());
    }
  };

async function pages<T>(read: (page: number) => Promise<readonly T[]>): Promise<T[]> {
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    const items = await read(page);
    all.push(...items);
    if (items.length < perPage) break;
  }
  return all;
}

/** Only the cursor is taken from a Link header, so the app's token goes to no other address. */
function nextCursor(link: string): string | null {
  const url = /<([^<>]+)>;\s*rel="next"/.exec(link)?.[1] ?? "";
  return URL.parse(url)?.searchParams.get("cursor") ?? null;
}

/** Every method throws OutsideError; all but redeliver only look. */
export function makeAsApp(octokit: Octokit, tokens: Tokens, clock: Clock, appId: number): AsApp {
  const send = makeSend(octokit, clock);

  const asApp = async <T>(route: string, parameters: object, shape: z.ZodType<T>): Promise<T> =>
    (await send(route, `bearer ${await tokens.app()}`, parameters, shape)).data;

  const installed = async (installation: number) => {
    const authorization = `token ${await tokens.listing(installation)}`;
    const route = "GET /installation/repositories";
    const found = await pages(async (page) => {
      const parameters = { per_page: perPage, page };
      return (await send(route, authorization, parameters, repositoriesShape)).data;
    });
    return found
      .filter((one) => one.archived !== true)
      .map((one) => ({
        installation,
        id: one.id,
        owner: one.owner.login,
        name: one.name,
        defaultBranch: one.default_branch,
      }));
  };

  return {
    async identity() {
      const self = await asApp("GET /app", {}, answers.self);
      return { appId, login: `${self.slug ?? "unknown"}[bot]` };
    },
    async attempts(cursor) {
      const { data, link } = await send(
        "GET /app/hook/deliveries",
        `bearer ${await tokens.app()}`,
        { per_page: perPage, ...(cursor === null ? {} : { cursor }) },
        z.array(attemptShape),
      );
      return { attempts: data, next: nextCursor(link) };
    },
    async redeliver(id) {
      const route = "POST /app/hook/deliveries/{delivery_id}/attempts";
      await asApp(route, { delivery_id: id }, answers.anything);
    },
    async repositories() {
      const all = await pages((page) =>
        asApp("GET /app/installations", { per_page: perPage, page }, installations),
      );
      const active = all.filter((one) => (one.suspended_at ?? null) === null);
      const lists = [];
      for (const { id } of active) lists.push(await installed(id));
      return lists.flat();
    },
  };
}
