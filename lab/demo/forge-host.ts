// Hosts a local run on the forge: Quorum is installed as an app and receives webhooks over HTTP.
import { randomBytes } from "node:crypto";
import { createServer } from "node:http";
import { join } from "node:path";
import { machineClock } from "../../src/adapters/clock.ts";
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import { events, permissions } from "../../src/adapters/github/app-manifest.ts";
import { openGithubEdge, type GithubEdge } from "../../src/adapters/github/edge.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { workLocally, type LocalHost, type LocalWork } from "../../src/cli/local-run.ts";
import { terminalLog } from "../../src/cli/terminal.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Tree } from "../../src/core/tree.ts";
import { startForge, type CiJob, type CiResult, type Forge } from "../forge/forge.ts";
import { readFolder } from "./folder.ts";
import { openOverruling } from "./overruling.ts";
import { storyLine } from "./story.ts";

interface ForgeWork extends LocalWork {
  readonly name: string;
  /** Pushes the repository's content to `main`. Its settings must be valid. */
  fill(forge: Forge, repository: string): Promise<void>;
  /** Whether the maintainer overrules the first decision of the final pull request. */
  readonly overrules?: boolean;
  /** Whether the maintainer then merges it. */
  readonly merges?: boolean;
  /** Tells the run's events in place of all that a local run prints. */
  readonly narrate?: typeof storyLine;
  /** The minimum time between two writes. */
  readonly spacingMs: number;
}

export type ForgeResult = Awaited<ReturnType<typeof workOnForge>>;

const owner = "maintainer";
const pacing = { ...defaultPacing, writesPerMinuteMax: 3000, writesPerHourMax: 100_000 };

/** Like workLocally. The forge keeps running until the result is closed. */
export async function workOnForge(work: ForgeWork) {
  const ci = { run: (job: CiJob) => runCi(job, work) };
  const forge = await startForge({ dir: join(work.folder, "forge"), ci });
  const repository = `${owner}/${work.name}`;
  try {
    await forge.admin.createUser(owner);
    await forge.admin.createRepository({ owner, name: work.name, defaultBranch: "main" });
    await work.fill(forge, repository);
    const { host, edge } = forgeHost(work, forge, repository);
    const overrule = openOverruling(forge, repository, owner, (line) => work.say(line));
    work.say(`maintainer labels issue #1, “${work.issue.title}”, with quorum:auto`);
    let hasMerged = false;
    const acts = async (run: Run): Promise<boolean> => {
      if (work.overrules && (await overrule(run))) return true;
      const pull = run.final.number;
      if (!work.merges || run.phase.kind !== "review" || !pull) return false;
      if (hasMerged) return true;
      hasMerged = true;
      work.say(`maintainer merges #${pull} into main`);
      await forge.admin.mergePull(repository, owner, pull);
      return true;
    };
    const result = await workLocally({ ...work, acts, ...(work.narrate && { say() {} }) }, host);
    const close = () => result.close().finally(() => forge.close());
    return { ...result, forge, repository, ...edge().figures(), close };
  } catch (error) {
    await forge.close();
    throw error;
  }
}

function forgeHost(work: ForgeWork, { admin, url }: Forge, repository: string) {
  const { folder, spacingMs, narrate } = work;
  let opened: GithubEdge | null = null;
  const edge = (): GithubEdge => {
    assert(opened !== null, "GitHub was called before the app was installed");
    return opened;
  };
  const inbox = openInbox(join(folder, "inbox.db"));
  const server = createServer((request, response) => edge().handler(request, response));
  const host: LocalHost = {
    repository: (ref) => edge().repository(ref),
    lineOf(event, run) {
      if (!narrate) return storyLine(event, run);
      const line = narrate(event, run);
      if (line !== null) work.say(line);
      return null;
    },
    async start(runs, issue) {
      await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
      const address = server.address();
      assert(address !== null && typeof address === "object", "a server without a port");
      const webhookSecret = randomBytes(32).toString("hex");
      const hook = { webhookUrl: `http://127.0.0.1:${address.port}${webhookPath}`, webhookSecret };
      const app = await admin.createApp({ slug: "quorum", permissions, events, ...hook });
      const settings = {
        appId: app.appId,
        privateKey: app.privateKeyPem,
        secrets: [webhookSecret],
        apiUrl: url,
        labels: defaultLabels,
        pacing: { ...pacing, spacingMs },
        sweepMs: 5000,
      };
      opened = openGithubEdge(settings, runs, inbox, machineClock, terminalLog("error"));
      await admin.install("quorum", [repository]);
      opened.start();
      const number = await admin.createIssue(repository, owner, issue);
      await admin.labelIssue(repository, owner, number, "quorum:auto");
    },
    async close() {
      server.close().closeAllConnections();
      await opened?.drain();
      inbox.close();
    },
  };
  return { host, edge };
}

/** The forge's CI never executes anything by itself: its jobs go through the same sandbox. */
export async function runCi(
  job: CiJob,
  { sandbox, stop: signal }: Pick<LocalWork, "sandbox" | "stop">,
): Promise<CiResult> {
  if (sandbox === null) {
    return { conclusion: "cancelled", output: "No sandbox is available: nothing was executed." };
  }
  const tree: Tree = readFolder(job.dir);
  const { commands, limitMs } = job;
  const outcome = await sandbox.run({ tree, command: commands.join(" && "), limitMs, signal });
  switch (outcome.kind) {
    case "finished":
      return { conclusion: outcome.code === 0 ? "success" : "failure", output: outcome.output };
    case "limit":
      return {
        conclusion: outcome.which === "wall" ? "timed_out" : "failure",
        output: outcome.output,
      };
    case "unavailable":
      return { conclusion: "cancelled", output: outcome.because };
  }
}
