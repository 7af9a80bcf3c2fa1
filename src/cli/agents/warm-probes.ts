// The probes of the MCP server run in its own process, which keeps their sandbox ready.
import { redact } from "../../engine/secrets.ts";
import { checkText } from "../../features/check/report/result.ts";
import { voteText } from "../../features/vote/report/terminal.ts";
import { openWarmth, type JudgmentCaller } from "../judging.ts";
import { checkCheckout } from "../verbs/check.ts";
import { voteInCheckout } from "../verbs/vote.ts";

export interface Command {
  readonly verb: "check" | "vote";
  readonly options: Readonly<Record<string, string | true>>;
  readonly operands: readonly string[];
  readonly folder: string;
  readonly input: string;
}

export const warmth = openWarmth();

export async function runProbeHere(
  { verb, options, operands, folder, input: script }: Command,
  given: Required<Pick<JudgmentCaller, "stop" | "onStep">>,
): Promise<string> {
  const values = { ...options, repo: folder };
  const caller = { ...given, warmth, script, folder, spent: { microUsd: 0, tokens: 0, calls: 0 } };
  try {
    given.stop.throwIfAborted();
    return redact(
      verb === "check"
        ? checkText(await checkCheckout(values, caller))
        : voteText(await voteInCheckout(operands, values, caller)),
    );
  } catch (error) {
    given.onStep(redact(error instanceof Error ? error.message : String(error)));
    return "";
  }
}
