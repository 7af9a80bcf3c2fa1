// Requests that the app makes as itself: who it is, what it is installed on, and its webhook
// deliveries.
import type { Octokit } from "@octokit/rest";
import { z } from "zod";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import { accountName, isAmong, ownerShape, unservedText, type Accounts } from "../accounts.ts";
import type { BotIdentity } from "../repository/comments.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import {
  appLacksText,
  archivedText,
  Denied,
  NotFound,
  readFailure,
  toOutsideError,
} from "./errors.ts";
import * as answers from "./responses.ts";
import { perPage, readPages, sendInTime } from "./request.ts";
import {
  phasePermissions,
  repositoryShape,
  type RepositoryDescription,
  type Tokens,
} from "./tokens.ts";

export type DeliveryAttempt = Readonly<z.output<typeof attemptShape>>;

export type AsApp = ReturnType<typeof makeAsApp>;

const selfShape = z.object({
  id: z.number(),
  slug: z.string().optional(),
  events: z.array(z.string()).optional(),
  owner: ownerShape,
});

const attemptShape = z.object({
  // Octokit parses an integer above 2^53 as a bigint.
  id: z.union([z.bigint(), z.int(), z.string().regex(/^\d+$/)]).transform(String),
  guid: z.string(),
  delivered_at: z.string(),
  status_code: z.number(),
  event: z.string(),
  action: z.string().nullish(),
});

const installationsShape = z.array(
  z.object({ id: z.number(), account: accountName, suspended_at: z.string().nullish() }),
);

const grantedShape = z.object({
  id: z.number(),
  permissions: z.record(z.string(), z.string()),
});

const repositoriesShape = z
  .object({ repositories: z.array(repositoryShape) })
  .transform((answer) => answer.repositories);

const installedIn = (installation: number, one: RepositoryDescription): RepositoryPlace => ({
  repository: { installation, id: one.id, owner: one.owner.login, name: one.name },
  defaultBranch: one.default_branch,
});

/** The permissions that every run needs and the installation has not accepted. */
function missingPermissionsText(granted: Readonly<Record<string, string>>): string {
  const needed = Object.entries({
    ...phasePermissions.read,
    ...phasePermissions.talk,
    ...phasePermissions.refs,
  });
  const missing = needed.filter(([name, level]) => ![level, "write"].includes(granted[name] ?? ""));
  return missing.map((one) => one.join("=")).join(", ");
}

type Send = ReturnType<typeof makeSend>;

const makeSend =
  (octokit: Octokit, clock: Clock) =>
  async <T>(route: string, authorization: string, parameters: object, shape: z.ZodType<T>) => {
    const doing = `asking for ${route}`;
    try {
      const headers = { authorization };
      const answer = await sendInTime(octokit, route, { ...parameters, headers });
      return { data: shape.parse(answer.data), link: answer.headers.link ?? "" };
    } catch (error) {
      if (error instanceof z.ZodError) {
        const message = `While ${doing}, GitHub's response could not be read.`;
        throw new OutsideError(message, { outcome: "none", cause: error });
      }
      throw toOutsideError(readFailure(error), doing, false, clock.now());
    }
  };

/** Only the cursor is taken from a Link header, so the app's token goes to no other address. */
function nextCursor(link: string): string | null {
  const url = /<([^<>]+)>;\s*rel="next"/.exec(link)?.[1] ?? "";
  return URL.parse(url)?.searchParams.get("cursor") ?? null;
}

interface Parts {
  readonly octokit: Octokit;
  readonly tokens: Tokens;
  readonly clock: Clock;
  readonly log: Log;
  /** Undefined: those of the app's owner. */
  readonly accounts: Accounts | undefined;
}

/** Before an account is refused, the owner is read again: it may have been renamed or replaced. */
const ownerAgeMsMax = 60_000;

/** Who the app is and whom it serves, from an answer of GitHub's that is kept. */
function keepSelf(read: () => Promise<z.output<typeof selfShape>>, { clock, accounts }: Parts) {
  let kept: { readonly at: number; readonly self: ReturnType<typeof read> } | null = null;
  const self = async (ageMsMax = Infinity) => {
    if (kept === null || clock.now() - kept.at > ageMsMax) kept = { at: clock.now(), self: read() };
    return await kept.self.catch((error: unknown) => {
      kept = null;
      throw error;
    });
  };
  const serves = async (login: string): Promise<boolean> =>
    isAmong(accounts ?? (await self()).owner.accounts, login) ||
    isAmong(accounts ?? (await self(ownerAgeMsMax)).owner.accounts, login);
  return { self, serves };
}

/** Every method throws OutsideError; all but redeliver only look. */
export function makeAsApp(parts: Parts, appId: number) {
  const { octokit, tokens, clock, log } = parts;
  const send = makeSend(octokit, clock);

  const asApp = async <T>(route: string, parameters: object, shape: z.ZodType<T>): Promise<T> =>
    (await send(route, `bearer ${await tokens.app()}`, parameters, shape)).data;

  const { self, serves } = keepSelf(() => asApp("GET /app", {}, selfShape), parts);

  const installed = async (installation: number) => {
    const authorization = `token ${await tokens.listing(installation)}`;
    const route = "GET /installation/repositories";
    const found = await readPages(async (page) => {
      const parameters = { per_page: perPage, page };
      return (await send(route, authorization, parameters, repositoriesShape)).data;
    });
    return found
      .filter((one) => one.archived !== true)
      .map((one) => installedIn(installation, one));
  };

  /** A kept token may have been revoked. */
  const withNewToken = (installation: number, error: unknown) => {
    if (!(error instanceof OutsideError) || !error.lasting || error instanceof Denied) throw error;
    tokens.drop(installation);
    return installed(installation);
  };

  return {
    async identity(): Promise<BotIdentity> {
      const { slug = "unknown", events } = await self();
      return { appId, login: `${slug}[bot]`, ...(events && { events }) };
    },
    serves,
    /** One page of deliveries, newest first, and the next page's cursor. Null reads the first. */
    async attempts(cursor: string | null) {
      const { data, link } = await send(
        "GET /app/hook/deliveries",
        `bearer ${await tokens.app()}`,
        { per_page: perPage, ...(cursor === null ? {} : { cursor }) },
        z.array(attemptShape),
      );
      return { attempts: data, next: nextCursor(link) };
    },
    async redeliver(id: string) {
      const route = "POST /app/hook/deliveries/{delivery_id}/attempts";
      await asApp(route, { delivery_id: id }, answers.anything);
    },
    /** Everything that the app can work on. An installation that fails is logged and left out. */
    async repositories() {
      const all = await readPages((page) =>
        asApp("GET /app/installations", { per_page: perPage, page }, installationsShape),
      );
      const lists = [];
      for (const { id, account, suspended_at } of all) {
        if (suspended_at || !(await serves(account))) continue;
        try {
          lists.push(await installed(id).catch((error: unknown) => withNewToken(id, error)));
        } catch (error) {
          if (!(error instanceof OutsideError)) throw error;
          log.warn({ installation: id, because: causeOf(error) }, "installation skipped");
        }
      }
      return lists.flat();
    },
    /** Where a repository is now. Throws Denied when the app cannot work on it. */
    locate: (ref: RepositoryRef) => locateRepository(send, tokens, serves, ref),
  };
}

/**
 * The repository's name only suggests an installation. Its id decides, because another repository
 * may have taken the name.
 */
async function locateRepository(
  send: Send,
  tokens: Tokens,
  serves: (login: string) => Promise<boolean>,
  ref: RepositoryRef,
): Promise<RepositoryPlace> {
  const suggested = await send(
    "GET /repos/{owner}/{repo}/installation",
    `bearer ${await tokens.app()}`,
    { owner: ref.owner, repo: ref.name },
    grantedShape,
  ).catch((error: unknown) => {
    // Where GitHub knows no installation, the refusal of a token says why.
    if (error instanceof NotFound || (error instanceof OutsideError && error.lasting)) return null;
    throw error;
  });
  const installation = suggested?.data.id ?? ref.installation;
  const found = await tokens.describe({ ...ref, installation });
  if (!(await serves(found.owner.login)))
    throw new Denied(`${unservedText(found.owner.login)}, then comment \`/quorum retry\`.`);
  if (found.archived === true) throw new Denied(archivedText);
  const missing = suggested ? missingPermissionsText(suggested.data.permissions) : "";
  if (missing !== "") throw new Denied(appLacksText(missing));
  return installedIn(installation, found);
}
