// The ref that holds a repository's journal, over Git's own protocol: a push is an exact
// compare-and-swap, and none of these requests counts against the API's rate limit. The REST API
// would take three of a workflow's 1,000 requests an hour for each save.
import { hash } from "node:crypto";
import { deflateSync } from "node:zlib";
import { z } from "zod";
import {
  no,
  ok,
  parseSha,
  sha,
  type Instant,
  type Result,
  type Sha,
} from "../../../core/kernel.ts";
import { lastingError, OutsideError } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/size-limits.ts";
import { shortMessage } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { fetchTexts, gitFetch, listPackedFiles, packetLine } from "../repository/git-protocol.ts";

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

const responseShape = z.union([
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
  const prefixes = names.map((name) => packetLine(`ref-prefix ${name}`)).join("");
  const listed = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-upload-pack`,
    git: true,
    readOnly: true,
    phase: "read",
    doing: "looking for the journal",
    parameters: {
      data: `${packetLine("command=ls-refs")}0001${prefixes}0000`,
    },
    // A truncated list must not pass for an empty one.
    shape: responseShape.refine((text) => text.endsWith("0000")),
  });
  const lines = listed.split("\n");
  return names.map((name) =>
    parseSha(lines.find((one) => one.slice(45) === name)?.slice(4, 44) ?? ""),
  );
}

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

// Builds the Git objects of one commit, and the pack that carries them. The same input gives the
// same commit, so a push whose outcome is unknown can be sent again.

/** A commit and its files: blob ids by path. */
export interface JournalSnapshot {
  readonly commit: Sha;
  readonly files: ReadonlyMap<string, string>;
}

export interface JournalAddition {
  /** Null for the first commit. */
  readonly parent: JournalSnapshot | null;
  /** The text of each new or changed file, by its ASCII path; null removes the file. */
  readonly changed: ReadonlyMap<string, string | null>;
  readonly at: Instant;
}

const typeCodes = { commit: 1, tree: 2, blob: 3 } as const;
type Add = (type: keyof typeof typeCodes, bytes: Buffer, isNew?: boolean) => string;

/**
 * @returns the new commit, and a pack of the objects that its parent lacks.
 * Source: Pro Git, "Git Objects"; gitformat-pack(5).
 */
export function buildJournalCommit({
  parent,
  changed,
  at,
}: JournalAddition): JournalSnapshot & { readonly pack: Buffer } {
  const packed = new Map<string, Buffer>();
  const add: Add = (type, bytes, isNew = true) => {
    const id = hash("sha1", Buffer.concat([Buffer.from(`${type} ${bytes.length}\0`), bytes]));
    if (isNew)
      packed.set(id, Buffer.concat([objectHeader(type, bytes.length), deflateSync(bytes)]));
    return id;
  };
  const files = new Map(parent?.files);
  for (const [path, text] of changed) {
    if (text === null) files.delete(path);
    else files.set(path, add("blob", Buffer.from(text)));
  }
  const who = `Quorum <quorum@noreply.invalid> ${Math.floor(at / 1000)} +0000`;
  const lines = [
    `tree ${addTree([...files], "", [...changed.keys()], add)}`,
    ...(parent ? [`parent ${parent.commit}`] : []),
    `author ${who}`,
    `committer ${who}`,
    "\nSave the journal\n",
  ];
  const commit = sha(add("commit", Buffer.from(lines.join("\n"))));
  const start = Buffer.from("PACK\0\0\0\u0002\0\0\0\0");
  start.writeUInt32BE(packed.size, 8);
  const body = Buffer.concat([start, ...packed.values()]);
  return { commit, files, pack: Buffer.concat([body, hash("sha1", body, "buffer")]) };
}

type Files = readonly (readonly [path: string, id: string])[];

/** Git sorts a folder as if its name ended with a slash, which is how they are grouped here. */
function addTree(files: Files, folder: string, changed: readonly string[], add: Add): string {
  const groups = Map.groupBy(files, ([path]) =>
    path.slice(folder.length, path.indexOf("/", folder.length) + 1 || undefined),
  );
  const entries = [...groups]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, inside]) => {
      const [entry, id] = name.endsWith("/")
        ? [`40000 ${name.slice(0, -1)}`, addTree(inside, folder + name, changed, add)]
        : [`100644 ${name}`, inside[0]?.[1] ?? ""];
      return [Buffer.from(`${entry}\0`), Buffer.from(id, "hex")];
    });
  const isNew = changed.some((path) => path.startsWith(folder));
  return add("tree", Buffer.concat(entries), isNew);
}

/** The type and 4 bits of the size, then 7 bits a byte; the top bit says that another follows. */
function objectHeader(type: keyof typeof typeCodes, size: number): Buffer {
  const bytes = [(typeCodes[type] << 4) | (size & 15)];
  for (let rest = size >>> 4; rest > 0; rest >>>= 7) bytes.push(rest & 127);
  return Buffer.from(bytes.map((byte, i) => (i < bytes.length - 1 ? byte | 128 : byte)));
}
