// Pull request #3 as GitHub returns it, with its head at commit a and its base at commit b.
import { repo, shaOf } from "../world.ts";

export const pullFrom =
  (from: string, into: string) =>
  (more: object = {}) => ({
    number: 3,
    node_id: "PR_3",
    state: "open",
    title: "T",
    body: "B",
    draft: false,
    merged_at: null,
    head: { ref: from, sha: shaOf("a"), repo: { id: repo.id } },
    base: { ref: into, sha: shaOf("b"), repo: { id: repo.id } },
    ...more,
  });
