// The fields of the setup page: what they hold at first, and what a filled-in form means.
import { randomBytes } from "node:crypto";
import { no, ok, type Result } from "../../core/kernel.ts";
import { callbackPath, dashboardPath } from "../../adapters/dashboard/http.ts";
import { webhookPath } from "../../adapters/github/ingress.ts";
import { isChannel } from "../../adapters/github/settings.ts";
import type { AppDraft } from "../../adapters/github/conversion.ts";
import { parseSettings } from "../../adapters/models/settings.ts";
import type { Environment } from "../../service/settings.ts";
import type { Saved } from "./saved.ts";

const modelFields = ["OPENAI_API_KEY", "OPENAI_BASE_URL", "QUORUM_MODEL"] as const;
export type Field =
  "name" | "organization" | "route" | "address" | "channel" | (typeof modelFields)[number];
export type Fields = Readonly<Partial<Record<Field, string>>>;

export interface Choices extends AppDraft {
  readonly variables: Pick<Saved["app"], "WEBHOOK_PATH" | "WEBHOOK_PROXY_URL">;
  readonly model: Saved["model"];
  readonly dashboardUrl?: string;
}

/** Source: GitHub docs, "Registering a GitHub App". */
export const nameLengthMax = 34;

/** App names are unique on all of GitHub, and smee opens a channel of any name at first use. */
export const firstFields = (env: Environment): Fields => ({
  name: `quorum-${randomBytes(3).toString("hex")}`,
  organization: env["GH_ORG"] ?? "",
  channel: `https://smee.io/${randomBytes(16).toString("hex")}`,
});

/** The fields of the model server that the page asks for: none when the variables suffice. */
export const askedOfModel = (env: Environment): readonly Field[] =>
  parseSettings(env).ok ? [] : modelFields.filter((name) => !env[name]?.trim());

/** @returns the choices, or a sentence for each field that is wrong. */
export function readForm(fields: Fields, env: Environment): Result<Choices, Fields> {
  const { name = "", organization = "" } = fields;
  const mistakes: Partial<Record<Field, string>> = {};
  if (name === "" || name.length > nameLengthMax) {
    mistakes.name = `Enter a name of at most ${nameLengthMax} characters.`;
  }
  if (!/^[\w-]{0,39}$/.test(organization)) {
    mistakes.organization = "Enter the organization's name as it appears in its address on GitHub.";
  }
  const route = readRoute(fields, env);
  const given = askedOfModel(env).flatMap((one) => (fields[one] ? [[one, fields[one]]] : []));
  const entered: Environment = Object.fromEntries(given);
  const models = parseSettings({ ...env, ...entered });
  for (const mistake of models.ok ? [] : models.error) {
    const field = askedOfModel(env).find((one) => mistake.startsWith(one)) ?? "OPENAI_API_KEY";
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
  { route, address = "", channel = "" }: Fields,
  env: Environment,
): Result<Pick<Choices, "webhookUrl" | "variables" | "dashboardUrl" | "callbackUrl">, Fields> {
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
