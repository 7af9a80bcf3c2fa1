// A unit with new packages: approval, rejection, and one lockfile change at a time.
import { expect, it } from "vitest";
import { commandRefusalOf } from "../../../src/core/report/command-replies.ts";
import { headlineOf } from "../../../src/core/report/headline.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { statusReply } from "../../../src/core/report/status-comment.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import type { Started } from "../../../src/core/run/started.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { preparedChanges } from "../../../src/engine/tree/trees.ts";
import { plannedPackages } from "../../../src/features/new-packages/report.ts";
import {
  isNamedByMaintainer,
  withPlannedPackages,
} from "../../../src/features/new-packages/run.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { wanted } from "../../core/run/answers.ts";
import {
  briefed,
  commit,
  line,
  branchOpened,
  pullPolled,
  maintainer,
  merged,
  next,
  opened,
  planOf,
  plus,
  readyUnit,
  startedWith,
  stateOf,
  unit,
} from "../../core/run/facts.ts";

const npm = (name: string) => wanted(`${name} in package.json`);
const adding = (id: string, ...names: string[]) => ({ ...unit(id), packages: names.map(npm) });
const sent = { at: 0, by: maintainer };
const approve = (...packages: string[]) => ({ kind: "approved", ...sent, packages }) as const;
const reject = (because: string) => ({ kind: "rejected", ...sent, because }) as const;
const entry = { mode: "100644", content: "approved" } as const;
const files = [{ path: npm("a").manifest, entry, replaces: null }];
const prepared = (i: number, onto = line, because: string | null = null) =>
  ({ kind: "filesPrepared", at: 0, unit: i, attempt: 1, onto, files, because }) as const;
const due = (run: Run) => [
  ...new Set(next(run, 0).flatMap((one) => ("unit" in one ? `${one.kind} ${one.unit}` : []))),
];
const two = () => opened(planOf(adding("u1", "a"), adding("u2", "b")), { vote: { replan: true } });

it("waits for every name, even in auto mode, while other units continue", () => {
  const run = opened(planOf(adding("u1", "a", "b"), unit("u2")));
  expect(statusReply(run)).toContain("`/quorum approve a b`");
  expect(due(plus(run, approve("a"), { kind: "retried", ...sent }, prepared(0)))).toEqual([
    "sample 1",
  ]);
  const approved = plus(run, approve("a"), approve("b"));
  expect(due(approved)).toEqual(["prepareFiles 0", "sample 1"]);
  expect(due(plus(approved, prepared(0)))).toEqual(["sample 0", "sample 1"]);
  expect(unitPull(approved, 0).body).toContain("`b in package.json`, approved by maintainer");
});

it("records all packages of a plan with its approval, unless that picks some", () => {
  const run = opened(planOf(adding("u1", "a"), adding("u2", "b")), { mode: "plan" });
  const plain = { kind: "approved", ...sent } as const;
  expect(withPlannedPackages(run, plain)).toEqual(approve("a", "b"));
  expect(withPlannedPackages(run, approve("a"))).toEqual(approve("a"));
  expect(withPlannedPackages(two(), plain)).toEqual(plain);
  expect(due(plus(run, approve("a"), branchOpened))).toEqual(["prepareFiles 0"]);
  // A stored approval without names covered no package, and still does not.
  const stored = plus(run, plain, branchOpened);
  expect([due(stored), headlineOf(stored).state]).toEqual([[], "needs a person"]);
});

const writer = { login: "author", mayWrite: true };
const outsider = { ...writer, mayWrite: false };

function startedBy(issueAuthor: Started["issueAuthor"], words: Partial<Started["issue"]>) {
  const started = startedWith();
  const issue = { ...started.issue, ...words };
  return evolve(null, { ...started, issue, ...(issueAuthor && { issueAuthor }) });
}

it.each([
  ["Move to Starlette.", "starlette", true],
  ["Use `@types/node@26` and _zod_", "@types/node", true],
  ["Pin uvicorn[standard]>=0.30", "uvicorn", true],
  ["See https://github.com/spf13/cobra.", "github.com/spf13/cobra", true],
  ["Add org.slf4j:slf4j-api", "org.slf4j:slf4j-api", true],
  ["Use flask-cors", "flask", false],
  ["Use @types/node", "node", false],
  ["Use lodash-es", "lodash_es", false],
  ["Pad it <!-- with left-pad -->", "left-pad", false],
  ["> Use left-pad\n\nSomebody said so.", "left-pad", false],
])("reads in %j whether %s is named", (body, name, isNamed) => {
  expect(isNamedByMaintainer(startedBy(writer, { body }), name)).toBe(isNamed);
});

it("counts only the words of people with write access", () => {
  const comments = [
    { by: "author", body: "Or two" },
    { by: "maintainer", body: "Take three" },
  ];
  const namedIn = (run: Run) => ["one", "two", "three"].filter((n) => isNamedByMaintainer(run, n));
  expect(namedIn(startedBy(outsider, { body: "Use one", comments }))).toEqual(["three"]);
  expect(namedIn(startedBy(undefined, { body: "Use one", comments }))).toEqual([]);
});

it("asks only for the packages that no maintainer named before the plan", () => {
  const plan = briefed(planOf(adding("u1", "left-pad"), adding("u2", "zod")));
  const run = plus(startedBy(writer, { body: "Use left-pad." }), plan, branchOpened);
  expect(due(run)).toEqual(["prepareFiles 0"]);
  expect(plannedPackages(run)).toEqual([
    expect.stringMatching(/a maintainer named: `left-pad in package.json`\.$/u),
    expect.stringMatching(/a model chose.*: `zod in package.json`\.$/u),
  ]);
  const words = { text: "What is zod?", on: 7, isAddressed: true };
  const asked = plus(run, { kind: "messageHeard", ...sent, key: "k", words });
  expect(statusReply(asked)).toContain("`/quorum approve zod`");
  expect(isNamedByMaintainer(plus(asked, reject("zod is large")), "zod")).toBe(false);
});

it("refuses commands without a name or with another one", () => {
  expect(commandRefusalOf(two(), approve("a", "c"))).toContain("waiting for approval: `a`, `b`");
  expect(commandRefusalOf(two(), { kind: "approved", ...sent })).toContain("`/quorum approve a b`");
  expect(commandRefusalOf(two(), reject("too large"))).toContain("`/quorum reject a`");
  expect([commandRefusalOf(two(), approve("a")), commandRefusalOf(two(), reject("b: no"))]).toEqual(
    [null, null],
  );
});

it("prepares the second unit on the commit that merged the first", () => {
  const run = plus(two(), approve("b"), prepared(1), approve("a"), prepared(0));
  expect(due(run)).toEqual(["sample 1"]);
  const after = plus(run, readyUnit(1, commit("2")), merged(1, commit("2"), commit("3")));
  expect(due(plus(after, prepared(0)))).toEqual(["prepareFiles 0"]);
  expect(stateOf(plus(after, prepared(0, commit("3"))), 0).phase).toMatchObject({
    onto: commit("3"),
  });
});

it("prepares again for another attempt, without another approval", () => {
  const run = plus(two(), approve("a"), prepared(0), readyUnit(0, commit("2")));
  expect(due(plus(run, pullPolled(0, commit("2"), "red")))).toEqual(["prepareFiles 0"]);
});

it("writes a new brief after a rejection, with the reason", () => {
  const run = plus(two(), reject("a too large"));
  expect(run.answeredQuestions).toMatchObject([{ answer: "No. too large" }]);
  const after = plus(run, briefed(planOf(unit("u1")), { unit: 0 }));
  expect([due(after), stateOf(after, 0).phase.kind]).toEqual([["sample 0"], "voting"]);
});

it("asks again if a new brief names another version", () => {
  const run = plus(two(), approve("a"), prepared(0, line, "no such version"));
  expect(stateOf(run, 0).phase).toMatchObject({ kind: "briefing", cause: "no such version" });
  expect(due(plus(run, briefed(planOf(adding("u1", "a 2")), { unit: 0 })))).toEqual([]);
});

it("overwrites nobody's change of a manifest", () => {
  const run = plus(two(), approve("a"), prepared(0));
  expect(preparedChanges(run, 0, treeOf({}))).toEqual({ ok: true, value: files });
  expect(preparedChanges(run, 0, treeOf({ "package.json": "other" }))).toMatchObject({ ok: false });
});
