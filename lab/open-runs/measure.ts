// Starts the App on a journal of many open runs, and measures it until all have done what is due.
import { randomBytes } from "node:crypto";
import { createServer, type ServerResponse } from "node:http";
import { join } from "node:path";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { freePort, listen } from "../cluster/ports.ts";
import { startQuorum, textAt, totalOf, until, type Quorum } from "../cluster/process.ts";
import type { Scope } from "../cluster/scope.ts";
import { startForge, type Forge } from "../forge/forge.ts";
import { copyJournals, copyRepositories, type Copy } from "./copies.ts";
import { fillDatabase, fillFolder } from "./stores.ts";
import type { Template } from "./template.ts";

interface Setting {
  readonly runs: number;
  readonly template: Template;
  readonly isOnPostgres: boolean;
  readonly withSnapshots: boolean;
}

const limitMs = 1_800_000;

export async function measure(setting: Setting, scope: Scope) {
  const { runs, template, isOnPostgres, withSnapshots } = setting;
  const { folder, stop, atEnd } = scope;
  // GitHub's own limit would spread the tokens of so many repositories over more than an hour.
  const rateLimit = { requests: 1_000_000, windowMs: 3_600_000 };
  const forge = await startForge({ dir: join(folder, "forge"), rateLimit });
  atEnd(() => forge.close());
  const copies = copyRepositories(forge, template, runs);
  const journals = copyJournals(template, copies);
  const url = isOnPostgres ? await fillDatabase(scope, journals, withSnapshots) : null;
  if (url === null) fillFolder(join(folder, "app", "data"), journals, withSnapshots);
  const events = copies.reduce((sum, { phase }) => sum + template.cuts[phase].length, 0);
  const model = await openHeldModel();
  atEnd(model.close);
  const [port, metricsPort] = [await freePort(), await freePort()];
  const webhookSecret = randomBytes(16).toString("hex");
  const webhookUrl = `http://127.0.0.1:${port}${webhookPath}`;
  const app = await forge.admin.renewApp("quorum", { webhookUrl, webhookSecret });
  const quorum = startQuorum(join(folder, "app"), {
    ...(url !== null && { QUORUM_DATABASE_URL: url }),
    QUORUM_ACCOUNTS: "*",
    APP_ID: String(app.appId),
    PRIVATE_KEY: app.privateKeyPem,
    WEBHOOK_SECRET: webhookSecret,
    GITHUB_API_URL: forge.url,
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL: "held",
    PORT: String(port),
    QUORUM_METRICS_PORT: String(metricsPort),
  });
  atEnd(quorum.kill);
  const stages = await watch({ forge, quorum, copies, metricsPort, model, stop });
  return { events, stages };
}

interface Watched {
  readonly forge: Forge;
  readonly quorum: Quorum;
  readonly copies: readonly Copy[];
  readonly metricsPort: number;
  readonly model: Awaited<ReturnType<typeof openHeldModel>>;
  readonly stop: AbortSignal;
}

async function watch({ forge: { admin }, quorum, copies, metricsPort, model, stop }: Watched) {
  const began = performance.now();
  const reach = async (stage: string, holds: () => boolean | Promise<boolean>) => {
    const isReached = await until(() => (quorum.usage(), holds()), limitMs, stop);
    if (!isReached) throw new Refusal(`Not reached within ${limitMs / 1000} s: ${stage}.`);
    const { cpuMs, peakBytes } = quorum.usage();
    const seconds = Math.round((performance.now() - began) / 100) / 10;
    console.error(`${stage} after ${seconds} s, in ${Math.round(peakBytes / 1e6)} MB`);
    return { stage, seconds, cpuSeconds: cpuMs / 1000, peakMb: Math.round(peakBytes / 1e6) };
  };
  const namesIn = (...phases: readonly string[]): readonly string[] =>
    copies.flatMap(({ ref, phase }) => (phases.includes(phase) ? `${ref.owner}/${ref.name}` : []));
  const [asked, seen] = [new Set<string>(), { count: 0 }];
  const wereAsked = (names: readonly string[], what: string): boolean => {
    for (const { path, status } of admin.requests().slice(seen.count)) {
      const [, name, kind] =
        /([\w-]+\/[\w-]+)(?:\.git)?\/(pulls|git-upload-pack)/u.exec(path) ?? [];
      if (status === 200) asked.add(`${name} ${kind}`);
      seen.count += 1;
    }
    return names.every((name) => asked.has(`${name} ${what}`));
  };
  const live = async () => totalOf(await textAt(metricsPort, "/metrics"), "quorum_runs");
  const resumed = await reach("all resumed", async () => (await live()) === copies.length);
  const [reviewed, working] = [namesIn("review"), namesIn("briefing", "units")];
  const last = reviewed.at(-1) ?? "";
  await admin.comment(last, "maintainer", 1, "/quorum why");
  const isAnswered = async () => (await admin.comments(last, 1)).length > 1;
  const answered = await reach("a command answered", isAnswered);
  const polled = await reach("all polled", () => wereAsked(reviewed, "pulls"));
  model.refuse();
  const read = await reach("all trees read", () => wereAsked(working, "git-upload-pack"));
  const leasesLost = totalOf(await textAt(metricsPort, "/metrics"), "quorum_leases_lost_total");
  if (leasesLost > 0) throw new Refusal(`The worker lost its lease ${leasesLost} times.`);
  return { resumed, answered, polled, read };
}

/** Holds every call, so that working runs queue up; later refuses them, so that all get a turn. */
async function openHeldModel() {
  const held: ServerResponse[] = [];
  let refuses = false;
  const refusal = JSON.stringify({ error: { message: "Incorrect API key provided" } });
  const answer = (response: ServerResponse) => response.writeHead(401).end(refusal);
  const server = createServer((request, response) => {
    request.resume();
    if (refuses) answer(response);
    else held.push(response);
  });
  return {
    url: `http://127.0.0.1:${await listen(server)}/v1`,
    refuse(): void {
      refuses = true;
      held.forEach(answer);
    },
    close: () => server.close().closeAllConnections(),
  };
}
