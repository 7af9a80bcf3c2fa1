// The boxes in a pull request's description with which a person overrules a decision.
import { readingsOf, type Decision } from "../../election/examination.ts";
import { digest } from "../../kernel.ts";
import { isSingle } from "../../pull-request/state.ts";
import type { Run } from "../../run/state.ts";
import { optionLetter, type ListedDecision } from "../model.ts";

/** Whether a tick on the pull request of this unit, or on the final one, would be carried out. */
export function showsBoxes(run: Run, unit?: number): boolean {
  const { started, features } = run;
  if (features.redCi?.rewordings.some(({ dropsBoxes }) => dropsBoxes)) return false;
  const isGathered = unit !== undefined && !isSingle(run) && started.config.merge.into !== "base";
  return started.hearsTicks === true && !started.parent && !isGathered;
}

const optionOf = (decision: Decision, letter: string): string =>
  readingsOf(decision).find((_, n) => optionLetter(n) === letter) ?? "";

/** It has a digest of the option's words, so that an outdated box chooses no other. */
export function boxName(decision: Decision, index: number, letter: string): string {
  const id = digest(`${decision.says}\n${optionOf(decision, letter)}`).slice(0, 6);
  return `${index + 1}${letter} ${id}`;
}

/** Workflows look for it in a description. */
export const boxMarker = "quorum:choose";

/**
 * The start of a list item. It is ticked while its answer is being carried out.
 * @param index of the decision in its list, from 0.
 */
export function boxOf(decision: ListedDecision, index: number, letter: string): string {
  const tick = decision.pending === optionOf(decision, letter) ? "x" : " ";
  return `[${tick}] <!-- ${boxMarker} ${boxName(decision, index, letter)} -->`;
}

/** Whether each box is ticked, by its name. */
export type Boxes = Readonly<Record<string, boolean>>;

const box = /^( {0,8}[-*+] )\[([ xX])\]( <!-- quorum:choose (\d\d?[a-z] [\da-f]{6}) -->)/gmu;

/** A list that a person has reworded stays beside Quorum's own, so a box may occur twice. */
export function boxesIn(body: string): Boxes {
  const boxes: Record<string, boolean> = {};
  for (const { 2: mark, 4: name = "" } of body.matchAll(box)) boxes[name] ||= mark !== " ";
  return boxes;
}

export const withoutTicks = (body: string): string => body.replace(box, "$1[ ]$3");

export const tickHint = "tick its alternative or ";

export const withoutBoxes = (body: string): string =>
  body.replace(new RegExp(`${box.source} ?`, "gmu"), "$1").replace(tickHint, "");

const openTask = /^ *[-*+] \[ \]/mu;

export const hasOnlyDecisionsUnticked = (body: string): boolean =>
  openTask.test(body) && !openTask.test(withoutBoxes(body));
