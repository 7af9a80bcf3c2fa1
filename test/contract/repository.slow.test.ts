// The Repository port behaves the same on git and on GitHub.
import { afterEach, describe, expect, it } from "vitest";
import { no, ok, sha } from "../../src/core/kernel.ts";
import { smallCopy } from "../adapters/git/copy.ts";
import { draft, path, stage, steps, tearDown, value } from "../adapters/github/stage.ts";

afterEach(tearDown);

describe.each([
  ["git", smallCopy],
  ["GitHub", stage],
] as const)("a repository on %s", (_, open) => {
  async function proposed() {
    const { repository, ...opened } = await open();
    const base = sha(opened.base ?? "");
    const unit = steps(repository, base);
    await repository.createBranch(draft.base, base);
    const head = value(await unit.commit());
    return { repository, base, unit, head, pull: value(await repository.propose(draft)) };
  }

  it("merges a change, and repeating a write changes nothing", async () => {
    const { repository, base, unit, head, pull } = await proposed();
    expect(await repository.createBranch(draft.base, base)).toEqual(ok(base));
    expect(await unit.commit()).toEqual(ok(head));
    expect(await repository.propose(draft)).toEqual(ok(pull));
    const mergeCommit = value(await unit.merge(pull));
    expect(await unit.merge(pull)).toEqual(ok(mergeCommit));
    await repository.close(pull);
    expect(await repository.pull(pull)).toMatchObject({ state: "merged", head, mergeCommit });
    expect(await repository.head(draft.base)).toBe(mergeCommit);
    const paths = ["README.md", "src/b.js", "src/c.bin"];
    expect(await repository.compare(base, mergeCommit)).toEqual({ base, commits: [], paths });
    const tree = await repository.tree(mergeCommit);
    const contents = [undefined, "export const b = 2;\n", new Uint8Array([255, 1])];
    expect(paths.map((name) => tree.get(path(name))?.content)).toEqual(contents);
  });

  it("knows its own commit by the trailers, also when an upgrade words it anew", async () => {
    const { repository, head } = await proposed();
    const order = { branch: draft.head, parents: [head], onto: head, expected: head } as const;
    const commit = (message: string) => repository.commit({ ...order, changes: [], message });
    const made = value(await commit("Add b\n\nR1: b\n\nQuorum-Run: 1"));
    expect(await commit("Add `b`\n\nIt was missing.\n\nQuorum-Run: 1")).toEqual(ok(made));
    expect(await commit("Add b\n\nR1: b\n\nQuorum-Run: 2")).toEqual(no("moved"));
  });

  it("pushes a series of commits at once, each with its own tree", async () => {
    const { repository, base } = await proposed();
    const [file, branch] = [path("steps.txt"), "quorum/7-aaaa.series"];
    const step = (content: string) => ({
      changes: [{ path: file, entry: { mode: "100644", content } } as const],
      message: `Write ${content}`,
    });
    const order = { branch, parents: [base], onto: base, expected: null } as const;
    const series = { ...order, ...step("three"), earlier: [step("one"), step("two")] };
    const head = value(await repository.commit(series));
    const history = (await repository.history?.(head)) ?? [];
    const subjects = history.slice(0, 3).map(({ message }) => message.trim());
    expect(subjects).toEqual(["Write three", "Write two", "Write one"]);
    expect((await repository.tree(head)).get(file)?.content).toBe("three");
    expect(await repository.commit(series)).toEqual(no("moved"));
    expect(await repository.head(branch)).toBe(head);
  });

  it("refuses a closed pull request and a branch that has moved", async () => {
    const { repository, base, unit, head, pull } = await proposed();
    await repository.close(pull);
    expect(await unit.merge(pull)).toEqual(no("closed"));
    expect(await repository.propose(draft)).toEqual(ok(pull));
    const other = {
      parents: [base],
      onto: base,
      changes: [],
      message: "Other",
      expected: base,
    } as const;
    expect(await repository.commit({ ...other, branch: draft.head })).toEqual(no("moved"));
    expect(await repository.createBranch(draft.base, head)).toEqual(no("moved"));
    const stale = { ...(await repository.pull(pull)), head: base };
    const unverified = steps({ ...repository, pull: () => Promise.resolve(stale) }, base);
    expect(await unverified.merge(pull)).toEqual(no("head moved"));
    value(await repository.commit({ ...other, branch: draft.base }));
    expect(await unit.merge(pull)).toEqual(no("head moved"));
  });
});
