// The app with real agents for its units, whose model is scripted and keeps what it was asked.
import type { CiResult } from "../../lab/forge/forge.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import type { Plan } from "../../src/core/brief/brief.ts";
import type { Role } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { withoutPauses } from "../../src/engine/tree/indexes.ts";
import { planOf } from "../core/run/facts.ts";
import { name, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

const syntax = await openSyntax();

export const oneUnit = planOf(unit("u1"));
export const failure = (output: string): CiResult => ({ conclusion: "failure", output });
export const created = (path: string, text: string): string =>
  `@@ ${path} new\n\`\`\`\n${text}\n\`\`\``;

/** A reply of its own, or null for the usual one. */
type Mind = (prompt: Prompt) => string | null;

function usual({ about: { task, unit: of, tree } }: Prompt): string {
  if (task.role === "vote") return "ANSWER\napprove";
  const repairs = task.role === "examine" && task.purpose === "repair";
  if (task.role === "examine" && !repairs) return "ANSWER as it is";
  const [path = ""] = (task.role === "tests" ? of?.tests : of?.files) ?? [];
  if (!repairs && ![...tree.keys()].some((one) => one === path))
    return `ANSWER\n${created(path, "right")}`;
  return `ANSWER\n@@ ${path} append\n\`\`\`\nmended\n\`\`\``;
}

export function scriptedAgents(plan: Plan, mind: Mind) {
  const [planners, real] = [
    simulatedAgents({ plan }),
    openAgents(syntax, withoutPauses, ["simulated"]),
  ];
  const agents: Agents = {
    ...real,
    sample: (action, ...rest) => (action.unit === null ? planners : real).sample(action, ...rest),
  };
  const prompts: Prompt[] = [];
  const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
  const model: Model = {
    costMax: () => 1,
    async sample(prompt) {
      if (prompt.about.task.role !== "describe") prompts.push(prompt);
      const plans = prompt.about.unit === null && prompt.about.task.role !== "message";
      const text = plans ? "right" : (mind(prompt) ?? usual(prompt));
      return { kind: "answered", text, finish: "stop", usage };
    },
  };
  return { agents, model, prompts };
}

export async function mendingStage(scene: Scene = {}, mind: Mind = () => null) {
  const { plan = oneUnit } = scene;
  const { prompts, ...scripted } = scriptedAgents(plan, mind);
  const s = await virtualStage({ ...scene, ...scripted });
  const { admin } = s.forge;
  const status = async (): Promise<string> => (await s.status(1))?.body ?? "";
  return {
    ...s,
    admin,
    prompts,
    /** What the newest agent of a role read. */
    read: (role: Role): string =>
      prompts.findLast(({ about }) => about.task.role === role)?.user ?? "",
    /** Starts a run on issue 1. */
    async begin(label = "quorum:auto"): Promise<void> {
      const issue = await admin.createIssue(name, "ann", { title: "Do it", body: "Do it right." });
      await admin.labelIssue(name, "ann", issue, label);
      await s.within(minute, () => s.events.length > 0);
    },
    /** Waits until the status comment says this. @returns its text. */
    async says(words: string): Promise<string> {
      await s
        .within(60 * minute, async () => (await status()).includes(words))
        .catch(async () => Promise.reject(new Error(`"${words}" is not in: ${await status()}`)));
      return await status();
    },
    /** Waits until all units are merged, or the only one is ready. */
    finished: () => s.within(60 * minute, () => s.run(1).merged >= plan.units.length),
  };
}
