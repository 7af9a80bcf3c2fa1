// The editor writes a pull request's description. Whatever fails, Quorum lists the facts itself.
import { findOutdated } from "../../features/memory/engine/outdated.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { diffOf } from "../../core/patch/diff.ts";
import { isBundle } from "../../core/comparison/readable-diff.ts";
import { copiedIn } from "../../core/patch/generated-files.ts";
import { changesBetween } from "../tree/merge.ts";
import { allEnded } from "../verification/sandbox.ts";
import { rankDecisions } from "./rank.ts";
import { sharesOfTexts } from "../../core/context/view.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { no, ok } from "../../core/kernel.ts";
import { splitOverview } from "../../core/prompts/overview.ts";
import { describeTask } from "../../core/prompts/prompt.ts";
import type { Section } from "../../core/prompts/question.ts";
import { isAmendment, isSingle, withFinal } from "../../core/pull-request/state.ts";
import { winnersIn } from "../../core/report/evidence.ts";
import { countUnfoldedWords, inTerminal, onGitHub } from "../../core/report/medium.ts";
import { finalPull, unitPull } from "../../core/report/pull-request.ts";
import {
  examinedIn,
  factsIn,
  objectionsIn,
  unfoldedWordsMax,
} from "../../core/report/review-notes.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Performer } from "../actions/context.ts";
import { replaceMissingModels } from "../actions/election.ts";
import { askWithoutBlocking, ifGivenUp } from "../actions/reading.ts";
import type { Workplace } from "../agents/agents.ts";
import { editorGuide, issueSections } from "../agents/assignment.ts";
import { sectionCharsMax, type ReaderTask } from "../agents/reader.ts";
import { ifBugRecurs } from "../loop/failures.ts";
import { takePictures } from "../../features/application/engine/pictures.ts";
import { applicationTexts } from "../../features/application/prompts.ts";
import { picturedSceneIn } from "../../features/application/report.ts";
import { showsPictures } from "../../features/application/run.ts";
import { standingAnswer } from "../../core/decisions/model.ts";
import { milestoneSection } from "../../features/milestones/report.ts";
import { summariesOf } from "../../core/summary/report.ts";
import {
  readDescription,
  type Description,
  type Text,
} from "../../core/editor/model/description.ts";
import { describerFeedback, describerQuestion } from "../../core/editor/prompts.ts";
import { descriptionText } from "../../core/editor/report.ts";
import { commitOfWork, latestDescriptionOf, scopeOf } from "../../core/editor/run.ts";

export const describePull: Performer<"describe"> = async (action, context) => {
  if (replaceMissingModels(context)) return [];
  const { unit, work } = action;
  const { run, trees, agents } = context;
  // The editor looks things up in the finished work, which a unit has not merged yet.
  const head = run.branch.head ?? run.started.base.head;
  const built = unit !== null && run.branch.head && (await trees.built(run, unit, head));
  const tree = built && built.ok ? built.value.tree : await trees.at(run, head);
  // The pictures come first, so that a retry of them buys no reply again.
  const pictures = await takePictures(action, tree, context)
    .catch(ifGivenUp(run, action, withoutPictures))
    .catch(ifBugRecurs(run, action, withoutPictures, "Taking them"));
  // A backlog's issues have no patches here, so its editor needs the code that they started from.
  const base = run.started.backlog && { base: await trees.at(run, run.started.base.head) };
  const outdated = await findOutdated(action, tree, context);
  const informed = outdated ? { ...context, run: withFinal(run, { outdated }) } : context;
  const writing = askWithoutBlocking(
    action,
    informed,
    async (place, call) =>
      (await agents.describe?.(action, { ...place, ...base, tree }, call)) ??
      no("there is no editor"),
  ).then(
    (written) => (written.ok ? written.value : textWithoutEditor(run, unit)),
    ifBugRecurs(run, action, (bug) => ({ ...textWithoutEditor(run, unit), bug })),
  );
  const [text, ranking] = await allEnded([writing, rankDecisions(action, informed)]);
  const description = { ...text, work, ...(pictures && { pictures }), ...(ranking && { ranking }) };
  return [
    { kind: "described", at: context.now(), unit, description, ...(outdated && { outdated }) },
  ];
};

const withoutPictures = (because: string) => ({ pairs: [], because });

/** An explanation that a correction has outdated in part is worth more than none. */
export function textWithoutEditor(run: Run, unit: number | null): Omit<Description, "work"> {
  const i = scopeOf(run, unit);
  const earlier = latestDescriptionOf(run, i);
  if (!earlier?.parts[0] || !laterChanges(run, i))
    return { parts: [], told: [], ...(earlier?.ranking && { ranking: earlier.ranking }) };
  const { pictures: _outdated, bug: _earlier, ...text } = earlier;
  return { writtenFor: commitOfWork(run, unit, earlier.work), ...text };
}

const listOf = (lines: readonly string[]): string =>
  clipText(lines.map((line) => `- ${line}`).join("\n"), sectionCharsMax / 2);

/** Each file gets its share of the room. */
function diffText(patches: readonly Pick<Winner, "diff">[]): string {
  const files = patches.flatMap(({ diff }) => diff.split(/^(?=--- .*\n\+\+\+ )/mu));
  const shares = sharesOfTexts(files, sectionCharsMax);
  return files.map((one, n) => clipText(one, shares[n] ?? 0)).join("\n");
}

function patchesOf({ run, base, tree }: Workplace, i: number | undefined) {
  if (!base) return winnersIn(run, i);
  const copied = winnersIn(run, i).flatMap(({ generation }) => copiedIn(generation));
  const changes = changesBetween(base, tree).filter(
    (one) => !isTestPath(one.path, tree) && !isBundle(base, one) && !copied.includes(one.path),
  );
  return [{ diff: diffOf(base, changes) }];
}

/** What has happened to work that was described. Empty if it was solved afresh. */
function laterChanges(run: Run, i: number | undefined): string {
  const amending = run.units.flatMap(
    (one, j) => (isAmendment(run, j) && !one.skipped && winnerOf(one)) || [],
  );
  const subjects = winnersIn(run, i).flatMap(({ stated }) => stated?.["commit"] ?? []);
  return [listOf(subjects), diffText(amending)].join("\n").trim();
}

/** After a correction, the earlier text replaces the issue and the code, which is cheaper. */
function aboutWork(place: Workplace, i: number | undefined): readonly Section[] {
  const { run } = place;
  const { decisions, faults } = examinedIn(run, i);
  const ordinary = faults.filter(({ isRare }) => !isRare);
  const earlier = latestDescriptionOf(run, i)?.parts.filter((one) => typeof one === "string");
  const later = earlier?.[0] && laterChanges(run, i);
  const work: readonly Section[] = later
    ? [
        [
          "the title",
          (isSingle(run) || i !== undefined ? unitPull(run, i ?? 0) : finalPull(run)).title,
        ],
        ["the earlier description, without its rows", earlier.join("\n\n")],
        ["the later changes", later],
      ]
    : [
        editorGuide(place),
        ...issueSections(run).map(([name, text]): Section => [
          name,
          clipText(text, sectionCharsMax),
        ]),
        ["the change, without its tests", diffText(patchesOf(place, i))],
        ["corrected faults, which may explain some code", listOf(ordinary.map(({ says }) => says))],
      ];
  const printed = [
    ...objectionsIn(run, i, inTerminal),
    ...decisions.flatMap((one) => standingAnswer(one) ?? []),
  ];
  return [
    ...work,
    ["pictures", showsPictures(run) && picturedSceneIn(run, i) ? applicationTexts.forEditor : ""],
    milestoneSection(run, i),
    ["what the authors say", listOf(summariesOf(run, i, Infinity))],
    ["decisions and known faults, which are printed below your text", listOf(printed)],
  ];
}

/** The editor hears once what is wrong with its text. Quorum lists what that still lacks. */
export function describerTaskFor(action: ActionOf<"describe">, place: Workplace): ReaderTask<Text> {
  const { run } = place;
  const i = scopeOf(run, action.unit);
  const facts = factsIn(run, i);
  // The rest is for decisions and tests.
  const wordsMax = unfoldedWordsMax(run, i) * (run.started.backlog ? 0.36 : 0.6);
  const written: { last?: Text } = {};
  return {
    key: keyOf(action),
    about: { task: describeTask, unit: run.plan.units[action.unit ?? -1] ?? null },
    asked: describerQuestion(aboutWork(place, i), facts, wordsMax),
    memory: { written },
    earlier: () => written.last,
    parse(body) {
      const { overview, rest } = splitOverview(body);
      const { text: told, flaws } = readDescription(overview, facts);
      const earlier = latestDescriptionOf(run, i);
      const given = earlier && /^\W*title:[*` ]*(\w.*)/imu.exec(rest)?.[1];
      const title = given ?? written.last?.title ?? earlier?.title;
      const text = { ...told, ...(title && { title: clipText(title, 120) }) };
      if (!text.parts[0]) return no("The reply has no `<overview>`.");
      const words = countUnfoldedWords(descriptionText(text, onGitHub));
      const feedback = !written.last && describerFeedback(flaws, words, wordsMax);
      written.last = text;
      return ok({ value: text, ...(feedback && { feedback }) });
    },
  };
}
