// Pull requests to check, and a comparison whose result is what the file `verdict` says.
import type { Admin } from "../../lab/forge/admin.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { textAt } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import type { CheckedChange, Checker } from "../../src/features/check/engine/context.ts";
import { emptyResult, type CheckResult } from "../../src/features/check/model.ts";
import { pathAt } from "../core/patch/trees.ts";
import { planOf } from "../core/run/facts.ts";
import { name, settings } from "./stage.ts";

const finding = {
  kind: "regression",
  language: "Python",
  setup: "",
  call: "total([])",
  before: "0",
  after: "throws TypeError",
  cause: { path: "verdict", line: 1, isProved: true },
  reason: "Nobody asked for it.",
  others: 0,
} as const;

export const regression: CheckResult = {
  ...emptyResult,
  verdict: "regression",
  findings: [finding, { ...finding, call: "mean([])" }],
};

export const probes = [{ language: "Python", script: "show(lambda: total([]))" }];

const results: Readonly<Record<string, CheckResult>> = {
  regression: { ...regression, probes },
  fixed: { ...emptyResult, probes: [] },
  difference: { ...emptyResult, findings: [{ ...finding, kind: "difference" }] },
  asked: { ...emptyResult, findings: [{ ...finding, kind: "asked" }] },
  unjudged: { ...emptyResult, verdict: "unjudged", because: "Its suite crashes." },
};

const prompt = {
  about: { task: { role: "setup", round: 0, n: 0 }, unit: null, part: null, tree: new Map() },
  system: "",
  user: "",
  outputTokensMax: 10,
} as const;

export const checksAll = "pulls: {check: true}\n";

/**
 * Each comparison buys two replies, and saves the first. `endless` runs until it is aborted, and
 * `proved` has a regression that needs no model.
 */
export function checking(more = "") {
  const changes: CheckedChange[] = [];
  const jobs = { running: 0 };
  // Ordinary runs do without it, and are verified by CI.
  const sandbox: Sandbox = {
    isAvailable: () => false,
    async run({ signal }) {
      jobs.running += 1;
      await new Promise<void>((resolve) => signal?.addEventListener("abort", () => resolve()));
      jobs.running -= 1;
      return { kind: "unavailable", because: "aborted" };
    },
  };
  const agents: Agents & Checker = {
    ...simulatedAgents({ plan: planOf(unit("u1")) }),
    async check(change, { agent, ...means }) {
      changes.push(change);
      const verdict = textAt(change.head, pathAt("verdict")) ?? "";
      if (verdict === "endless")
        await means.sandbox.run({ tree: change.head, command: "", limitMs: 1 });
      if (verdict === "proved") {
        await agent
          ?.call("probe")(prompt)
          .catch((error: Error) => {
            if (!agent.isLasting?.(error)) throw error;
          });
        return regression;
      }
      const saved = agent?.saved?.("probe");
      if (!(await saved?.load())) await agent?.call("probe")(prompt);
      await saved?.save("{}");
      await agent?.call("ballot 1")(prompt);
      return results[verdict] ?? emptyResult;
    },
  };
  const scene = { agents, sandbox, files: { ".github/quorum.yml": settings + more } };
  return { scene, changes, jobs };
}

export const push = (admin: Admin, verdict: string, branch = "feature"): Promise<string> =>
  admin.pushCommit(name, "octo", { branch, message: verdict }, { verdict });

export async function propose(
  admin: Admin,
  verdict: string,
  { as = "ann", branch = "feature", draft = false, body = "" } = {},
) {
  const head = await push(admin, verdict, branch);
  const pull = await admin.openPull(name, as, {
    title: "Tidy up",
    body,
    head: branch,
    base: "main",
    draft,
  });
  return { head, pull };
}

/** The comments with a check's result. */
export const reports = async (admin: Admin, pull: number): Promise<readonly string[]> =>
  (await admin.comments(name, pull)).filter((one) => one.includes("<!-- quorum:check -->"));
