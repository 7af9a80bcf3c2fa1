// Counts the requests that create content, from the forge's own log.
import type { ApiRecord } from "../forge/server.ts";

/** Every write to a repository, refused ones too, except edits of a comment that exists. */
export const contentWritesIn = (requests: readonly ApiRecord[]): number =>
  requests.filter(
    ({ method, path, accepts }) =>
      accepts?.includes("=write") && !(method === "PATCH" && path.includes("/issues/comments/")),
  ).length;
