// Serves the setup, on a loopback port of its own that no proxy forwards to. Only the one-time link
// leads to the form's secret address, and GitHub's code is accepted only with a state that the form
// gave out. Cookies are not used, because they would reach other ports too.
import { hash, randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { markup, type Html } from "../../adapters/dashboard/html.ts";
import {
  exchangeManifestCode,
  manifestForm,
  type CreatedApp,
} from "../../adapters/github/app-manifest.ts";
import { ok } from "../../core/kernel.ts";
import { causeOf } from "../../engine/log.ts";
import { openServer, type HttpServer } from "../../service/http-server.ts";
import type { Environment } from "../../service/settings.ts";
import { savedPath, writeSaved } from "./credentials-file.ts";
import {
  formPage,
  initialFields,
  messagePage,
  readForm,
  summaryPage,
  type SetupChoices,
  type SetupFields,
} from "./pages.ts";

interface SetupParts {
  readonly env: Environment;
  readonly apiUrl: string;
  /** The data folder, which exists. */
  readonly data: string;
  /** Prints a new one-time link. */
  offer(link: string): void;
  /** Starts the service with what was saved. @returns why it did not start. Never rejects. */
  start(installUrl: string): Promise<readonly string[]>;
  /** The last page was sent, or the browser left before. */
  ended(): void;
}

type Answer = { readonly isLast?: true } & (
  { readonly status: number; readonly page: Html } | { readonly location: string }
);

/** @param form the posted fields; null for GET. */
type Flow = (url: URL, form: SetupFields | null) => Promise<Answer>;

const newToken = (): string => randomBytes(24).toString("hex");
/** Secrets are compared by their hashes, so that the time taken reveals nothing. */
const keyOf = (secret: string): string => hash("sha256", secret);

const refusal = (status: number, title: string, ...text: readonly (string | Html)[]): Answer => ({
  status,
  page: messagePage(title, ...text),
});

function makeFlow(parts: SetupParts, serverUrl: string): Flow {
  const { env, apiUrl } = parts;
  const home = `/form/${newToken()}`;
  const links = new Map<string, "new" | "used">();
  const states = new Map<string, SetupChoices>();
  const finish = makeFinish(parts);
  let fields = initialFields(env);

  const offer = (): void => {
    const path = `/setup/${newToken()}`;
    links.set(keyOf(path), "new");
    parts.offer(serverUrl + path);
  };

  const submit = (origin: string): Answer => {
    const choices = readForm(fields, env);
    if (!choices.ok) return { status: 422, page: formPage(env, fields, choices.error) };
    const back = { url: `${origin}/created`, state: newToken() };
    states.set(keyOf(back.state), choices.value);
    const form = manifestForm(apiUrl, choices.value, back);
    const summary = { ...form, path: savedPath(parts.data), home };
    return { status: 200, page: summaryPage(choices.value, summary) };
  };

  offer();
  return async ({ origin, pathname, searchParams }, form) => {
    const key = keyOf(pathname);
    if (links.get(key) === "new") {
      links.set(key, "used");
      return { location: home };
    }
    if (links.has(key)) {
      // A link preview or a browser's prefetch may have used it.
      if (![...links.values()].includes("new")) offer();
      return refusal(410, "This link was already used", "The terminal shows a new one.");
    }
    if (key === keyOf(home)) {
      if (form === null) return { status: 200, page: formPage(env, fields) };
      fields = form;
      return submit(origin);
    }
    const choices = states.get(keyOf(searchParams.get("state") ?? ""));
    const code = searchParams.get("code");
    if (pathname === "/created" && choices && code) return await finish(choices, code, home);
    return refusal(403, "This page needs its link", "Open the link that the terminal shows.");
  };
}

/** A reload joins the attempt in progress, or repeats the step that failed. */
function makeFinish(parts: SetupParts) {
  const { apiUrl, data } = parts;
  /** GitHub shows the key only once, so it stays here until it is saved. */
  const created = new Map<SetupChoices, CreatedApp>();
  let attempt: Promise<Answer> | null = null;

  const finish = async (choices: SetupChoices, code: string, home: string): Promise<Answer> => {
    const known = created.get(choices);
    const app = known ? ok(known) : await exchangeManifestCode(apiUrl, code);
    if (!app.ok) {
      const next = markup`Reload this page to try again. If that fails, delete the app in GitHub's
developer settings and <a href="${home}">start over</a>.`;
      return refusal(502, "GitHub did not hand over the app's key", app.error, next);
    }
    created.set(choices, app.value);
    const { appId, privateKey: PRIVATE_KEY, webhookSecret: WEBHOOK_SECRET, installUrl } = app.value;
    const own = { APP_ID: String(appId), PRIVATE_KEY, WEBHOOK_SECRET, GITHUB_API_URL: apiUrl };
    const { client } = app.value;
    const dashboard = client && {
      GITHUB_CLIENT_ID: client.id,
      GITHUB_CLIENT_SECRET: client.secret,
      QUORUM_DASHBOARD_URL: choices.dashboardUrl,
    };
    try {
      writeSaved(data, {
        app: { ...own, ...dashboard, ...choices.variables },
        model: choices.model,
      });
    } catch (error) {
      const next = "Leave Quorum running, fix the cause, and reload this page.";
      return refusal(500, "The app's key could not be saved", causeOf(error), next);
    }
    const mistakes = await parts.start(installUrl);
    if (mistakes.length === 0) return { location: installUrl, isLast: true };
    const next = markup`Fix this, start Quorum again, and then
<a href="${installUrl}">install the app</a>.`;
    const title = "The app is saved, but Quorum did not start";
    return { ...refusal(500, title, ...mistakes, next), isLast: true };
  };

  return async (choices: SetupChoices, code: string, home: string): Promise<Answer> => {
    const answer = await (attempt ??= finish(choices, code, home));
    if (!answer.isLast) attempt = null;
    return answer;
  };
}

const formBytesMax = 16 * 1024;

const headers = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'",
  // The form's address is a secret.
  "referrer-policy": "strict-origin",
  "cache-control": "no-store",
  "x-content-type-options": "nosniff",
};

export async function openSetup(parts: SetupParts): Promise<HttpServer> {
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const answer = await answerTo(request, flow);
    if ("location" in answer) {
      response.writeHead(303, { ...headers, location: answer.location }).end();
    } else response.writeHead(answer.status, headers).end(answer.page.markup);
    if (answer.isLast) parts.ended();
  };
  const server = await openServer(
    (request, response) => void serve(request, response).catch(() => response.destroy()),
    "127.0.0.1",
    0,
  );
  const flow = makeFlow(parts, server.url);
  return server;
}

async function answerTo(request: IncomingMessage, flow: Flow): Promise<Answer> {
  const { host = "", origin = `http://${host}`, "content-length": length } = request.headers;
  // Another site's name that resolves to this machine is refused. A tunnel may change the port.
  const isOwn = /^(?:127\.0\.0\.1|localhost):\d{1,5}$/.test(host);
  const url = URL.parse(`http://${host}${request.url}`);
  const isForm =
    request.method === "POST" && origin === `http://${host}` && Number(length) <= formBytesMax;
  if (!isOwn || url === null || (request.method !== "GET" && !isForm)) {
    return refusal(403, "This request is refused", "Open the link that the terminal shows.");
  }
  if (!isForm) return await flow(url, null);
  const fields = [...new URLSearchParams(await text(request))];
  return await flow(url, Object.fromEntries(fields.map(([name, value]) => [name, value.trim()])));
}
