// Signs people in by the app's web application flow, and asks with their token what they may see.
// Source: GitHub docs, "Generating a user access token for a GitHub App".
import { z } from "zod";
import type { SignIn } from "../../engine/dashboard-ports.ts";
import { lastingError, passingError } from "../../engine/ports.ts";
import { httpFetch } from "../http.ts";
import { rateLimitMs, readFailure, shortMessage } from "./api/errors.ts";
import { makeOctokit, perPage, sendInTime } from "./api/request.ts";
import { gitUrl } from "./repository/git-protocol.ts";

interface Client {
  readonly id: string;
  readonly secret: string;
}

const idsShape = z.array(z.object({ id: z.int() })).transform((all) => all.map(({ id }) => id));
const grantShape = z.object({ access_token: z.string().optional(), error: z.string().optional() });

export function openSignIn(apiUrl: string, client: Client, fetcher = httpFetch): SignIn {
  const site = gitUrl(apiUrl);
  const octokit = makeOctokit(apiUrl, fetcher);
  const send = async (route: string, parameters: object): Promise<unknown> =>
    (await sendInTime(octokit, route, parameters)).data;
  const list = async (route: string, key: string, parameters: object): Promise<number[]> => {
    const all: number[] = [];
    for (let page = 1; all.length === (page - 1) * perPage; page += 1) {
      const body = await send(route, { ...parameters, per_page: perPage, page });
      all.push(...idsShape.parse(z.looseObject({}).parse(body)[key]));
    }
    return all;
  };

  return {
    address(back, state) {
      const query = new URLSearchParams({ client_id: client.id, redirect_uri: back, state });
      return `${site}/login/oauth/authorize?${query.toString()}`;
    },
    async exchange(code, back) {
      const fields = { client_id: client.id, client_secret: client.secret, redirect_uri: back };
      const headers = { accept: "application/json" };
      // GitHub refuses with status 200.
      const { access_token: token, error } = await send("POST /login/oauth/access_token", {
        ...fields,
        code,
        headers,
        baseUrl: site,
      })
        .then((body) => grantShape.parse(body))
        .catch(throwSignInError);
      if (token !== undefined || error === "bad_verification_code") return token ?? null;
      throw lastingError(`GitHub refused the sign-in (${shortMessage(error ?? "no token")})`);
    },
    async access(token) {
      const headers = { authorization: `token ${token}` };
      try {
        const { login } = z
          .object({ login: z.string() })
          .parse(await send("GET /user", { headers }));
        const repositories = new Set<number>();
        for (const id of await list("GET /user/installations", "installations", { headers })) {
          const route = "GET /user/installations/{installation_id}/repositories";
          const found = await list(route, "repositories", { headers, installation_id: id }).catch(
            (error: unknown) => (isClosed(error) ? [] : Promise.reject(error)),
          );
          for (const one of found) repositories.add(one);
        }
        return { login, repositories };
      } catch (error) {
        return readFailure(error).status === 401 ? null : throwSignInError(error);
      }
    },
    async revoke(token) {
      const headers = { authorization: `basic ${btoa(`${client.id}:${client.secret}`)}` };
      const fields = { client_id: client.id, access_token: token, headers };
      await send("DELETE /applications/{client_id}/token", fields).catch(throwSignInError);
    },
  };
}

/** One installation that is suspended, or closed to the person, does not hide the others. */
function isClosed(error: unknown): boolean {
  const failure = readFailure(error);
  return [403, 404].includes(failure.status ?? 0) && rateLimitMs(failure, 0) === null;
}

function throwSignInError(error: unknown): never {
  const { status, code } = readFailure(error);
  const what =
    status === null ? `gave no usable response (${code ?? "unknown"})` : `answered ${status}`;
  throw passingError(`GitHub ${what}`);
}
