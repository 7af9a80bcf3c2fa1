// The tools of `quorum mcp`. The calling agent is the model, so no tool asks one or spends money.
import { setTimeout } from "node:timers/promises";
import { McpServer, type CallToolResult, type ServerContext } from "@modelcontextprotocol/server";
import { z } from "zod";
import { candidatesMax, candidatesMin } from "../../core/command/candidates.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { ownManifest } from "../container/engine.ts";
import { Refusal } from "../verb.ts";
import type { Job, Jobs } from "./jobs.ts";
import type { ServedRepositories } from "./served-repositories.ts";

const prompts = openPrompts("src/cli/agents/mcp-server.yaml");

interface Serving {
  readonly jobs: Jobs;
  readonly repositories: ServedRepositories;
  /** After this, a call answers with a handle. */
  readonly patienceMs: number;
}

const answer = (text: string, isError = false): CallToolResult => ({
  content: [{ type: "text", text }],
  ...(isError && { isError }),
});

/** Hosts cut an answer from 10,000 tokens on, which would lose the verdict at its end. */
const withinHostLimits = (text: string): string =>
  text.length <= 24_000
    ? text
    : [text.slice(0, 20_000), prompts("cut"), text.slice(-3500)].join("\n");

/** Reports the job's steps until it ends or the time is up. A cancelled call ends the job. */
async function follow(job: Job, { mcpReq }: ServerContext, patienceMs: number) {
  const progressToken = mcpReq["_meta"]?.progressToken;
  let progress = 0;
  function report(message: string): void {
    if (progressToken === undefined) return;
    const params = { progressToken, progress: (progress += 1), message };
    mcpReq.notify({ method: "notifications/progress", params }).catch(() => {});
  }
  const ended = new AbortController();
  mcpReq.signal.addEventListener("abort", () => job.stop(), { signal: ended.signal });
  job.events.on("step", report);
  const late = setTimeout(patienceMs, null, { signal: ended.signal }).catch(() => null);
  const outcome = await Promise.race([job.outcome, late]);
  ended.abort();
  job.events.off("step", report);
  if (outcome === null) return answer(prompts("running", { step: job.step(), handle: job.handle }));
  const text = withinHostLimits(outcome.output.trim());
  return text ? answer(text) : answer(outcome.steps.join("\n") || "It was cancelled.", true);
}

/** Models send null for what they leave out. The schema stays plain, which every host can read. */
const orAbsent = <Shape extends z.ZodType>(shape: Shape) =>
  z.preprocess((value) => value ?? undefined, shape.optional()).optional();

function inputsOf() {
  const optional = (description: string) => orAbsent(z.string()).describe(description);
  const common = {
    repository: optional(prompts("repository")),
    base: optional(prompts("base")),
    test: optional(prompts("test")),
  };
  const description = orAbsent(z.string().max(30_000)).describe(prompts("description"));
  const candidates = z.array(z.string()).min(candidatesMin).max(candidatesMax);
  return {
    check: z.strictObject({ description, ...common }),
    probe: z.strictObject({
      script: z.string().describe(prompts("script")),
      candidates: orAbsent(candidates).describe(prompts("candidates")),
      description,
      ...common,
    }),
    vote: z.strictObject({
      candidates: candidates.describe(prompts("candidates")),
      script: optional(prompts("script")),
      ...common,
    }),
    wait: z.strictObject({ handle: z.string() }),
  };
}

type Inputs = ReturnType<typeof inputsOf>;
type Input = Omit<z.infer<Inputs["probe"]>, "script"> & Pick<z.infer<Inputs["vote"]>, "script">;

const optionsOf = ({ base, test, description, script }: Input) => ({
  model: "none",
  ...(base && { base }),
  ...(test && { test }),
  ...(description?.trim() && { description }),
  ...(script && { probe: "-" }),
});

/** No tool changes the checkout. Installs reach package registries, and nothing else does. */
function tool<Shape>(description: string, inputSchema: Shape) {
  return { description, inputSchema, annotations: { readOnlyHint: true } };
}

export function openMcpServer({ jobs, repositories, patienceMs }: Serving): McpServer {
  const { version } = ownManifest();
  const server = new McpServer({ name: "quorum", version }, { instructions: prompts("server") });
  const inputs = inputsOf();
  /** The SDK answers with the message of what a tool throws. */
  const run = (more: { readonly quick?: true }) => (input: Input, context: ServerContext) => {
    const { candidates: operands = [], script = "" } = input;
    const folder = repositories.findCheckout(input.repository || undefined);
    for (const name of operands) repositories.requireCandidate(name, folder);
    const verb = input.candidates ? "vote" : "check";
    const options = { ...optionsOf(input), ...more };
    const job = jobs.start({ verb, options, operands, folder, input: script });
    return follow(job, context, patienceMs);
  };
  server.registerTool("check", tool(prompts("check"), inputs.check), run({}));
  server.registerTool("probe", tool(prompts("probe"), inputs.probe), (input, context) => {
    if (input.script.trim() === "") throw new Refusal("The probe is empty.");
    if (input.candidates && input.description?.trim()) {
      throw new Refusal("A probe on candidates judges nothing, so leave out the description.");
    }
    return run({ quick: true })(input, context);
  });
  server.registerTool("vote", tool(prompts("vote"), inputs.vote), run({}));
  server.registerTool("wait", tool(prompts("wait"), inputs.wait), ({ handle }, context) => {
    const job = jobs.find(handle);
    if (!job) throw new Refusal(`No work has the handle "${handle}". Start it again.`);
    return follow(job, context, patienceMs);
  });
  return server;
}
