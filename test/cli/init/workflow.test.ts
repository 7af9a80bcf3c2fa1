// The rendered workflow: readable, valid for any label, and in step with the action and the App.
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { makeGroups } from "../../../lab/forge/actions/concurrency.ts";
import { readWorkflow } from "../../../lab/forge/actions/workflow.ts";
import { phasePermissions } from "../../../src/adapters/github/api/tokens.ts";
import {
  isWritable,
  renderWorkflow,
  secretNames,
  workflowPath,
  type WorkflowOptions,
} from "../../../src/cli/init/workflow.ts";

const action = "octo/quorum@v1.2.3";
const parsed = (options: Partial<WorkflowOptions> = {}) =>
  parse(renderWorkflow({ action, ...options }));

it.each([false, true])(
  "has one clause on each line of its condition; with an App: %s",
  (usesApp) => {
    expect(workflowPath).toMatch(/^\.github\/workflows\//);
    const lines = renderWorkflow({ action, usesApp, hasOtherCi: true }).split("\n");
    expect(lines.filter((line) => /\S.*(?:&&|\|\|)/u.test(line) || line.length > 104)).toEqual([]);
  },
);

it("asks for the permissions that the App's tokens have, and to write statuses", () => {
  const { rerun: _rerun, workflows: _workflows, ...usual } = phasePermissions;
  const needed = Object.values(usual)
    .flatMap((phase) => Object.entries(phase))
    .filter(([name]) => name !== "metadata")
    .toSorted(([, a], [, b]) => a.localeCompare(b))
    .map(([name, level]) => [name.replace("_", "-"), level]);
  expect(parsed().permissions).toEqual({ ...Object.fromEntries(needed), statuses: "write" });
  expect(parsed({ usesApp: true }).permissions).toEqual({ contents: "write" });
});

it("runs the jobs of pushes that arrive during a long one in turn, and cancels none", async () => {
  const read = readWorkflow(workflowPath, renderWorkflow({ action }));
  const rule = read.ok ? read.value.job.concurrency : undefined;
  if (!rule) throw new Error("The job has no concurrency group.");
  const groups = makeGroups();
  const ran: number[] = [];
  const arrive = (job: number) =>
    groups.inTurn(rule, new AbortController(), async () => void ran.push(job));
  await Promise.all([0, 1, 2, 3].map(arrive));
  expect(ran).toEqual([0, 1, 2, 3]);
});

it("passes only inputs that the action has", () => {
  const given = parsed({ usesApp: true }).jobs.quorum.steps[0].with;
  const { inputs } = parse(readFileSync("action.yml", "utf8"));
  expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(given)));
  expect(Object.values(given)).toEqual(
    Object.values(secretNames).map((name) => `\${{ secrets.${name} }}`),
  );
});

it("passes the IDs for OIDC in place of the key, and only then may ask for a token", () => {
  const { permissions, jobs } = parsed({ oidc: ["openai", "anthropic"] });
  const { inputs } = parse(readFileSync("action.yml", "utf8"));
  const ids = Object.keys(inputs).filter((name) => /^(openai|anthropic)-/.test(name));
  expect(Object.keys(jobs.quorum.steps[0].with)).toEqual(ids);
  expect(permissions).toEqual({ ...parsed({}).permissions, "id-token": "write" });
  expect(parsed({}).permissions).not.toHaveProperty("id-token");
});

it("carries any writable label unchanged into the variable and the condition", async () => {
  const pieces = fc.constantFrom("'", '"', "\\", " #", ": ", "}}", "$", "{", "|", "\n", "\u0085");
  const unit = fc.oneof(pieces, fc.string({ unit: "binary", maxLength: 2 }));
  await fc.assert(
    fc.property(fc.string({ unit, minLength: 1 }).filter(isWritable), (plan) => {
      const job = parsed({ labels: { plan, auto: "quorum:auto" } }).jobs.quorum;
      expect(job.steps[0].env).toEqual({ QUORUM_LABEL: plan });
      const literal = /label\.name == '((?:[^']|'')*)'\n/.exec(job.if)?.[1];
      expect(literal?.replaceAll("''", "'")).toBe(plan);
      expect(job.if).not.toContain("${{");
    }),
  );
});
