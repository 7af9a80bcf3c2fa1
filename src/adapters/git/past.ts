// Past commits and their files, from a repository on disk.
import type { ChangedFile, Landed } from "../../features/risk/model/fixes.ts";
import type { PastReader } from "../../engine/past.ts";
import { blobsIn, changedFile } from "./changes.ts";
import { git, gitBytes } from "./git.ts";

/** No setting of the repository may start a program or change the format. */
const log = [
  "log -z --first-parent --diff-merges=first-parent --raw --no-abbrev --no-renames",
  "--no-show-signature --no-ext-diff --no-textconv --no-color --format=%ct:%P%n%B",
].flatMap((line) => line.split(" "));

/** A partial clone would download what it lacks. */
const env = { GIT_NO_LAZY_FETCH: "1" };

/** @param dir absolute path of a git directory. */
export function gitPast(dir: string): PastReader {
  const isShallow = async () =>
    (await git(dir, ["rev-parse", "--is-shallow-repository"])) === "true";
  return {
    isShallow,
    async landed(head, countMax, bounds) {
      const bytes = await gitBytes(dir, [...log, `-${countMax}`, head, "--"], { ...bounds, env });
      const commits = commitsIn(bytes.toString());
      // The last commit of an output that was cut off may lack files.
      if (bytes.length >= bounds.bytesMax) return { commits: commits.slice(0, -1), cut: "limit" };
      if (commits.length === countMax) return { commits, cut: "limit" };
      return { commits, cut: (await isShallow()) ? "shallow" : null };
    },
    async files(ids, bounds) {
      const input = ids.map((id) => `${id}\n`).join("");
      const bytes = await gitBytes(dir, ["cat-file", "--batch"], { ...bounds, input, env });
      return bytes.length >= bounds.bytesMax ? null : blobsIn(bytes);
    },
  };
}

/** A commit is one field; each of its files is two: `:MODE MODE ID ID STATUS`, and the path. */
function commitsIn(output: string): Landed[] {
  const commits: Landed[] = [];
  let files: ChangedFile[] = [];
  const fields = output.split("\0").values();
  for (const field of fields) {
    const text = field.trimStart();
    if (text.startsWith(":")) {
      files.push(changedFile(text, fields.next().value));
    } else if (text !== "") {
      const end = text.indexOf("\n");
      const [seconds, parents] = text.slice(0, end).split(":");
      files = [];
      if (parents)
        commits.push({ at: Number(seconds) * 1000, message: text.slice(end + 1), files });
    }
  }
  return commits;
}
