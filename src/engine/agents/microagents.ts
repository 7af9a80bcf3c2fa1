// The agents of a real run: each task becomes an assignment, and each assignment a conversation
// with a model.
import { plansIssues } from "../../features/specification/state.ts";
import { withoutCodeIfBlind } from "../../features/specification/engine/blind-author.ts";
import { planAssignment } from "../../features/specification/engine/plan.ts";
import { outdatedTask } from "../../features/memory/engine/outdated.ts";
import { rankingTask } from "../editor/rank.ts";
import type { Role, Task } from "../../core/election/election.ts";
import { assert, digest } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { conversationTokens, nonceOf } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import {
  continuationOf,
  continuesEarlySolution,
  isEarlySolutionAction,
} from "../../core/run/early-solutions.ts";
import { variantOf } from "../../core/run/sample-origin.ts";
import { mayStartProject } from "../../core/run/state.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { affectedTests } from "../../core/verify/affected-tests.ts";
import { withScenes } from "../../features/application/engine/agents.ts";
import { needsQuestion, parseNeeds } from "../../features/backlog/engine/needs.ts";
import type { Checker } from "../../features/check/engine/context.ts";
import { refuseMistypedContracts } from "../../features/contracts/engine.ts";
import { describerTaskFor } from "../editor/describe.ts";
import { editorTaskFor } from "../editor/editor.ts";
import { inheritGenerators, withNamedGenerators } from "../../features/generated-files/engine.ts";
import { flagManual } from "../../features/manual-commits/engine.ts";
import { readerTaskFor } from "../requests/message-reader.ts";
import { starterAssignment } from "../../features/new-project/engine.ts";
import { withInspection } from "../../features/inspections/engine/findings.ts";
import { relatedChanges } from "../../features/inspections/engine/related.ts";
import { withPage } from "../../features/pull-page/prompts.ts";
import { checksTaskFor } from "../../features/red-ci/engine/reader.ts";
import { withRemarks } from "../requests/review-comments.ts";
import { withShortPrompt } from "../../features/short-prompts/engine.ts";
import { readingAssignment } from "../../features/specification/engine.ts";
import { examineChange } from "../../features/vote/engine/examine-change.ts";
import type { Voter } from "../../features/vote/engine/poll.ts";
import { holdVote } from "../../features/vote/engine/vote.ts";
import { openIndexes, parseInSlices, type Indexes, type TimeSlices } from "../tree/indexes.ts";
import { changesBetween } from "../tree/merge.ts";
import type { Agents, Workplace } from "./agents.ts";
import {
  converse,
  type AgentAssignment,
  type AgentContext,
  type UnitContext,
} from "./assignment.ts";
import { approvalAssignment, briefAssignment } from "./brief.ts";
import { withoutBrief } from "./solving/code-question.ts";
import { codeAssignment, earlySolutionAssignment } from "./solving/code.ts";
import { inShrinkingRoom } from "./conversation.ts";
import { askReader, readingTask } from "./reader.ts";
import { withOutdatedTests } from "./solving/outdated-tests.ts";
import { runOnVersion } from "./run-examples.ts";
import { testsAssignment } from "./solving/tests.ts";
import { judgeDecisions } from "./examining/judge-decisions.ts";
import { tryPostponed } from "./examining/review-try.ts";
import { examinerAssignment, voterAssignment } from "./examining/unit-examiner.ts";
import { openTranscript, withUnread } from "./examining/unread-changes.ts";

const prompts = openPrompts("src/engine/agents/microagents.yaml");

/**
 * @param turns the time slices in which code is read, so that other work can go on.
 * @param models names of the configured models, at least one, in the order of their indices.
 */
export function openAgents(
  syntax: Syntax,
  turns: TimeSlices,
  models: readonly string[],
  indexes: Indexes = openIndexes(syntax, turns),
): Agents & Checker & Voter {
  const read: AgentContext["read"] = async (tree, make) => {
    const index = await indexes.of(tree);
    const isTest = (path: string): boolean => isTestPath(path, tree);
    return parseInSlices(syntax, turns, (reading) =>
      make({ tree, syntax: reading, index, isTest }),
    );
  };
  return {
    models,
    observe: runOnVersion,
    async affected(base, tree) {
      const changed = changesBetween(base, tree).map(({ path }) => path);
      return affectedTests(await indexes.of(base), tree, changed);
    },
    check: (change, means) => examineChange(change, { ...means, syntax }),
    vote: (poll, means) => holdVote(poll, { ...means, syntax }),
    interpret: (message, place, call, status) =>
      askReader(readerTaskFor(message, status, place.page), { ...place, read }, call),
    diagnose: (checks, place, call) =>
      askReader(checksTaskFor(checks, place), { ...place, read }, call),
    related: (common, own, base) =>
      parseInSlices(syntax, turns, (reading) => relatedChanges(common, own, base, reading)),
    findNeeds(unit, place, call) {
      const task = readingTask(`needs/${unit}`, needsQuestion(place.run, unit), parseNeeds);
      return askReader(task, { ...place, read }, call);
    },
    edit: (editing, place, call) =>
      askReader(editorTaskFor(editing, place), { ...place, read }, call),
    describe: (action, place, call) =>
      askReader(describerTaskFor(action, place), { ...place, read }, call),
    rank: (question, place, call) => askReader(rankingTask(question), { ...place, read }, call),
    findOutdated: (listed, place, call) =>
      askReader(outdatedTask(listed), { ...place, read }, call),
    flag: flagManual(syntax),
    async sample(action, whole, call) {
      const place = withoutCodeIfBlind(action, whole);
      const { started, plan } = place.run;
      const { task } = action;
      const seat = continuationOf(action);
      const index = action.unit ?? place.run.planning?.split?.unit ?? null;
      const unit = index === null ? null : (plan.units[index] ?? null);
      const terms = {
        // One marker for all samples of a question, so that their prompts begin alike.
        nonce: nonceOf(started.seed, keyOf({ ...seat, task: { ...task, n: 0 } })),
        variant: variantOf(started, task.n),
        workspace: digest(`${started.seed} ${started.run} ${keyOf(action)}`),
      };
      const tokens = conversationTokens(started.config, place.windowTokens ?? null);
      return inShrinkingRoom(tokens, call, async (room, measured) => {
        const generators = inheritGenerators(task, place.run, index);
        const context = { ...place, index, unit, syntax, read, room, ...generators };
        const own = index !== null && unit ? { ...context, index, unit } : null;
        const refused = own && task.role === "code" ? await refuseMistypedContracts(own) : null;
        if (refused) return refused;
        const shown = (await isWithoutBrief(action, place)) ? await withoutBrief(context) : null;
        const usual = await assignmentFor(task, context, own, shown);
        const assignment = withNamedGenerators(
          withEnvironmentComplaint(own ? withUnitFeatures(usual, own) : usual, context),
          context,
        );
        const { onReply, ...transcript } = openTranscript();
        const given = await converse(assignment, shown ?? context, terms, measured, onReply);
        const tried =
          own && (await tryPostponed(withUnread(given, task, own, transcript), assignment, own));
        const answer = tried ? await judgeDecisions(tried, task, own, call) : given;
        return assignment.finish?.(answer) ?? answer;
      });
    },
  };
}

/** A solver that continues its early solution gets the same first messages, which are cached. */
async function isWithoutBrief(action: ActionOf<"sample">, { run, saved }: Workplace) {
  if (action.unit === null) return isEarlySolutionAction(action);
  return continuesEarlySolution(run, action.unit, action.task) && Boolean(await saved?.load());
}

/** @param shown what the author of an early solution knows; null for every other agent. */
function assignmentFor(
  task: Task,
  context: AgentContext,
  own: UnitContext | null,
  shown: UnitContext | null,
): AgentAssignment | Promise<AgentAssignment> {
  if (task.role === "reading") return readingAssignment(task, context);
  if (shown && task.role === "code")
    return withOutdatedTests(task, own ?? shown, (tried) =>
      own ? codeAssignment(task, tried, shown) : earlySolutionAssignment(task, tried, shown),
    );
  const isPlan = plansIssues(context.run) && context.run.phase.kind === "briefing";
  if (task.role === "brief" && isPlan) return planAssignment(task, context);
  if (task.role === "brief")
    return (mayStartProject(context.run) && !context.unit ? starterAssignment : briefAssignment)(
      task,
      context,
    );
  if (task.role === "approval") return approvalAssignment(task, context);
  assert(own !== null, `${task.role} is asked for without a unit`);
  switch (task.role) {
    case "code":
      return withOutdatedTests(task, own, (tried) => codeAssignment(task, tried)).then(
        (assignment) => withShortPrompt(assignment, own),
      );
    case "tests":
      return testsAssignment(task, own);
    case "examine":
      return examinerAssignment(task, own);
    case "vote":
      return voterAssignment(task, own);
  }
}

const complainingRoles: readonly Role[] = ["brief", "code", "tests"];
const wordsCharsMax = 500;

/** The words of an answer that consists of a line `wrong environment: …`. */
function complaintIn(body: string): string | null {
  const complaint = /^[`* ]*wrong (?:environment|test command):[`*]* *(\S[^]*)/iu;
  const words = complaint.exec(body.trim())?.[1];
  if (words === undefined || /^@@ /mu.test(body)) return null;
  return clipText(words.replace(/\s+/gu, " "), wordsCharsMax);
}

/**
 * Lets an author say that the test command or the environment is wrong, in place of its answer. A
 * brief that says so goes to a ballot; in a unit, two authors of code have to say so.
 */
function withEnvironmentComplaint(
  assignment: AgentAssignment,
  { sandbox }: AgentContext,
): AgentAssignment {
  if (sandbox === null || assignment.opening || !complainingRoles.includes(assignment.task.role))
    return assignment;
  return {
    ...assignment,
    asked: {
      ...assignment.asked,
      form: `${assignment.asked.form}\n${prompts("environmentComplaint")}`,
    },
    check(reply) {
      const text = complaintIn(reply.body);
      if (text === null) return assignment.check(reply);
      if (assignment.task.role !== "brief")
        return { answer: { ...spoilSample("declined", text), blamesEnvironment: true } };
      const question = { text, options: [] };
      return {
        answer: { kind: "brief", brief: { kind: "question", question, blamesEnvironment: true } },
      };
    },
  };
}

function withUnitFeatures(usual: AgentAssignment, context: UnitContext): AgentAssignment {
  const job = withInspection(withRemarks(usual, context), context);
  return withScenes({ ...job, asked: withPage(job.asked, context.page) }, context);
}
