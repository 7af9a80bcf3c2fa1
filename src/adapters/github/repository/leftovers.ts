// Finds the open pull requests of a run, and deletes its merged branches.
import { isOwnBranch, runOfBranch } from "../../../core/run/names.ts";
import type { Leftovers } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { isWrittenBy, type Identity } from "./comments.ts";
import { deleteBranch } from "./refs.ts";

export function makeLeftovers(api: Api, identity: () => Promise<Identity>): Leftovers {
  const { id } = api.repository;
  const listOpen = () =>
    api.list({
      route: "GET /repos/{owner}/{repo}/pulls",
      phase: "read",
      doing: "listing the open pull requests",
      parameters: { state: "open" },
      shape: answers.pulls,
    });
  return {
    async openPulls(run) {
      const self = await identity();
      // A person may open one of their own from Quorum's branch, such as a backport.
      return (await listOpen())
        .filter(({ head }) => head.repo?.id === id && isOwnBranch(head.ref))
        .filter(({ head }) => runOfBranch(id, head.ref) === run)
        .filter(({ user = null }) => isWrittenBy(self, { user }))
        .map(({ number }) => number);
    },
    async deleteBranches(branches) {
      const self = await identity();
      // Deleting a branch closes the pull requests from it and into it.
      const used = (await listOpen())
        .filter(({ user = null }) => !isWrittenBy(self, { user }))
        .flatMap(({ head, base }) => (head.repo?.id === id ? [head.ref, base.ref] : base.ref));
      for (const { name, head } of branches) {
        if (!used.includes(name)) await deleteBranch(api, name, head);
      }
    },
  };
}
