// Reads the bytes behind one reference: an attachment, a file at a commit, or one beside the issue.
import { no } from "../../../core/kernel.ts";
import { otherRepository, type Reference } from "../model/references.ts";
import type { Bytes, Sources } from "../../../engine/sources.ts";

export type FileReference = Extract<Reference, { kind: "attachment" | "code" | "file" }>;

interface FileRead {
  readonly bytes: Bytes;
  /** Tells agents which file this is. */
  readonly heading: string;
}

/** How many slashes are tried as part of a branch's name. */
const branchSlashesMax = 4;

export const isHash = (revision: string): boolean => /^[0-9a-f]{4,40}$/iu.test(revision);

/** Anybody can write to the head of a pull request, so only branches, tags and hashes count. */
const isRevision = (text: string): boolean =>
  /^[\p{L}\d_][\p{L}\d_./+@#=,-]*$/u.test(text) && !/\.\.|^(?:refs\/)?pull\/\d/u.test(text);

const isPlainPath = (path: string): boolean =>
  path.split("/").every((part) => !/^\.{0,2}$|\p{Cc}/u.test(part));

/** Throws OutsideError when GitHub's API fails. */
export async function readFile(
  reference: FileReference,
  shownIn: number | null,
  sources: Sources,
): Promise<FileRead> {
  if (reference.kind === "code") return await readCode(reference, sources);
  const heading = `The file ${reference.name}`;
  if (reference.kind === "attachment") {
    return { heading, bytes: await sources.attachment(reference.target, shownIn) };
  }
  const { local } = sources;
  const path = reference.path.replace(/^\.?\//u, "");
  const bytes =
    (shownIn === null ? local?.beside(reference.path) : null) ??
    (isPlainPath(path) ? await (local ?? sources).committed("HEAD", path) : null);
  const where = local && shownIn === null ? "beside the issue or " : "";
  return {
    heading,
    bytes: bytes ?? no({ because: `there is no such file ${where}in the repository` }),
  };
}

/** An address does not show where the revision ends and the path begins, so each place is tried. */
async function readCode(
  { segments: written, isOwnRepository, name }: Extract<Reference, { kind: "code" }>,
  sources: Sources,
): Promise<FileRead> {
  const segments = written
    .join("/")
    .replace(/^refs\/(?:heads|tags)\//u, "")
    .split("/");
  for (let cut = 1; cut < Math.min(segments.length, branchSlashesMax + 2); cut += 1) {
    const [revision, path] = [segments.slice(0, cut).join("/"), segments.slice(cut).join("/")];
    if (!isRevision(revision) || !isPlainPath(path)) continue;
    // A commit in the checkout's own history is the same under the name of any fork.
    const isOurs = isOwnRepository || isHash(revision);
    const bytes =
      (isOurs ? sources.local?.committed(revision, path) : null) ??
      (isOwnRepository ? await sources.committed(revision, path) : null);
    const at = isHash(revision) ? `commit ${revision.slice(0, 12)}` : revision;
    if (bytes) return { bytes, heading: `${path} at ${at}, which may differ from today's code` };
    if (revision.length === 40 && isHash(revision)) break;
  }
  const because = isOwnRepository ? "the repository has no such commit or file" : otherRepository;
  return { heading: name, bytes: no({ because }) };
}
