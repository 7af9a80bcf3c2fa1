// The ref that holds a repository's journal, over Git's own protocol: a push is an exact
// compare-and-swap, and none of these requests counts against the API's rate limit. The REST API
// would take three of a workflow's 1,000 requests an hour for each save.
import { no, ok, type Result, type Sha } from "../../../core/kernel.ts";
import { lastingError, OutsideError } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/size-limits.ts";
import { shortMessage } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { fetchTexts, gitFetch, listPackedFiles, packetLine } from "../repository/git-protocol.ts";
import {
  buildJournalCommit,
  readRefs,
  responseShape,
  type JournalAddition,
  type JournalSnapshot,
} from "../repository/git-push.ts";

export const journalRef = "refs/quorum/journal";

/** Every method throws OutsideError. */
export interface JournalRef {
  /** Null when the ref does not exist. */
  head(): Promise<Sha | null>;
  list(commit: Sha): Promise<JournalSnapshot>;
  /** The text of each blob, by its id. */
  read(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** `moved` when the ref stands neither at the parent nor at this addition. */
  write(addition: JournalAddition): Promise<Result<JournalSnapshot, "moved">>;
}

const jobLimits = { ...appTreeLimits, entriesMax: 1_000_000 };

/** @param url where the server serves Git, without a slash at its end. */
export function makeJournalRef(api: Api, url: string, limits = jobLimits): JournalRef {
  const fetch = async (lines: readonly string[]) => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: limits.bytesMax };
    const pack = await gitFetch(api, url, { doing: "reading the journal", ...request });
    if (pack.isComplete) return pack;
    throw lastingError(`The journal in ${journalRef} is too large to load. ${startOverText}`);
  };
  return {
    head: () => readHead(api, url),
    async list(commit) {
      const files = listPackedFiles(await fetch([`want ${commit}`, "deepen 1"]), commit, limits);
      return { commit, files: new Map(files.map(({ path, id }) => [path, id])) };
    },
    read: (ids) => fetchTexts([...new Set(ids)], fetch),
    write: (addition) => pushAddition(api, url, addition),
  };
}

export const startOverText = `To start with an empty one, run \`git push origin :${journalRef}\`.`;

const readHead = async (api: Api, url: string): Promise<Sha | null> =>
  (await readRefs(api, url, [journalRef]))[0] ?? null;

/** Source: Git documentation, gitprotocol-pack(5), "Pushing Data To a Server". */
async function pushAddition(api: Api, url: string, addition: JournalAddition) {
  const { pack, ...made } = buildJournalCommit(addition);
  const from = addition.parent?.commit ?? null;
  const command = packetLine(
    `${from ?? "0".repeat(40)} ${made.commit} ${journalRef}\0report-status`,
  );
  const report = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-receive-pack`,
    git: true,
    phase: "refs",
    doing: "saving the journal",
    parameters: { data: Buffer.concat([Buffer.from(`${command}0000`), pack]) },
    shape: responseShape,
  });
  if (/^[0-9a-f]{4}ok refs\/quorum\/journal$/m.test(report)) return ok(made);
  const current = await readHead(api, url);
  if (current === made.commit) return ok(made);
  if (current !== from) return no("moved" as const);
  const because = shortMessage(
    /ng refs\/quorum\/journal (.*)/.exec(report)?.[1] ?? "no reason given",
  );
  const what = `While saving the journal, GitHub refused the push (${because}).`;
  if (!because.includes("declined")) throw new OutsideError(what, { outcome: "unknown" });
  const remedy =
    `Check that no push rule forbids ${journalRef}, and that no labelled issue holds a secret ` +
    "that push protection blocks.";
  throw lastingError(`${what} ${remedy}`);
}
