// What people mean when they tick and untick the boxes of decisions.
import { readingsOf } from "../../election/examination.ts";
import { digest, type Instant } from "../../kernel.ts";
import type { Actor } from "../../run/started.ts";
import { boxName, type Boxes } from "./boxes.ts";
import { optionLetter, standingAnswer, type ListedDecision } from "../model.ts";

/** One edit of a description. */
export interface BoxEdit {
  /** Null for a bot, and for anybody else whose ticks do not count. */
  readonly by: Actor | null;
  readonly at: Instant;
  readonly before: Boxes;
  readonly after: Boxes;
}

/** A box that the edit added or removed was neither ticked nor unticked. */
const changesOf = ({ before, after }: BoxEdit) =>
  Object.entries(after).filter(([name, isTicked]) => before[name] === !isTicked);

export const changesBoxes = (edit: BoxEdit): boolean => changesOf(edit).length > 0;

/** One person's edits without a pause between them, which make one answer. */
export interface TickSeries {
  readonly key: string;
  readonly by: Actor;
  /** Of its last edit. */
  readonly at: Instant;
  /** The boxes that it changed, as it left them. */
  readonly changed: Boxes;
  /** All boxes that then had a tick which counts. */
  readonly ticked: readonly string[];
}

/** Oldest first. */
export function seriesIn(edits: readonly BoxEdit[], pauseMs: number): readonly TickSeries[] {
  const all: TickSeries[] = [];
  let ticked: readonly string[] = [];
  for (const edit of edits.toSorted((a, b) => a.at - b.at)) {
    const [{ by, at, after }, changes, last] = [edit, changesOf(edit), all.at(-1)];
    ticked = [...ticked, ...(by ? changes : []).map(([name]) => name)].filter((one) => after[one]);
    if (by === null || changes.length === 0) continue;
    const earlier = last?.by.id === by.id && at - last.at <= pauseMs ? all.pop() : undefined;
    const changed = { ...earlier?.changed, ...Object.fromEntries(changes) };
    const key = `${at}.${digest(JSON.stringify(after)).slice(0, 6)}`;
    all.push({ key, by, at, changed, ticked });
  }
  return all;
}

const optionsOf = (decision: ListedDecision, index: number) =>
  readingsOf(decision).map((words, n) => ({
    words,
    label: `${index + 1}${optionLetter(n)}`,
    name: boxName(decision, index, optionLetter(n)),
  }));

/**
 * @param shown the decisions as the description has them.
 * @param standing the same with all answers since.
 * @returns the text of a `/quorum choose` that says the same, and what has to be asked back.
 */
export function readTicks(
  { changed, ticked, at }: TickSeries,
  shown: readonly ListedDecision[],
  standing: readonly ListedDecision[],
): { readonly text: string; readonly questions: readonly string[] } {
  const known = standing.flatMap(optionsOf).map(({ name }) => name);
  const questions = Object.keys(changed)
    .filter((name) => changed[name] && !known.includes(name))
    .map((name) => outdatedText(name.slice(0, name.indexOf(" "))));
  const answers = standing.flatMap((decision, i) => {
    const [options, current] = [optionsOf(decision, i), standingAnswer(decision)];
    const touched = options.filter(({ name }) => name in changed);
    if (touched.length === 0 || (decision.answeredAt ?? 0) > at) return [];
    const fresh = touched.filter(({ name }) => changed[name]);
    const wanted = fresh.length > 0 ? fresh : options.filter(({ name }) => ticked.includes(name));
    if (wanted.length > 1) questions.push(severalText(wanted.map(({ label }) => label)));
    if (wanted[0]) return wanted.length > 1 || wanted[0].words === current ? [] : wanted[0].label;
    if (!touched.some(({ words }) => words === current)) return [];
    // The tick is taken back, so what the description says holds again.
    const first = decision.taken === null ? undefined : decision.says;
    const back = [shown[i]?.answer, first].find((one) => one && one !== current);
    if (!back && !first) questions.push(noWayBackText(i + 1));
    return back ? (options.find(({ words }) => words === back)?.label ?? `${i + 1}: ${back}`) : [];
  });
  return { text: answers.join("\n"), questions };
}

const severalText = (labels: readonly string[]): string =>
  `${labels.map((one) => `**${one}**`).join(" and ")} exclude each other, so that decision was ` +
  "not changed. Which do you mean? Leave only its box ticked.";

const noWayBackText = (number: number): string =>
  `Point ${number} has no earlier reading, so your answer stays. Tick another box to change it.`;

const outdatedText = (label: string): string =>
  `The box **${label}** belongs to no current decision, so it changed nothing. Comment ` +
  "`/quorum choose` with what you want, in your own words.";
