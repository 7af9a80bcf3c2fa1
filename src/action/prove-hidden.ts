// Looks from inside the sandbox for what this runner really holds: secrets, files and processes.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { assert, no, ok, type Result } from "../core/kernel.ts";
import { shellWord } from "../languages/manifests.ts";
import { parsePath, type Tree } from "../core/tree.ts";
import type { Project, Sandbox } from "../core/verify/sandbox-port.ts";
import { packageFile } from "../core/package-files.ts";
import { checkoutTokens, installationOf, secretVariables } from "./runner-secrets.ts";

const limitMs = 300_000;
/** Enough to recognize a token by, and too little to use it. */
const fragmentChars = 20;
const fragmentsFile = "quorum-fragments";
const pathVariables = ["GITHUB_WORKSPACE", "RUNNER_TEMP", "GITHUB_EVENT_PATH", "GITHUB_ENV"];
const homeFiles = [".npmrc", ".gitconfig", ".netrc", ".ssh", ".docker", ".config"];

/** Each line of its output is a finding, except the last. /usr is the image's own, and huge. */
const script = (paths: readonly string[]): string => `
PATH=/usr/bin:/bin # An installed package must not stand in for grep.
for path in ${paths.map(shellWord).join(" ")}; do
  [ -e "$path" ] && echo "$path exists"
done
env | grep -oE '^(INPUT|ACTIONS|GITHUB|RUNNER)_[^=]*' | sed 's/$/ is set/'
[ "$(cat /proc/1/comm)" = bwrap ] || echo "the runner's processes are visible"
tops=$(ls -d /* | grep -vxE '/(usr|bin|sbin|lib|lib64|proc|dev)')
LC_ALL=C grep -rlsF -D skip -f ${fragmentsFile} $tops /proc/*/environ /proc/*/cmdline |
  sed 's/$/ holds a secret/'
echo end`;

/**
 * @param project decides which toolchains and installed packages are searched.
 * @param planted more files of the host that must not be visible.
 * @returns sentences that say what was looked for, or one that says what was found.
 */
export async function proveHidden(
  sandbox: Sandbox,
  project: Project,
  env: NodeJS.ProcessEnv,
  planted: readonly string[],
): Promise<Result<readonly string[], string>> {
  const [variables, tokens] = [secretVariables(env), checkoutTokens(env["GITHUB_WORKSPACE"])];
  const paths = [...planted, ...runnerPaths(env)].filter(existsSync);
  const tree = treeWith([...variables, ...tokens]);
  const outcome = await sandbox.run({ tree, project, command: script(paths), limitMs });
  if (outcome.kind === "unavailable") return no(outcome.because);
  const lines = outcome.output.trimEnd().split("\n");
  const isControl = (line: string): boolean => line.endsWith(`/${fragmentsFile} holds a secret`);
  // The search must find its own list, or it would find nothing else either.
  if (lines.pop() !== "end" || !lines.some(isControl)) {
    return no(`The search inside the sandbox did not finish: ${outcome.output.slice(-300)}`);
  }
  const found = lines.filter((line) => !isControl(line));
  if (found.length > 0) return no(`Tested code can see too much: ${found.join("; ")}.`);
  return ok([
    `Hidden from tested code: the job's variables (${variables.length} with a secret), and the ` +
      "runner's processes and their memory.",
    tokens.length > 0
      ? "Hidden from tested code: the token that the checkout left."
      : "No checkout left a token, so none was looked for.",
    `Hidden from tested code: ${paths.join(", ")}.`,
  ]);
}

/** Not the home folder or the installation as such: a toolchain below one is shown at its path. */
function runnerPaths(env: NodeJS.ProcessEnv): readonly string[] {
  const below = (folder: string | null | undefined, names: readonly string[]) =>
    folder ? names.map((name) => join(folder, name)) : [];
  return [
    ...pathVariables.flatMap((name) => env[name] || []),
    ...below(installationOf(process.execPath), [".credentials", ".runner", "bin", "_diag"]),
    ...below(env["HOME"], homeFiles),
    packageFile("sample"),
    "/run",
  ];
}

function treeWith(secrets: readonly string[]): Tree {
  const path = parsePath(fragmentsFile);
  assert(path !== null, `${fragmentsFile} is no path`);
  // The last line of a PEM file is the same in all of them, and a short line is found anywhere.
  const fragments = secrets.flatMap(
    (secret) =>
      secret
        .match(/[\w+/.=-]{20,}/gu)
        ?.at(-1)
        ?.slice(-fragmentChars) ?? [],
  );
  return new Map([[path, { mode: "100644", content: `${fragments.join("\n")}\n` }]]);
}
