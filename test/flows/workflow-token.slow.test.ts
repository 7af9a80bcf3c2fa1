// Runs with a workflow's token: CI that waits for approval, or that never starts.
import { afterEach, expect, it } from "vitest";
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { random } from "../../lab/simulate/random.ts";
import { unstartedNote } from "../../src/core/report/workflow-token-notes.ts";
import { pullsSetting } from "../../src/core/run/workflow-token.ts";
import { phrases } from "../pins/phrases.ts";
import { blockedBy, shows, states } from "./status.ts";
import { until } from "../until.ts";
import { oneUnit } from "./held.ts";
import { name, settings, tearDown } from "./stage.ts";
import { tokenStage, type TokenScene } from "./token-stage.ts";

afterEach(tearDown);

type Stage = Awaited<ReturnType<typeof tokenStage>>;

const [config, ci] = [".github/quorum.yml", ".github/workflows/ci.yml"];
const button = "Approve workflows to run";
const intoBase = "merge: {into: base}\n";
const workflow = (on: string, condition = "true") =>
  `name: CI\non: ${on}\njobs: {test: {if: "${condition}", steps: [{run: check}]}}\n`;

const sandboxed = (more = "", files: Readonly<Record<string, string>> = {}): TokenScene => ({
  files: { [config]: `${settings}test: test\n${more}`, ...files },
  sandbox: simulatedSandbox(
    random("slots"),
    async () => {},
    { count() {} },
    () => {},
  ),
});

const reaches = (s: Stage, phase: string) => until(phase, () => s.run()?.phase.kind === phase);

/** Waits until the status comment asks for approval on the nth pull request. */
async function asked(s: Stage, nth: number) {
  // A run that was blocked may open the draft of its best result first.
  const pulls = async () => (await s.pulls()).filter(({ head }) => !head.ref.endsWith(".draft"));
  await until(`pull request ${nth}`, async () => (await pulls()).length > nth);
  const pull = (await pulls())[nth];
  if (!pull) throw new Error("no pull request");
  const status = await s.told(s.number, new RegExp(`/pull/${pull.number}\\).*${button}`, "u"));
  const gate = async () => await s.check(pull.head.sha, "quorum/gate");
  await until("the gate asks", async () => !!(await gate())?.output.summary?.includes(button));
  return { pull, status, gate, approve: () => s.admin.approveWorkflows(name, "ann", pull.number) };
}

async function pass(s: Stage, minutes: number): Promise<void> {
  await new Promise<void>((wake) => s.clock.at(s.clock.now() + minutes * 60_000, wake));
}

it("with a sandbox asks once, on the final pull request, and waits without a limit", async () => {
  const s = await tokenStage(sandboxed("limits: {ciMinutes: 1}\n"));
  const { pull, status, gate, approve } = await asked(s, 2);
  expect(status).toContain(states.needsPerson);
  expect(status).toMatch(/\/actions\/runs\/\d+\)[^]*`app-id`/);
  expect([pull.base.ref, (await gate())?.conclusion]).toEqual(["main", "action_required"]);
  await pass(s, 2);
  expect(s.run()?.phase.kind).toBe("closing");
  // The last unit's pull request has the same head, and its run still waits.
  expect(await approve()).toBe(1);
  await reaches(s, "review");
  expect(s.run()?.final.ci).toMatchObject({
    ci: "green",
    because: `test ${phrases.checkSucceeded}`,
  });
  expect((await gate())?.conclusion).toBe("success");
  expect((await s.pulls())[2]).toMatchObject({ draft: false, state: "open" });
});

it("fixes the final pull request when its CI fails, and offers it only afterwards", async () => {
  let runs = 0;
  const s = await tokenStage({
    ...sandboxed(),
    ci: async () => ({ conclusion: (runs += 1) === 1 ? "failure" : "success", output: "" }),
  });
  const { pull, approve } = await asked(s, 2);
  await approve();
  await until("a fix is pushed", async () => (await s.pulls())[2]?.head.sha !== pull.head.sha);
  const fixed = await asked(s, 2);
  expect([fixed.pull.draft, (await fixed.gate())?.conclusion]).toEqual([true, "action_required"]);
  await fixed.approve();
  await reaches(s, "review");
  expect([(await s.pulls()).length, (await fixed.gate())?.conclusion]).toEqual([3, "success"]);
});

it("stops asking when a person closes the final pull request, or merges it", async () => {
  const files = { [ci]: workflow("pull_request", "github.event.pull_request.draft == false") };
  const s = await tokenStage(sandboxed("", files));
  const { pull } = await asked(s, 2);
  // Its CI would skip a draft.
  expect(pull.draft).toBe(false);
  await s.admin.closePull(name, "ann", pull.number);
  expect(await shows(s, s.number, blockedBy(`#${pull.number}`))).not.toContain(button);
  await s.retry();
  await asked(s, 2);
  await s.admin.mergePull(name, "ann", pull.number);
  await reaches(s, "done");
});

it.each<[string, TokenScene]>([
  ["without a sandbox", {}],
  ["into the base branch", sandboxed(intoBase)],
  [
    "for a workflow of the run branch",
    sandboxed("", { [ci]: workflow("{pull_request: {branches: ['quorum/**']}}") }),
  ],
  ["without `actions: read`", { scopes: { actions: "none" } }],
])("%s, merges each unit only after its own approval", async (_, scene) => {
  const s = await tokenStage(scene);
  for (const nth of [0, 1]) {
    const { pull, approve } = await asked(s, nth);
    const check = { repository: name, sha: pull.head.sha, name: "quorum/gate" };
    expect(s.forge.checksTab.buttons(check)).toEqual([]);
    expect([s.run()?.merged, (await s.pulls()).length]).toEqual([nth, nth + 1]);
    expect(await approve()).toBe(1);
  }
  await reaches(s, s.run()?.started.config.merge.into === "base" ? "done" : "review");
});

it("gives a unit's CI its full time after a late approval", async () => {
  const release = Promise.withResolvers<void>();
  const s = await tokenStage({
    plan: oneUnit,
    files: { [config]: `${settings}limits: {ciMinutes: 2}\n` },
    ci: () => release.promise.then(() => ({ conclusion: "success", output: "" })),
  });
  const { approve } = await asked(s, 0);
  await pass(s, 3);
  await approve();
  await until("CI is seen", () => {
    const phase = s.run()?.units[0]?.phase;
    const status = phase?.kind === "elected" ? phase.status : null;
    return status?.ci === "pending" && !status.unapproved && status.because.includes("test");
  });
  release.resolve();
  await reaches(s, "review");
});

it("does not wait for a workflow that runs only on pushes, and says so", async () => {
  const s = await tokenStage(sandboxed("", { [ci]: workflow("push") }));
  await reaches(s, "review");
  const run = s.run();
  const [note = ""] = run ? unstartedNote(run) : [];
  expect(note).toContain(`\`${ci}\``);
  await s.told(s.number, note);
  const gate = await s.check((await s.pulls())[2]?.head.sha ?? "", "quorum/gate");
  expect(gate?.output.summary).toContain(note);
});

it("starts no run that would merge into the base branch without such a workflow", async () => {
  const s = await tokenStage(
    sandboxed(intoBase, { ".github/workflows/e2e.yml": workflow("push") }),
  );
  expect(s.run()).toBeNull();
  expect((await s.comments(s.number))[0]?.body).toContain("`.github/workflows/e2e.yml`");
});

it("does not merge into the base branch when the jobs leave the work to the push", async () => {
  const files = { [ci]: workflow("[push, pull_request]", "github.event_name == 'push'") };
  const s = await tokenStage(sandboxed(intoBase, files));
  await (await asked(s, 0)).approve();
  await until("a reading", () => JSON.stringify(s.run()?.units).includes(phrases.noJobSucceeded));
  expect(s.run()?.merged).toBe(0);
});

it("links to the setting that keeps it from opening pull requests, and continues", async () => {
  const s = await tokenStage({ plan: oneUnit, barsPulls: true });
  const status = await shows(s, s.number, blockedBy(pullsSetting));
  const link = `(${s.forge.url}/${name}/settings/actions)`;
  expect(status.split("\n").find((line) => line.includes(link))).toContain("`/quorum retry`");
  const calls = s.run()?.spend.calls;
  await s.admin.allowActionsPulls(name);
  await s.retry();
  await asked(s, 0);
  expect(s.run()?.spend.calls).toBe(calls);
});

it.each(["checks", "pull-requests"])(
  "names the permission %s for the workflow file",
  async (scope) => {
    const s = await tokenStage({ plan: oneUnit, scopes: { [scope]: "read" } });
    await s.told(s.number, new RegExp(`\`${scope}: write\`.*\`permissions:\``, "u"));
  },
);
