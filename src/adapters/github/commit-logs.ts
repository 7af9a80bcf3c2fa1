// Reads repositories' histories as the App, in any process: one that only serves pages has no edge.
import type { RepositoryRef } from "../../core/run/names.ts";
import type { Log } from "../../engine/log.ts";
import type { Clock } from "../../engine/ports.ts";
import type { CommitLog } from "../../features/outcomes/engine.ts";
import { makeRateLimit } from "./api/rate-limit.ts";
import { makeApi, makeOctokit } from "./api/request.ts";
import { makeTokens } from "./api/tokens.ts";
import { openOutbound } from "./outbound.ts";
import { gitUrl } from "./repository/git-protocol.ts";
import { makeCommitLog } from "./repository/history.ts";
import type { GithubSettings } from "./settings.ts";

/** No request is made before a history is read. `close` never rejects. */
export function openCommitLogs(settings: GithubSettings, clock: Clock, log: Log) {
  const { fetch, revokeTokens } = openOutbound(settings, log);
  const octokit = makeOctokit(settings.apiUrl, fetch);
  const tokens = makeTokens(settings, octokit, clock);
  const closed = new AbortController();
  return {
    of: (ref: RepositoryRef): CommitLog => {
      const rateLimit = makeRateLimit(clock, settings.pacing);
      const api = makeApi({ octokit, tokens, rateLimit, clock }, ref);
      return makeCommitLog(api, gitUrl(settings.apiUrl), closed.signal);
    },
    close() {
      closed.abort();
      return revokeTokens();
    },
  };
}
