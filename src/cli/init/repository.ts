// The repository that gets a workflow, read from its working tree: it may have no commit yet.
import { existsSync, lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { readLimited } from "../../adapters/read-limited.ts";
import { otherSystems } from "../../core/ci/what-counts-as-ci.ts";
import { readSettings, settingsPaths } from "../../core/config/file.ts";
import type { Config } from "../../core/config/settings.ts";
import { plainText, restoreEndings } from "../../core/patch/apply.ts";
import type { Entry } from "../../core/tree.ts";
import { git, gitFields } from "../checkout/git.ts";
import { Refusal } from "../verb.ts";
import { workflowPath } from "./workflow.ts";

export const initRefusal = (message: string): Refusal =>
  new Refusal(`${message} Nothing was written.`);

/** The top of the working tree that contains `folder`. Throws Refusal. */
export function topOf(folder: string): string {
  if (!existsSync(folder)) throw initRefusal(`${folder} does not exist.`);
  const top = git(folder, "rev-parse", "--show-toplevel");
  if (top.ok) return top.value.replace(/\n$/, "");
  throw initRefusal(
    `${folder} is not in a git working tree (${top.error}). ` +
      "Run the command in a clone of your repository, or name one with --repo PATH.",
  );
}

/** Throws Refusal for settings with which every run would be refused. */
export function configIn(top: string): Config {
  const files = settingsPaths.flatMap((path): [string, Entry][] => {
    const stat = statOf(top, path);
    if (stat?.isSymbolicLink()) return [[path, { mode: "120000", content: "" }]];
    if (!stat?.isFile()) return [];
    return [[path, { mode: "100644", content: readLimited(join(top, path)) }]];
  });
  const read = readSettings(new Map(files));
  if (read.ok) return read.value;
  const mistakes = read.error.mistakes.map((line) => `- ${line}\n`).join("");
  throw initRefusal(`${read.error.path} cannot be used:\n${mistakes}Correct it.`);
}

/** Names of the CI systems other than GitHub Actions that the files and settings show. */
export function otherCiIn(top: string, { checks }: Config): readonly string[] {
  const listed = gitFields(top, "ls-files", "-z", "--cached", "--others", "--exclude-standard");
  const required = checks.required.flatMap(({ app }) =>
    app === "github-actions" ? [] : (app ?? []),
  );
  return [...new Set([...otherSystems([], listed), ...required])];
}

/** Null where there is none. Throws Refusal where a link or another kind of file is in its way. */
export function readWorkflow(top: string): string | null {
  for (const path of [".github", dirname(workflowPath), workflowPath]) {
    const stat = statOf(top, path);
    if (stat === undefined) return null;
    const [kind, fits] =
      path === workflowPath ? ["file", stat.isFile()] : ["folder", stat.isDirectory()];
    if (!fits) throw initRefusal(`${join(top, path)} is not a regular ${kind}. Move it away.`);
  }
  // Git may have converted the line endings.
  return plainText(readLimited(join(top, workflowPath)).toString());
}

export function writeWorkflow(top: string, text: string): void {
  const file = join(top, workflowPath);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, existsSync(file) ? restoreEndings(readLimited(file).toString(), text) : text);
}

const statOf = (top: string, path: string) =>
  existsSync(join(top, dirname(path), "/"))
    ? lstatSync(join(top, path), { throwIfNoEntry: false })
    : undefined;
