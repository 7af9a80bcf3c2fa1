// Counts the requests that create content, from the forge's own log.
import { isGitPath } from "../forge/routes/smart-http.ts";
import type { ApiRecord } from "../forge/server.ts";

/** Every write through the API, refused ones too, except edits of a comment that exists. */
export const contentWritesIn = (requests: readonly ApiRecord[]): number =>
  requests.filter(
    ({ method, path, accepts }) =>
      accepts?.includes("=write") &&
      !isGitPath(path) &&
      !(method === "PATCH" && path.includes("/issues/comments/")),
  ).length;
