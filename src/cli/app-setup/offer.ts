// The first start: offers the setup page, and continues as the service once the app is created.
import { accessSync, constants } from "node:fs";
import { readServiceSettings } from "../../adapters/github/settings.ts";
import { makeFolder } from "../../adapters/make-folder.ts";
import { parseModelSettings, placeholderKeys } from "../../adapters/models/settings.ts";
import { readInstallSettings } from "../../adapters/sandbox/install/registries.ts";
import { openApp, type App } from "../../app.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { causeOf } from "../../engine/log.ts";
import { dataFolderFailureText, readProcess, type Environment } from "../../service/settings.ts";
import { isSeenBySandbox, savedPath } from "./credentials-file.ts";
import { openSetup } from "./flow.ts";
import { loadServiceEnvironment } from "./variables.ts";

type Started = Result<App, readonly string[]>;

/** As long as GitHub's code lasts. */
const openMs = 3_600_000;

/** @returns the running app, or why there is none; null when `stopped` came first. */
export async function offerAppSetup(
  env: Environment,
  stopped: Promise<void>,
): Promise<Started | null> {
  const ready = checkSetupSettings(env);
  if (!ready.ok) return ready;
  const ended = Promise.withResolvers<Started | null>();
  const made: { app: Promise<Started> | null } = { app: null };
  const open = async (): Promise<Started> =>
    await openApp({ ...loadServiceEnvironment().env, LOG_FORMAT: env["LOG_FORMAT"] });
  const server = await openSetup({
    ...ready.value,
    env,
    offer: (link) => console.log(invitation(link)),
    async start(installUrl) {
      const path = savedPath(ready.value.data);
      console.log(`The app is saved in ${path}. Install it at ${installUrl}`);
      const app = await (made.app = open().catch((error: unknown) => no([causeOf(error)])));
      return app.ok ? [] : app.error;
    },
    ended: () => ended.resolve(null),
  });
  const late = no(["the setup was not finished within an hour; start again for a new link"]);
  const timer = setTimeout(() => ended.resolve(late), openMs);
  const otherwise = await Promise.race([ended.promise, stopped.then(() => null)]);
  clearTimeout(timer);
  await server.close();
  return (await made.app) ?? otherwise;
}

/** Whatever the page cannot put right is refused before anything is created on GitHub. */
function checkSetupSettings(
  env: Environment,
): Result<{ apiUrl: string; data: string }, readonly string[]> {
  const [github, own] = [readServiceSettings(env), readProcess(env)];
  const models = parseModelSettings({
    ...env,
    OPENAI_API_KEY: env["OPENAI_API_KEY"]?.trim() || placeholderKeys(env),
  });
  const install = readInstallSettings(env, own.ok ? own.value.data : "");
  const wrong = [github, models, own, install].flatMap((read) => (read.ok ? [] : read.error));
  if (!github.ok || !own.ok || wrong.length > 0) return no(wrong);
  const { data } = own.value;
  try {
    makeFolder(data, 0o700);
    accessSync(data, constants.W_OK);
  } catch (error) {
    return no([dataFolderFailureText(error, own.value)]);
  }
  return isSeenBySandbox(data)
    ? no([`sandbox jobs could read the app's key in ${data}: set QUORUM_DATA outside /usr`])
    : ok({ apiUrl: github.value.apiUrl, data });
}

function invitation(link: string): string {
  const { port } = new URL(link);
  return (
    "No GitHub App is set up. To create one, open this link within an hour. It works once.\n\n" +
    `  ${link}\n\n` +
    `From another machine, first run: ssh -L ${port}:127.0.0.1:${port} THIS-MACHINE`
  );
}
