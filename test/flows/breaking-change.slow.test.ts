// A breaking change on the forge: its title and commits, also after a reviewer has it mended.
import { afterEach, expect, it } from "vitest";
import { readCommit } from "../../lab/forge/objects.ts";
import { unit } from "../../lab/simulate/plans.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { planOf } from "../core/run/facts.ts";
import { mendingStage } from "./mending.ts";
import { name, settings, tearDown } from "./stage.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const path = "src/text.js";
const exported = (called: string): string => `export function ${called}(text) {\n  return text;\n}`;
const files = {
  "package.json": `{ "name": "text", "main": "${path}" }`,
  [path]: `${exported("old")}\n`,
  ".github/quorum.yml": `${settings}conventions: {titles: conventional}\n`,
};

function mind({ about: { task }, user }: Prompt): string | null {
  if (task.role === "code")
    return `ANSWER\n@@ ${path}\n<<<<<<< old\nold(text)\n=======\nright(text)\n>>>>>>> new`;
  return task.role === "examine" && user.includes("Keep the name")
    ? `ANSWER\nCOMMENT 1: Kept.\n@@ ${path} append\n\`\`\`\n${exported("old")}\n\`\`\``
    : null;
}

it.each(["before", "after"])(
  "marks a lost name until a review %s approval restores it",
  async (when) => {
    const s = await mendingStage({ files, plan: planOf({ ...unit("u1"), files: [path] }) }, mind);
    const marks = async () => {
      const [pull] = await s.pulls();
      const commit = await readCommit(s.forge.repositoryDir(name), pull?.head.sha ?? "");
      return [pull?.title, commit?.message].map((text = "") => /^\w+!: /u.test(text));
    };
    await s.begin();
    await s.pass(5 * minute);
    if (when === "after") {
      await s.admin.reviewLines(name, "ann", 2, { event: "APPROVE" });
      await s.within(20 * minute, () => s.run(1).phase.kind === "review");
    }
    expect(await marks()).toEqual([true, true]);

    await s.admin.reviewLines(name, "ann", 2, { comments: [{ path, body: "Keep the name too." }] });
    await s.within(30 * minute, async () => (await marks())[1] === false);
    await s.pass(5 * minute);
    expect(await marks()).toEqual([false, false]);
  },
);
