// A person is shown each changed line of a protected file: before its push where it can reach
// secrets, and at the top of the pull request.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { parsePath } from "../../src/core/tree.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { planOf } from "../core/run/facts.ts";
import { fileBacklog } from "./backlog.ts";
import { inPhase, isReady, needsPerson, oneUnit, shown } from "./held.ts";
import { reviewing, steadySandbox } from "./reviewing.ts";
import { name, settings, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

type Files = Readonly<Record<string, string>>;

/** Agents who also create files. @param filesOf by the unit, and the number of its issue. */
function creating(usual: Agents, filesOf: (unit: number, issue: number) => Files): Agents {
  const sample: Agents["sample"] = async (action, place, call) => {
    const answer = await usual.sample(action, place, call);
    if (answer.kind !== "code") return answer;
    const more = Object.entries(filesOf(action.unit ?? 0, place.run.started.issue.number))
      .flatMap(([given, text]) => {
        const path = parsePath(given);
        return path ? ({ kind: "create", path, text } as const) : [];
      })
      .filter(({ path }) => answer.edits.every((edit) => edit.path !== path));
    // As a mere warning, the flag lets the files through the verification, and holds no gate.
    return { ...answer, edits: [...answer.edits, ...more], warned: ["manifest"] };
  };
  return { ...usual, sample };
}

async function open(filesOf: Parameters<typeof creating>[1], scene: Scene = {}) {
  const { plan = oneUnit } = scene;
  const files = { ".github/quorum.yml": `${settings}test: test\n`, ...scene.files };
  const agents = creating(simulatedAgents({ plan }), filesOf);
  const s = await virtualStage({ ...scene, plan, agents, files, sandbox: steadySandbox() });
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", s.forge.repositoryDir(name), ...args], { encoding: "utf8" });
  return { s, git };
}

const leadOf = (body?: string | null) =>
  /^\*\*Read this first[^]*?\n(?!```|\n|[-+@ ])/u.exec(body ?? "")?.[0] ?? "";
const workflow = ".github/workflows/new.yml";
const mayPush = { permissions: { workflows: "write" } };
const commandIn = (text: string): string => /\/quorum approve push_\w+/u.exec(text)?.[0] ?? "";

it("leads the final pull request with the files of all units, unplanned ones first", async () => {
  const second = unit("u2", ["u1"]);
  const plan = planOf(unit("u1"), { ...second, files: [...second.files, ".editorconfig"] });
  const { s } = await open((i) => (i === 0 ? { Procfile: "web: start\n" } : {}), { plan });
  await shown(s, await s.labelled(), isReady);
  const final = (await s.pulls()).find(({ base }) => base.ref === "main");
  expect(leadOf(final?.body)).toMatch(/name `Procfile`\.[^]*\+web: start[^]*b\/\.editorconfig/u);
});

it("leads a backlog's pull request with the files of its issues", async () => {
  const { s } = await open((_, issue) => ({ [`${issue}.dockerfile`]: `FROM i${issue}\n` }), {
    plan: twoUnits,
  });
  const { parent, ...filed } = await fileBacklog(s.forge, ["ann", "ann"]);
  await filed.attach();
  await s.forge.admin.labelIssue(name, "ann", parent, "quorum:auto");
  await shown(s, parent, isReady);
  const counts = (await s.pulls()).map(({ body }) => leadOf(body).match(/\+FROM/gu)?.length ?? 0);
  expect(counts.toSorted((a, b) => a - b)).toEqual([1, 1, 2]);
});

it("adds the file of a later correction", async () => {
  const filesOf = (i: number) => (i === 1 ? { Procfile: "web: late\n" } : {});
  const r = await reviewing({ agents: creating(simulatedAgents({ plan: oneUnit }), filesOf) });
  const lead = async () => leadOf((await r.s.pulls())[0]?.body);
  expect(await lead()).toBe("");
  await r.admin.comment(name, "ann", r.pull, "/quorum fix Say more.");
  await r.s.within(20 * minute, async () => (await lead()).includes("+web: late"));
});

it.each([
  ["may push", mayPush, /`\.github\/workflows\/new.yml`, so .* the push will wait/u],
  ["may not push", {}, /no permission to push `\.github\/workflows\/new.yml`.* a patch/u],
])("says in the plan what follows for a workflow that it %s", async (_, scene, words) => {
  const plan = planOf({ ...unit("u1"), files: ["u1/s1.txt", workflow] });
  const { s } = await open(() => ({}), { ...scene, plan });
  expect((await shown(s, await s.labelled("quorum"), inPhase("approval"))).status).toMatch(words);
});

it("shows all of a long workflow, and pushes it only then, though CI had no secrets", async () => {
  const text = `on: workflow_dispatch\n${"# A long comment.\n".repeat(600)}jobs: {last: {}}\n`;
  const { s, git } = await open((i) => (i === 0 ? { [workflow]: text } : {}), {
    ...mayPush,
    plan: twoUnits,
  });
  const issue = await s.labelled();
  const { status } = await shown(s, issue, needsPerson);
  expect(status).toContain(text.trimEnd().replaceAll(/^/gmu, "+"));
  expect(git("rev-list", "--branches", "^main")).toBe("");
  await s.forge.admin.comment(name, "ann", issue, commandIn(status));
  const { run } = await shown(s, issue, isReady);
  expect([git("show", `${run.branch.name}:${workflow}`), s.logged]).toEqual([text, []]);
});

it("names a file that no comment can hold, and links to a patch that is on no branch", async () => {
  const text = "# A long comment.\n".repeat(4000);
  const { s, git } = await open(() => ({ [workflow]: text, Procfile: "web: x\n" }), mayPush);
  const { status } = await shown(s, await s.labelled(), needsPerson);
  const [, commit = ""] = /`\S+new\.yml`\. .*\/blob\/(\w+)\/change\.patch/u.exec(status) ?? [];
  expect(status).toContain("+web: x");
  expect(git("show", `${commit}:change.patch`)).toContain(text.trimEnd().replaceAll(/^/gmu, "+"));
  expect(git("rev-list", "--branches", "^main")).toBe("");
});
