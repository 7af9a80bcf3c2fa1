// `git fetch` and `git push` by a person. A pushed branch has the same effects as on GitHub.
import type { Scene } from "../events.ts";
import { git, gitRun } from "../git.ts";
import { branchMoved } from "../pushes.ts";
import { inTurn } from "../world.ts";

/**
 * Source: Git, "gitprotocol-http".
 * @param service `upload-pack` or `receive-pack`. @param input null asks for the list of refs.
 */
export async function serveGit(scene: Scene, service: string, input: Buffer | null) {
  const { repository } = scene;
  const args = [service, "--stateless-rpc", "."];
  if (input === null) {
    const { out } = await gitRun(repository.dir, [...args, "--advertise-refs"]);
    const head = `# service=git-${service}\n`;
    const length = (head.length + 4).toString(16).padStart(4, "0");
    const bytes = Buffer.concat([Buffer.from(`${length}${head}0000`), out]);
    return { type: `application/x-git-${service}-advertisement`, bytes };
  }
  return await inTurn(repository, async () => {
    const old = await branchesOf(repository.dir);
    const { out } = await gitRun(repository.dir, args, { input });
    const now = await branchesOf(repository.dir);
    for (const branch of new Set([...old.keys(), ...now.keys()])) {
      const [before, after] = [old.get(branch) ?? null, now.get(branch) ?? null];
      if (before !== after) await branchMoved(scene, { branch, before, after });
    }
    return { type: `application/x-git-${service}-result`, bytes: out };
  });
}

async function branchesOf(dir: string): Promise<ReadonlyMap<string, string>> {
  const format = "--format=%(refname:lstrip=2) %(objectname)";
  const listed = await git(dir, ["for-each-ref", format, "refs/heads"]);
  const rows = [...listed.matchAll(/^(\S+) (\w+)$/gm)];
  return new Map(rows.map(([, name = "", sha = ""]) => [name, sha]));
}
