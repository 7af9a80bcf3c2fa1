// Which events start a runner: the workflow's `if:`, evaluated by GitHub's own library.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { holds } from "../../../lab/forge/actions/expressions.ts";
import type { JsonObject } from "../../../lab/forge/json.ts";
import { renderWorkflow } from "../../../src/cli/init/workflow.ts";
import { parseCommands } from "../../../src/core/command/parse.ts";

// One quote each: the library, unlike GitHub's documentation, unescapes only a string's first.
const labels = { plan: "bot's turn", auto: "') || true || (" };

function starter(hasOtherCi: boolean) {
  const text = renderWorkflow({ action: "octo/quorum@v1", labels, hasOtherCi });
  const condition = parse(text).jobs.quorum.if;
  return (name: string, event: JsonObject) =>
    holds(condition, { github: { event_name: name, event } }, "success");
}
const [plain, withOtherCi] = [starter(false), starter(true)];

const issue = (...names: string[]) => ({ labels: names.map((name) => ({ name })) });
const label = (action: string, name: string) => ({
  action,
  label: { name },
  issue: issue(labels.plan),
});
const comment = (body: string, type = "User", association = "NONE") => ({
  action: "created",
  issue: issue(labels.plan),
  comment: { body, author_association: association },
  sender: { type },
});
const closed = (ref: string, id = 1) => ({
  action: "closed",
  pull_request: { head: { ref, repo: { id } } },
  repository: { id: 1 },
});
const pushed = (id = 1) => ({ ...closed("feature", id), action: "synchronize" });
const pullLabel = (name: string, id = 1) => ({ ...pushed(id), action: "labeled", label: { name } });
const reviewed = (ref: string, type: string) => ({ ...closed(ref), review: { user: { type } } });
const ticked = (ref: string, type = "User", id = 1) => ({
  ...closed(ref),
  action: "edited",
  changes: { body: {} },
  sender: { type },
  pull_request: { head: { ref, repo: { id } }, body: "- [x] <!-- quorum:choose 1b 0a1b2c -->" },
});
const status = (state: string, ...names: string[]) => ({ state, branches: issue(...names).labels });

it.each<[string, JsonObject, boolean]>([
  ["issues", label("labeled", labels.plan), true],
  ["issues", label("unlabeled", labels.auto), true],
  ["issues", label("labeled", "bug"), false],
  ["issues", label("labeled", "quorum"), false],
  ["issues", { action: "closed", issue: issue("bug", labels.plan) }, true],
  ["issues", { action: "deleted", issue: issue(labels.auto) }, true],
  // A run that `/quorum run` started has no label.
  ["issues", { action: "closed", issue: issue() }, true],
  ["issue_comment", comment("Thanks!"), false],
  ["issue_comment", comment("1b", "User", "MEMBER"), true],
  ["issue_comment", { ...comment("1b", "User", "MEMBER"), issue: issue("bug") }, false],
  [
    "issue_comment",
    { ...comment("1b", "User", "MEMBER"), issue: { body: "<!-- quorum:wrote" } },
    true,
  ],
  ["issues", { action: "edited", issue: issue(labels.plan) }, true],
  ["issues", { action: "edited", issue: issue("bug") }, false],
  ["issue_comment", comment("@tom is there a quorum? See /docs/quick."), false],
  ["issue_comment", comment("Hi,\n/QUORUM\u00a0stop"), true],
  ["issue_comment", comment("@Quorum stop"), false],
  ["issue_comment", comment("/qourum stop"), true],
  ["issues", label("labeled", labels.plan.toUpperCase()), true],
  ["issue_comment", comment("/quorum approve", "Bot"), false],
  ["pull_request", closed("quorum/1-abcd"), true],
  ["pull_request", closed("feature"), false],
  ["pull_request", closed("quorum/1-abcd", 2), false],
  ["pull_request", pushed(), true],
  ["pull_request", { ...pushed(), action: "edited", changes: { base: {} } }, true],
  ["pull_request", { ...pushed(), action: "edited", changes: { body: {} } }, false],
  ["pull_request", ticked("quorum/1-abcd"), true],
  ["pull_request", ticked("quorum/1-abcd", "Bot"), false],
  ["pull_request", ticked("quorum/1-abcd", "User", 2), false],
  ["pull_request", ticked("feature"), false],
  [
    "pull_request_review_comment",
    { ...closed("quorum/1-abcd"), comment: { user: { type: "User" } } },
    true,
  ],
  [
    "pull_request_review_comment",
    { ...closed("quorum/1-abcd"), comment: { user: { type: "Bot" } } },
    false,
  ],
  ["pull_request", pushed(2), false],
  ["pull_request", { ...pushed(), sender: { login: "dependabot[bot]" } }, false],
  ["pull_request", pullLabel("quorum:check"), true],
  ["pull_request", pullLabel("bug"), false],
  ["pull_request", pullLabel(labels.plan, 2), false],
  ["pull_request_review", reviewed("quorum/1-abcd", "User"), true],
  ["pull_request_review", reviewed("quorum/1-abcd", "Bot"), false],
  ["pull_request_review", reviewed("feature", "User"), false],
  ["workflow_run", { action: "completed", workflow_run: {} }, true],
  ["workflow_run", { action: "completed", workflow_run: { name: "Quorum" } }, false],
  ["repository_dispatch", { action: "quorum" }, true],
  ["schedule", { schedule: "23 */6 * * *" }, true],
  ["workflow_dispatch", {}, true],
])("%s %j starts a runner: %s", (name, event, starts) => {
  expect([plain(name, event), withOtherCi(name, event)]).toEqual([starts, starts]);
});

it.each<[string, JsonObject, boolean]>([
  ["check_suite", { check_suite: { head_branch: "quorum/1-abcd" } }, true],
  ["check_suite", { check_suite: { head_branch: "main" } }, false],
  ["check_suite", { check_suite: { head_branch: null } }, false],
  ["status", status("failure", "main", "quorum/1-abcd"), true],
  ["status", status("pending", "quorum/1-abcd"), false],
  ["status", status("success", "main"), false],
])("other CI's %s %j starts a runner: %s", (name, event, starts) => {
  expect(withOtherCi(name, event)).toBe(starts);
});

it("starts a runner for every comment that is a command", async () => {
  const space = fc.string({ unit: fc.constantFrom(" ", "\n", "\r\n", "\t"), maxLength: 4 });
  const call = fc.constantFrom("/quorum", "/quorum stop", "/quorum\tnonsense");
  const commands = fc
    .tuple(space, call, space)
    .map((parts) => parts.join(""))
    .filter((body) => parseCommands(body).length > 0);
  await fc.assert(fc.property(commands, (body) => plain("issue_comment", comment(body))));
});
