// Beside the editor, one agent ranks the decisions of a pull request, with the whole work in view.
import { rankKey, readRanking, type Ranking } from "../../core/decisions/model/ranking.ts";
import { issuesText, rankingQuestion, type RankingQuestion } from "../../core/decisions/prompts.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import { latestDescriptionOf, scopeOf } from "../../core/editor/run.ts";
import { no, ok } from "../../core/kernel.ts";
import { judgeTask } from "../../core/prompts/prompt.ts";
import { isFinalProposed, isSingle } from "../../core/pull-request/state.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { issueOfPart } from "../../features/backlog/run/parts.ts";
import type { ActionContext } from "../actions/context.ts";
import { askWithoutBlocking, type Asking } from "../actions/reading.ts";
import { issueSections } from "../agents/assignment.ts";
import type { ReaderTask } from "../agents/reader.ts";
import { ifBugRecurs } from "../loop/failures.ts";

/** So few are all open. */
const unrankedMax = 3;

/** Absent where none is needed, or the agent gives none. A list is ranked only once. */
export async function rankDecisions(
  action: ActionOf<"describe">,
  context: ActionContext,
): Promise<Ranking | undefined> {
  const { run, agents } = context;
  const i = scopeOf(run, action.unit);
  const [decisions, earlier] = [listedDecisions(run, i), latestDescriptionOf(run, i)];
  // People answer the decisions of a child run on its parent's pull request.
  if (earlier?.ranking || run.started.parent || decisions.length <= unrankedMax)
    return earlier?.ranking;
  const issues = run.units.flatMap(({ skipped }, j) => (!skipped && issueOfPart(run, j)) || []);
  const about = [...issueSections(run), ["its parts, in their order", issuesText(issues)] as const];
  const ask: Asking<Ranking | null> = (place, call) =>
    agents.rank?.(rankingQuestion(about, decisions), place, call);
  const read = await askWithoutBlocking(action, context, ask, null, "rank").catch(
    ifBugRecurs(run, action, no),
  );
  if (!read.ok || !read.value) return undefined;
  return { ...read.value, ...(!earlier && !hasShownDecisions(run, i) && { givesNumbers: true }) };
}

const hasShownDecisions = (run: Run, i: number | undefined): boolean =>
  run.started.followsUp !== undefined ||
  isFinalProposed(run) ||
  Boolean(run.units[i ?? (isSingle(run) ? 0 : -1)]?.pull);

/** An empty answer leaves the order as it is. */
export const rankingTask = ({ asked, decisions }: RankingQuestion): ReaderTask<Ranking | null> => ({
  key: `rank/${decisions.map(rankKey).join()}`,
  about: { task: judgeTask, unit: null },
  asked,
  parse(body) {
    const value = readRanking(body, decisions);
    return value || body === "" ? ok({ value }) : no("No line begins with `open:`.");
  },
});
