// The `.git` that jobs see: one commit, built from the base's tree, so nothing else can be in it.
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline, Readable } from "node:stream";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Tree } from "../../../core/tree.ts";
import type { Project } from "../../../core/verify/sandbox-port.ts";
import { insideGit } from "../bubblewrap.ts";
import { makeReadable } from "../folders.ts";
import type { Mount } from "../provision.ts";
import type { Stage } from "../stage.ts";
import { systemFolders } from "../tools.ts";

/** What a local checkout knows about its last commit. */
export interface Origin {
  /** The commit object as text. */
  readonly commit: string;
  /** The nearest tag. */
  readonly tag: string | null;
}

/** Longer than a job may wait and run. */
const unusedMaxMs = 6 * 60 * 60 * 1000;
/** Fixed, so that a tree always gets the same commit; after 1980, which ZIP files require. */
const signature = "Quorum <quorum@localhost> 946684800 +0000";

/** @returns the mount for a project's base, or a sentence that says why there is none. */
export function openRepositories(stage: Stage, origin: Origin | null) {
  const program = systemFolders.map((folder) => join(folder, "git")).find(existsSync);
  const kept = new Map<string, { from: string; failure: Promise<string | null>; usedAt: number }>();
  return async ({ id, base }: Project): Promise<Result<Mount, string>> => {
    if (program === undefined) return no("Tests get no `.git`, because git is not installed.");
    const key = `${id} ${base.head}`;
    const from = kept.get(key)?.from ?? stage.newFolder();
    const failure =
      kept.get(key)?.failure ?? build(program, from, base.tree, origin).then(() => null, String);
    kept.set(key, { from, failure, usedAt: performance.now() });
    for (const [name, old] of kept) {
      if (performance.now() - old.usedAt < unusedMaxMs) continue;
      kept.delete(name);
      await rm(old.from, { recursive: true, force: true });
    }
    const why = await failure;
    return why === null ? ok({ from, at: insideGit }) : no(`Tests get no \`.git\`. ${why}`);
  };
}

async function build(program: string, folder: string, tree: Tree, origin: Origin | null) {
  const top = join(folder, "checkout/.git");
  const write = (name: string, text: string): void => writeFileSync(join(top, name), `${text}\n`);
  const git = (args: string, input: Iterable<string | Uint8Array> = []) =>
    outputOf(program, top, args.split(" "), input);
  for (const name of ["objects", "refs/tags", "info"])
    mkdirSync(join(top, name), { recursive: true });
  write("HEAD", "ref: refs/heads/main");
  write("config", "[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = false");
  write("info/exclude", "node_modules\n/.venv\n.quorum*");
  const packed = "-c pack.compression=1 -c fastimport.unpackLimit=0 fast-import --quiet --depth=0";
  const treeId = /[\da-f]{40}/u.exec(await git(packed, imported(tree)))?.[0];
  if (origin?.commit.startsWith(`tree ${treeId}\n`)) {
    const head = await git("hash-object -w --literally -t commit --stdin", [origin.commit]);
    write("refs/heads/main", head);
    if (/^tree .*\nparent /u.test(origin.commit)) write("shallow", head);
  }
  if (origin?.tag) {
    const tag = `tag ${origin.tag}\nfrom refs/heads/main^0\ntagger ${signature}\ndata 0\n`;
    await git("fast-import --quiet", [tag]);
  }
  await git("-c core.protectNTFS=false read-tree HEAD");
  // Jobs share the objects and copy only the rest.
  renameSync(join(top, "objects"), join(folder, "objects"));
  for (const name of ["info", "pack"]) mkdirSync(join(top, "objects", name), { recursive: true });
  write("objects/info/alternates", `${insideGit}/objects`);
  await makeReadable(folder);
}

/** The input of git-fast-import(1) for one commit; it answers with the id of the tree. */
function* imported(tree: Tree): Generator<string | Uint8Array> {
  yield `commit refs/heads/main\nmark :1\ncommitter ${signature}\ndata 5\nBase\n`;
  for (const [path, { mode, content }] of tree) {
    const quoted = `"${path.replace(/["\\]/gu, "\\$&").replaceAll("\n", "\\n")}"`;
    if (mode !== "160000") {
      yield `M ${mode} inline ${quoted}\ndata ${Buffer.byteLength(content)}\n`;
      yield content;
      yield "\n";
    } else if (typeof content === "string" && /^[\da-f]{40}$/u.test(content)) {
      yield `M ${mode} ${content} ${quoted}\n`;
    }
  }
  yield '\nls :1 ""\n';
}

/** Without the host's settings and without any file of the tree, git runs no filter or hook. */
function outputOf(
  program: string,
  top: string,
  args: readonly string[],
  input: Iterable<string | Uint8Array>,
): Promise<string> {
  const env = { GIT_DIR: top, GIT_CONFIG_NOSYSTEM: "1" };
  const all = ["-c", "core.logAllRefUpdates=false", ...args];
  return new Promise((resolve, reject) => {
    const { stdin } = execFile(program, all, { cwd: top, env }, (error, output, said) => {
      if (error === null) resolve(output.trim());
      else reject(new Error(said.trim().split("\n")[0] || error.message));
    });
    // If git stops reading, its exit code says why.
    if (stdin) pipeline(Readable.from(input), stdin, () => undefined);
  });
}
