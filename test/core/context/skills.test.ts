// The skills of a repository and Copilot's instructions, as agents are told of them.
import { expect, it } from "vitest";
import { guidesText } from "../../../src/core/context/agents-md-instructions.ts";
import { isProtectedPath } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { treeOf } from "../patch/trees.ts";

const shown = (files: Record<string, string>) => guidesText(treeOf(files), [""], 10_000);
const skill = (header: string) => `---\n${header}\n---\n\nThe long text.\n`;

it.each([".agents", ".claude", ".github"])("lists a skill in %s, without its text", (folder) => {
  const path = `${folder}/skills/schema/SKILL.md`;
  const text = shown({ [path]: skill("name: migrate\ndescription: How to add a column.") });
  expect(text.split("\n").slice(1)).toEqual([`migrate (${path}): How to add a column.`]);
  expect(isProtectedPath(path)).toBe(true);
});

it.each([
  ["description: >\n  Two\n  lines.", "Two lines."],
  ["description: Use when: a column is added", "Use when: a column is added"],
  ['description: "Quoted."\r\nlicense: MIT', "Quoted."],
])("reads the header %j", (header, description) => {
  expect(shown({ ".agents/skills/db/SKILL.md": skill(header) })).toContain(`md): ${description}`);
});

it("lists a copy once, and no skill that only people start or that says nothing", () => {
  const text = shown({
    ".agents/skills/db/SKILL.md": skill("description: Columns."),
    ".claude/skills/db/SKILL.md": skill("description: Columns."),
    ".claude/skills/ship/SKILL.md": skill("description: Deploys.\ndisable-model-invocation: true"),
    ".claude/skills/empty/SKILL.md": "No header.",
  });
  expect(text.split("\n")).toHaveLength(2);
});

it("shows Copilot's instructions only where there is no AGENTS.md", () => {
  const copilot = {
    ".github/copilot-instructions.md": "Use tabs.",
    ".github/instructions/sql.instructions.md": "---\napplyTo: '**/*.sql'\n---\nUse capitals.",
  };
  expect(shown(copilot)).toMatch(/Use tabs.*applyTo.*Use capitals/su);
  expect(shown({ ...copilot, "AGENTS.md": "Use spaces." })).not.toMatch(/tabs|capitals/u);
});
