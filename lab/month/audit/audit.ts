// The verdict on a month: its figures, and each violation as one sentence.
import type { Evidence } from "../evidence.ts";
import { bot, isStatus } from "../threads.ts";
import { endingOf, lost } from "./lost.ts";
import { noise } from "./noise.ts";
import { stale } from "./stale.ts";
import { twice } from "./twice.ts";

export function audit(evidence: Evidence) {
  const { cases, threads, commits, requests, idleFrom, errors } = evidence;
  const idle = requests.filter(({ at }) => at > idleFrom);
  const posts = threads.flatMap((one) => one.posts).filter(({ by }) => by === bot);
  const statuses = posts.filter(isStatus);
  const endings = Map.groupBy(cases, (one) => endingOf(evidence, one) ?? "lost");
  const figures = {
    issues: cases.length,
    endings: Object.fromEntries([...endings].map(([name, all]) => [name, all.length])),
    pullRequests: threads.filter(({ pull, by }) => pull && by === bot).length,
    commentsByPeople: cases.flatMap(({ said }) => said).length,
    commitsByPeople: commits.length,
    statusComments: statuses.length,
    statusEdits: statuses.flatMap(({ revisions }) => revisions.slice(1)).length,
    otherComments: posts.length - statuses.length,
    requestsOnIdleDay: idle.length,
    /** GitHub does not count an answer of 304 against the rate limit. */
    ofWhichNotModified: idle.filter(({ status }) => status === 304).length,
  };
  const idleWrites = idle
    .filter(
      ({ method, path }) => method !== "GET" && !/access_tokens$|graphql$|upload-pack$/u.test(path),
    )
    .map(({ method, path }) => `${method} ${path} on the idle day`);
  const violations = {
    lost: lost(evidence),
    twice: twice(evidence),
    noise: [...noise(evidence), ...new Set(idleWrites)],
    stale: stale(evidence),
    errors: [...new Set(errors)],
  };
  return { figures, violations };
}
