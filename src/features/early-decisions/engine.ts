// Asks an agent which decisions of an issue the later ones build on.
import { openAndFolded } from "../../core/decisions/model/ranking.ts";
import { issuesText, raisedMax, raisingQuestion } from "../../core/decisions/prompts.ts";
import type { Performer } from "../../engine/actions/context.ts";
import { replaceMissingModels } from "../../engine/actions/election.ts";
import { askWithoutBlocking } from "../../engine/actions/reading.ts";
import { issueOfPart } from "../backlog/run/parts.ts";
import { decisionsOfPart, laterParts } from "./run.ts";

/** The nearest issues are the first to build on a guess, and each costs tokens. */
const laterMax = 5;

export const raiseDecisions: Performer<"raiseDecisions"> = async (action, context) => {
  if (replaceMissingModels(context)) return [];
  const [{ part: unit }, { run, agents, now }] = [action, context];
  const textOf = (parts: readonly number[]) =>
    issuesText(parts.flatMap((i) => issueOfPart(run, i) ?? []));
  const all = decisionsOfPart(run, unit);
  const about = [
    ["the solved issue", textOf([unit])],
    ["the later issues", textOf(laterParts(run, unit).slice(0, laterMax))],
  ] as const;
  const read = await askWithoutBlocking(action, context, (place, call) =>
    all[0] ? agents.rank?.(raisingQuestion(about, all), place, call) : undefined,
  );
  const decisions = read.ok && read.value ? openAndFolded(all, read.value).open : [];
  return [{ kind: "decisionsRaised", at: now(), unit, decisions: decisions.slice(0, raisedMax) }];
};
