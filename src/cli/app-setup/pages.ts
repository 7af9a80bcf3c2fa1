// The setup's form and what its fields mean, the summary that is sent to GitHub, and the page that
// says what went wrong.
import { randomBytes } from "node:crypto";
import { markup, markupFile, type Html } from "../../adapters/dashboard/html.ts";
import { callbackPath, dashboardPath } from "../../adapters/dashboard/http.ts";
import { permissions, type AppDraft } from "../../adapters/github/app-manifest.ts";
import { isChannel } from "../../adapters/github/settings.ts";
import { webhookPath } from "../../adapters/github/webhook-endpoint.ts";
import { parseModelSettings } from "../../adapters/models/settings.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Environment } from "../../service/settings.ts";
import type { SavedCredentials } from "./credentials-file.ts";

const modelFields = ["OPENAI_API_KEY", "OPENAI_BASE_URL", "QUORUM_MODEL"] as const;
type Field =
  "name" | "organization" | "route" | "address" | "channel" | (typeof modelFields)[number];
export type SetupFields = Readonly<Partial<Record<Field, string>>>;

export interface SetupChoices extends AppDraft {
  readonly variables: Pick<SavedCredentials["app"], "WEBHOOK_PATH" | "WEBHOOK_PROXY_URL">;
  readonly model: SavedCredentials["model"];
  readonly dashboardUrl?: string;
}

/** Source: GitHub docs, "Registering a GitHub App". */
const nameLengthMax = 34;

/** App names are unique on all of GitHub, and smee opens a channel of any name at first use. */
export const initialFields = (env: Environment): SetupFields => ({
  name: `quorum-${randomBytes(3).toString("hex")}`,
  organization: env["GH_ORG"] ?? "",
  channel: `https://smee.io/${randomBytes(16).toString("hex")}`,
});

/** The fields of the model server that the page asks for: none when the variables suffice. */
const missingModelFields = (env: Environment): readonly Field[] =>
  parseModelSettings(env).ok ? [] : modelFields.filter((name) => !env[name]?.trim());

/** @returns the choices, or a sentence for each field that is wrong. */
export function readForm(fields: SetupFields, env: Environment): Result<SetupChoices, SetupFields> {
  const { name = "", organization = "" } = fields;
  const mistakes: Partial<Record<Field, string>> = {};
  if (name === "" || name.length > nameLengthMax) {
    mistakes.name = `Enter a name of at most ${nameLengthMax} characters.`;
  }
  if (!/^[\w-]{0,39}$/.test(organization)) {
    mistakes.organization = "Enter the organization's name as it appears in its address on GitHub.";
  }
  const route = readRoute(fields, env);
  const given = missingModelFields(env).flatMap((one) => (fields[one] ? [[one, fields[one]]] : []));
  const entered: Environment = Object.fromEntries(given);
  const models = parseModelSettings({ ...env, ...entered });
  for (const mistake of models.ok ? [] : models.error) {
    const field =
      missingModelFields(env).find((one) => mistake.startsWith(one)) ?? "OPENAI_API_KEY";
    mistakes[field] = mistake.replace(/^[A-Z_]+ (.*?); it is.*/, "This $1.");
  }
  if (!route.ok || Object.keys(mistakes).length > 0) {
    return no({ ...mistakes, ...(!route.ok && route.error) });
  }
  // The key is saved with its server, so that it is never sent to another.
  const server = env["OPENAI_BASE_URL"] || undefined;
  const model = given.length > 0 ? { OPENAI_BASE_URL: server, ...entered } : undefined;
  return ok({ name, organization, ...route.value, model });
}

function readRoute(
  { route, address = "", channel = "" }: SetupFields,
  env: Environment,
): Result<
  Pick<SetupChoices, "webhookUrl" | "variables" | "dashboardUrl" | "callbackUrl">,
  SetupFields
> {
  const relayed = env["WEBHOOK_PROXY_URL"]?.trim() || (route === "channel" ? channel : null);
  if (relayed !== null) {
    return isChannel(relayed)
      ? ok({ webhookUrl: relayed, variables: { WEBHOOK_PROXY_URL: relayed } })
      : no({ channel: "Enter a channel's address, such as https://smee.io/NAME." });
  }
  if (route !== "address") return no({ route: "Choose how GitHub reaches this machine." });
  const url = URL.parse(address.includes("://") ? address : `https://${address}`);
  if (url?.protocol !== "https:" || url.username !== "" || url.search !== "") {
    return no({ address: "Enter an https address, such as https://quorum.example.com." });
  }
  const own = env["WEBHOOK_PATH"]?.trim();
  const [path, prefix] = [own || webhookPath, url.pathname.replace(/\/+$/, "")];
  const webhookUrl = url.origin + (prefix.endsWith(path) ? prefix : prefix + path);
  const dashboardUrl = webhookUrl.slice(0, -path.length) + dashboardPath;
  const dashboard = { dashboardUrl, callbackUrl: dashboardUrl + callbackPath };
  return ok({ webhookUrl, ...dashboard, variables: own ? { WEBHOOK_PATH: own } : {} });
}

// The pages.

const fieldTexts = {
  organization: [
    "Organization",
    "Leave it empty for your personal account. The app can only be installed on its owner.",
  ],
  name: ["Name", `It appears on Quorum's comments. At most ${nameLengthMax} characters.`],
  address: ["Address", "For example https://quorum.example.com"],
  channel: ["Channel", "Keep the random one that is suggested, or enter your own."],
  OPENAI_API_KEY: ["API key", "Not needed for a server on this machine."],
  OPENAI_BASE_URL: ["Server (optional)", "By default OpenAI, or Anthropic for one of its keys."],
  QUORUM_MODEL: ["Model (optional)", "Its name on that server."],
} as const;

export function formPage(env: Environment, fields: SetupFields, mistakes: SetupFields = {}): Html {
  const firstWrong = Object.keys(fieldTexts).find((name) => name in mistakes);
  const wrong = (name: Field) =>
    mistakes[name] && markup`<small class="wrong" role="alert">${mistakes[name]}</small>`;
  const input = (name: Field): Html => {
    if (name === "route") return markup`${wrong(name)}`;
    const [label, hint] = fieldTexts[name];
    const kind =
      name === "OPENAI_API_KEY" ? markup`type="password"` : markup`value="${fields[name]}"`;
    return markup`<div class="field"><label for="${name}">${label}</label>
<input id="${name}" name="${name}" ${kind} aria-describedby="${name}-hint" autocomplete="off"
 spellcheck="false"${name in mistakes && markup` aria-invalid="true"`}
 ${name === firstWrong && "autofocus"}>
<div id="${name}-hint">${wrong(name)}<small>${hint}</small></div></div>`;
  };
  const option = (name: "address" | "channel", label: string, hint: string): Html =>
    markup`<div class="option"><label><input type="radio" name="route" value="${name}" required
 ${fields.route === name && "checked"}> ${label}</label><small>${hint}</small>${input(name)}</div>`;
  const relayed = "For a trial. Its operator, and anybody with its address, can read the webhooks.";
  const routes = env["WEBHOOK_PROXY_URL"]?.trim()
    ? markup`<p>Through the channel in WEBHOOK_PROXY_URL.</p>`
    : markup`${option("address", "At a public address", "A TLS proxy in front of Quorum.")}
${option("channel", "Through a smee channel", relayed)}${input("route")}`;
  const model = missingModelFields(env).map(input);
  return page(
    "Create your GitHub App",
    markup`<p>Quorum works as a GitHub App that you own. You confirm it on GitHub, and then choose
its repositories.</p>
<form method="post">
<fieldset><legend>App</legend>${input("organization")}${input("name")}</fieldset>
<fieldset><legend>How GitHub reaches this machine</legend>${routes}</fieldset>
${model.length > 0 && markup`<fieldset><legend>Model server</legend>${model}</fieldset>`}
<button>Continue</button>
</form>`,
  );
}

interface Summary {
  readonly action: string;
  readonly manifest: string;
  /** Where the credentials will be saved. */
  readonly path: string;
  /** The address of the form. */
  readonly home: string;
}

export function summaryPage(
  choices: SetupChoices,
  { action, manifest, path, home }: Summary,
): Html {
  const may = (level: string): string =>
    Object.keys(permissions)
      .filter((name) => permissions[name] === level)
      .join(", ")
      .replaceAll("_", " ");
  return page(
    "Check and create",
    markup`<dl>
<dt>App</dt><dd>${choices.name}, private to ${choices.organization || "your account"}</dd>
<dt>Webhooks go to</dt><dd>${choices.webhookUrl}</dd>
${choices.dashboardUrl && markup`<dt>People sign in at</dt><dd>${choices.dashboardUrl}</dd>`}
<dt>It can write</dt><dd>${may("write")}</dd>
<dt>It can read</dt><dd>${may("read")}</dd>
<dt>Its keys are saved in</dt><dd>${path}</dd>
</dl>
<p>After you confirm on GitHub, Quorum starts and takes you to the app's installation page. Select
up to five repositories there, and each gets a welcome issue with the next steps.</p>
<form method="post" action="${action}">
<input type="hidden" name="manifest" value="${manifest}">
<button autofocus>Create on GitHub</button> <a href="${home}">Back</a>
</form>`,
  );
}

export const messagePage = (title: string, ...paragraphs: readonly (string | Html)[]): Html =>
  page(title, markup`${paragraphs.map((text) => markup`<p>${text}</p>`)}`);

const style = markupFile("src/cli/app-setup/templates/style.css");

const page = (title: string, body: Html): Html => markup`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Quorum</title>
<style>${style}</style>
<main>
<h1>${title}</h1>
${body}
</main>
</html>
`;
