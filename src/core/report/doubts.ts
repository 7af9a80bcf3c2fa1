// Red flags and other doubts in words: what each means, and the lines and issues that it is about.
import { lintWarning } from "../election/election.ts";
import { regressionFlag, unmetFlag, unreadFlag, unsettledFlag } from "../election/outcome.ts";
import type { Doubts } from "../red-flags/doubts.ts";
import { placeText, type FlaggedLine } from "../red-flags/flag.ts";
import { redFlags } from "../red-flags/table.ts";
import { code, exact, fitLines, flat, prose } from "./markdown.ts";

/** The flags that no rule of the table of red flags raises. */
const otherMeanings = new Map(
  Object.entries({
    [regressionFlag]:
      "An agent found that this change breaks something that works today, and that was not " +
      "corrected. Merge it only if you accept that fault, which this description names.",
    [unmetFlag]:
      "An agent found that a result is not what the issue asks for, that work is left undone or " +
      "that a check says less, and that was not corrected. This description names it.",
    [unsettledFlag]:
      "The vote reached its limit before this change had its approvals, so it may have more " +
      "faults. Read it with care.",
    [unreadFlag]:
      "No examiner or voter was shown all of this change, as happens when its diff is too long. " +
      "Please read the files that they did not see whole.",
    [lintWarning]: "The linter has complaints about this change that were not fixed.",
  }),
);

/** A bullet on what a flag means; undefined for an unknown one. */
export function meaningOf(id: string): string | undefined {
  const meaning = redFlags.find((one) => one.id === id)?.explain ?? otherMeanings.get(id);
  return meaning && `- \`${id}\`: ${meaning}`;
}

/** @param show makes a path or a line of code inert where the text is shown. */
export function lineBullet(line: FlaggedLine, show: (text: string) => string): string {
  const { text, counterpart, isOld } = line;
  const other = counterpart ? `, ${isOld ? "now" : "before"} ${show(counterpart)}` : "";
  return `  - ${show(placeText(line))}${text && `: ${show(text)}${other}`}`;
}

interface Wording {
  readonly code: (text: string) => string;
  readonly note: (text: string) => string;
  readonly source: (doubts: Doubts) => string;
  readonly charsMax: number;
}

/** Each flag and note once, with its places. What does not fit is named by where it came from. */
function listDoubts(all: readonly Doubts[], wording: Wording): string {
  const { source, charsMax } = wording;
  const sources = (some: readonly Doubts[]) => [...new Set(some.map(source))].join("; ");
  const ids = [...new Set(all.flatMap(({ flags }) => flags))];
  const fit = (rows: readonly { text: string; from: readonly Doubts[] }[], indent: string) =>
    fitLines(
      rows.map(({ text }) => text),
      charsMax / (ids.length + 1),
      (left) => {
        const places = sources(rows.slice(-left).flatMap(({ from }) => from));
        return `${indent}- … and ${left} more (${flat(places, charsMax / (ids.length + 1))})`;
      },
    );
  const flagged = ids.flatMap((id) => {
    const rows = all
      .filter(({ flags }) => flags.includes(id))
      .flatMap((one) => {
        const texts = one.lines
          .filter((line) => line.id === id)
          .map((line) => `${lineBullet(line, wording.code)} (${source(one)})`);
        return (texts[0] ? texts : [`  - ${source(one)}`]).map((text) => ({ text, from: [one] }));
      });
    return [meaningOf(id) ?? `- ${wording.code(id)}`, ...fit(rows, "  ")];
  });
  const noted = [...new Set(all.flatMap(({ notes }) => notes))].map((note) => {
    const from = all.filter(({ notes }) => notes.includes(note));
    return { text: `- ${wording.note(note)} (${sources(from)})`, from };
  });
  return [...flagged, ...fit(noted, "")].join("\n");
}

/** A block for a pull request or its gate; none without doubts. */
export function doubtsMarkdown(all: readonly Doubts[]): readonly string[] {
  const list = listDoubts(all, {
    code,
    note: (text) => prose(text, 600),
    source: ({ issue, pull }) => (pull === null ? "a later fix" : `issue #${issue}, in #${pull}`),
    charsMax: 10_000,
  });
  const note = all.some(({ lines }) => lines[0]) ? " (with lines as each issue left them)" : "";
  return list === "" ? [] : [`**Red flags and doubts that need your approval**${note}\n${list}`];
}

/** The whole list, for a terminal. */
export const doubtsText = (all: readonly Doubts[]): string =>
  listDoubts(all, {
    code: exact,
    note: (text) => flat(text, 2000),
    source: ({ issue, unit }) => (unit.includes(".") ? `issue ${issue}, ${unit}` : unit),
    charsMax: Infinity,
  });
