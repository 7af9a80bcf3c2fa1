// From a label to the final pull request, where a README is the specification and all there is.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { isolates, needsBubblewrap, opened } from "../adapters/sandbox/opened.ts";
import { replyTo } from "../cli/new-project.ts";
import { agents } from "../engine/agents/workplace.ts";
import { phrases } from "../pins/phrases.ts";
import { done } from "./held.ts";
import { realTime, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const rule = "twice(x) MUST return the double of x.";

function reply(prompt: Prompt): string {
  if (prompt.about.task.role === "reading")
    return `section: 1\nsummary: Doubling.\nmust: ${rule}\nquote: ${rule}`;
  return replyTo(prompt)
    .replace(/must: It is easy[^]*/u, "sections: 1")
    .replace('"two"', '"two (spec 1a)"')
    .replaceAll("conformance_1", "conformance_doubler_1")
    .replace("README.md new", "README.md append");
}

it.skipIf(!isolates)(
  `builds a project from its specification after one approval${needsBubblewrap}`,
  async () => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const s = await stage({
      sandbox,
      agents,
      ...realTime,
      model: { sample: async (one) => completeSample(one, reply(one)), costMax: () => 0 },
      bare: true,
      files: {
        "README.md": `# Doubler\n\n${rule}\n`,
        ".github/quorum.yml": "vote: {scripts: 0, testAuthors: 1}\nlimits: {testRuns: 1}\n",
      },
    });
    const body = "Write a library that doubles a number.\n\nSpecification: README.md";
    const issue = await s.labelled("quorum:auto", body);
    await s.told(issue, "/quorum approve javascript");
    expect(await s.command("ann", issue, "/quorum approve")).toContain("javascript");
    expect(s.run(issue).phase.kind).toBe("approval");
    expect(await s.pulls()).toEqual([]);

    await s.command("ann", issue, "/quorum approve javascript");
    await done(s, issue);
    const final = (await s.pulls()).find(({ base }) => base.ref === "main");
    expect(final).toMatchObject({ state: "open", draft: false });
    for (const text of [".github/workflows/test.yml", phrases.wholeProgram])
      expect(final?.body).toContain(text);
    const last = (await s.pulls()).length - 1;
    await expect.poll(() => s.evidence(last)).toContain("(spec 1a)");
    await s.told(issue, `1 ${phrases.citedByTest}`);
    const files = await s.files(final?.head.sha ?? "");
    expect(files).toEqual(
      expect.arrayContaining(["package.json", "test/conformance_doubler_1.test.js"]),
    );
    expect(files).not.toContain(".github/workflows/test.yml");
    expect(s.logged).toEqual([]);
  },
  240_000,
);
