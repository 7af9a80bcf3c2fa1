// A repository's conventions in the commits and pull requests that reach the local GitHub.
import { afterEach, expect, it } from "vitest";
import { z } from "zod";
import { unit } from "../../lab/simulate/plans.ts";
import { planOf } from "../core/run/facts.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { playedOnce } from "./thrift.ts";
import { tokenStage } from "./token-stage.ts";
import { minute, virtualStage, type VirtualStage } from "./virtual.ts";

afterEach(tearDown);

const typed = ["feat(cli): add a flag", "fix: keep the order", "docs: explain it", "fix: trim"];
const plan = planOf({ ...unit("u1"), title: "Add a header" });
const two = planOf(...plan.units, { ...unit("u2", ["u1"]), title: "Correct the footer" });

/** A run in a repository with this history, until it has had time for everything. */
async function ran(scene: Scene, history: readonly string[], pulls: number) {
  const s = await virtualStage(scene);
  const { admin } = s.forge;
  for (const [n, message] of history.entries()) {
    await admin.pushCommit(name, "ann", { branch: "main", message }, { "old.txt": `${n}\n` });
  }
  const issue = await admin.createIssue(name, "ann", { title: "[Bug] No header", body: "Fix." });
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.within(30 * minute, async () => (await s.pulls()).length >= pulls);
  await s.pass(5 * minute);
  expect(s.logged).toEqual([]);
  return { s, issue, pulls: await s.pulls() };
}

const person = z.object({ name: z.string(), email: z.string() });
const commitShape = z.object({
  message: z.string(),
  author: person,
  verification: z.object({ verified: z.boolean() }),
});

async function commitAt({ forge }: Pick<VirtualStage, "forge">, sha: string | null | undefined) {
  const headers = { authorization: `token ${await forge.admin.createUserToken("octo")}` };
  const answer = await fetch(`${forge.url}/repos/${name}/git/commits/${sha}`, { headers });
  return commitShape.parse(await answer.json());
}

/** Two units in a repository with Conventional Commits and a template. */
const conventional = playedOnce(async () => {
  const template = "## Summary\n<!-- Say it -->\n\nCloses #999\n\n- [x] I accept it\n";
  const file = "Pull_Request_Template.md";
  const files = { [`docs/${file}`]: template };
  const { s, issue, pulls } = await ran({ plan: two, files }, typed, 3);
  return { issue, pulls, second: await commitAt(s, pulls[1]?.head.sha) };
});

it("writes Conventional Commits where the history has them", async () => {
  const { pulls, second } = await conventional();
  expect(pulls.map(({ title }) => title)).toEqual([
    "fix: add a header (u1)",
    "fix: correct the footer (u2)",
    "fix: no header",
  ]);
  expect(second.message).toMatch(/^fix: correct the footer\n\n/);
});

it("makes commits that GitHub signs, with the requester as co-author", async () => {
  const { s, issue, pulls } = await ran({ plan }, ["Add a flag", "Keep the order", "Trim"], 1);
  const { message, author, verification } = await commitAt(s, pulls[0]?.head.sha);
  const { id } = s.run(issue).started.by;
  expect(message.split("\n").at(-1)).toBe(
    `Co-authored-by: ann <${id}+ann@users.noreply.github.com>`,
  );
  expect([author.name, verification.verified]).toEqual(["quorum[bot]", true]);
  expect(pulls[0]?.title).toBe("Add a header");
});

it("signs off as the author of its commits and merges where the repository asks", async () => {
  const files = {
    ".github/dco.yml": "require: {members: false}\n",
    ".github/quorum.yml": `${settings}merge: {into: base}\n`,
  };
  const { s, pulls } = await ran({ plan: two, files }, typed, 2);
  const merge = await commitAt(s, await s.head("main"));
  expect(merge.message).toMatch(/^fix: correct the footer \(#\d+\)\n\n/);
  for (const { message, author } of [merge, await commitAt(s, pulls[0]?.head.sha)]) {
    expect(message.match(/^Signed-off-by: .*/gm)).toEqual([
      `Signed-off-by: ${author.name} <${author.email}>`,
    ]);
  }
});

it("signs off the commit that updates a pull request", async () => {
  const files = {
    DCO: "Sign off.\n",
    ".github/quorum.yml": `${settings}pulls: {update: always}\n`,
  };
  const { s, pulls } = await ran({ plan, files }, [], 1);
  await s.forge.admin.pushCommit(name, "ann", { branch: "main", message: "More" }, { "b.txt": "" });
  const head = () => s.head(pulls[0]?.head.ref ?? "");
  await s.within(60 * minute, async () => (await head()) !== pulls[0]?.head.sha);
  expect((await commitAt(s, await head())).message).toMatch(/^Merge [^]*\nSigned-off-by: quorum/);
});

it("signs off as the workflow's account in the Action", async () => {
  const s = await tokenStage({ plan, files: { DCO: "Sign off.\n" } });
  await until("the pull request", async () => (await s.pulls()).length > 0);
  const { message, author } = await commitAt(s, (await s.pulls())[0]?.head.sha);
  expect(message).toContain(`Signed-off-by: github-actions[bot] <${author.email}>`);
});

it("fills in the template of the pull request that people review", async () => {
  const { issue, pulls } = await conventional();
  expect(pulls.map(({ body }) => body?.includes("## Summary"))).toEqual([false, false, true]);
  expect(pulls[2]?.body?.split("\n\n---\n\n")).toEqual([
    `## Summary\n\n- Add a header\n- Correct the footer\n\nFixes #${issue}\n\n- [ ] I accept it`,
    expect.stringContaining(`### ${phrases.testsSection}`),
  ]);
});

it("keeps a long plan and template within GitHub's size for a description", async () => {
  const does = "It says <a> & <b>. ".repeat(5000);
  const files = { "pull_request_template.md": `## Summary\n${"Ask @ann. ".repeat(1100)}` };
  const { pulls } = await ran({ plan: planOf({ ...unit("u1"), does }), files }, [], 1);
  expect(pulls[0]?.body).toMatch(
    new RegExp(`^## Summary[^]*…[^]*### ${phrases.testsSection}`, "u"),
  );
  expect(pulls[0]?.body?.length).toBeLessThanOrEqual(60_000);
});

it("follows the settings instead of what it finds", async () => {
  const off = "conventions: {titles: plain, coAuthor: false, signOff: false, template: false}\n";
  const files = {
    DCO: "Developer Certificate of Origin\n",
    "pull_request_template.md": "## Summary\n",
    ".github/quorum.yml": settings + off,
  };
  const { s, pulls } = await ran({ plan, files }, typed, 1);
  expect(pulls).toMatchObject([
    { title: "Add a header", body: expect.stringMatching(/^[^#]*Fixes/) },
  ]);
  expect((await commitAt(s, pulls[0]?.head.sha)).message).not.toContain("-by:");
});
