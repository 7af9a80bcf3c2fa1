// The app's permissions and events as app.yml states them, one source for GitHub and the forge, and
// the registration of an app by GitHub's manifest flow.
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { z } from "zod";
import { no, ok, type Result } from "../../core/kernel.ts";
import { packageFile } from "../../core/package-files.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import { httpFetch } from "../http.ts";
import { readFailure, shortMessage } from "./api/errors.ts";
import { makeOctokit, sendInTime } from "./api/request.ts";
import { gitUrl } from "./repository/git-protocol.ts";

const manifestShape = z.object({
  description: z.string(),
  default_permissions: z.record(z.string(), z.enum(["read", "write"])),
  default_events: z.array(z.string()),
});

const manifest = manifestShape.parse(parse(readFileSync(packageFile("app.yml"), "utf8")));

const { description } = manifest;
export const permissions = manifest.default_permissions;
export const events = manifest.default_events;

// A browser posts a form, and returns with a code that is exchanged for the credentials. Source:
// GitHub docs, "Registering a GitHub App from a manifest".

export interface AppDraft {
  readonly name: string;
  /** Empty for the personal account of whoever is signed in. */
  readonly organization: string;
  readonly webhookUrl: string;
  /** Where people return to after signing in; absent without a public address. */
  readonly callbackUrl?: string;
}

export interface CreatedApp {
  readonly appId: number;
  readonly privateKey: string;
  readonly webhookSecret: string;
  /** Absent where GitHub did not send it. */
  readonly client?: { readonly id: string; readonly secret: string };
  /** The page on which it is installed. */
  readonly installUrl: string;
}

/** Where to post the form, and its field `manifest`. GitHub hands `state` back with the code. */
export function manifestForm(
  apiUrl: string,
  { name, organization, webhookUrl, callbackUrl }: AppDraft,
  back: { readonly url: string; readonly state: string },
): { readonly action: string; readonly manifest: string } {
  const site = gitUrl(apiUrl);
  const owner = organization && `/organizations/${organization}`;
  const manifest = {
    name,
    description,
    url: `${site}/${organization}`,
    hook_attributes: { url: webhookUrl, active: true },
    redirect_url: back.url,
    ...(callbackUrl && { callback_urls: [callbackUrl] }),
    public: false,
    default_permissions: permissions,
    default_events: events,
  };
  const action = `${site}${owner}/settings/apps/new?state=${back.state}`;
  return { action, manifest: JSON.stringify(manifest) };
}

const createdShape = z.object({
  id: z.int(),
  html_url: z.url({ protocol: /^https?$/ }),
  pem: z.string(),
  webhook_secret: z.string(),
  client_id: z.string().optional(),
  client_secret: z.string().optional(),
});

/** A code works once, within an hour. @returns the app, or a sentence about what failed. */
export async function exchangeManifestCode(
  apiUrl: string,
  code: string,
): Promise<Result<CreatedApp, string>> {
  try {
    const route = "POST /app-manifests/{code}/conversions";
    const answer = await sendInTime(makeOctokit(apiUrl, httpFetch), route, { code });
    const app = createdShape.safeParse(answer.data).data;
    if (!app) return no("GitHub's response holds no private key or no webhook secret.");
    const { id: appId, pem: privateKey, webhook_secret: webhookSecret } = app;
    const { client_id: id, client_secret: secret } = app;
    registerSecrets([privateKey, webhookSecret, secret ?? ""]);
    const installUrl = `${app.html_url}/installations/new`;
    return ok({
      appId,
      privateKey,
      webhookSecret,
      installUrl,
      ...(id && secret && { client: { id, secret } }),
    });
  } catch (error) {
    const { status, code: cause, message } = readFailure(error);
    if (status === null) return no(`${apiUrl} is unreachable (${cause ?? shortMessage(message)}).`);
    if (status === 404) return no("GitHub's code has expired or was used already.");
    return no(`GitHub answered ${status} (${shortMessage(message)}).`);
  }
}
