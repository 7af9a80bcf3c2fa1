// A run that waits for approval, on the forge. Real agents plan, with a model that reads a script.
import { onTestFinished } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { realAgents } from "../engine/real.ts";
import { name, tearDown, twoUnits, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

export const wishes = "We need:\n- [ ] apples\n- [ ] pears\n- [ ] plums";

/** The lines of a unit that adds a fruit. */
export const fruit = (word: string, more = ""): string =>
  `unit: Add ${word}\ndoes: List ${word}.\nfiles: ${word}.txt\ntests: test/${word}.txt\n` +
  `must: There are ${word}.\nquote: ${word}\n${more}\n`;

/** u2 builds on u1, and u3 stands alone. */
export const threeFruits = fruit("apples") + fruit("pears", "after: 1") + fruit("plums");

const simulated = simulatedAgents({ plan: twoUnits });
const isPlanning = (role: string): boolean => role === "brief" || role === "approval";
const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };

const agents: Agents = {
  ...simulated,
  ...(realAgents.interpret && { interpret: realAgents.interpret }),
  sample: (action, ...rest) =>
    (isPlanning(action.task.role) ? realAgents : simulated).sample(action, ...rest),
};

/** @param propose the brief for a prompt, or the reading of a comment. */
function planningModel(propose: (prompt: Prompt) => string, prompts: Prompt[]): Model {
  return {
    costMax: () => 0,
    async sample(prompt) {
      prompts.push(prompt);
      const { role } = prompt.about.task;
      const isWritten = role === "brief" || role === "message";
      const answer = isWritten ? propose(prompt) : "approve: A";
      const text = isWritten || isPlanning(role) ? `ANSWER\n${answer}` : "right";
      return { kind: "answered", text, finish: "stop", usage };
    },
  };
}

export async function planning(
  propose: (prompt: Prompt) => string = () => threeFruits,
  { label = "quorum", ...scene }: Scene & { readonly label?: string } = {},
) {
  onTestFinished(tearDown);
  const prompts: Prompt[] = [];
  const s = await virtualStage({ agents, model: planningModel(propose, prompts), ...scene });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "eve", { title: "Fruit", body: wishes });
  await admin.labelIssue(name, "ann", issue, label);
  await s.pass(minute);
  const own = async (marker: string): Promise<readonly string[]> =>
    (await s.comments(issue)).map(({ body }) => body).filter((body) => body.includes(marker));
  return {
    ...s,
    number: issue,
    prompts,
    now: () => s.run(issue),
    /** Each unit with what it needs, as in `u2<u1`. */
    units: () => s.run(issue).plan.units.map(({ id, needs }) => [id, ...needs].join("<")),
    shown: async () => (await s.status(issue))?.body ?? "",
    notices: () => own("<!-- quorum:ask "),
    /** @returns what Quorum replied within the time; empty if nothing. */
    async say(text: string, as = "ann", ms = minute): Promise<string> {
      const before = await own("<!-- quorum:answer");
      await admin.comment(name, as, issue, text);
      await s.pass(ms);
      return (await own("<!-- quorum:answer")).filter((one) => !before.includes(one)).join("\n");
    },
    async edit(as: string, change: { title?: string; body?: string }): Promise<void> {
      await admin.editIssue(name, as, issue, change);
      await s.pass(minute);
    },
    /** The description of the pull request into the base branch, once it is ready. */
    async finalText(): Promise<string> {
      const find = async () => (await s.pulls()).find((p) => p.base.ref === "main" && !p.draft);
      await s.within(30 * minute, async () => (await find()) !== undefined);
      return (await find())?.body ?? "";
    },
  };
}
