// `doctor`: versions, sandbox, model and settings; what each is good for, and what to do.
import { machineClock } from "../../adapters/clock.ts";
import { readDashboard } from "../../adapters/dashboard/settings.ts";
import { firstNamesText, readRegistration } from "../../adapters/github/api/registration-check.ts";
import { githubVariables, readGithubSettings } from "../../adapters/github/settings.ts";
import { openModel } from "../../adapters/models/model.ts";
import { selfCheck, takesImages } from "../../adapters/models/self-check.ts";
import { parseModelSettings, type ModelSettings } from "../../adapters/models/settings.ts";
import { readLimited } from "../../adapters/read-limited.ts";
import { routesToChannel } from "../../adapters/sandbox/conda-forge.ts";
import { readInstallSettings } from "../../adapters/sandbox/install/registries.ts";
import { openSandbox } from "../../adapters/sandbox/sandbox.ts";
import { findChromium } from "../../adapters/sandbox/services/browser.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { dollars } from "../../core/report/numbers.ts";
import {
  isPurpose,
  readinessLines,
  readinessOf,
  type DoctorFinding,
  type DoctorPurpose,
} from "../../core/report/terminal/doctor.ts";
import { causeOf } from "../../engine/log.ts";
import type { Model } from "../../engine/ports.ts";
import { chromiumAdvice } from "../../features/application/model.ts";
import { noSandboxText, readProcess, type Environment } from "../../service/settings.ts";
import { loadServiceEnvironment } from "../app-setup/variables.ts";
import { namesServer } from "../model.ts";
import { environment } from "../secrets.ts";
import { openAccount } from "../spending.ts";
import { helpAsInvoked } from "../terminal.ts";
import { flag, Misuse, option, textOf, type OptionValues, type Verb } from "../verb.ts";
import { checkVersions } from "../versions.ts";
import { doctorRepo, reportObstacle } from "./doctor-repo.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- doctor [--for demo|run|start] [--json]\n" +
    "npm run quorum -- doctor --repo PATH [--project NAME] [--test CMD]" +
    " [--runs N] [--model openai] [--write] [--json]",
  options: {
    for: option("WHAT", "what to check for: `demo`, `run` or `start`; by default demo and run"),
    repo: option("PATH", "check this repository instead of the machine: install, build and tests"),
    project: option("NAME", "with --repo: one of its `projects`"),
    test: option("CMD", "with --repo: the test command to try"),
    runs: option(
      "N",
      "with --repo: test runs to find flaky tests; by default up to 3 within ten seconds",
    ),
    model: option("NAME", "with --repo: `openai` pays a setup agent where detection is not enough"),
    write: flag("with --repo: add the commands and the recipe to .github/quorum.yml"),
    json: flag("print the result as JSON"),
  },
  async run(values, { obstacle }) {
    const repo = textOf(values, "repo");
    const stray = (repo === null ? ["project", "test", "runs", "model", "write"] : ["for"]).find(
      (name) => values[name] !== undefined,
    );
    if (stray)
      throw new Misuse(`--${stray} ${repo === null ? "needs" : "does not go with"} --repo PATH.`);
    if (repo !== null)
      return obstacle ? reportObstacle(obstacle, values) : doctorRepo(repo, values);
    const wanted = purposesOf(values);
    // Only the App reads `.env`: `doctor` may be called in somebody else's repository.
    const env = wanted.includes("start") ? loadServiceEnvironment().env : environment();
    const isolation = await checkSandbox(obstacle);
    const findings = [
      ...checkVersions(),
      isolation,
      checkCondaForge(env),
      ...(await checkModels(env)),
      await checkApp(env, wanted.includes("start")),
      await checkProcess(env, isolation.state === "good"),
    ];
    const said = readinessOf(findings);
    if (values["json"]) console.log(JSON.stringify({ findings, verdicts: said }));
    else for (const line of readinessLines(findings)) console.log(helpAsInvoked(line));
    return said.every(({ purpose, ready }) => ready || !wanted.includes(purpose)) ? 0 : 1;
  },
};

function purposesOf(values: OptionValues): readonly DoctorPurpose[] {
  const text = textOf(values, "for");
  if (text === null) return ["demo", "run"];
  if (isPurpose(text)) return [text];
  throw new Misuse(`--for is "demo", "run" or "start", not "${text}".`);
}

async function checkSandbox(obstacle?: Error): Promise<DoctorFinding> {
  if (obstacle) return { name: "sandbox", state: "bad", lines: [obstacle.message] };
  const opened = await openSandbox({});
  if (!opened.ok)
    return { name: "sandbox", state: "bad", lines: [opened.error.because, opened.error.remedy] };
  // Only agents' workspaces lie in the temporary folder, so the self-test cannot show this.
  const command = "cp /bin/true . && ./true";
  const job = { tree: new Map(), command, limitMs: 60_000, workspace: { name: null } };
  const outcome = await opened.value.run(job);
  await opened.value.close();
  const lines = ["available; the isolation self-test passed", browserLine(findChromium())];
  if (outcome.kind === "finished" && outcome.code === 126) {
    lines.push(
      "warning: the temporary folder is mounted noexec, so agents cannot run scripts or what " +
        "they build. Name another in TMPDIR; in a container, use `--volume /tmp`, not `--tmpfs`.",
    );
  }
  return { name: "sandbox", state: "good", lines };
}

export const browserLine = (chromium: string | undefined): string =>
  chromium === undefined
    ? `no Chromium, so runs go on without seeing an application's pages. ${chromiumAdvice}`
    : `agents can see an application's pages, with ${chromium}`;

/** Where the toolchains and servers that this machine lacks would come from. Downloads nothing. */
function checkCondaForge(env: Environment): DoctorFinding {
  const name = "conda-forge";
  const settings = readInstallSettings(env, null);
  if (!settings.ok) return { name, state: "bad", lines: settings.error };
  const routes = routesToChannel(settings.value, null);
  if (!routes.ok) {
    const effect = "tests get only this machine's toolchains, and no databases";
    return { name, state: "unset", lines: [routes.error.because, effect] };
  }
  const use = "gives databases, and the toolchains that this machine lacks";
  return { name, state: "good", lines: [`${use}, by ${settings.value.micromamba}`] };
}

/** The account of each day's money, then the model that is asked for one small edit from it. */
async function checkModels(env: Environment): Promise<readonly DoctorFinding[]> {
  const settings = parseModelSettings(env);
  if (!settings.ok) {
    const state = namesServer(env) ? "bad" : "unset";
    const hint = "only `--model openai` and `npm start` need it";
    return [{ name: "model", state, lines: [...settings.error, hint] }];
  }
  const account = openAccount(settings.value, env);
  if (!account.ok) {
    const lines = ["not checked: spending cannot be recorded"];
    return [
      { name: "state folder", state: "bad", lines: [account.error] },
      { name: "model", state: "bad", lines },
    ];
  }
  const { account: day, file, close } = account.value;
  const asked = openModel(settings.value, machineClock, day);
  const checked = await selfCheck(asked, settings.value.models.length);
  const names = settings.value.models.map(({ name }) => name).join(", ");
  const warnings = await shutdownWarnings(settings.value, asked);
  const images = checked.ok ? await imageLines(settings.value, asked) : [];
  const limit = dollars(settings.value.dayMicroUsdMax);
  const { dayTokensMax } = settings.value;
  const tokens =
    day && dayTokensMax !== null ? `, ${day.today("tokens")} of ${dayTokensMax} tokens used` : "";
  const money = `${dollars(day?.today("microUsd") ?? 0)} of ${limit} spent`;
  const spent = `${money}${tokens} today by demo and run`;
  close();
  return [
    day === null
      ? { name: "state folder", state: "unset", lines: ["not needed: the model costs nothing"] }
      : { name: "state folder", state: "good", lines: [`${file}: ${spent}`] },
    {
      name: "model",
      state: checked.ok ? "good" : "bad",
      lines: [
        checked.ok ? `${names}: ${checked.value}` : checked.error,
        ...images,
        ...warnings,
        ...settings.value.notes,
      ],
    },
  ];
}

const imageLines = ({ models }: ModelSettings, model: Model): Promise<readonly string[]> =>
  Promise.all(
    models.map(async ({ name }, index) => {
      const takes = await takesImages(model, index);
      if (takes === null) return `${name} gave no answer to a picture, so it may take no images`;
      return takes ? `${name} takes images` : `${name} takes no images, so it sees pages as text`;
    }),
  );

async function shutdownWarnings({ models }: ModelSettings, model: ReturnType<typeof openModel>) {
  const dates = await Promise.all(models.map((_, i) => model.shutdownDate(i)));
  return models.flatMap(({ name }, i) => {
    const [day] = /^\d{4}-\d\d-\d\d/.exec(dates[i] ?? "") ?? [];
    const advice = "Name another in QUORUM_MODEL before then; open runs go on with it.";
    return day ? [`warning: the server shuts ${name} down on ${day}. ${advice}`] : [];
  });
}

/** Complete settings are tried: GitHub is asked who the app is and where it is installed. */
async function checkApp(env: Environment, hasReadFiles: boolean): Promise<DoctorFinding> {
  const settings = readGithubSettings(env, (path) => readLimited(path).toString());
  if (settings.ok) {
    const { appId, apiUrl } = settings.value;
    const read = await readRegistration(settings.value, machineClock);
    if (!read.ok) return { name: "GitHub App", state: "bad", lines: [read.error] };
    const { name, owner, installedOn, warnings } = read.value;
    const lines = [
      `app ${appId} at ${apiUrl} is ${name}`,
      `owned by ${owner}; installed on ${firstNamesText(installedOn) || "no account"}`,
      ...warnings.map((warning) => `warning: ${warning}`),
    ];
    return { name: "GitHub App", state: "good", lines };
  }
  const begun = Object.keys(githubVariables).some((name) => env[name]?.trim());
  const lines = [...settings.error, "only `npm start` needs them"];
  if (!hasReadFiles) lines.push("`--for start` also reads .env and what the setup page saved");
  return { name: "GitHub App", state: begun ? "bad" : "unset", lines };
}

/** @param hasSandbox whether a sandbox opens; without one the operator must let CI alone verify. */
async function checkProcess(env: Environment, hasSandbox: boolean): Promise<DoctorFinding> {
  const settings = readProcess(env);
  if (!settings.ok) return { name: "process", state: "bad", lines: settings.error };
  const dashboard = readDashboard(env);
  if (!dashboard.ok) return { name: "process", state: "bad", lines: dashboard.error };
  const { host, port, databaseUrl } = settings.value;
  const place = databaseUrl ? await checkDatabase(databaseUrl) : ok(settings.value.data);
  if (!place.ok) return { name: "process", state: "bad", lines: [place.error] };
  const data = place.value;
  const lines = [`\`npm start\` listens on ${host}, port ${port}, and keeps its data in ${data}`];
  if (!hasSandbox) lines.push(`no sandbox: ${noSandboxText(settings.value)}`);
  const works = hasSandbox || settings.value.pushUnverified;
  return { name: "process", state: works ? "good" : "unset", lines };
}

async function checkDatabase(url: string): Promise<Result<string, string>> {
  const { openDatabase } = await import("../../adapters/postgres/database.ts");
  try {
    const db = await openDatabase(url, { isPatient: true, skipsMigration: true });
    await db.close();
    return ok(`the database ${db.name}`);
  } catch (error) {
    return no(causeOf(error));
  }
}
