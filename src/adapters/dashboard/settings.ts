// The dashboard's settings from the environment. Without them it is off.
import { complaintsOn, type Complain } from "../../core/config/variables.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import { isLocal } from "../http.ts";
import { dashboardPath } from "./http.ts";

export interface DashboardSettings {
  /** For people who sign in through GitHub. `url` ends with the dashboard's path. */
  readonly public?: {
    readonly url: string;
    readonly client: { readonly id: string; readonly secret: string };
  };
  /** For the operator. */
  readonly loopback?: { readonly port: number; readonly token: string };
}

const tokenLengthMin = 32;

/** What each variable means; the table in docs/settings.md is made from it. */
export const dashboardVariables = {
  QUORUM_DASHBOARD_URL:
    "the public address of the dashboard, such as `https://quorum.example.com/dashboard`; " +
    "it turns on sign-in through GitHub",
  GITHUB_CLIENT_ID: "the client ID on the app's page on GitHub",
  GITHUB_CLIENT_SECRET: "a client secret from that page; a new one signs everybody out",
  QUORUM_DASHBOARD_PORT: "port on 127.0.0.1 that serves the operator's dashboard; none by default",
  QUORUM_DASHBOARD_TOKEN:
    `what the operator signs in with: at least ${tokenLengthMin} random characters, ` +
    "for example from `openssl rand -hex 32`",
} as const;

type ReadSetting = (name: keyof typeof dashboardVariables) => string;
type ComplainOfSetting = Complain<typeof dashboardVariables>;

/** @returns the settings, or one sentence for each mistake. */
export function readDashboard(
  env: Readonly<Record<string, string | undefined>>,
): Result<DashboardSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(dashboardVariables);
  const read: ReadSetting = (name) => env[name]?.trim() ?? "";
  const settings = {
    ...(read("QUORUM_DASHBOARD_URL") && { public: readPublic(read, complain) }),
    ...(read("QUORUM_DASHBOARD_PORT") && { loopback: readLoopback(read, complain) }),
  };
  if (mistakes.length > 0) return no(mistakes);
  registerSecrets([settings.public?.client.secret ?? "", settings.loopback?.token ?? ""]);
  return ok(settings);
}

function readPublic(read: ReadSetting, complain: ComplainOfSetting) {
  const given = URL.parse(read("QUORUM_DASHBOARD_URL"));
  const isSafe =
    given?.protocol === "https:" || (given?.protocol === "http:" && isLocal(given.href));
  if (!isSafe || given.href !== given.origin + given.pathname || given.pathname.includes("//")) {
    complain("QUORUM_DASHBOARD_URL", "is not a plain https address");
  }
  for (const name of ["GITHUB_CLIENT_ID", "GITHUB_CLIENT_SECRET"] as const) {
    if (!read(name)) complain(name, "is missing, and QUORUM_DASHBOARD_URL needs it");
  }
  const path = given?.pathname.replace(/\/$/, "") ?? "";
  return {
    url: `${given?.origin}${path}${path.endsWith(dashboardPath) ? "" : dashboardPath}`,
    client: { id: read("GITHUB_CLIENT_ID"), secret: read("GITHUB_CLIENT_SECRET") },
  };
}

function readLoopback(read: ReadSetting, complain: ComplainOfSetting) {
  const [port, token] = [read("QUORUM_DASHBOARD_PORT"), read("QUORUM_DASHBOARD_TOKEN")];
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535) {
    complain("QUORUM_DASHBOARD_PORT", "is no port number");
  }
  if (token.length < tokenLengthMin || new Set(token).size < 8) {
    complain("QUORUM_DASHBOARD_TOKEN", token ? "is too easy to guess" : "is missing");
  }
  return { port: Number(port), token };
}
