// Checks of a pull request's title and description on the forge: the code stays as it is.
import { afterEach, expect, it } from "vitest";
import type { Formality } from "../../src/core/ci/ci-passed-or-failed.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { expectIn, isReady, shown } from "./held.ts";
import { failure, mendingStage, oneUnit } from "./mending.ts";
import { name, tearDown, twoUnits } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

type Rule = (title: string, body: string) => string | false;

/** @param complaintOf what the check says against a pull request. */
async function checkedBy(
  complaintOf: Rule,
  { plan = oneUnit, types = "opened, synchronize, edited" } = {},
) {
  const workflow = `on: {pull_request: {types: [${types}]}}\njobs: {lint: {steps: [{run: x}]}}\n`;
  let edits = 0;
  const s: Awaited<ReturnType<typeof mendingStage>> = await mendingStage({
    plan,
    files: { ".github/workflows/ci.yml": workflow },
    // GitHub makes the first edit, but its response is lost.
    wrap: (send) => async (url, init) => {
      const response = await send(url, init);
      const isEdit = init?.method === "PATCH" && typeof url === "string" && url.includes("/pulls/");
      if (isEdit && (edits += 1) === 1) throw new TypeError("fetch failed");
      return response;
    },
    async ci({ sha }) {
      const pull = (await s.pulls()).findLast(({ head }) => head.sha === sha);
      const complaint = complaintOf(pull?.title ?? "", pull?.body ?? "");
      return complaint ? failure(`Error: ${complaint}`) : { conclusion: "success", output: "" };
    },
  });
  return {
    ...s,
    /** Waits until a person is asked to put these right on #2. @returns the status comment. */
    async asksFor(...unmet: Formality[]): Promise<string> {
      const { run, status } = await shown(s, 1, ({ units: [first] }) => {
        const excuse = first?.phase.kind === "elected" ? first.phase.status?.excused : undefined;
        return excuse?.unmet?.join() === unmet.join();
      });
      expectIn(status, [excuseAsk(run, { kind: "formality", of: "", unmet }, 2) ?? ""]);
      return status;
    },
    async ready() {
      await shown(s, 1, isReady);
      expect(s.run(1).units.map(({ attempt }) => attempt)).toEqual(plan.units.map(() => 1));
      return (await s.pulls()).at(-1);
    },
  };
}

const namesIssue: Rule = (title) =>
  !/^\w+\(#1\): /u.test(title) && "the PR title must look like fix(#7): keep zeros";

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("corrects the title for a check: %s", async (_, plan) => {
  const s = await checkedBy(namesIssue, { plan });
  await s.begin();
  expect((await s.ready())?.title).toMatch(/^fix\(#1\): /u);
  const { run, status } = await shown(s, 1, ({ ci: { rewordings } }) =>
    rewordings.some(({ pull, title, doneAt }) => pull === 2 && title && doneAt),
  );
  expectIn(status, ciNotes(run));
});

it("names the issue as the history does, also one that has only a title", async () => {
  const s = await checkedBy(namesIssue);
  for (const n of ["31", "32", "33"]) {
    await s.admin.pushCommit(name, "ann", { branch: "main", message: `fix(#${n}): tidy` }, { n });
  }
  await s.admin.createIssue(name, "ann", { title: "Do it right", body: null });
  await s.admin.labelIssue(name, "ann", 1, "quorum:auto");
  await s.ready();
  expect(s.run(1).ci.rewordings).toEqual([]);
});

it("adds a section, and leaves the checklist to a person", async () => {
  const s = await checkedBy((_, body) =>
    body.includes("## Test plan\n")
      ? !body.includes("[x] I agree") && "the PR checklist is not complete"
      : 'the PR description needs a "## Test plan" section',
  );
  await s.begin();
  await s.asksFor("checklist");
  await s.pass(90 * minute);
  const [pull] = await s.pulls();
  await s.admin.editPull(name, "ann", 2, { body: `${pull?.body}\n\n- [x] I agree` });
  expect((await s.ready())?.body?.match(/## Test plan/gu)).toHaveLength(1);
});

it("invents no ticket, keeps a person's title, and goes on once the check passes", async () => {
  const s = await checkedBy((title) =>
    title.includes("SHOP-") ? namesIssue(title, "") : "the PR title needs a key like SHOP-1",
  );
  await s.begin();
  expect(await s.asksFor("title")).toContain("a key like SHOP-1");
  await s.admin.editPull(name, "ann", 2, { title: "SHOP-4" });
  await s.says("must look like");
  await s.admin.editPull(name, "ann", 2, { title: "fix(#1): SHOP-4" });
  await s.ready();
  expect(s.run(1).ci.rewordings).toEqual([]);
});

it("asks for a re-run where the corrected title starts no workflow", async () => {
  const s = await checkedBy(namesIssue, { types: "opened" });
  await s.begin();
  await s.asksFor();
  await s.admin.rerunFailedJobs(name, "ann", (await s.pulls())[0]?.head.sha ?? "");
  await s.ready();
});

it("stops correcting for a check that is never content", async () => {
  const wanted = ["Summary", "Testing", "Motivation", "Changes"];
  const s = await checkedBy(
    (_, body) => `the PR body lacks ## ${wanted.find((one) => !body.includes(`## ${one}`))}`,
  );
  await s.begin();
  await s.asksFor("description");
  expect(s.run(1).ci.rewordings).toHaveLength(3);
});
