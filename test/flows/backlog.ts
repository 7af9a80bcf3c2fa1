// A parent issue and its parts, as people file them on the forge.
import { z } from "zod";
import type { FaultPlan } from "../../lab/forge/faults.ts";
import type { Forge } from "../../lab/forge/forge.ts";
import { name } from "./stage.ts";

/** The parts have the titles of simulated units, and are older than their parent. */
export async function fileBacklog({ admin, url }: Forge, authors = ["ann", "ann", "ann"]) {
  const headers = { authorization: `token ${await admin.createUserToken("ann")}` };
  async function send(method: string, path: string, body?: object, at = name): Promise<number> {
    const init = { method, headers, ...(body && { body: JSON.stringify(body) }) };
    const answer = await fetch(`${url}/repos/${at}/issues/${path}`, init);
    return z.object({ id: z.number() }).parse(await answer.json()).id;
  }
  const parts: number[] = [];
  for (const [i, author] of authors.entries())
    parts.push(await admin.createIssue(name, author, { title: `Unit u${i + 1}`, body: "Do it." }));
  const parent = await admin.createIssue(name, "ann", { title: "All", body: "Keep it small." });
  return {
    parent,
    parts,
    async attach(numbers: readonly number[] = parts, to = parent) {
      for (const one of numbers)
        await send("POST", `${to}/sub_issues`, { sub_issue_id: await send("GET", `${one}`) });
    },
    move: async (issue: number, to: number) =>
      send("POST", `${to}/sub_issues`, {
        sub_issue_id: await send("GET", `${issue}`),
        replace_parent: true,
      }),
    block: async (issue: number, by: number, at = name) =>
      send("POST", `${issue}/dependencies/blocked_by`, {
        issue_id: await send("GET", `${by}`, undefined, at),
      }),
    unblock: async (issue: number, by: number) =>
      send("DELETE", `${issue}/dependencies/blocked_by/${await send("GET", `${by}`)}`),
    abandon: (issue: number) =>
      send("PATCH", `${issue}`, { state: "closed", state_reason: "not_planned" }),
  };
}

export const closedBy = (body: string | null | undefined): number[] =>
  [...(body ?? "").matchAll(/fixes #(\d+)/giu)].map(([, number]) => Number(number));

/** A maintainer's pull request that closes an issue. @returns its number. */
export async function proposeFix({ admin }: Forge, issue: number): Promise<number> {
  const head = `fix-${issue}`;
  await admin.pushCommit(name, "ann", { branch: head, message: "Work" }, { [head]: "done" });
  return await admin.openPull(name, "ann", {
    title: "Work",
    body: `Fixes #${issue}`,
    head,
    base: "main",
  });
}

/** GitHub moves no branch until `end` is called, so that a finished issue stays unmerged. */
export function failingMerges() {
  let isOver = false;
  const api: FaultPlan["api"] = ({ method, path }) =>
    !isOver && method === "PATCH" && path.includes("/git/refs/")
      ? { kind: "error", status: 502, when: "before" }
      : null;
  return { faults: { api }, end: () => void (isOver = true) };
}
