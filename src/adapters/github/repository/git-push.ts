// Reads and pushes refs that are no branches, over Git's own protocol and outside the API's rate
// limit.
import { hash } from "node:crypto";
import { deflateSync } from "node:zlib";
import { z } from "zod";
import { no, ok, parseSha, sha, type Instant, type Sha } from "../../../core/kernel.ts";
import { lastingError, OutsideError } from "../../../engine/ports.ts";
import { shortMessage } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { packetLine } from "./git-protocol.ts";

const responseShape = z.union([
  z.string(),
  z.instanceof(ArrayBuffer).transform((bytes) => Buffer.from(bytes).toString()),
]);

/**
 * Where each ref stands, in one request; null for one that does not exist. Throws OutsideError.
 * Source: Git documentation, gitprotocol-v2(5), "ls-refs".
 */
export async function readRefs(api: Api, url: string, names: readonly string[], what: string) {
  const prefixes = names.map((name) => packetLine(`ref-prefix ${name}`)).join("");
  const listed = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-upload-pack`,
    git: true,
    readOnly: true,
    phase: "read",
    doing: `looking for ${what}`,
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

interface Push {
  readonly ref: string;
  /** What the ref holds, for messages and the commit's subject. */
  readonly what: string;
  /** Where the ref must stand; null if it must not exist. */
  readonly from: Sha | null;
  readonly addition: RefAddition<string | Buffer>;
  /** What a person can do when a rule declines the push. */
  readonly remedy: string;
}

/**
 * `moved` when the ref stands neither at `from` nor at this commit. Throws OutsideError.
 * Source: Git documentation, gitprotocol-pack(5), "Pushing Data To a Server".
 */
export async function pushCommit(api: Api, url: string, push: Push) {
  const { ref, what, from } = push;
  const { pack, ...made } = buildCommit(push.addition, `Save ${what}`);
  if (from === made.commit) return ok(made);
  const command = packetLine(`${from ?? "0".repeat(40)} ${made.commit} ${ref}\0report-status`);
  const report = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-receive-pack`,
    git: true,
    phase: "refs",
    doing: `saving ${what}`,
    parameters: { data: Buffer.concat([Buffer.from(`${command}0000`), pack]) },
    shape: responseShape,
  });
  if (report.split("\n").some((line) => line.slice(4) === `ok ${ref}`)) return ok(made);
  const [current] = await readRefs(api, url, [ref], what);
  if (current === made.commit) return ok(made);
  if (current !== from) return no("moved" as const);
  const because = shortMessage(/ng refs\/\S+ (.*)/.exec(report)?.[1] ?? "no reason given");
  const refusal = `While saving ${what}, GitHub refused the push (${because}).`;
  if (!because.includes("declined")) throw new OutsideError(refusal, { outcome: "unknown" });
  throw lastingError(`${refusal} ${push.remedy}`);
}

// Builds the Git objects of one commit, and the pack that carries them. The same input gives the
// same commit, so a push whose outcome is unknown can be sent again.

/** A commit and its files: blob ids by path. */
export interface RefSnapshot {
  readonly commit: Sha;
  readonly files: ReadonlyMap<string, string>;
}

export interface RefAddition<Content = string> {
  /** Null for the first commit. */
  readonly parent: RefSnapshot | null;
  /** The content of each new or changed file, by its ASCII path; null removes the file. */
  readonly changed: ReadonlyMap<string, Content | null>;
  readonly at: Instant;
}

const typeCodes = { commit: 1, tree: 2, blob: 3 } as const;
type Add = (type: keyof typeof typeCodes, bytes: Buffer, isNew?: boolean) => string;

/**
 * @returns the new commit, and a pack of the objects that its parent lacks.
 * Source: Pro Git, "Git Objects"; gitformat-pack(5).
 */
export function buildCommit(
  { parent, changed, at }: RefAddition<string | Buffer>,
  subject: string,
): RefSnapshot & { readonly pack: Buffer } {
  const packed = new Map<string, Buffer>();
  const add: Add = (type, bytes, isNew = true) => {
    const id = hash("sha1", Buffer.concat([Buffer.from(`${type} ${bytes.length}\0`), bytes]));
    if (isNew)
      packed.set(id, Buffer.concat([objectHeader(type, bytes.length), deflateSync(bytes)]));
    return id;
  };
  const files = new Map(parent?.files);
  for (const [path, content] of changed) {
    if (content === null) files.delete(path);
    else files.set(path, add("blob", Buffer.from(content)));
  }
  const who = `Quorum <quorum@noreply.invalid> ${Math.floor(at / 1000)} +0000`;
  const lines = [
    `tree ${addTree([...files], "", [...changed.keys()], add)}`,
    ...(parent ? [`parent ${parent.commit}`] : []),
    `author ${who}`,
    `committer ${who}`,
    `\n${subject}\n`,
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
