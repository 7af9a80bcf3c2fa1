// What the App makes of the events of a run in a repository's ref.
import { expect, it } from "vitest";
import {
  endUnlessPermitted,
  vetRun,
} from "../../../../src/adapters/github/takeover/validate-runs.ts";
import { treeUsesAction } from "../../../../src/adapters/github/trigger/workflow-filters.ts";
import { renderWorkflow } from "../../../../src/cli/init/workflow.ts";
import { replacementsFor } from "../../../../src/core/run/models.ts";
import { runAfter } from "../../../../src/engine/journal/edge.ts";
import { treeOf } from "../../../core/patch/trees.ts";
import { names } from "../../../golden/golden.ts";
import { recorded } from "./recorded.ts";

it.each(names().filter((name) => recorded(name).started.format < 3))(
  "accepts a real journal, which stays the same run: %s",
  (name) => {
    const { started, events, terms } = recorded(name);
    const vetted = vetRun(started.run, events, terms);
    if (!vetted.ok) throw new Error(vetted.error);
    const [before, after] = [runAfter(events), runAfter(vetted.value)];
    expect(after.started.config).toMatchObject(started.config);
    expect({ ...after, started }).toEqual({ ...before, started });
  },
);

it("drops the terms of a workflow's token unless the run has pushed with it", () => {
  const { started, events, terms } = recorded("workflow-token");
  const tokenOf = (all: typeof events | [typeof started]) => {
    const vetted = vetRun(started.run, all, terms);
    return vetted.ok ? vetted.value[0].workflowToken : vetted.error;
  };
  expect(tokenOf([started])).toBeUndefined();
  expect(tokenOf(events)).toEqual({ ...started.workflowToken, url: terms.url });
});

it("gives an open run the operator's word on unverified pushes", () => {
  const { started, terms } = recorded("approved");
  const config = { ...started.config, test: "npm test" };
  const forged = { ...started, config, sandboxed: true, pushUnverified: true };
  const { events } = endUnlessPermitted([forged], { ...terms, pushUnverified: false });
  expect(events).toEqual([{ ...forged, pushUnverified: false }]);
});

it("draws from no model that the App lacks", () => {
  const { started } = recorded("approved");
  const run = runAfter([{ ...started, sandboxed: false, models: [{ name: "dear", weight: 1 }] }]);
  expect(replacementsFor(run, ["cheap"])).toEqual(["cheap"]);
});

const step = (on: string, text: string) => `on: ${on}\njobs: {a: {steps: [${text}]}}\n`;

it.each([
  [true, renderWorkflow({ action: "octo/quorum@v1" })],
  [true, renderWorkflow({ action: "acme/fork@0123abc" })],
  [true, step("[issues]", "{uses: acme/Quorum@main}")],
  [false, step("push", "{uses: ./, with: {self-test: true, model-key: a}}")],
  [false, step("issue_comment", "{uses: acme/quorum/check@v1, with: {model-key: a}}")],
  [false, step("issues", "{uses: acme/quorum-check@v1}, {run: quorum}")],
  [false, "on: issues # uses: octo/quorum@v1\njobs: ["],
  [false, "on: &a [issues, *a]\njobs: {} # quorum"],
  [false, "jobs: {} # quorum"],
])("knows a workflow that uses the action: %s for %j", (uses, text) => {
  expect(treeUsesAction(treeOf({ ".github/workflows/bot.yaml": text }))).toBe(uses);
  expect(treeUsesAction(treeOf({ "docs/bot.yaml": text }))).toBe(false);
});

it("takes over a run whose settings hold retired keys", () => {
  const { started, terms } = recorded("approved");
  const vote = { ...started.config.vote, runoff: 2 };
  const config = { ...started.config, vote, redFlags: { scope: "off", stub: "warn" } as const };
  const vetted = vetRun(started.run, [{ ...started, config }], terms);
  expect(vetted.ok && vetted.value[0].config.redFlags).toEqual({ stub: "warn" });
});

it("refuses the event of a conversion, which would replace the checked settings", () => {
  const { started, terms } = recorded("approved");
  const change = { of: "settings", config: started.config } as const;
  const vetted = vetRun(started.run, [started, { kind: "restored", at: 0, change }], terms);
  expect(vetted).toEqual({ ok: false, error: "it has an event that no run stores" });
});

it("keeps the settings for checks", () => {
  const { started, terms } = recorded("approved");
  const config = { ...started.config, checks: { required: [], reruns: 0 } };
  const vetted = vetRun(started.run, [{ ...started, config }], terms);
  expect(vetted.ok && vetted.value[0].config.checks).toEqual(config.checks);
});

it.each([
  [{ path: "web" }, true],
  [{ path: "../../etc" }, false],
  [{ path: "web", lint: "a\0b" }, false],
])("holds the project %j to the limits of the settings file", (given, isValid) => {
  const { started, terms } = recorded("approved");
  const project = { name: "web", by: "line", format: null, lint: null, ...given } as const;
  expect(vetRun(started.run, [{ ...started, project }], terms).ok).toBe(isValid);
});

it("checks the beginning after a wait like the first one", () => {
  const { started, terms } = recorded("unblocked");
  const { wait: _over, ...again } = started;
  const vet = (next: typeof again) =>
    vetRun(started.run, [started, { kind: "unblocked", at: 0, started: next }], terms);
  const vetted = vet(again);
  expect(vetted.ok && runAfter(vetted.value)).toMatchObject({
    phase: { kind: "briefing" },
    started: { imported: true, repository: terms.repository },
  });
  const elsewhere = { ...again, repository: { ...terms.repository, id: 999 } };
  expect(vet(elsewhere)).toEqual({ ok: false, error: "it names another repository" });
});
