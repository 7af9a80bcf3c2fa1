// The ref that holds a repository's journal, over Git's own protocol: a push is an exact
// compare-and-swap, and none of these requests counts against the API's rate limit. The REST API
// would take three of a workflow's 1,000 requests an hour for each save.
import type { Result, Sha } from "../../../core/kernel.ts";
import { lastingError } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/size-limits.ts";
import type { Api } from "../api/request.ts";
import { fetchTexts, gitFetch, listPackedFiles } from "../repository/git-protocol.ts";
import {
  pushCommit,
  readRefs,
  type RefAddition,
  type RefSnapshot,
} from "../repository/git-push.ts";

export const journalRef = "refs/quorum/journal";

/** Every method throws OutsideError. */
export interface JournalRef {
  /** Null when the ref does not exist. */
  head(): Promise<Sha | null>;
  list(commit: Sha): Promise<RefSnapshot>;
  /** The text of each blob, by its id. */
  read(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** `moved` when the ref stands neither at the parent nor at this addition. */
  write(addition: RefAddition): Promise<Result<RefSnapshot, "moved">>;
}

const remedy =
  `Check that no push rule forbids ${journalRef}, and that no labelled issue holds a secret ` +
  "that push protection blocks.";

const jobLimits = { ...appTreeLimits, entriesMax: 1_000_000 };

/** @param url where the server serves Git, without a slash at its end. */
export function makeJournalRef(api: Api, url: string, limits = jobLimits): JournalRef {
  const fetch = async (lines: readonly string[]) => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: limits.bytesMax };
    const pack = await gitFetch(api, url, { doing: "reading the journal", ...request });
    if (pack.isComplete) return pack;
    throw lastingError(`The journal in ${journalRef} is too large to load. ${startOverText}`);
  };
  const head = async () => (await readRefs(api, url, [journalRef], "the journal"))[0] ?? null;
  return {
    head,
    async list(commit) {
      const files = listPackedFiles(await fetch([`want ${commit}`, "deepen 1"]), commit, limits);
      return { commit, files: new Map(files.map(({ path, id }) => [path, id])) };
    },
    read: (ids) => fetchTexts([...new Set(ids)], fetch),
    write: (addition) =>
      pushCommit(api, url, {
        ref: journalRef,
        what: "the journal",
        from: addition.parent?.commit ?? null,
        addition,
        remedy,
      }),
  };
}

export const startOverText = `To start with an empty one, run \`git push origin :${journalRef}\`.`;
