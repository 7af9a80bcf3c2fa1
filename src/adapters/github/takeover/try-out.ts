// Folds untrusted runs in the sandbox first. A forged number can make a fold hang or take all
// memory, which neither a `catch` nor a worker thread in the App could contain.
import { glob, readFile } from "node:fs/promises";
import { findPackageJSON } from "node:module";
import { dirname, extname, join } from "node:path";
import { packageFile } from "../../../core/package-files.ts";
import { parsePath, type Entry, type Path, type Tree } from "../../../core/tree.ts";
import type { Sandbox } from "../../../core/verify/sandbox-port.ts";
import { passingError } from "../../../engine/ports.ts";
import type { RunEvents } from "./validate-runs.ts";

/** @returns for each run why it cannot be folded, or null. Throws OutsideError. */
export type TryOut = (runs: readonly RunEvents[]) => Promise<readonly (string | null)[]>;

const heapMebibytes = 512;
const limitMs = 30_000;
const jobsMax = 3;
const exhaustedText = `reading it takes more than ${heapMebibytes} MiB or ${limitMs / 1000} s`;
const tooManyText = `${jobsMax} other runs of its journal took too much memory or time`;

export const makeTryOut =
  (sandbox: Sandbox | null): TryOut =>
  async (runs) => {
    if (sandbox === null) return runs.map(() => "the App has no sandbox in which to check it");
    const verdicts: (string | null)[] = [];
    for (let n = 0; n < jobsMax && verdicts.length < runs.length; n += 1) {
      verdicts.push(...(await tryOutInOneJob(sandbox, runs.slice(verdicts.length))));
      if (verdicts.length < runs.length) verdicts.push(exhaustedText);
    }
    return runs.map((_, i) => (i < verdicts.length ? (verdicts[i] ?? null) : tooManyText));
  };

/** The verdicts on the runs before the one that ended the job. */
async function tryOutInOneJob(
  sandbox: Sandbox,
  runs: readonly RunEvents[],
): Promise<(string | null)[]> {
  const tree = await treeWith(runs.map((run) => JSON.stringify(run)).join("\n"));
  const node = `node --max-old-space-size=${heapMebibytes}`;
  const script = `${codeFolder}/adapters/github/takeover/try-out-program${extension}`;
  const command = `exec ${node} ${script} <runs 2>/dev/null`;
  const outcome = await sandbox.run({ tree, command, limitMs });
  const [ready, ...lines] = "output" in outcome ? outcome.output.split("\n").slice(0, -1) : [];
  if (ready === "ready") return lines.map((line) => line || null);
  const because = "because" in outcome ? outcome.because : "Its program did not start.";
  throw passingError(`The sandbox could not check the journal. ${because}`);
}

const program = packageFile("src/adapters/github/takeover/try-out-program.ts");
const extension = extname(program);
const codeFolder = extension === ".ts" ? "src" : "dist/src";
/** The packages that pure code may import, and those that they need. */
export const corePackages = [
  "zod yaml smol-toml @actions/expressions re2js semver",
  "saxes xmlchars diff image-size fastest-levenshtein jsonc-parser",
  "@secretlint/core @textlint/regexp-string-matcher picomatch",
].flatMap((line) => line.split(" "));

/** The fold also loads the engine's errors, which are redacted. */
export const tryOutPackages = [...corePackages, "lru-cache"];

/** The runs, and as much of Quorum as folds them. */
async function treeWith(runs: string): Promise<Tree> {
  const tree = new Map<Path, Entry>();
  const put = (name: string, content: Entry["content"]): void => {
    const path = parsePath(name);
    if (path) tree.set(path, { mode: "100644", content });
  };
  const copy = async (cwd: string, pattern: string, to: string): Promise<void> => {
    for await (const file of glob(pattern, { cwd })) {
      put(join(to, file), await readFile(join(cwd, file)));
    }
  };
  put("runs", runs);
  put("package.json", '{"type":"module"}');
  const folders = "{core,languages,features,migrations,engine,adapters/github/takeover}";
  await copy(join(program, "../../../.."), `${folders}/**/*${extension}`, codeFolder);
  await copy(packageFile("src"), `${folders}/**/{*.yaml,templates/*}`, "src");
  for (const name of tryOutPackages) {
    const folder = dirname(findPackageJSON(name, program) ?? "");
    await copy(folder, "**/*.{js,json}", `node_modules/${name}`);
  }
  return tree;
}
