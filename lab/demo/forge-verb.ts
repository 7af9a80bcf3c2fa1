// `forge`: a local GitHub with the sample repository, on which to set up the Action or the App.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openSandbox } from "../../src/adapters/sandbox/sandbox.ts";
import { runInterruptibly } from "../../src/cli/interrupt.ts";
import { splitIssue } from "../../src/cli/issue-file.ts";
import { asInvoked } from "../../src/cli/terminal.ts";
import { Refusal, type Verb } from "../../src/cli/verb.ts";
import { requireGit } from "../../src/cli/versions.ts";
import { packageFile } from "../../src/core/package-files.ts";
import { visible } from "../../src/core/report/markdown.ts";
import { openAppPages } from "../forge/site/apps.ts";
import { openChannel } from "../forge/site/channel.ts";
import { openSite } from "../forge/site/site.ts";
import {
  bookKey,
  localAction,
  maintainer,
  openActionForge,
  repository,
  type ActionForgeOptions,
} from "./action-forge.ts";

export const verb: Verb = {
  usage: "npm run quorum -- forge",
  options: {},
  run: () =>
    runInterruptibly(async ({ signal: stop, next }) => {
      requireGit();
      const sandbox = await openSandbox({});
      if (!sandbox.ok) {
        throw new Refusal(`No sandbox: ${sandbox.error.because} ${sandbox.error.remedy}`);
      }
      const folder = mkdtempSync(join(tmpdir(), "quorum-forge-"));
      next("The forge and its clone are removed.");
      const say = (line: string): void => console.log(visible(line));
      try {
        const opened = await setUp({ folder, sandbox: sandbox.value, stop, say });
        say(asInvoked(welcome(opened)));
        if (!stop.aborted) await once(stop, "abort");
        await opened.close();
        throw stop.reason;
      } finally {
        await sandbox.value.close();
        rmSync(folder, { recursive: true, force: true });
      }
    }),
};

/** The forge with its pages, the sample library on `main`, and a clone of it in the folder. */
async function setUp(options: ActionForgeOptions) {
  const draft = splitIssue(readFileSync(packageFile("sample/issue.md"), "utf8"));
  const opened = await openActionForge(options);
  openSite({ ...opened, name: repository, draft });
  const { forge } = opened;
  openAppPages(forge);
  const data = join(options.folder, "app");
  const channel = openChannel(forge);
  const variables = `GITHUB_API_URL=${forge.url} WEBHOOK_PROXY_URL=${channel} QUORUM_DATA=${data}`;
  await forge.admin.pushDirectory(
    repository,
    packageFile("sample/library"),
    "The library as it is",
  );
  const [home, clone] = [`${forge.url}/${repository}`, join(options.folder, "plaintable")];
  const settings = [`user.name=${maintainer}`, `user.email=${maintainer}@example.com`];
  const flags = settings.flatMap((one) => ["--config", one]);
  execFileSync("git", ["clone", "-q", ...flags, forge.repositoryDir(repository), clone]);
  execFileSync("git", ["-C", clone, "remote", "set-url", "origin", `${home}.git`]);
  // An empty value turns off a proxy that the environment names.
  execFileSync("git", ["-C", clone, "config", "remote.origin.proxy", ""]);
  return { ...opened, home, clone, variables };
}

const welcome = ({ home, clone, variables }: Awaited<ReturnType<typeof setUp>>): string =>
  `The forge stands in for GitHub until you press Ctrl-C. Jobs and their logs appear below.

Repository: ${home}
Your clone: ${clone}

Set up the Action as on GitHub. In another terminal, start with:
  npm run quorum -- init --repo ${clone} --action ${localAction}

Without a model, enter "${bookKey}" as the key. Jobs then take prepared answers, which fit
the issue that the "New issue" form already contains.

Or set up the App, which needs a model server, and install it on ${repository}:
  ${variables} npm start
`;
