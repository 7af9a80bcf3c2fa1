// The setup pages: the form, the summary that is sent to GitHub, and what went wrong.
import { markup, type Html } from "../../adapters/dashboard/html.ts";
import { permissions } from "../../adapters/github/manifest.ts";
import type { Environment } from "../../service/settings.ts";
import { askedOfModel, nameLengthMax, type Choices, type Field, type Fields } from "./form.ts";
import { page } from "./frame.ts";

const texts = {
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

export function formPage(env: Environment, fields: Fields, mistakes: Fields = {}): Html {
  const firstWrong = Object.keys(texts).find((name) => name in mistakes);
  const wrong = (name: Field) =>
    mistakes[name] && markup`<small class="wrong" role="alert">${mistakes[name]}</small>`;
  const input = (name: Field): Html => {
    if (name === "route") return markup`${wrong(name)}`;
    const [label, hint] = texts[name];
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
  const model = askedOfModel(env).map(input);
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

export function summaryPage(choices: Choices, { action, manifest, path, home }: Summary): Html {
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
