// What the judge gets: all that the forge, the model server and the database showed from outside.
import { hash } from "node:crypto";
import { z } from "zod";
import { identifyDelivery, parsePayload } from "../../src/adapters/github/webhook/payload.ts";
import type { Query } from "../../src/adapters/postgres/database.ts";
import { git } from "../forge/git.ts";
import type { Thread } from "../month/threads.ts";
import type { Cluster, Limits, Worker, Write } from "./cluster.ts";
import type { Fault } from "./faults.ts";
import type { Issue } from "./github.ts";
import type { Call } from "./model.ts";
import type { Head, Owners } from "./observer.ts";

export interface JournalRecord extends Head {
  readonly body: string;
}

export interface Evidence {
  readonly limits: Limits;
  readonly faults: readonly Fault[];
  readonly calls: readonly Call[];
  readonly writes: readonly Write[];
  /** The jobs of the queue that workers have logged; nothing outside sees those of the sandbox. */
  readonly jobs: readonly Job[];
  readonly threads: readonly Thread[];
  /** Each with its function's source on the default branch; empty where it is missing. */
  readonly issues: readonly (Issue & { readonly source: string })[];
  /** By `owner/name`. */
  readonly repositories: ReadonlyMap<string, Repository>;
  /** By member id, the worker that joined under it. */
  readonly members: ReadonlyMap<string, string>;
  readonly owners: readonly Owners[];
  /** Every head that the database ever showed. */
  readonly heads: readonly Head[];
  /** The journals at the end, in order. */
  readonly records: readonly JournalRecord[];
  /** The webhooks that got a 2xx, each with the state of its row in the inbox at the end. */
  readonly acknowledged: readonly { readonly guid: string; readonly state: string }[];
}

interface Job extends Pick<Call, "key" | "by" | "from" | "to"> {
  readonly queue: string;
}

const jobShape = z.object({ job: z.string(), queue: z.string(), time: z.number(), ms: z.number() });

const jobsOf = ({ name: by, logs }: Worker): Job[] =>
  (logs().match(/^\{.*"performed a job".*\}$/gmu) ?? [])
    .map((line) => jobShape.parse(JSON.parse(line)))
    .map(({ job, queue, time, ms }) => ({ key: job, queue, by, from: time - ms, to: time }));

interface Repository {
  readonly id: number;
  readonly branches: readonly string[];
  /** The subjects of the commits on the default branch, without merges. */
  readonly commits: readonly string[];
}

interface Observed extends Pick<Evidence, "limits" | "faults" | "owners" | "heads"> {
  readonly query: Query;
}

export async function gather(cluster: Cluster, { query, ...seen }: Observed): Promise<Evidence> {
  const { github, calls, writes, workers } = cluster;
  const { forge } = github;
  const read = (repository: string, ...args: string[]) =>
    git(forge.repositoryDir(repository), args).catch(() => "");
  const lines = async (repository: string, ...args: string[]) =>
    (await read(repository, ...args)).split("\n").filter((line) => line !== "");
  const repositories = new Map<string, Repository>();
  for (const [name, id] of github.repositories) {
    const branches = await lines(name, "branch", "--format=%(refname:short)");
    const commits = await lines(name, "log", "--no-merges", "--format=%s", "main");
    repositories.set(name, { id, branches, commits });
  }
  const issues = [];
  for (const one of github.issues) {
    issues.push({ ...one, source: await read(one.repository, "show", `main:src/${one.name}.js`) });
  }
  const members = new Map(workers.flatMap((one) => one.members().map((id) => [id, one.name])));
  const records = await query<JournalRecord>(
    "select run, version, body, hash from quorum.event order by run, version",
  );
  const stored = { records, acknowledged: await acknowledgedIn(cluster, query) };
  const shown = { calls, writes, threads: github.threads(), issues, repositories, members };
  return { ...seen, ...shown, ...stored, jobs: workers.flatMap(jobsOf) };
}

/** A delivery that repeats another is stored once, under the key that they share. */
async function acknowledgedIn({ github }: Cluster, query: Query) {
  const sent = github.forge.admin.deliveries().filter(({ status }) => status === "OK");
  const rows = await query<{ semantic: string; state: string }>(
    "select semantic, state from quorum.inbox",
  );
  const states = new Map(rows.map(({ semantic, state }) => [semantic, state]));
  return sent.map(({ guid, body }) => {
    const { key } = identifyDelivery(parsePayload(JSON.parse(body)), hash("sha256", body));
    return { guid, state: states.get(key) ?? "missing" };
  });
}
