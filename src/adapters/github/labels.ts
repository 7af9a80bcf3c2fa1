// Creates Quorum's labels where they are missing. One that exists, in any letter case, stays.
import { z } from "zod";
import type { Api } from "./api/request.ts";
import { checkLabel, type Labels } from "./webhook/outcome.ts";

const looks = {
  plan: { color: "5319e7", description: "Quorum posts a plan and waits for approval" },
  auto: { color: "0e8a16", description: "Quorum works on this without waiting for approval" },
  check: {
    color: "1d76db",
    description: "Quorum checks what this pull request changes for callers",
  },
} as const;

const named = z.object({ name: z.string() });

/** Throws OutsideError. */
export async function createLabels(api: Api, labels: Labels): Promise<void> {
  const existing = await api.list({
    route: "GET /repos/{owner}/{repo}/labels",
    phase: "issues",
    doing: "looking for Quorum's labels",
    shape: z.array(named),
  });
  for (const mode of ["plan", "auto", "check"] as const) {
    const name = mode === "check" ? checkLabel : labels[mode];
    if (existing.some((one) => one.name.toLowerCase() === name.toLowerCase())) continue;
    await api.call({
      route: "POST /repos/{owner}/{repo}/labels",
      phase: "issues",
      doing: `creating the label ${name}`,
      parameters: { name, ...looks[mode] },
      shape: named,
      // It exists already.
      expected: [422],
    });
  }
}
