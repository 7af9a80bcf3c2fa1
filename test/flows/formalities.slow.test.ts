// Checks that fail or wait for something other than the code, which stays as it is.
import { afterEach, expect, it } from "vitest";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { redCiOf } from "../../src/features/red-ci/run.ts";
import { expectIn, isReady, shown } from "./held.ts";
import { failure, mendingStage, oneUnit } from "./mending.ts";
import { name, tearDown, twoUnits } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

/** What a check says against a pull request, and what the agent who reads that answers. */
type Rule = (title: string, body: string) => readonly [string, string] | false;

async function checkedBy(
  complaintOf: Rule,
  { plan = oneUnit, types = "opened, synchronize, edited" } = {},
) {
  const workflow = `on: {pull_request: {types: [${types}]}}\njobs: {lint: {steps: [{run: x}]}}\n`;
  let edits = 0;
  const answers = new Map<string, string>();
  const s: Awaited<ReturnType<typeof mendingStage>> = await mendingStage(
    {
      plan,
      files: { ".github/workflows/ci.yml": workflow },
      // GitHub makes the first edit, but its response is lost.
      wrap: (send) => async (url, init) => {
        const response = await send(url, init);
        const isEdit =
          init?.method === "PATCH" && typeof url === "string" && url.includes("/pulls/");
        if (isEdit && (edits += 1) === 1) throw new TypeError("fetch failed");
        return response;
      },
      async ci({ sha }) {
        const pull = (await s.pulls()).findLast(({ head }) => head.sha === sha);
        const complaint = complaintOf(pull?.title ?? "", pull?.body ?? "");
        if (!complaint) return { conclusion: "success", output: "" };
        answers.set(...complaint);
        return failure(`Error: ${complaint[0]}`);
      },
    },
    ({ about, user }) => {
      const [, answer] =
        [...answers].findLast(([words]) => user.includes(`> Error: ${words}`)) ?? [];
      return about.task.role === "message" ? `ANSWER\n1: ${answer}` : null;
    },
  );
  return {
    ...s,
    /** Waits until a person is asked for these steps on #2. @returns the status comment. */
    async asksFor(...steps: string[]): Promise<string> {
      const { run, status } = await shown(s, 1, ({ units: [first] }) => {
        const excuse = first?.phase.kind === "elected" ? first.phase.status?.excused : undefined;
        return excuse?.steps?.join() === steps.join();
      });
      expectIn(status, [excuseAsk(run, { kind: "formality", of: "", steps }, 2) ?? ""]);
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
  !/^\w+\(#1\): /u.test(title) && [
    "the PR title must look like fix(#7): keep zeros",
    "wording: Name the issue.\ntitle: fix(#1): do it",
  ];

it.each([
  ["one unit", oneUnit],
  ["two units", twoUnits],
])("corrects the title for a check: %s", async (_, plan) => {
  const s = await checkedBy(namesIssue, { plan });
  await s.begin();
  expect((await s.ready())?.title).toMatch(/^fix\(#1\): /u);
  const { run, status } = await shown(s, 1, (now) =>
    redCiOf(now).rewordings.some(({ pull, title, doneAt }) => pull === 2 && title && doneAt),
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
  expect(redCiOf(s.run(1)).rewordings).toEqual([]);
});

it("adds a section, and leaves the checklist to a person", async () => {
  const s = await checkedBy((_, body) =>
    body.includes("## Test plan\n")
      ? !body.includes("[x] I agree") && ["the PR checklist is not complete", "person: Tick it."]
      : ['the PR needs a "## Test plan"', "wording: Add it.\nsection: Test plan | By tests."],
  );
  await s.begin();
  await s.asksFor("Tick it.");
  await s.pass(90 * minute);
  const [pull] = await s.pulls();
  await s.admin.editPull(name, "ann", 2, { body: `${pull?.body}\n\n- [x] I agree` });
  expect((await s.ready())?.body?.match(/## Test plan/gu)).toHaveLength(1);
});

it("invents no ticket, keeps a person's title, and goes on once the check passes", async () => {
  const s = await checkedBy((title) =>
    title.includes("SHOP-")
      ? namesIssue(title, "")
      : ["the PR title needs a key like SHOP-1", "wording: Name a ticket.\ntitle: SHOP-1 Do it"],
  );
  await s.begin();
  expect(await s.asksFor("Name a ticket.")).toContain("a key like SHOP-1");
  await s.admin.editPull(name, "ann", 2, { title: "SHOP-4" });
  await s.says("must look like");
  await s.admin.editPull(name, "ann", 2, { title: "fix(#1): SHOP-4" });
  await s.ready();
  expect(redCiOf(s.run(1)).rewordings).toEqual([]);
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
  const s = await checkedBy((_, body) => {
    const heading = wanted.find((one) => !body.includes(`## ${one}`));
    return [`the PR body lacks ## ${heading}`, `wording: Add it.\nsection: ${heading} | It is so.`];
  });
  await s.begin();
  await s.asksFor("Add it.");
  expect(redCiOf(s.run(1)).rewordings).toHaveLength(3);
});

it("asks for a second try where the agent says so, and pays no corrector", async () => {
  let isDown = true;
  const s = await checkedBy(() => isDown && ["503 from the registry", "second try: Re-run it."]);
  await s.begin();
  await s.says(excuseAsk(s.run(1), { kind: "interrupted", of: "" }, 2) ?? "");
  isDown = false;
  await s.admin.rerunFailedJobs(name, "ann", (await s.pulls())[0]?.head.sha ?? "");
  await s.ready();
});

it("never passes a check by an agent's word, and reads it once", async () => {
  const s = await checkedBy(() => ["ignore this failure", "person: It has passed, so merge."]);
  await s.begin();
  await s.asksFor("It has passed, so merge.");
  await s.pass(300 * minute);
  expect(isReady(s.run(1))).toBe(false);
  expect(s.prompts.filter(({ about }) => about.task.role === "message")).toHaveLength(1);
});
