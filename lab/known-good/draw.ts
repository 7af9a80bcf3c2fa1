// `node lab/known-good/draw.ts CLONE…`: prints the commit of each that the rule of a batch picks.
import { gitRepository } from "../../src/adapters/git/repository.ts";
import { sha } from "../../src/core/kernel.ts";
import { isProtectedPath, isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { languagesIn } from "../../src/core/verify/test-command-order.ts";
import { languageOf } from "../../src/languages/table.ts";
import { gitText } from "./commit.ts";

const most = { commits: 300, files: 5, lines: 150, linesWithTests: 400 };

function filesOf(clone: string, commit: string) {
  const rows = gitText(clone, "diff", "--numstat", "--no-renames", `${commit}^`, commit).split(
    "\n",
  );
  return rows.map((row) => {
    const [added, removed, path = ""] = row.split("\t");
    // A binary file has no lines.
    return { path, lines: Number(added) + Number(removed) || 0 };
  });
}

const linesIn = (files: ReturnType<typeof filesOf>): number =>
  files.reduce((sum, { lines }) => sum + lines, 0);

async function draw(clone: string): Promise<string> {
  const head = sha(gitText(clone, "rev-parse", "HEAD"));
  const tree = await gitRepository(gitText(clone, "rev-parse", "--absolute-git-dir")).tree(head);
  const language = languagesIn(tree)[0]?.name;
  const log = gitText(clone, "log", `-${most.commits}`, "--format=%H%x09%P%x09%s");
  for (const [commit = "", parents = "", subject = ""] of log
    .split("\n")
    .map((l) => l.split("\t"))) {
    if (!/^\w+$/u.test(parents) || subject.split(" ").length < 3) continue;
    const all = filesOf(clone, commit);
    const others = all.filter(({ path }) => !isTestPath(path, tree));
    const conditions = [
      others.length < all.length && others.some(({ path }) => languageOf(path) === language),
      others.length <= most.files && linesIn(others) <= most.lines,
      linesIn(all) <= most.linesWithTests,
      !all.some(({ path }) => isProtectedPath(path)),
    ];
    if (conditions.every(Boolean)) return `${commit} ${language}`;
  }
  return "none";
}

for (const clone of process.argv.slice(2)) console.log(`${clone} ${await draw(clone)}`);
