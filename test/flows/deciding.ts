// A pull request with two decisions, a corrector who writes down the answers, and a person's ticks.
import type { Forge } from "../../lab/forge/forge.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { phrases } from "../pins/phrases.ts";
import type { Reader } from "./reader.ts";
import { name } from "./stage.ts";

export function decidingMind({ about: { task, unit }, user }: Prompt): string | null {
  if (task.role !== "examine") return null;
  if (task.purpose === "revise") {
    const answers = answersIn(user).join(" ");
    if (answers === "Nothing.") return "ANSWER as it is";
    return `ANSWER\n@@ u1/s1.txt append\n\`\`\`\n${answers}\n\`\`\``;
  }
  const decisions = "decision: Lower.\nor: Upper.\nor: Mixed.\ndecision: Short.\nor: Long.";
  return unit?.id === "u1" ? `ANSWER as it is\n${decisions}` : null;
}

const answersIn = (prompt: string): readonly string[] =>
  /^<review comments (\w+)>[^]*?^<\/\1>/mu
    .exec(prompt)?.[0]
    .split("\n")
    .flatMap((line) => line.split(phrases.beforeAnswer).slice(1)) ?? [];

/** The answers that each corrector was given. */
export const correctionsIn = (prompts: readonly Prompt[]): readonly string[] =>
  prompts.flatMap(({ about: { task }, user, turns }) =>
    task.role === "examine" && task.purpose === "revise" && !turns?.length
      ? answersIn(user).join(" ")
      : [],
  );

/** Toggles one box. GitHub's editor also changes the line endings. */
export async function toggle(
  s: Pick<Reader, "pulls"> & Pick<Forge, "admin">,
  pull: number,
  label: string,
  as = "ann",
): Promise<void> {
  const before = (await s.pulls()).find(({ number }) => number === pull)?.body ?? "";
  const box = new RegExp(`\\[[ x]\\](?= <!-- quorum:choose ${label} )`, "u");
  if (!box.test(before)) throw new Error(`no box ${label} in: ${before}`);
  const body = before.replace(box, (old) => (old === "[ ]" ? "[x]" : "[ ]"));
  await s.admin.editIssue(name, as, pull, { body: body.replaceAll(/\r?\n/gu, "\r\n") });
}
