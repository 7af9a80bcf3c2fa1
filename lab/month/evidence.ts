// What the audit judges: the forge's state at the end and people's notes, never the journal.
import { git } from "../forge/git.ts";
import { readBlob } from "../forge/objects.ts";
import { readBranch } from "../forge/refs.ts";
import type { ApiRecord } from "../forge/server.ts";
import { listTree } from "../forge/trees.ts";
import { baseOf, type Office } from "./people.ts";
import type { Texts } from "./program.ts";
import { repositories } from "./repositories.ts";
import { slug } from "./service.ts";
import type { Notes } from "./story.ts";
import type { Thread } from "./threads.ts";

/** An issue at the end of the month. */
export interface Case extends Notes {
  readonly base: string;
  /** The files on its base branch. */
  readonly files: Texts;
}

interface Played {
  readonly notes: readonly Notes[];
  /** Those of people. */
  readonly commits: readonly { readonly repository: string; readonly sha: string }[];
  /** What the App logged as an error. */
  readonly errors: readonly string[];
  readonly idleFrom: number;
}

export interface Evidence extends Omit<Played, "notes"> {
  readonly cases: readonly Case[];
  readonly threads: readonly Thread[];
  /** The commits that a branch leads to. */
  readonly reachable: ReadonlySet<string>;
  /** Those of the App. */
  readonly requests: readonly Pick<ApiRecord, "method" | "path" | "status" | "at">[];
}

export async function evidenceOf(office: Office, { notes, ...played }: Played): Promise<Evidence> {
  const { forge } = office;
  const names = Object.values(repositories);
  const histories = await Promise.all(
    names.map((name) => git(forge.repositoryDir(name), ["rev-list", "--branches"])),
  );
  const cases: Case[] = [];
  for (const one of notes) {
    const base = baseOf(forge, one.story);
    cases.push({
      ...one,
      base,
      files: await filesOn(forge.repositoryDir(one.story.repository), base),
    });
  }
  const own = notes.flatMap(({ story: { repository }, commits }) =>
    commits.map((sha) => ({ repository, sha })),
  );
  return {
    ...played,
    commits: [...played.commits, ...own],
    cases,
    threads: names.flatMap((name) => office.threadsOf(name)),
    reachable: new Set(histories.flatMap((list) => list.split("\n"))),
    requests: forge.admin.requests().filter(({ by }) => by === slug),
  };
}

async function filesOn(dir: string, branch: string): Promise<Texts> {
  const entries = (await listTree(dir, (await readBranch(dir, branch)) ?? "", true)) ?? [];
  const texts = new Map<string, string>();
  for (const { type, path, sha } of entries) {
    if (type === "blob") texts.set(path, String(await readBlob(dir, sha)));
  }
  return texts;
}
