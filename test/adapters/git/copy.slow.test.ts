// The copy of a local run: recovery after a crash, folders of earlier versions, hooks and filters.
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "node:v8";
import { expect, it } from "vitest";
import { reopenCopy } from "../../../src/adapters/git/copy.ts";
import { git } from "../../../src/adapters/git/git.ts";
import { draft, steps, value } from "../github/stage.ts";
import { smallCopy } from "./copy.ts";

async function propose({ repository, base }: Awaited<ReturnType<typeof smallCopy>>) {
  const unit = steps(repository, base);
  await repository.createBranch(draft.base, base);
  const head = value(await unit.commit());
  const number = value(await repository.propose(draft));
  return { head, number, merge: async () => value(await unit.merge(number)) };
}

it("completes a merge that was interrupted before the branch moved", async () => {
  const copy = await smallCopy();
  const { number, merge } = await propose(copy);
  writeFileSync(join(copy.dir, `refs/heads/${draft.base}.lock`), "");
  await expect(merge()).rejects.toThrow("git update-ref failed");
  await reopenCopy(copy.dir, join(copy.dir, "forge.state"));
  expect((await copy.repository.pull(number)).state).toBe("open");
  expect(await merge()).toBe(await copy.repository.head(draft.base));
});

it.each(["merged", "open"])("continues a merge that the forge saved as %s", async (state) => {
  const copy = await smallCopy();
  const { head, number, merge } = await propose(copy);
  const merged = await merge();
  const mergeCommit = state === "merged" ? merged : null;
  const pull = { headRef: draft.head, headSha: head, baseRef: draft.base, mergeCommit };
  const issue = { number, body: null, state: mergeCommit ? "closed" : "open", pull };
  const store = { repositories: new Map([[2, { issues: new Map([[number, issue]]) }]]) };
  const refs = new Map([[2, new Map([[`refs/heads/${draft.base}`, mergeCommit ?? copy.base]])]]);
  const file = join(copy.dir, "forge.state");
  writeFileSync(file, serialize({ version: 1, store, refs }));
  rmSync(join(copy.dir, "quorum.json"));
  await reopenCopy(copy.dir, file);
  expect(await copy.repository.pull(number)).toMatchObject({ state, mergeCommit });
  expect(await merge()).toBe(await copy.repository.head(draft.base));
});

it.each([null, "", "{}"])("reports records that are %j as an outside error", async (text) => {
  const { dir, repository } = await smallCopy();
  const file = join(dir, "quorum.json");
  if (text === null) rmSync(file);
  else writeFileSync(file, text);
  const error = { name: "OutsideError", lasting: true, message: expect.stringContaining(file) };
  await expect(reopenCopy(dir, join(dir, "forge.state"))).rejects.toMatchObject(error);
  await expect(repository.propose(draft)).rejects.toMatchObject(error);
});

it("runs no hook and no filter", async () => {
  const copy = await smallCopy();
  const mark = join(copy.dir, "ran");
  const hook = join(copy.dir, "hooks", "reference-transaction");
  mkdirSync(join(copy.dir, "hooks"));
  writeFileSync(hook, `#!/bin/sh\ntouch '${mark}'\n`, { mode: 0o755 });
  for (const kind of ["clean", "smudge"])
    await git(copy.dir, ["config", `filter.mark.${kind}`, hook]);
  await copy.repository.tree(await (await propose(copy)).merge());
  expect(existsSync(mark)).toBe(false);
});
