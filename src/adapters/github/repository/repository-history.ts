// The latest commits of a branch, and the account that GitHub makes the author of Quorum's own.
import { z } from "zod";
import { historyMax } from "../../../features/conventions/model/conventions.ts";
import { noreply } from "../../../features/conventions/model/find.ts";
import { OutsideError, type Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import type { Identity } from "./comments.ts";

const commits = z.array(
  z.object({
    commit: z.object({
      message: z.string(),
      author: z.object({ name: z.string().optional() }).nullable(),
    }),
    parents: z.array(z.unknown()),
  }),
);

/** @param url the repository's web address. */
export function makeHistory(
  api: Api,
  identity: () => Promise<Identity>,
  url: string,
): Required<Pick<Repository, "history" | "author">> {
  return {
    async history(head) {
      const found = await orElse(
        [],
        api.want({
          route: "GET /repos/{owner}/{repo}/commits",
          phase: "read",
          doing: "reading the history of the base branch",
          parameters: { sha: head, per_page: historyMax },
          shape: commits,
        }),
      );
      return found.map(({ commit: { message, author }, parents }) => ({
        message,
        author: author?.name ?? "",
        isMerge: parents.length > 1,
      }));
    },
    async author() {
      const { login } = await identity();
      const account = await orElse(
        null,
        api.want({
          route: "GET /users/{username}",
          phase: "read",
          doing: "reading Quorum's own account",
          parameters: { username: login },
          shape: z.object({ id: z.number() }),
        }),
      );
      return account && noreply({ id: account.id, login }, url);
    },
  };
}

/** A run starts also where GitHub refuses to answer. */
const orElse = <T, Else>(otherwise: Else, answer: Promise<T>): Promise<T | Else> =>
  answer.catch((error: unknown) => {
    if (error instanceof OutsideError && error.lasting) return otherwise;
    throw error;
  });
