// What has reported on the base's latest commits, which shows the CI that a run should expect.
import { z } from "zod";
import type { Check } from "../../../core/gate/checks.ts";
import { parseSha, type Sha } from "../../../core/kernel.ts";
import { OutsideError, type Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";

/** More than the head, whose CI may not have started yet, or may have been skipped. */
const commitsMax = 3;

/**
 * The checks and statuses of the latest commits up to `head`; none where GitHub refuses to say.
 * Throws OutsideError when it has to be tried again.
 */
export async function recentChecks(
  api: Api,
  repository: Pick<Repository, "checks">,
  head: Sha,
): Promise<readonly Check[]> {
  try {
    const commits = await api.want({
      route: "GET /repos/{owner}/{repo}/commits",
      phase: "read",
      doing: "reading the latest commits of the base branch",
      parameters: { sha: head, per_page: commitsMax },
      shape: z.array(z.object({ sha: z.string() })),
    });
    const shas = commits.flatMap(({ sha }) => parseSha(sha) ?? []);
    return (await Promise.all(shas.map((sha) => repository.checks(sha)))).flat();
  } catch (error) {
    if (error instanceof OutsideError && error.lasting) return [];
    throw error;
  }
}
