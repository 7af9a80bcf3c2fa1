// Has an agent read the checks that fail or wait, and say who can cure each.
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Performer } from "../../../engine/actions/context.ts";
import { replaceMissingModels } from "../../../engine/actions/election.ts";
import { askWithoutBlocking } from "../../../engine/actions/reading.ts";
import { issueOf, numberSection } from "../../../engine/agents/assignment.ts";
import { readingTask, type ReaderTask } from "../../../engine/agents/reader.ts";
import { hasOnlyDecisionsUnticked } from "../../../core/decisions/run/boxes.ts";
import { readPullPage } from "../../pull-page/engine.ts";
import { withPage } from "../../pull-page/prompts.ts";
import type { PullPage } from "../../pull-page/model.ts";
import { unreadCure, type ChecksToRead, type Diagnosis } from "../model/diagnosis.ts";
import { checksQuestion, parseDiagnoses } from "../prompts.ts";
import { redCiOf } from "../run.ts";

/** Without a usable answer, each check is treated as if nobody had been asked. */
export const readChecks: Performer<"readChecks"> = async (action, context) => {
  const { agents, github, now } = context;
  const { pull, head, checks } = action;
  if (replaceMissingModels(context)) return [];
  const read = await askWithoutBlocking(action, context, async (place, call) => {
    if (!agents.diagnose) return undefined;
    const { title = "", body = "" } = (await github.wording?.read(pull)) ?? {};
    const page = await readPullPage(
      pull,
      context,
      checks.map(({ name }) => name),
    );
    return await agents.diagnose({ pull, head, checks, title, body }, { ...place, ...page }, call);
  });
  const diagnoses = read.ok
    ? read.value
    : checks.map(({ name, of, hasFailed }) => ({
        of,
        check: name,
        cure: unreadCure(hasFailed),
        step: "",
      }));
  return [{ kind: "checksRead", at: now(), pull, head, diagnoses }];
};

export function checksTaskFor(
  asked: ChecksToRead,
  { run, page }: { readonly run: Run; readonly page?: PullPage },
): ReaderTask<readonly Diagnosis[]> {
  const { title, body, checks } = asked;
  const edits = run.units
    .flatMap((state) => state.pushedWon ?? winnerOf(state) ?? [])
    .flatMap(({ code, tests }) => [...code, ...tests]);
  const earlier = redCiOf(run)
    .diagnoses.filter(({ check }) => checks.some(({ name }) => name === check))
    .slice(-6)
    .map(({ check, cure, step }) => `${check}: ${cure}: ${step}`);
  const question = checksQuestion(
    asked,
    [
      ["issue", clipText(issueOf(run), 3000)],
      numberSection(run),
      [
        "title and description",
        `${title}\n\n${clipText(body.replace(/<!--[^]*?-->/gu, ""), 4000)}`,
      ],
      ["changed files", clipText([...new Set(edits.map(({ path }) => path))].join("\n"), 2000)],
      ["what was said when these checks failed or waited before", earlier.join("\n")],
    ],
    hasOnlyDecisionsUnticked(body),
  );
  const key = `checks/${checks.map(({ of }) => of).join()}`;
  return readingTask(key, withPage(question, page), (text) => parseDiagnoses(text, asked));
}
