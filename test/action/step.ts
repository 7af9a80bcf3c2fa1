// A pull request's job whose last step is the check: a shallow merge commit and installed packages.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { repositoryAfter } from "../cli/checkout/repository.ts";
import { checkOut, gitHubJob, pullEvent, serve, token } from "../cli/ci/server.ts";
import { git, write } from "../cli/halves.ts";
import { bare } from "../cli/quorum.ts";

export const merge = "refs/pull/1/merge";

const initial = (body: string): string =>
  `import { upper } from "letters";\nexport function initial(name) {\n  ${body}\n}\n`;

/** Its name and its error try to issue workflow commands. */
export const sourcePath = "a,b::c.js";
const fault = String.raw`if (!name) throw new Error("100%\n::add-mask::a ##[add-mask]b");`;
export const breaking = { [sourcePath]: initial(`${fault}\n  return upper(name.slice(0, 1));`) };
export const differing = { [sourcePath]: initial('return upper(name.charAt(0) || "?");') };

const files = {
  ".gitignore": "node_modules\n",
  "package.json": JSON.stringify({
    private: true,
    type: "module",
    scripts: { test: "node --test" },
    dependencies: { letters: "1.0.0" },
  }),
  [sourcePath]: initial("return upper(name.charAt(0));"),
  "initial.test.js": `import assert from "node:assert";
import { existsSync } from "node:fs";
import test from "node:test";
import { initial } from "./${sourcePath}";
test("initial", () => {
  assert.equal(initial("ann"), "A");
});
test("sees no credentials", () => {
  const names = ["node_modules/letters/install.log", "credentials.json"];
  assert.deepEqual(names.filter(existsSync), []);
  assert.doesNotMatch(JSON.stringify(process.env), /token-of-the-job/);
});
`,
};

/** No registry has the package, so tests run only with what the job has installed. */
export async function pullRequestJob(change: Readonly<Record<string, string>>, login: string) {
  const repository = repositoryAfter("");
  const commit = (more: Readonly<Record<string, string>>): void => {
    write(repository, more);
    git(repository, "add", "-A");
    git(repository, "commit", "-qm", "Edit");
  };
  git(repository, "config", "user.name", "a");
  git(repository, "config", "user.email", "a@b");
  commit(files);
  git(repository, "checkout", "-qb", "work");
  commit(change);
  git(repository, "checkout", "-q", "--detach", "main");
  git(repository, "merge", "-q", "--no-ff", "-m", "Merge", "work");
  git(repository, "update-ref", merge, "HEAD");
  const server = await serve(repository, login);
  const workspace = checkOut(server, merge);
  write(workspace, {
    "credentials.json": "{}",
    "node_modules/letters/package.json": '{"name":"letters","version":"1.0.0","type":"module"}',
    "node_modules/letters/index.js": "export const upper = (text) => text.toUpperCase();",
    "node_modules/letters/install.log": `fetched with ${token}`,
  });
  return { server, workspace };
}

/** The lines that a runner would take for commands. Source: its ActionCommandManager. */
function commandsIn(log: string): readonly string[] {
  let resume: string | null = null;
  return log.split(/\r\n?|\n/u).flatMap((line) => {
    if (resume !== null) {
      if (line === `::${resume}::`) resume = null;
      return [];
    }
    resume = /^::stop-commands::(.+)/u.exec(line)?.[1] ?? null;
    return resume === null && /^\s*::|##\[/u.test(line) ? line : [];
  });
}

/** @param release a folder with Quorum's files. */
export async function runCheckStep(
  release: string,
  change: Readonly<Record<string, string>>,
  more: Readonly<Record<string, string>> = {},
) {
  const { server, workspace } = await pullRequestJob(change, "x-access-token");
  const { runs } = parse(readFileSync(join(release, "check/action.yml"), "utf8"));
  const results = scratch();
  write(results, { summary: "", output: "" });
  const env = {
    ...bare,
    ...gitHubJob(server, "pull_request", merge, pullEvent(server, "Nothing changes for callers.")),
    GITHUB_WORKSPACE: workspace,
    GITHUB_STEP_SUMMARY: join(results, "summary"),
    GITHUB_OUTPUT: join(results, "output"),
    "INPUT_WORKFLOW-TOKEN": token,
    ...more,
  };
  const { code, log, errors } = await new Promise<{ code: unknown; log: string; errors: string }>(
    (done) => {
      const main = join(release, "check", runs.main);
      execFile(process.execPath, [main], { cwd: workspace, env }, (error, out, err) =>
        done({ code: error?.code ?? 0, log: out, errors: err }),
      );
    },
  );
  const read = (name: string): string => readFileSync(join(results, name), "utf8");
  const [summary, output] = [read("summary"), read("output")];
  return { code, log, errors, commands: commandsIn(log), summary, output, server };
}
