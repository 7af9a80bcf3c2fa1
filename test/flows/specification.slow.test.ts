// From a label to the final pull request, where a README is the specification and all there is.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { isolates, needsBubblewrap, opened } from "../adapters/sandbox/opened.ts";
import { agents } from "../engine/agents/workplace.ts";
import { document, reply, rules } from "../features/specification/halver.ts";
import { phrases } from "../pins/phrases.ts";
import { closedBy } from "./backlog.ts";
import { done } from "./held.ts";
import { realTime, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

it.skipIf(!isolates)(
  `builds a project from its specification, as a backlog of issues${needsBubblewrap}`,
  async () => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const prompts: Prompt[] = [];
    async function sample(prompt: Prompt) {
      prompts.push(prompt);
      return completeSample(prompt, reply(prompt));
    }
    const s = await stage({
      sandbox,
      agents,
      ...realTime,
      model: { sample, costMax: () => 0 },
      bare: true,
      files: {
        "README.md": document,
        ".github/quorum.yml": "vote: {scripts: 0}\nlimits: {testRuns: 1}\n",
      },
    });
    const issue = await s.labelled("quorum", "Write a library.\n\nSpecification: README.md");
    await s.told(issue, "**u3** Add third (§3; after u1)");
    await s.told(issue, "**u5** Tidy the design");
    await s.command("ann", issue, "/quorum drop u3 u5");
    await s.told(issue, "Plan: 4 issues");
    await s.command("ann", issue, "/quorum approve");
    await done(s, issue);

    const { issues = [] } = s.run(issue).started.backlog ?? {};
    expect(issues.map((one) => one.issue.body)).toEqual([
      expect.not.stringContaining("Tell @ann"),
      expect.stringMatching(/Specification: `README\.md`\nSections: 2\n\n.+\n\nDepends on #2\.$/u),
      expect.stringMatching(/^Sections: 1, 2$/mu),
      expect.stringContaining("README"),
    ]);
    const seenBy = (part: string) =>
      prompts.flatMap(({ about, user }) =>
        about.part === part && about.task.role === "code" ? user : [],
      );
    expect(seenBy("Add half")[0]).toContain("[§2]");
    expect(seenBy("Add half")[0]).not.toContain("[§3]");
    // A solver is at work on the second issue while it is planned, so a split would waste that.
    const brief = prompts.find(
      ({ about }) => about.part === "Add half" && about.task.role === "brief",
    );
    expect(brief?.system).toContain("exceeds 2500 lines");
    const [blind, sighted] = seenBy("Add conformance tests");
    expect(blind).toContain(rules[1]);
    expect(sighted).toContain("rounds down (spec 2a)");
    const first = prompts.find(({ user }) => user === blind);
    const paths = [...(first?.about.tree.keys() ?? [])];
    expect(paths).toContain("test/half.test.js");
    expect(paths).not.toContain("src/index.js");
    expect(prompts.filter(({ about }) => about.task.role === "reading")).toHaveLength(1);

    const final = (await s.pulls()).find(({ base }) => base.ref === "main");
    expect(final).toMatchObject({ state: "open", draft: false });
    expect(closedBy(final?.body)).toEqual([2, 3, 4, 5]);
    const changed = prompts.findLast(({ about }) => about.task.role === "examine")?.user;
    expect(changed).toContain("Call it.");
    expect(changed).not.toContain("MAY double");
    expect(final?.body).toContain(".github/workflows/test.yml");
    expect(final?.body).toContain(`2 ${phrases.citedByTest}`);
    expect(s.run(issue).units[2]?.child?.view?.result?.unit.files).toContain("src/index.js");
    expect(s.logged).toEqual([]);
  },
  240_000,
);
