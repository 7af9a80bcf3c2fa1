// The ref that holds a repository's journal, over Git's own protocol: a push is an exact
// compare-and-swap, and none of these requests counts against the API's rate limit.
import { z } from "zod";
import { no, ok, parseSha, type Result, type Sha } from "../../../core/kernel.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/limits.ts";
import { short } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { gitFetch, packet } from "../repository/git-protocol.ts";
import { listFiles, notSent } from "../repository/listing.ts";
import { commitOf, type Addition, type Snapshot } from "./objects.ts";

export const journalRef = "refs/quorum/journal";

/** Every method throws OutsideError. */
export interface JournalRef {
  /** Null when the ref does not exist. */
  head(): Promise<Sha | null>;
  list(commit: Sha): Promise<Snapshot>;
  /** The text of each blob, by its id. */
  read(ids: readonly string[]): Promise<ReadonlyMap<string, string>>;
  /** `moved` when the ref stands neither at the parent nor at this addition. */
  write(addition: Addition): Promise<Result<Snapshot, "moved">>;
}

const wantsMax = 500;
const jobLimits = { ...appTreeLimits, entriesMax: 1_000_000 };

/** @param url where the server serves Git, without a slash at its end. */
export function makeJournalRef(api: Api, url: string, limits = jobLimits): JournalRef {
  const fetch = async (lines: readonly string[]) => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: limits.bytesMax };
    const pack = await gitFetch(api, url, { doing: "reading the journal", ...request });
    if (pack.isComplete) return pack;
    const because = `The journal in ${journalRef} is too large to load. ${startOver}`;
    throw new OutsideError(because, { outcome: "none", lasting: true });
  };
  return {
    head: () => readHead(api, url),
    async list(commit) {
      const files = listFiles(await fetch([`want ${commit}`, "deepen 1"]), commit, limits);
      return { commit, files: new Map(files.map(({ path, id }) => [path, id])) };
    },
    async read(ids) {
      const [wanted, texts] = [[...new Set(ids)], new Map<string, string>()];
      while (wanted.length > 0) {
        const some = wanted.splice(0, wantsMax);
        const { objects } = await fetch(some.map((id) => `want ${id}`));
        for (const id of some) {
          const object = objects.get(id);
          if (!object) throw notSent(id);
          texts.set(id, object.bytes.toString());
        }
      }
      return texts;
    },
    write: (addition) => push(api, url, addition),
  };
}

export const startOver = `To start with an empty one, run \`git push origin :${journalRef}\`.`;

const response = z.union([
  z.string(),
  z.instanceof(ArrayBuffer).transform((bytes) => Buffer.from(bytes).toString()),
]);

const readHead = async (api: Api, url: string): Promise<Sha | null> =>
  (await readRefs(api, url, [journalRef]))[0] ?? null;

/**
 * Where each ref stands, in one request; null for one that does not exist. Throws OutsideError.
 * Source: Git documentation, gitprotocol-v2(5), "ls-refs".
 */
export async function readRefs(api: Api, url: string, names: readonly string[]) {
  const prefixes = names.map((name) => packet(`ref-prefix ${name}`)).join("");
  const listed = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-upload-pack`,
    git: true,
    readOnly: true,
    phase: "read",
    doing: "looking for the journal",
    parameters: {
      data: `${packet("command=ls-refs")}0001${prefixes}0000`,
    },
    // A truncated list must not pass for an empty one.
    shape: response.refine((text) => text.endsWith("0000")),
  });
  const lines = listed.split("\n");
  return names.map((name) =>
    parseSha(lines.find((one) => one.slice(45) === name)?.slice(4, 44) ?? ""),
  );
}

/** Source: Git documentation, gitprotocol-pack(5), "Pushing Data To a Server". */
async function push(api: Api, url: string, addition: Addition) {
  const { pack, ...made } = commitOf(addition);
  const from = addition.parent?.commit ?? null;
  const command = packet(`${from ?? "0".repeat(40)} ${made.commit} ${journalRef}\0report-status`);
  const report = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-receive-pack`,
    git: true,
    phase: "refs",
    doing: "saving the journal",
    parameters: { data: Buffer.concat([Buffer.from(`${command}0000`), pack]) },
    shape: response,
  });
  if (/^[0-9a-f]{4}ok refs\/quorum\/journal$/m.test(report)) return ok(made);
  const stands = await readHead(api, url);
  if (stands === made.commit) return ok(made);
  if (stands !== from) return no("moved" as const);
  const because = short(/ng refs\/quorum\/journal (.*)/.exec(report)?.[1] ?? "no reason given");
  const what = `While saving the journal, GitHub refused the push (${because}).`;
  if (!because.includes("declined")) throw new OutsideError(what, { outcome: "unknown" });
  const remedy =
    `Check that no push rule forbids ${journalRef}, and that no labelled issue holds a secret ` +
    "that push protection blocks.";
  throw new OutsideError(`${what} ${remedy}`, { outcome: "none", lasting: true });
}
