// What GitHub says right now, where a webhook may be stale: what somebody may do in a repository,
// matched by numeric id, and the state of an issue.
import type { z } from "zod";
import type { AccessLevel } from "../../../core/command/table.ts";
import type { Result } from "../../../core/kernel.ts";
import type { Actor } from "../../../core/run/started.ts";
import type { IssueNow } from "../webhook/payload.ts";
import type { Api } from "./request.ts";
import * as answers from "./responses.ts";

/** Ascending; `triage` may label but not push. */
const levels: readonly AccessLevel[] = ["none", "read", "triage", "write", "admin"];

export const atLeast = (has: AccessLevel, needs: AccessLevel): boolean =>
  levels.indexOf(has) >= levels.indexOf(needs);

/** Null if GitHub refuses both times. One stray refusal must not drop a command or an issue. */
export async function askTwice<T>(ask: () => Promise<Result<T, unknown>>): Promise<T | null> {
  const answer = await ask().then((first) => (first.ok ? first : ask()));
  return answer.ok ? answer.value : null;
}

/**
 * The live permission. A login that now belongs to somebody else has none, and so has an unknown
 * one. Throws OutsideError when GitHub gives no answer: then nobody may do anything.
 * Source: GitHub docs, "Get repository permissions for a user"; `triage` shows as role_name only.
 */
export async function readPermission(api: Api, actor: Actor): Promise<AccessLevel> {
  const answer = await askTwice(() =>
    api.call({
      route: "GET /repos/{owner}/{repo}/collaborators/{username}/permission",
      doing: `checking the permissions of ${actor.login}`,
      parameters: { username: actor.login },
      shape: answers.permission,
      expected: [404],
    }),
  );
  if (answer?.user?.id !== actor.id) return "none";
  const { permission, role_name: role } = answer;
  if (permission === "admin" || permission === "write") return permission;
  if (permission === "read") return role === "triage" ? "triage" : "read";
  return "none";
}

/** Refused for an issue that was deleted or moved. Throws OutsideError. */
export const askForIssue = <T>(api: Api, number: number, doing: string, shape: z.ZodType<T>) =>
  api.call({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}",
    doing,
    parameters: { issue_number: number },
    shape,
    expected: [301, 404, 410],
  });

/**
 * @returns null when it was deleted, or moved to where the app may not look; an issue of another id
 * when it was moved elsewhere. Throws OutsideError when GitHub cannot say.
 */
export async function readIssueNow(api: Api, number: number): Promise<IssueNow | null> {
  const answer = await askForIssue(api, number, `looking at #${number}`, answers.issue);
  return answer.ok ? answer.value : null;
}

export const hasWriteAccess = async (api: Api, by: Actor): Promise<boolean> =>
  atLeast(await readPermission(api, by), "write");

/** Asks once for each person. */
export function makeMayWrite(api: Api): (person: Actor | null) => Promise<boolean> {
  const known = new Map<number, boolean>();
  return async (person) => {
    if (person === null) return false;
    const may = known.get(person.id) ?? (await hasWriteAccess(api, person));
    known.set(person.id, may);
    return may;
  };
}
