// The forge with accounts, repositories and a maintainer who opens issues and merges what is ready.
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { events, permissions } from "../../src/adapters/github/app-manifest.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { startForge, type Forge } from "../forge/forge.ts";
import { demand, sourceOf, testOf } from "../month/program.ts";
import { runCi } from "../month/repositories.ts";
import { isStatus, pullsFor, stateIn, watchThreads, type Thread } from "../month/threads.ts";
import type { Scope } from "./scope.ts";

export interface Issue {
  readonly repository: string;
  readonly number: number;
  /** The function that it asks for, and what that returns for 10. */
  readonly name: string;
  readonly result: number;
}

export type Github = Awaited<ReturnType<typeof openGithub>>;

const maintainer = "ann";
const repositoriesInAccount = 2;
const files = {
  "package.json": '{"name":"sums","type":"module","engines":{"node":">=22"}}\n',
  "src/roundCents.js": sourceOf("roundCents", 10),
  "test/roundCents.test.js": testOf("roundCents", 10),
  ".github/quorum.yml":
    "test: node --test --experimental-test-isolation=none\nchecks: {required: [test]}\n",
  ".github/workflows/ci.yml": "on: pull_request\njobs: {test: {steps: [{run: npm test}]}}\n",
};

/** @param port where the App will take webhooks. */
export async function openGithub({ folder, atEnd }: Scope, count: number, port: number) {
  const ci = { run: async (job: Parameters<typeof runCi>[0]) => runCi(job, null) };
  const forge = await startForge({ dir: join(folder, "forge"), ci });
  atEnd(() => forge.close());
  const { admin } = forge;
  const threadsOf = watchThreads(forge);
  await admin.createUser(maintainer);
  const webhookSecret = randomBytes(16).toString("hex");
  const draft = { slug: "quorum", public: true, permissions, events, webhookSecret };
  await admin.createApp({ ...draft, webhookUrl: null });
  const repositories = await createRepositories(forge, count);
  const webhookUrl = `http://127.0.0.1:${port}${webhookPath}`;
  const app = await admin.renewApp("quorum", { webhookUrl, webhookSecret });
  const names = [...repositories.keys()];
  const issues: Issue[] = [];
  const threads = (): readonly Thread[] => names.flatMap(threadsOf);
  const own = { APP_ID: String(app.appId), PRIVATE_KEY: app.privateKeyPem };
  return {
    forge,
    /** Their ids, by `owner/name`. */
    repositories,
    issues,
    threads,
    variables: { ...own, WEBHOOK_SECRET: webhookSecret, QUORUM_ACCOUNTS: "*" },
    async openIssue(): Promise<void> {
      const n = issues.length;
      const [repository, name, result] = [names[n % names.length] ?? "", `add${n + 1}`, n + 11];
      const text = { title: `Add ${name}`, body: `${demand(name, result)}.` };
      const number = await admin.createIssue(repository, maintainer, text);
      issues.push({ repository, number, name, result });
      await admin.labelIssue(repository, maintainer, number, defaultLabels.auto);
    },
    /** Merges the pull requests that are ready. @returns how many runs have ended or are stuck. */
    attend: (): Promise<number> => attend(forge, threads()),
  };
}

async function createRepositories({ admin }: Forge, count: number) {
  const ids = new Map<string, number>();
  for (let n = 0; n < count; n += 1) {
    const [owner, name] = [`team-${Math.floor(n / repositoriesInAccount)}`, `sums-${n}`];
    const repository = `${owner}/${name}`;
    if (n % repositoriesInAccount === 0) await admin.createUser(owner, "Organization");
    ids.set(repository, await admin.createRepository({ owner, name, defaultBranch: "main" }));
    await admin.setPermission(repository, maintainer, "write");
    await admin.pushDirectory(repository, files, "Set up the project");
    await admin.install("quorum", [repository]);
  }
  return ids;
}

export const stateOf = (issue: Thread): string => stateIn(issue.posts.find(isStatus)?.body ?? "");

async function attend({ admin }: Forge, threads: readonly Thread[]): Promise<number> {
  const issues = threads.filter(({ pull }) => pull === null);
  for (const issue of issues.filter((one) => stateOf(one) === "ready for review")) {
    const final = pullsFor(threads, issue).find(({ pull }) => pull.base === "main");
    const isGreen = final?.pull.checks.every(({ result }) =>
      ["success", "neutral"].includes(result),
    );
    if (final && isGreen && final.closedAt === null) {
      await admin.mergePull(final.repository, maintainer, final.number);
    }
  }
  return issues.filter((one) => ["done", "failed", "needs a person"].includes(stateOf(one))).length;
}
