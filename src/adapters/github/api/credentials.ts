// Asks GitHub who the app is and where it is installed, with requests that change nothing.
import { z } from "zod";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Clock } from "../../../engine/ports.ts";
import { httpFetch } from "../../http.ts";
import { makeOctokit } from "./request.ts";
import { readFailure, timeoutMs } from "./errors.ts";
import { appShape, installationShape, registrationOf, type Registration } from "./registration.ts";
import type { GithubSettings } from "../settings.ts";
import { makeTokens } from "./tokens.ts";

const perPage = 100;
const pagesMax = 30;

/**
 * Source: GitHub docs, "REST API endpoints for GitHub Apps", get the authenticated app and list
 * its installations.
 * @returns the registration, or a sentence about why GitHub does not show it and what to do.
 */
export async function readRegistration(
  settings: GithubSettings,
  clock: Clock,
): Promise<Result<Registration, string>> {
  const { apiUrl, appId, accounts } = settings;
  const octokit = makeOctokit(apiUrl, settings.fetch ?? httpFetch);
  const tokens = makeTokens(settings, octokit, clock);
  const get = async <T>(path: string, shape: z.ZodType<T>): Promise<T> => {
    const answer = await octokit.request(`GET ${path}`, {
      headers: { authorization: `bearer ${await tokens.app()}` },
      request: { signal: AbortSignal.timeout(timeoutMs) },
    });
    return shape.parse(answer.data);
  };
  try {
    const app = await get("/app", appShape);
    const installations = [];
    for (let page = 1; page <= pagesMax; page += 1) {
      const path = `/app/installations?per_page=${perPage}&page=${page}`;
      installations.push(...(await get(path, z.array(installationShape))));
      if (installations.length < page * perPage) break;
    }
    return ok(registrationOf(app, installations, accounts));
  } catch (error) {
    if (error instanceof z.ZodError)
      return no(`${apiUrl} is not a GitHub API: check GITHUB_API_URL`);
    return no(because(readFailure(error), appId, apiUrl));
  }
}

function because(
  { status, code, message }: ReturnType<typeof readFailure>,
  appId: number,
  apiUrl: string,
): string {
  switch (status) {
    case null:
      return `${apiUrl} is unreachable (${code ?? message}): check GITHUB_API_URL and the network`;
    case 401:
      return (
        `GitHub rejected the key for app ${appId}: check that APP_ID and the private key ` +
        "belong to the same app, and this machine's clock"
      );
    case 404:
      return `GitHub has no app ${appId}: check APP_ID, the private key and GITHUB_API_URL`;
    default:
      return `GitHub answered ${status} (${message}) when asked for app ${appId}`;
  }
}
